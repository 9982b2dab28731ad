//! The page of an ensemble's credentials.

use menagerie_model::{EnsembleName, Timestamp, access::Credential};
use serde::{Deserialize, Serialize};

/// A credential as administrators see it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CredentialRow {
    pub credential: Credential,
    /// Ensembles in its scope that appeared after it was added. It isn't used for them until that
    /// is confirmed.
    pub unconfirmed: Vec<EnsembleName>,
}

/// The form that adds a credential.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct CredentialForm {
    /// The key of a [`Scheme`].
    pub kind: String,
    /// The user name in ZooKeeper.
    pub name: String,
    /// The ensembles that the credential is used for.
    pub scope: String,
    /// The key of the verb that users must hold.
    pub used_for: String,
}

/// The data of the credentials page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CredentialsPage {
    /// The credentials within the scopes that the viewer administers.
    pub rows: Vec<CredentialRow>,
    /// The scopes that the form offers.
    pub scopes: Vec<String>,
    /// Whether an encryption key is configured, without which passwords cannot be stored.
    pub can_store_passwords: bool,
    /// The server's time when the page was built.
    pub now: Timestamp,
}
