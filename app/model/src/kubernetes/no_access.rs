//! Why there is no way to a cluster's API server, where more is known than that it does not answer.

use serde::{Deserialize, Serialize};

/// What keeps the panel out. Nothing that a file or a program said stands in it: that may be a secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum NoAccess {
    /// The API server does not accept who asks: a token or a certificate has ended, or never counted there.
    #[error("the API server refuses the credentials (401)")]
    Refused,
    /// A file is missing, or may not be read.
    #[error("{0} cannot be read")]
    File(String),
    /// What is wrong in the kubeconfig, or in what Kubernetes gives to a pod.
    #[error("the access cannot be used: {0}")]
    Unusable(String),
    /// The program that signs in.
    #[error("the sign-in program {program} {end}")]
    Program {
        /// As the kubeconfig names it.
        program: String,
        /// What became of it.
        end: ProgramEnd,
    },
}

/// What became of a program that should have signed in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum ProgramEnd {
    /// There is none of that name.
    #[error("is not installed")]
    Missing,
    /// It ended with this code, or was killed.
    #[error("failed{}", .0.map(|code| format!(" with exit code {code}")).unwrap_or_default())]
    Failed(Option<i32>),
    /// It has not ended yet.
    #[error("does not end")]
    Hangs,
    /// It ended well and said nothing that signs in.
    #[error("gave no credentials")]
    Mute,
}

impl NoAccess {
    /// Its key in REST.
    pub fn key(&self) -> &'static str {
        match self {
            NoAccess::Refused => "credentials_refused",
            NoAccess::File(_) => "file_unreadable",
            NoAccess::Unusable(_) => "access_unusable",
            NoAccess::Program { .. } => "sign_in_program",
        }
    }
}
