//! Messages about the health of ensembles and members.

use menagerie_model::{Health, Maintenance, MemberState, ensemble::driver::DriverKind};

/// An ensemble's health in sentences: its state, the effect on the quorum, and advice.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// One sentence without a full stop.
    pub headline: String,
    /// The effect on the quorum.
    pub detail: String,
    /// The safe next step. Empty if none is needed.
    pub advice: String,
    /// The actions that are unsafe in this state.
    pub avoid: Option<String>,
}

pub struct HealthMessages {
    pub label: fn(Health) -> &'static str,
    /// Replaces `label` when an intended change explains the health.
    pub maintenance: fn(Maintenance) -> &'static str,
    pub advice: &'static str,
    pub avoid: &'static str,
    pub member: fn(MemberState) -> &'static str,
    pub lags: &'static str,
    pub announce_lost: fn(&str) -> String,
    pub announce: fn(&str, &str) -> String,
    pub driver: fn(DriverKind) -> &'static str,
}

impl HealthMessages {
    /// Returns the label of the maintenance if there is one, otherwise that of the health.
    pub fn status_label(&self, health: Health, maintenance: Option<Maintenance>) -> &'static str {
        maintenance.map_or_else(|| (self.label)(health), self.maintenance)
    }
}
