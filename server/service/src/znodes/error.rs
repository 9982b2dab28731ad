use menagerie_core::error::Error;
use menagerie_model::{
    EnsembleName,
    error::AppError,
    form_field::{Field, FieldError},
    znodes::{
        AclPermission, ZnodePath,
        change::{ZnodeBlocker, ZnodeInputError},
    },
};
use menagerie_zookeeper::{session::SessionError, znodes::ReadError};

/// A failure to read or write znodes.
#[derive(Debug, thiserror::Error)]
pub enum ZnodeAccessError {
    #[error(transparent)]
    Session(#[from] SessionError),
    #[error(transparent)]
    Read(#[from] ReadError),
    /// Postgres or the backup store has failed, or the input is refused.
    #[error(transparent)]
    Other(#[from] Error),
    #[error("the ACL of a descendant znode denies access")]
    Denied(ZnodePath),
    #[error("this change to the znode is blocked")]
    Blocked(ZnodePath, ZnodeBlocker),
    #[error("writing {path} takes {bytes} bytes, more than the ensemble's jute.maxbuffer allows")]
    TooLarge { path: ZnodePath, bytes: u64 },
}

impl ZnodeAccessError {
    pub fn blocked(path: &ZnodePath, blocker: ZnodeBlocker) -> Self {
        Self::Blocked(path.clone(), blocker)
    }

    pub fn into_error(self, name: &EnsembleName, path: &ZnodePath) -> Error {
        let kind = match &self {
            ZnodeAccessError::Other(error) => error.kind.clone(),
            ZnodeAccessError::Session(cause) if let Some(error) = cause.tls_error() => {
                AppError::EnsembleTls { name: name.clone(), error }
            }
            ZnodeAccessError::Blocked(path, blocker) => {
                AppError::ZnodeBlocked { path: path.clone(), blocker: *blocker }
            }
            ZnodeAccessError::TooLarge { path, bytes } => {
                let error = FieldError::Znode(ZnodeInputError::AboveMaxBuffer {
                    path: path.clone(),
                    bytes: *bytes,
                });
                return Error::new(
                    AppError::Invalid { field: Field::Data, error },
                    self.to_string(),
                );
            }
            ZnodeAccessError::Denied(path) => {
                AppError::ZnodeDenied { path: path.clone(), permission: AclPermission::Read }
            }
            ZnodeAccessError::Session(cause) if cause.is_auth_failure() => {
                AppError::EnsembleRefuses { name: name.clone() }
            }
            ZnodeAccessError::Session(_) | ZnodeAccessError::Read(ReadError::NoResponse(_)) => {
                AppError::EnsembleUnreachable { name: name.clone() }
            }
            ZnodeAccessError::Read(ReadError::NoNode) => AppError::NoZnode { path: path.clone() },
            ZnodeAccessError::Read(ReadError::NoAuth) => {
                AppError::ZnodeDenied { path: path.clone(), permission: AclPermission::Read }
            }
            ZnodeAccessError::Read(ReadError::Other(_)) => {
                AppError::Internal { request_id: String::new() }
            }
        };
        Error::new(kind, format!("could not read znode {path} of ensemble `{name}`"))
            .with_source(self)
    }
}
