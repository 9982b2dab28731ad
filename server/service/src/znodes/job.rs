//! Changes to subtrees: a delete, a copy, a move, new ACLs, an import, and their undo.
//!
//! A [`Selection`] says what to change. A [`reader::Reader`] turns it into writes, a batch at a
//! time. If they fit into one transaction, [`start`] applies them at once. Otherwise they become a
//! *job*, which runs as an operation: [`run`] stores all writes with their undo in a [`spool`], and
//! then has the [`writer`] apply them.
//!
//! # Invariants
//!
//! - Whatever refuses a job does so before its first write, unless a client changes a znode later.
//! - No write is sent before its undo is stored, and none replaces a state that the undo lacks.
//! - An undo covers only the writes that were, or may have been, applied.
//! - Memory doesn't grow with the number of znodes.
//! - The data of a znode below `znodes.secret` is in no undo. Until it is written, it is kept
//!   only in Postgres, encrypted.

mod change;
mod interim_acl;
mod known;
mod plan;
mod reader;
pub(super) mod restore;
mod run;
mod selection;
mod source;
mod spool;
mod start;
mod totals;
mod undo;
mod upload;
mod write_planner;
mod writer;

pub(crate) use self::upload::Origin;
pub(super) use self::{
    plan::{SURVEY_TIMEOUT, Surveys},
    selection::{Consent, ImportChoices, Job, Records, Selection, Shown},
    source::{Kept, RecordReader},
    start::{JobResult, Submission},
    totals::Totals,
    writer::Writer,
};
pub use self::{start::Outcome, upload::Upload};
