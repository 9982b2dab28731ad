//! Known reasons that a cluster's API server is inaccessible, other than a lack of response.

use serde::{Deserialize, Serialize};

/// The reason that Menagerie can't access a cluster. Contains no file content or plugin output,
/// which might be secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum NoAccess {
    /// The API server rejects the credentials: the token or certificate has expired or was never
    /// valid.
    #[error("the API server refuses the credentials (401)")]
    Refused,
    /// A file is missing or unreadable.
    #[error("{0} cannot be read")]
    File(String),
    /// The kubeconfig or the in-cluster configuration is invalid.
    #[error("the cluster credentials are unusable: {0}")]
    Unusable(String),
    /// The exec credential plugin failed.
    #[error("the sign-in program {program} {failure}")]
    ExecPlugin {
        /// The command, as written in the kubeconfig.
        program: String,
        failure: ExecFailure,
    },
}

/// How an exec credential plugin failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum ExecFailure {
    #[error("is not installed")]
    Missing,
    /// The plugin exited with this code, or was killed (`None`).
    #[error("failed{}", .0.map(|code| format!(" with exit code {code}")).unwrap_or_default())]
    Failed(Option<i32>),
    /// The plugin is still running.
    #[error("has not exited")]
    Hangs,
    /// The plugin succeeded but printed no credentials.
    #[error("gave no credentials")]
    NoCredentials,
}
