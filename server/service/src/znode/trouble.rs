use menagerie_core::error::Error;
use menagerie_model::{
    EnsembleName,
    action::create::{Field, FieldFault},
    error::AppError,
    znode::{
        ZnodePath,
        change::{ZnodeFault, ZnodeObstacle},
    },
};
use menagerie_zookeeper::{session::NoSession, znodes::ReadError};

/// A failure to read or write znodes.
#[derive(Debug, thiserror::Error)]
pub enum Trouble {
    #[error(transparent)]
    Session(#[from] NoSession),
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error("the ACL of a descendant znode denies access")]
    Denied(ZnodePath),
    #[error("this change to the znode is blocked")]
    Blocked(ZnodePath, ZnodeObstacle),
    #[error("writing {path} takes {bytes} bytes, more than the ensemble's jute.maxbuffer allows")]
    TooLarge { path: ZnodePath, bytes: u64 },
}

impl Trouble {
    pub fn blocked(path: &ZnodePath, obstacle: ZnodeObstacle) -> Self {
        Self::Blocked(path.clone(), obstacle)
    }

    pub fn into_error(self, name: &EnsembleName, path: &ZnodePath) -> Error {
        let kind = match &self {
            Trouble::Session(refused) if let Some(fault) = refused.tls() => AppError::EnsembleTls { name: name.clone(), fault },
            Trouble::Blocked(path, obstacle) => AppError::ZnodeBlocked { path: path.clone(), obstacle: *obstacle },
            Trouble::TooLarge { path, bytes } => {
                let fault = FieldFault::Znode(ZnodeFault::AboveMaxBuffer { path: path.clone(), bytes: *bytes });
                return Error::new(AppError::Invalid { field: Field::Data, fault }, self.to_string());
            }
            Trouble::Denied(path) => AppError::ZnodeDenied { path: path.clone() },
            Trouble::Session(refused) if refused.is_refusal() => AppError::EnsembleRefuses { name: name.clone() },
            Trouble::Session(_) | Trouble::Read(ReadError::Lost(_)) => AppError::EnsembleSilent { name: name.clone() },
            Trouble::Read(ReadError::NoNode) => AppError::NoZnode { path: path.clone() },
            Trouble::Read(ReadError::NoAuth) => AppError::ZnodeDenied { path: path.clone() },
            Trouble::Read(ReadError::Other(_)) => AppError::Internal { request_id: String::new() },
        };
        Error::new(kind, format!("could not read znode {path} of ensemble `{name}`")).because(self)
    }
}
