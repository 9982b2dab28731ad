//! Derives an ensemble's health from its quorum and findings. The health is unknown if no member
//! could be polled.
//!
//! # Invariants
//!
//! - An ensemble that was stopped on purpose isn't reported as having lost its quorum.

use menagerie_model::{Health, ensemble::finding::Finding};

use super::projection::QuorumStatus;

/// Returns the health. `is_stopped` means that the ensemble was scaled to zero on purpose.
pub fn health(is_stopped: bool, status: &QuorumStatus, findings: &[Finding]) -> Health {
    if is_stopped {
        return Health::Stopped;
    }
    if !(status.has_leader && status.has_quorum) {
        // The unreachable voters may be the majority, and may include a leader.
        return if status.may_have_quorum || status.has_unseen_leader {
            Health::Unknown
        } else {
            Health::NoQuorum
        };
    }
    let is_inconsistent =
        findings.iter().any(|finding| finding.is_split() || finding.is_data_difference());
    let may_lose_data =
        findings.iter().any(|finding| matches!(finding, Finding::RolloutLosesData { .. }));
    let is_voter_missing = status.quorum.serving < status.quorum.voters;
    // `None` means that the quorum depends on terminating members, which keep it only briefly.
    let next_loss_stops_writes = is_voter_missing && status.fault_tolerance.unwrap_or(0) == 0;
    if is_inconsistent
        || may_lose_data
        || next_loss_stops_writes
        || findings.iter().any(Finding::leaves_clients_unserved)
    {
        return Health::AtRisk;
    }
    let worst = findings.iter().map(Finding::severity).min();
    if is_voter_missing || worst.is_some_and(|severity| severity <= Health::Degraded) {
        Health::Degraded
    } else {
        Health::Healthy
    }
}
