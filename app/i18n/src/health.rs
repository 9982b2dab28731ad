//! How an ensemble is, in one word and in sentences.

use menagerie_model::{Health, MemberState, Underway, ensemble::driver::DriverKind};

/// The verdict on an ensemble: what is so, what it means for the quorum, what is safe next.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// One sentence without a full stop.
    pub headline: String,
    /// What it means for the quorum.
    pub meaning: String,
    /// What is safe to do next; empty where nothing needs doing.
    pub safe: String,
    /// What is not.
    pub not_safe: String,
}

/// Words about states.
pub struct HealthWords {
    pub word: fn(Health) -> &'static str,
    /// The word in its place where what is done on purpose explains it.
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
    /// The word for a health, or for what is done on purpose and explains it.
    pub fn of(&self, health: Health, underway: Option<Underway>) -> &'static str {
        underway.map_or_else(|| (self.word)(health), self.underway)
    }
}
