//! Writes the row of a data operation's subject in the transaction that begins the operation.

use menagerie_model::{Timestamp, error::AppError};
use sqlx::{PgConnection, types::Uuid};

use super::BeginError;
use crate::{MoveWrite, RehearsalWrite, TenantWrite};

#[derive(Clone, Debug)]
pub enum SubjectWrite {
    Tenant(Box<TenantWrite>),
    Rehearsal(Box<RehearsalWrite>),
    Move(Box<MoveWrite>),
}

/// After a refusal, the caller must roll back.
pub(crate) type Written = sqlx::Result<Result<(), BeginError>>;

impl SubjectWrite {
    pub(super) async fn apply(&self, tx: &mut PgConnection, id: Uuid, now: Timestamp) -> Written {
        match self {
            Self::Tenant(write) => write.apply(tx, id, now).await,
            Self::Rehearsal(write) => write.apply(tx, id, now).await,
            Self::Move(write) => write.apply(tx, id).await,
        }
    }
}

pub(crate) fn refused(error: AppError) -> Written {
    Ok(Err(BeginError::Refused(Box::new(error))))
}
