//! Evaluates ACLs for a session locally, without querying a server.

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_model::{
    access::{Credential, Scheme},
    znodes::Acl,
};
use secrecy::{ExposeSecret, SecretString};
use sha1::{Digest, Sha1};

/// Returns the ID that stands for a user and a password in a digest ACL, with ZooKeeper's default
/// hash.
pub fn digest_id(user: &str, password: &SecretString) -> String {
    format!(
        "{user}:{}",
        STANDARD.encode(Sha1::digest(format!("{user}:{}", password.expose_secret())))
    )
}

fn scheme_and_id(credential: &Credential, password: &SecretString) -> (&'static str, String) {
    let user = &credential.user;
    match credential.scheme {
        Scheme::Digest | Scheme::Super => ("digest", digest_id(user, password)),
        Scheme::Sasl => ("sasl", user.clone()),
        Scheme::Tls => ("x509", user.clone()),
    }
}

/// The IDs that a session has authenticated as.
#[derive(Default)]
pub struct Identity {
    is_super_user: bool,
    ids: Vec<(&'static str, String)>,
}

impl Identity {
    pub(super) fn from_logins<'a>(
        logins: impl Iterator<Item = &'a (Credential, SecretString)> + Clone,
        sasl_user: Option<String>,
    ) -> Self {
        let is_super_user =
            logins.clone().any(|(credential, _)| credential.scheme == Scheme::Super);
        Self {
            is_super_user,
            ids: logins
                .map(|(credential, password)| scheme_and_id(credential, password))
                .chain(sasl_user.map(|user| ("sasl", user)))
                .collect(),
        }
    }

    /// Returns whether the ACL definitely grants the session a permission. Ignores `ip` entries,
    /// because the address that members see is unknown.
    pub fn is_granted(&self, acl: &[Acl], permission: impl Fn(&Acl) -> bool) -> bool {
        self.is_super_user || acl.iter().any(|entry| permission(entry) && self.matches(entry))
    }

    fn matches(&self, entry: &Acl) -> bool {
        match entry.scheme.as_str() {
            "world" => true,
            "auth" => !self.ids.is_empty(),
            scheme => {
                self.ids.iter().any(|(id_scheme, id)| *id_scheme == scheme && *id == entry.id)
            }
        }
    }

    /// Returns whether the ACL definitely withholds a permission. It doesn't if an entry might
    /// match in a way that only servers know: by the address, a masked or stronger digest, or a
    /// name that they derive from a ticket or a certificate.
    pub fn is_denied(&self, acl: &[Acl], permission: impl Fn(&Acl) -> bool) -> bool {
        !self.is_super_user && !acl.iter().any(|entry| permission(entry) && self.may_match(entry))
    }

    fn may_match(&self, entry: &Acl) -> bool {
        let mut own = self.ids.iter().filter(|(scheme, _)| *scheme == entry.scheme);
        match entry.scheme.as_str() {
            "digest" => own.any(|(_, id)| id.split(':').next() == entry.id.split(':').next()),
            "sasl" | "x509" => own.next().is_some(),
            _ => true,
        }
    }

    /// Returns whether this ACL would stop the session from reading the znode or from changing the
    /// ACL back.
    pub fn is_locked_out(&self, acl: &[Acl]) -> bool {
        !self.is_granted(acl, |entry| entry.read) || !self.is_granted(acl, |entry| entry.admin)
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        Verb,
        access::{CredentialId, Scope},
    };
    use menagerie_view::znodes::change::acl_text::parse_acl;

    use super::*;

    #[test]
    fn permission_is_denied_only_if_no_entry_can_match() {
        let app = Identity { is_super_user: false, ids: vec![("digest", "app:hash".into())] };
        for (acl, expected) in [
            ("world:anyone:c", [false, false]),
            ("world:anyone:r", [true, true]),
            ("ip:10.0.0.0/8:c", [false, false]),
            ("digest:app:x:c", [true, false]),
            ("digest:other:x:c", [true, true]),
            ("sasl:app:c", [true, true]),
        ] {
            let acl = [acl.parse().unwrap()];
            assert_eq!(
                [&Identity::default(), &app]
                    .map(|identity| identity.is_denied(&acl, |entry| entry.create)),
                expected,
                "{acl:?}"
            );
        }
    }

    #[test]
    fn session_is_locked_out_without_read_and_admin() {
        let id = CredentialId(String::new());
        let credential = Credential {
            id,
            scope: Scope::Everything,
            scheme: Scheme::Digest,
            user: "super".into(),
            verb: Verb::Admin,
        };
        let authenticated = Identity::from_logins([(credential, "test".into())].iter(), None);
        // The hash is that of `super:test` in ZooKeeper's own tests.
        for (acl, expected) in [
            ("world:anyone:ra", [false, false]),
            ("world:anyone:cdrw", [true, true]),
            ("world:anyone:r digest:super:D/InIHSb7yEEbrWz8b9l71RjZJU=:a", [true, false]),
            ("digest:super:xQJmxLMiHGwaqBvst5y6rkB6HQs=:cdrwa", [true, true]),
            ("auth::cdrwa", [true, false]),
            ("sasl:super:cdrwa", [true, true]),
        ] {
            let acl = parse_acl(acl).unwrap();
            assert_eq!(
                [Identity::default().is_locked_out(&acl), authenticated.is_locked_out(&acl)],
                expected,
                "{acl:?}"
            );
        }
    }
}
