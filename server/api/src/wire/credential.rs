use menagerie_model::access;
use secrecy::SecretString;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// As whom ensembles know Menagerie, while it reads and writes znodes for people.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"id": "0199c0de-0000-7000-8000-000000000006", "kind": "digest", "name": "app", "scope": "alpha/orders", "usedFor": "znode_write", "unconfirmed": ["alpha/orders/zk-new"]}))]
pub struct Credential {
    pub id: String,
    /// `digest`, `sasl`, `tls`, or `super`: the ensemble's own super-user.
    pub kind: &'static str,
    /// The name in the ensemble.
    pub name: String,
    /// For which ensembles: `*`, `cluster`, `cluster/namespace` or `cluster/namespace/ensemble`.
    pub scope: String,
    /// For people who may do that there: `znode_read`, `znode_write` or `admin`.
    pub used_for: &'static str,
    /// Ensembles in its scope that appeared after it was added. It isn't used for them until `confirmCredential`.
    pub unconfirmed: Vec<String>,
}

impl From<access::CredentialRow> for Credential {
    fn from(row: access::CredentialRow) -> Self {
        let access::Credential { id, scope, scheme, user, verb } = row.credential;
        let unconfirmed = row.unconfirmed.iter().map(ToString::to_string).collect();
        Self { id: id.0, kind: scheme.key(), name: user, scope: scope.to_string(), used_for: verb.key(), unconfirmed }
    }
}

/// A credential to be added.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"kind": "digest", "name": "app", "password": "correct horse", "scope": "alpha/orders", "usedFor": "znode_write"}))]
pub struct NewCredential {
    #[schema(example = "digest")]
    pub kind: String,
    /// Not for `super`.
    #[serde(default)]
    #[schema(example = "app", max_length = 100)]
    pub name: String,
    /// For `digest` and `sasl`. Kept encrypted, and never told again.
    #[serde(default)]
    #[schema(value_type = String)]
    pub password: SecretString,
    /// For `tls`, in PEM: the CA's certificate and, where clients must have one, a client's certificate with its key. Kept encrypted, and never told again.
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
