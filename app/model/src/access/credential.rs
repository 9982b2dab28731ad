//! Credentials for ensembles that require clients to authenticate.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr, VariantArray};

use super::{Rights, Scope, Verb};
use crate::{EnsembleName, znodes::ZnodePath};

/// A credential's UUID.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CredentialId(pub String);

/// A method of authenticating to ZooKeeper.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
    VariantArray,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Scheme {
    /// A name and password, added to the session's other identities (`addauth digest`).
    Digest,
    /// A name and password through SASL (DIGEST-MD5), before the session's first request.
    Sasl,
    /// The ensemble's own super-user. Its password stays in the ensemble's Secret.
    Super,
    /// A connection to the TLS port, with a client certificate if the ensemble requires one.
    Tls,
}

impl Scheme {
    /// Returns whether the user must enter a name and a secret for this scheme.
    pub const fn needs_secret(self) -> bool {
        !matches!(self, Scheme::Super)
    }
}

/// An error in the PEM certificates that a user entered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PemError {
    /// There is no CA certificate to verify servers with.
    NoAuthority,
    /// The key is protected by a password.
    EncryptedKey,
    /// The key cannot be read.
    BadKey,
    /// No certificate matches the key.
    OtherKey,
}

/// The reason that a TLS connection to an ensemble failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TlsError {
    /// The ensemble accepts only TLS, and Menagerie has no certificates for it.
    NoCertificates,
    /// The server's certificate is not signed by a CA that Menagerie trusts.
    Untrusted,
    /// The server's certificate has expired or is not valid yet.
    Expired,
    /// The server rejected the client certificate, or requires one.
    Refused,
}

/// An identity that Menagerie uses to read and write znodes on behalf of authorised users.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Credential {
    pub id: CredentialId,
    /// The ensembles that the credential is used for.
    pub scope: Scope,
    pub scheme: Scheme,
    /// The user name in ZooKeeper.
    pub user: String,
    /// The verb that a user must hold for the credential to be used on their behalf. One of
    /// [`Credential::VERBS`].
    pub verb: Verb,
}

impl Credential {
    /// The verbs that a credential can require: those of znode readers, znode writers and
    /// administrators.
    pub const VERBS: [Verb; 3] = [Verb::ZnodeRead, Verb::ZnodeWrite, Verb::Admin];

    /// Returns whether the credential is used for a user with these permissions, at and below
    /// `path`.
    pub fn applies_to(&self, rights: &Rights, ensemble: &EnsembleName, path: &ZnodePath) -> bool {
        self.scope.covers(ensemble) && rights.may_at(self.verb, ensemble, path)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::access::{Binding, Role};

    fn credential(scope: &str, verb: Verb) -> Credential {
        let id = CredentialId(String::new());
        Credential {
            id,
            scope: scope.parse().unwrap(),
            scheme: Scheme::Digest,
            user: "app".into(),
            verb,
        }
    }

    #[test]
    fn credential_requires_matching_scope_and_verb() {
        let orders = EnsembleName::new("alpha", "orders", "zk");
        let editor = Binding { role: Role::Editor, scope: "alpha/orders:/config".parse().unwrap() };
        let rights = Rights::new(vec![editor]);
        let path = ZnodePath::parse("/config/a").unwrap();
        assert!(
            !credential("*", Verb::ZnodeWrite).applies_to(&rights, &orders, &ZnodePath::root()),
            "outside the editor's path"
        );
        assert!(credential("alpha/orders", Verb::ZnodeRead).applies_to(&rights, &orders, &path));
        assert!(credential("*", Verb::ZnodeWrite).applies_to(&rights, &orders, &path));
        assert!(
            !credential("*", Verb::Admin).applies_to(&rights, &orders, &path),
            "an editor is not an administrator"
        );
        assert!(
            !credential("alpha/search", Verb::ZnodeRead).applies_to(&rights, &orders, &path),
            "outside the credential's scope"
        );
        let token =
            rights.with_limit(Some(Binding { role: Role::Viewer, scope: Scope::Everything }));
        assert!(
            !credential("*", Verb::ZnodeWrite).applies_to(&token, &orders, &path),
            "beyond the token's limit"
        );
    }

    #[test]
    fn scheme_keys_round_trip() {
        assert!(
            Scheme::VARIANTS
                .iter()
                .all(|scheme| scheme.into_str().parse::<Scheme>().ok() == Some(*scheme))
        );
    }
}
