//! Messages about the health of ensembles and members.

use menagerie_model::{Health, MemberState, Underway, ensemble::driver::DriverKind};

/// An ensemble's health in sentences: its state, the effect on the quorum, and advice.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// One sentence without a full stop.
    pub headline: String,
    /// The effect on the quorum.
    pub meaning: String,
    /// The safe next step. Empty if none is needed.
    pub safe: String,
    /// The actions that are unsafe in this state.
    pub not_safe: String,
}

pub struct HealthWords {
    pub word: fn(Health) -> &'static str,
    /// Replaces `label` when an intended change explains the health.
    pub underway: fn(Underway) -> &'static str,
    pub safe: &'static str,
    pub not_safe: &'static str,
    pub member: fn(MemberState) -> &'static str,
    pub lags: &'static str,
    pub announce_lost: fn(&str) -> String,
    pub announce: fn(&str, &str) -> String,
    pub driver: fn(DriverKind) -> &'static str,
}

impl HealthWords {
    /// Returns the label of the maintenance if there is one, otherwise that of the health.
    pub fn of(&self, health: Health, underway: Option<Underway>) -> &'static str {
        underway.map_or_else(|| (self.word)(health), self.underway)
    }
}
