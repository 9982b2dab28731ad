//! Guards, the safety checks of a plan.

mod fact;
mod stored;

use serde::{Deserialize, Serialize};

use crate::actions::upgrade::VersionChange;

pub use self::fact::GuardFact;

/// The result of one safety check.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Guard {
    pub outcome: GuardOutcome,
    pub fact: GuardFact,
}

/// A guard's outcome, in display order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GuardOutcome {
    Blocks,
    Warns,
    Passes,
}

impl Guard {
    pub fn blocks(fact: impl Into<GuardFact>) -> Self {
        Self { outcome: GuardOutcome::Blocks, fact: fact.into() }
    }

    pub fn warns(fact: impl Into<GuardFact>) -> Self {
        Self { outcome: GuardOutcome::Warns, fact: fact.into() }
    }

    pub fn passes(fact: impl Into<GuardFact>) -> Self {
        Self { outcome: GuardOutcome::Passes, fact: fact.into() }
    }

    /// Returns the first permanent blocker, or else the first of any kind.
    pub fn first_blocker(guards: impl IntoIterator<Item = Self>) -> Option<GuardFact> {
        guards
            .into_iter()
            .filter(|guard| guard.outcome == GuardOutcome::Blocks)
            .map(|guard| guard.fact)
            .min_by_key(|fact| !fact.is_permanent())
    }
}

impl VersionChange {
    /// Returns the guard outcome for this kind of change.
    pub const fn outcome(self) -> GuardOutcome {
        match self {
            Self::SameImage | Self::TooOld | Self::Downgrade => GuardOutcome::Blocks,
            Self::Skips | Self::Major | Self::PatchDowngrade | Self::Unknown => GuardOutcome::Warns,
            Self::Same | Self::Patch | Self::Minor => GuardOutcome::Passes,
        }
    }
}
