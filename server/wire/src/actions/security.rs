//! An ensemble's TLS and SASL, and requests to change them. No type here holds a password or a key.

use menagerie_model::{
    EnsembleName,
    ensemble::security::{Enforcement, Generation, Overlap, SUPER_USER},
};
use menagerie_view::actions::security::{SecurityOverview, form::SecurityForm};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// An ensemble's TLS and SASL.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "tls": "menagerie",
        "certificateExpiresAt": "2027-11-23T14:02:17Z",
        "plaintext": true,
        "plaintextClients": ["10.42.0.17:47776"],
        "memberSasl": true,
        "requireSasl": false,
        "unfinished": false,
        "passwords": [{
            "user": "solr",
            "login": "solr@2",
            "secret": "zk-user-solr-2",
            "current": true
        }]
    })
)]
pub struct Security {
    /// `off`, `menagerie`, `secret/NAME`, `issuer/NAME` or `cluster-issuer/NAME`.
    pub tls: String,
    /// RFC 3339. Null without TLS, or if the certificate can't be read.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub certificate_expires_at: Option<Time>,
    /// Whether the plaintext client port is open.
    pub plaintext: bool,
    /// The addresses of the sessions on that port. Null unless it is open beside the TLS port, you
    /// may read znodes, and every serving member has reported them.
    pub plaintext_clients: Option<Vec<String>>,
    pub member_sasl: bool,
    pub require_sasl: bool,
    /// Every valid password, the super-user's included.
    pub passwords: Vec<Password>,
    /// Whether some members lack these values. A change without fields brings them to all.
    pub unfinished: bool,
    /// Present if OpenSaola runs the ensemble.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub platform_user: Option<PlatformUser>,
}

/// The SASL user of OpenSaola's package. To replace its password, rotate `super`.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "user": "super",
        "middleware": "zk-orders",
        "defaultPassword": false,
        "accepted": true
    })
)]
pub struct PlatformUser {
    pub user: String,
    /// The object that has the password, in `spec.parameters.sasl.password`.
    pub middleware: String,
    /// Whether the password is the package's public default.
    pub default_password: bool,
    /// Whether a member accepted it just now. Null if none answered.
    pub accepted: Option<bool>,
}

/// Where one password is.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "user": "solr",
        "login": "solr@2",
        "secret": "zk-user-solr-2",
        "current": true
    })
)]
pub struct Password {
    /// The ID in ACLs.
    pub user: String,
    /// The user name that clients send with this password.
    pub login: String,
    /// A Secret in the ensemble's namespace.
    pub secret: String,
    /// False for a password that was rotated and isn't retired yet.
    pub current: bool,
}

impl Security {
    pub fn new(name: &EnsembleName, overview: SecurityOverview) -> Self {
        let security = &overview.security;
        let passwords_of = |(user, passwords): (&str, &Overlap<Generation>)| -> Vec<Password> {
            let password = |generation: &Generation| Password {
                user: user.to_owned(),
                login: if user == SUPER_USER { user.to_owned() } else { generation.login(user) },
                secret: generation.secret(&name.name, user),
                current: *generation == passwords.current,
            };
            passwords.all().map(password).collect()
        };
        let users = security
            .users
            .iter()
            .map(|(user, passwords)| (user.as_str(), passwords))
            .chain([(SUPER_USER, &security.super_user)]);
        let clients =
            overview.plaintext_clients.filter(|clients| clients.coverage.has_all_clients());
        Self {
            tls: security.certificate_source().map_or_else(|| "off".into(), ToString::to_string),
            certificate_expires_at: overview.certificate_expires_at.map(Time::from),
            plaintext: security.allows_plaintext(),
            plaintext_clients: clients.and_then(|clients| {
                clients
                    .sessions
                    .into_iter()
                    .map(|session| session.uses_tls.map(|_| session.address))
                    .collect()
            }),
            member_sasl: security.member_sasl != Enforcement::Off,
            require_sasl: security.requires_sasl,
            passwords: if overview.platform.is_none() {
                users.flat_map(passwords_of).collect()
            } else {
                Vec::new()
            },
            unfinished: overview.is_unfinished,
            platform_user: overview.platform.map(|login| PlatformUser {
                user: login.user,
                middleware: login.middleware,
                default_password: login.is_default,
                accepted: login.is_accepted,
            }),
        }
    }
}

/// A request to change TLS or SASL. Omitted fields are unchanged.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({
        "tls": "menagerie",
        "memberSasl": true,
        "addUsers": ["solr"],
        "reason": "SEC-31: encrypt",
        "plan": "3f1c9a"
    })
)]
pub struct ChangeSecurity {
    /// `off`, or the source of the members' certificate: `menagerie`, `secret/NAME`, `issuer/NAME`
    /// or `cluster-issuer/NAME`.
    #[schema(example = "menagerie")]
    pub tls: Option<String>,
    /// Whether the plaintext client port stays open beside the TLS port.
    pub plaintext: Option<bool>,
    /// Whether members authenticate each other.
    pub member_sasl: Option<bool>,
    /// Whether clients without SASL are refused.
    pub require_sasl: Option<bool>,
    /// Users to give a generated password. Those that exist keep theirs.
    pub add_users: Vec<String>,
    pub remove_users: Vec<String>,
    /// Users, or `super`, to give a second password.
    pub rotate: Vec<String>,
    /// Users, or `super`, whose older password ends.
    pub retire: Vec<String>,
    #[schema(example = "SEC-31: encrypt", nullable = false)]
    pub reason: String,
    pub plan: Option<String>,
}

impl ChangeSecurity {
    pub fn to_form(&self) -> SecurityForm {
        SecurityForm {
            tls: self.tls.clone().unwrap_or_default(),
            plaintext: SecurityForm::flag(self.plaintext),
            member_sasl: SecurityForm::flag(self.member_sasl),
            require_sasl: SecurityForm::flag(self.require_sasl),
            add_users: self.add_users.join(","),
            remove_users: self.remove_users.join(","),
            rotate: self.rotate.join(","),
            retire: self.retire.join(","),
            ..SecurityForm::for_review()
        }
    }
}
