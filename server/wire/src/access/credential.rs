//! The credentials that Menagerie uses to connect to ensembles.

use menagerie_model::access::{self, Scheme, Verb};
use menagerie_view::access::credential::CredentialRow;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A credential that Menagerie uses to read and write znodes on behalf of users.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "id": "0199c0de-0000-7000-8000-000000000006",
        "kind": "digest",
        "name": "app",
        "scope": "alpha/orders",
        "usedFor": "znode_write",
        "unconfirmed": ["alpha/orders/zk-new"]
    })
)]
pub struct Credential {
    pub id: String,
    /// `digest`, `sasl`, `tls`, or `super`: the ensemble's own super-user.
    #[schema(value_type = String)]
    pub kind: Scheme,
    /// The user name in ZooKeeper.
    pub name: String,
    /// The ensembles it applies to: `*`, `cluster`, `cluster/namespace` or
    /// `cluster/namespace/ensemble`.
    pub scope: String,
    /// The verb that a user needs on the ensemble to use the credential: `znode_read`,
    /// `znode_write` or `admin`.
    #[schema(value_type = String)]
    pub used_for: Verb,
    /// Ensembles in its scope that appeared after it was added. It isn't used for them until
    /// `confirmCredential`.
    pub unconfirmed: Vec<String>,
}

impl From<CredentialRow> for Credential {
    fn from(row: CredentialRow) -> Self {
        let access::Credential { id, scope, scheme, user, verb } = row.credential;
        let unconfirmed = row.unconfirmed.iter().map(ToString::to_string).collect();
        Self {
            id: id.0,
            kind: scheme,
            name: user,
            scope: scope.to_string(),
            used_for: verb,
            unconfirmed,
        }
    }
}

/// A request to add a credential.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({
        "kind": "digest",
        "name": "app",
        "password": "correct horse",
        "scope": "alpha/orders",
        "usedFor": "znode_write"
    })
)]
pub struct NewCredential {
    #[schema(example = "digest")]
    pub kind: String,
    /// The user name in ZooKeeper. Not used for `super`.
    #[serde(default)]
    #[schema(example = "app", max_length = 100)]
    pub name: String,
    /// For `digest` and `sasl`. Stored encrypted and never returned.
    #[serde(default)]
    #[schema(value_type = String)]
    pub password: SecretString,
    /// For `tls`, in PEM: the CA certificate and, if required, a client certificate with its key.
    /// Stored encrypted and never returned.
    #[serde(default)]
    #[schema(value_type = String)]
    pub certificates: SecretString,
    #[schema(example = "alpha/orders")]
    pub scope: String,
    #[schema(example = "znode_write")]
    pub used_for: String,
}

/// The ensemble that a credential is confirmed for.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"ensemble": "alpha/orders/zk-new"}))]
pub struct ConfirmCredential {
    /// `cluster/namespace/name`.
    #[schema(example = "alpha/orders/zk-new")]
    pub ensemble: String,
}
