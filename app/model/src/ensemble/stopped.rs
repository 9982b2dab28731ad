//! An ensemble that was stopped on purpose: scaled to zero, with all volumes retained.

use crate::Timestamp;

/// The details of a stop.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stopped {
    /// The number of members that a start restores.
    pub members: u16,
    /// Whether `members` was declared or recorded, rather than inferred from the existing volumes.
    pub is_recorded: bool,
    /// The time of the stop, if Menagerie recorded it.
    pub since: Option<Timestamp>,
    /// The user who stopped the ensemble, if Menagerie recorded it.
    pub by: Option<String>,
}
