//! Messages of the page that changes TLS and SASL.

use menagerie_model::{actions::security::SecurityField, ensemble::security::CertificateSource};

/// Supplements the messages that all plan pages share.
pub struct SecurityMessages {
    pub label: fn(SecurityField) -> &'static str,
    pub hint: fn(SecurityField) -> &'static str,
    /// The label of a field's value.
    pub choice: fn(SecurityField, &str) -> &'static str,
    pub encryption: &'static str,
    pub authentication: &'static str,
    pub unfinished: &'static str,
    pub unfinished_note: &'static str,
    pub finish: &'static str,
    /// Says when the certificate expires, and who renews it.
    pub expiry: fn(&CertificateSource, &str) -> String,
    pub plaintext_clients: &'static str,
    pub no_plaintext_clients: &'static str,
    /// Names the members whose clients are unknown.
    pub unknown_clients: fn(&str) -> String,
    pub all_clients: &'static str,
    pub client_columns: ClientColumns,
    pub users: &'static str,
    /// Stands for an empty list of users. Menagerie's own logins aren't listed there.
    pub no_own_users: &'static str,
    pub users_note: &'static str,
    pub user_columns: UserColumns,
    pub super_user_note: &'static str,
    pub old_password: &'static str,
    pub rotate: &'static str,
    pub retire: &'static str,
    pub remove: &'static str,
    /// Takes the user of OpenSaola's package.
    pub platform_user: fn(&str) -> String,
    /// Says whether the members accept its password.
    pub platform_login: fn(Option<bool>) -> &'static str,
    pub default_password: &'static str,
    pub read_password: &'static str,
    pub use_password: &'static str,
    pub unfinished_rotation: &'static str,
}

pub struct UserColumns {
    pub user: &'static str,
    pub logins: &'static str,
    pub buttons: &'static str,
}

pub struct ClientColumns {
    pub client: &'static str,
    pub sessions: &'static str,
}
