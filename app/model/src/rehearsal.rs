//! Rehearsals, which prove that an ensemble can be restored: they restore it into a temporary
//! ensemble, and remove that again.
//!
//! The module stands outside of `backups` because it imports `requests`, which imports that.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use crate::{EnsembleName, OperationId, Timestamp, requests::Cause};

pub const MAX_EVERY_DAYS: u16 = 365;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Rehearsal {
    pub began_at: Timestamp,
    /// The account whose permissions it uses.
    pub requested_by: String,
    /// The temporary ensemble.
    pub target: EnsembleName,
    pub stage: RehearsalStage,
    /// The operation that runs it. `None` if an earlier release did.
    pub own_operation: Option<OperationId>,
    /// The restore, or before that the creation.
    pub operation: Option<OperationId>,
    pub proof: Option<Proof>,
    /// Why the creation or the restore couldn't start. If one of them has failed, `operation` tells
    /// why.
    pub failure: Option<Cause>,
    /// Why the next operation hasn't started yet.
    pub delay: Option<Cause>,
    /// Whether a deletion has failed, or has left the volume.
    pub has_leftovers: bool,
}

impl Rehearsal {
    /// Returns whether it won't prove the restore. That is known before the temporary ensemble is
    /// removed.
    pub fn has_failed(&self) -> bool {
        self.proof.is_none() && self.stage >= RehearsalStage::Remove
    }

    /// Returns whether it is expected to change within minutes.
    pub fn is_progressing(&self) -> bool {
        self.stage != RehearsalStage::Ended && self.delay.is_none() && !self.has_leftovers
    }
}

/// The stages in their order.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum RehearsalStage {
    Create,
    Restore,
    Remove,
    Ended,
}

/// A restore whose result was equal to the backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof {
    /// The moment that was restored.
    pub point: Timestamp,
    /// The duration of the restore operation, without the creation of the ensemble.
    pub duration_ms: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RehearsalSchedule {
    pub every_days: u16,
    /// The namespace of the temporary ensembles.
    pub namespace: String,
    /// The account whose permissions the rehearsals use.
    pub set_by: String,
    pub due_at: Timestamp,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::name::{is_temporary, temporary_name};

    #[test]
    fn only_generated_names_are_temporary() {
        let is = |name: &str| is_temporary(&EnsembleName::new("alpha", "orders", name));
        assert!(is(&temporary_name(0)) && is(&temporary_name(u32::MAX)));
        assert!(!is("menagerie-rehearsal-payments") && !is("menagerie-rehearsal-1") && !is("zk"));
    }
}
