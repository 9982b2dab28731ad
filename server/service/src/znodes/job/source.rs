//! The sources of a job's changes: one for each kind of selection.

mod children;
mod counters;
mod deletions;
mod open_acls;
mod records;
mod subtree;
mod undo;

use async_trait::async_trait;
use menagerie_zookeeper::session::Session;

pub use self::{
    children::{Children, Choice, Kept},
    counters::Counters,
    open_acls::OpenAcls,
    records::{Import, RecordReader},
    subtree::{SubtreeAcl, SubtreeCopy, SubtreeDelete, SubtreeMove},
    undo::Undo,
};
use super::{change::Batch, totals::Totals};
use crate::znodes::ZnodeAccessError;

pub type Read<T> = Result<T, ZnodeAccessError>;

/// The state that a source reads with.
pub struct Reading {
    pub session: Session,
    pub totals: Totals,
    /// Whether to read what only the undo needs.
    pub reads_undo: bool,
}

#[async_trait]
pub trait Source: Send {
    /// Returns the next changes, which may be none, or `None` at the end. Fails at the end if the
    /// selection isn't what its user saw.
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>>;
}
