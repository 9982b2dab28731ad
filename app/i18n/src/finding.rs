//! Findings in words: what is so with its evidence, and what to do.

use menagerie_model::{Timestamp, ensemble::finding::Finding, fleet::findings::Acceptance};

/// Words about findings.
pub struct Findings {
    pub title: &'static str,
    pub open: fn(u64) -> String,
    pub none: &'static str,
    /// Instead of none, where nobody can look.
    pub unseen: &'static str,
    /// What is so, with its evidence; a whole sentence.
    pub fact: fn(&Finding, Timestamp) -> String,
    /// What stands between two of them.
    pub between_facts: &'static str,
    /// What to do; empty where nothing needs doing.
    pub advice: fn(&Finding) -> &'static str,
    pub doing: &'static str,
    /// What to do instead where a repair is offered.
    pub repair: &'static str,
    /// So many were accepted.
    pub accepted: fn(u64) -> String,
    pub fleet: FleetFindings,
}

/// Words of the page over the fleet.
pub struct FleetFindings {
    pub note: fn(u64) -> String,
    pub count: fn(u64) -> String,
    /// A kind as a title.
    pub kind: fn(&str) -> &'static str,
    pub rest: fn(u64) -> String,
    pub accept: &'static str,
    pub accept_why: &'static str,
    pub which: &'static str,
    pub reason: &'static str,
    pub days: &'static str,
    pub accepted: &'static str,
    pub accepted_note: &'static str,
    /// Until when, by whom and why.
    pub accepted_is: fn(&Acceptance) -> String,
    pub reopen: &'static str,
    pub none: &'static str,
    pub none_why: &'static str,
}

impl Findings {
    /// The facts, one after the other.
    pub fn facts(&self, findings: &[&Finding], now: Timestamp) -> String {
        findings.iter().map(|finding| (self.fact)(finding, now)).collect::<Vec<_>>().join(self.between_facts)
    }
}
