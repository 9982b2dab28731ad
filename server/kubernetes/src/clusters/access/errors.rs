//! Converts kube's access errors, omitting file contents and plugin output, which may contain
//! secrets.

use std::io;

use kube::{
    Error,
    client::AuthError,
    config::{InClusterError, KubeconfigError, LoadDataError},
};
use menagerie_model::kubernetes::no_access::{ExecFailure, NoAccess};
use tracing::warn;

/// Limit on how much of a plugin's stderr is logged.
const MAX_STDERR_CHARS: usize = 300;

pub(super) fn from_kubeconfig(error: &KubeconfigError) -> NoAccess {
    match error {
        KubeconfigError::ReadConfig(_, path)
        | KubeconfigError::LoadCertificateAuthority(LoadDataError::ReadFile(_, path))
        | KubeconfigError::LoadClientCertificate(LoadDataError::ReadFile(_, path))
        | KubeconfigError::LoadClientKey(LoadDataError::ReadFile(_, path)) => {
            NoAccess::File(path.display().to_string())
        }
        KubeconfigError::Parse(error) => {
            let line = error
                .location()
                .map(|location| format!(" (line {})", location.line()))
                .unwrap_or_default();
            NoAccess::Unusable(format!("the kubeconfig is invalid{line}"))
        }
        error => NoAccess::Unusable(error.to_string()),
    }
}

pub(super) fn from_in_cluster(error: &InClusterError) -> NoAccess {
    NoAccess::Unusable(match error {
        InClusterError::ReadEnvironmentVariable(_) => {
            "the configuration names no kubeconfig, and Menagerie is not running in a pod".into()
        }
        error => error.to_string(),
    })
}

pub(super) fn from_client(error: &Error, program: Option<&str>) -> NoAccess {
    match error {
        Error::Auth(error) => from_auth(error, program),
        Error::InferKubeconfig(error) => from_kubeconfig(error),
        // The proxy URL may contain a password.
        Error::ProxyProtocolUnsupported { .. } | Error::ProxyProtocolDisabled { .. } => {
            NoAccess::Unusable("the proxy protocol is not supported".into())
        }
        error => NoAccess::Unusable(error.to_string()),
    }
}

pub(super) fn from_auth(error: &AuthError, program: Option<&str>) -> NoAccess {
    let plugin_error =
        |failure| NoAccess::ExecPlugin { program: program.unwrap_or_default().to_owned(), failure };
    match error {
        AuthError::ReadTokenFile(_, path) => NoAccess::File(path.display().to_string()),
        AuthError::AuthExecStart(error) if error.kind() == io::ErrorKind::NotFound => {
            plugin_error(ExecFailure::Missing)
        }
        AuthError::AuthExecRun { out, .. } => {
            let stderr: String = String::from_utf8_lossy(&out.stderr)
                .trim()
                .chars()
                .take(MAX_STDERR_CHARS)
                .collect();
            warn!(program, complaint = stderr, "the exec credential plugin failed");
            plugin_error(ExecFailure::Failed(out.status.code()))
        }
        AuthError::AuthExecParse(_)
        | AuthError::ExecPluginFailed
        | AuthError::UnrefreshableTokenResponse => plugin_error(ExecFailure::NoCredentials),
        error => NoAccess::Unusable(error.to_string()),
    }
}
