//! Converts kube's access errors, omitting file contents and plugin output, which may contain secrets.

use std::io;

use kube::{
    Error,
    client::AuthError,
    config::{InClusterError, KubeconfigError, LoadDataError},
};
use menagerie_model::kubernetes::no_access::{NoAccess, ProgramEnd};
use tracing::warn;

/// Limit on how much of a plugin's stderr is logged.
const LONGEST_COMPLAINT: usize = 300;

pub(super) fn of_kubeconfig(error: &KubeconfigError) -> NoAccess {
    match error {
        KubeconfigError::ReadConfig(_, path)
        | KubeconfigError::LoadCertificateAuthority(LoadDataError::ReadFile(_, path))
        | KubeconfigError::LoadClientCertificate(LoadDataError::ReadFile(_, path))
        | KubeconfigError::LoadClientKey(LoadDataError::ReadFile(_, path)) => NoAccess::File(path.display().to_string()),
        KubeconfigError::Parse(error) => {
            let line = error.location().map(|location| format!(" (line {})", location.line())).unwrap_or_default();
            NoAccess::Unusable(format!("the kubeconfig is invalid{line}"))
        }
        error => NoAccess::Unusable(error.to_string()),
    }
}

pub(super) fn of_pod(error: &InClusterError) -> NoAccess {
    NoAccess::Unusable(match error {
        InClusterError::ReadEnvironmentVariable(_) => "the configuration names no kubeconfig, and Menagerie is not running in a pod".into(),
        error => error.to_string(),
    })
}

pub(super) fn of_client(error: &Error, program: Option<&str>) -> NoAccess {
    match error {
        Error::Auth(error) => of_sign_in(error, program),
        Error::InferKubeconfig(error) => of_kubeconfig(error),
        // The proxy URL may contain a password.
        Error::ProxyProtocolUnsupported { .. } | Error::ProxyProtocolDisabled { .. } => {
            NoAccess::Unusable("the proxy protocol is not supported".into())
        }
        error => NoAccess::Unusable(error.to_string()),
    }
}

pub(super) fn of_sign_in(error: &AuthError, program: Option<&str>) -> NoAccess {
    let ended = |end| NoAccess::Program { program: program.unwrap_or_default().to_owned(), end };
    match error {
        AuthError::ReadTokenFile(_, path) => NoAccess::File(path.display().to_string()),
        AuthError::AuthExecStart(error) if error.kind() == io::ErrorKind::NotFound => ended(ProgramEnd::Missing),
        AuthError::AuthExecRun { out, .. } => {
            let complaint: String = String::from_utf8_lossy(&out.stderr).trim().chars().take(LONGEST_COMPLAINT).collect();
            warn!(program, complaint, "the exec credential plugin failed");
            ended(ProgramEnd::Failed(out.status.code()))
        }
        AuthError::AuthExecParse(_) | AuthError::ExecPluginFailed | AuthError::UnrefreshableTokenResponse => ended(ProgramEnd::Mute),
        error => NoAccess::Unusable(error.to_string()),
    }
}
