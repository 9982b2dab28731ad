//! Credentials for ensembles whose ACLs ask who a client is.

use serde::{Deserialize, Serialize};

use super::{Rights, Scope, Verb};
use crate::{EnsembleName, Timestamp, znode::ZnodePath};

/// A credential's id: a UUID.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct CredentialId(pub String);

/// How a client says who it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scheme {
    /// A name and a password, beside whatever else the session is known as (`addauth digest`).
    Digest,
    /// A name and a password by SASL (DIGEST-MD5), before the session does anything.
    Sasl,
    /// The ensemble's own super-user. Its password stays in the ensemble's Secret.
    Super,
    /// By the port that speaks TLS, with a certificate of one's own where clients must have one.
    Tls,
}

impl Scheme {
    /// All of them.
    pub const ALL: [Scheme; 4] = [Scheme::Digest, Scheme::Sasl, Scheme::Super, Scheme::Tls];

    /// The word in the database, in forms and answers.
    pub const fn key(self) -> &'static str {
        match self {
            Scheme::Digest => "digest",
            Scheme::Sasl => "sasl",
            Scheme::Super => "super",
            Scheme::Tls => "tls",
        }
    }

    /// The scheme with that word.
    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|scheme| scheme.key() == key)
    }

    /// Whether a name is typed for it, and something secret.
    pub const fn is_typed(self) -> bool {
        !matches!(self, Scheme::Super)
    }
}

/// What is wrong with certificates as they were typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PemFault {
    /// None that a server's could be signed by.
    NoAuthority,
    /// The key has a password.
    EncryptedKey,
    /// The key cannot be read.
    BadKey,
    /// No certificate belongs to the key.
    OtherKey,
}

/// Why there is no way into an ensemble by TLS.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TlsFault {
    /// It takes nothing else, and there are no certificates for it.
    NoCertificates,
    /// Nobody whom Menagerie knows signed the server's certificate.
    Untrusted,
    /// The server's certificate is not valid today.
    Expired,
    /// The server wants another certificate of its clients, or one at all.
    Refused,
}

/// As whom ensembles know Menagerie, while it reads and writes znodes for those who may do something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Credential {
    /// Its id.
    pub id: CredentialId,
    /// For which ensembles.
    pub scope: Scope,
    /// How.
    pub scheme: Scheme,
    /// The name there.
    pub user: String,
    /// What people must be allowed to do there for it to be used for them: one of [`Credential::VERBS`].
    pub verb: Verb,
}

impl Credential {
    /// Whom it can be for: whoever reads znodes, whoever changes them, administrators.
    pub const VERBS: [Verb; 3] = [Verb::ZnodeRead, Verb::ZnodeWrite, Verb::Admin];

    /// Whether it is used for somebody with these rights, at and below a path.
    pub fn is_for(&self, rights: &Rights, ensemble: &EnsembleName, path: &ZnodePath) -> bool {
        self.scope.covers(ensemble) && rights.may_at(self.verb, ensemble, path)
    }
}

/// A credential as administrators see it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CredentialRow {
    /// The credential.
    pub credential: Credential,
    /// Ensembles in its scope that appeared after it was added. It isn't used for them until that is confirmed.
    pub unconfirmed: Vec<EnsembleName>,
}

/// What an administrator types to add one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct CredentialForm {
    /// A scheme's word.
    pub kind: String,
    /// The name there.
    pub name: String,
    /// For which ensembles.
    pub scope: String,
    /// A verb's word: for those who may do that.
    pub used_for: String,
}

/// Credentials for ensembles.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CredentialsPage {
    /// Those within the part that one is an administrator of.
    pub rows: Vec<CredentialRow>,
    /// Parts of the fleet to choose from.
    pub scopes: Vec<String>,
    /// Whether passwords can be kept: they are encrypted with a key that the configuration names.
    pub keeps_passwords: bool,
    /// The server's clock when this was made.
    pub now: Timestamp,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::access::{Binding, Role};

    fn credential(scope: &str, verb: Verb) -> Credential {
        let id = CredentialId(String::new());
        Credential { id, scope: scope.parse().unwrap(), scheme: Scheme::Digest, user: "app".into(), verb }
    }

    #[test]
    fn it_is_used_where_it_is_for_and_for_whom() {
        let orders = EnsembleName::new("alpha", "orders", "zk");
        let editor = Binding { role: Role::Editor, scope: "alpha/orders:/config".parse().unwrap() };
        let rights = Rights::new(vec![editor]);
        let path = ZnodePath::parse("/config/a").unwrap();
        assert!(!credential("*", Verb::ZnodeWrite).is_for(&rights, &orders, &ZnodePath::root()), "outside the editor's path");
        assert!(credential("alpha/orders", Verb::ZnodeRead).is_for(&rights, &orders, &path));
        assert!(credential("*", Verb::ZnodeWrite).is_for(&rights, &orders, &path));
        assert!(!credential("*", Verb::Admin).is_for(&rights, &orders, &path), "an editor is no administrator");
        assert!(!credential("alpha/search", Verb::ZnodeRead).is_for(&rights, &orders, &path), "it is for others");
        let token = rights.within(Some(Binding { role: Role::Viewer, scope: Scope::Everything }));
        assert!(!credential("*", Verb::ZnodeWrite).is_for(&token, &orders, &path), "a token has no more than it was given");
    }

    #[test]
    fn every_word_leads_back() {
        assert!(Scheme::ALL.iter().all(|scheme| Scheme::from_key(scheme.key()) == Some(*scheme)));
    }
}
