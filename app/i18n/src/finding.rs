//! Messages about findings: the problem with its evidence, and advice.

use menagerie_model::{Timestamp, ensemble::finding::Finding, fleet::findings::Acceptance};

pub struct Findings {
    pub title: &'static str,
    pub open: fn(u64) -> String,
    pub none: &'static str,
    /// Replaces `none` while the members are unreachable.
    pub unseen: &'static str,
    /// The problem and its evidence, as a full sentence.
    pub fact: fn(&Finding, Timestamp) -> String,
    pub between_facts: &'static str,
    /// The recommended action. Empty if none is needed.
    pub advice: fn(&Finding) -> &'static str,
    pub doing: &'static str,
    /// Replaces `advice` when a repair is offered.
    pub repair: &'static str,
    /// Takes the number of accepted findings.
    pub accepted: fn(u64) -> String,
    pub fleet: FleetFindings,
}

/// The fleet-wide findings page.
pub struct FleetFindings {
    pub note: fn(u64) -> String,
    pub count: fn(u64) -> String,
    /// The title for a kind of finding.
    pub kind: fn(&str) -> &'static str,
    pub rest: fn(u64) -> String,
    pub accept: &'static str,
    pub accept_why: &'static str,
    pub which: &'static str,
    pub reason: &'static str,
    pub days: &'static str,
    pub accepted: &'static str,
    pub accepted_note: &'static str,
    /// An acceptance's end date, user and reason.
    pub accepted_is: fn(&Acceptance) -> String,
    pub reopen: &'static str,
    pub none: &'static str,
    pub none_why: &'static str,
}

impl Findings {
    /// Joins the sentences of several findings.
    pub fn facts(&self, findings: &[&Finding], now: Timestamp) -> String {
        findings.iter().map(|finding| (self.fact)(finding, now)).collect::<Vec<_>>().join(self.between_facts)
    }
}
