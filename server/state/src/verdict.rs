//! Derives an ensemble's health from its quorum and findings. The health is unknown if no member could be polled.

use menagerie_model::{Health, ensemble::finding::Finding};

use super::projection::Standing;

/// Returns the health. `is_stopped` means that the ensemble was scaled to zero on purpose.
pub fn of(stopped: bool, standing: &Standing, findings: &[Finding]) -> Health {
    if stopped {
        return Health::Stopped;
    }
    if !(standing.led && standing.holds) {
        // The unreachable voters may be the majority, and may include a leader.
        return if standing.may_hold || standing.led_unseen { Health::Unknown } else { Health::NoQuorum };
    }
    let two_lead_or_data_differ =
        findings.iter().any(|finding| matches!(finding, Finding::TwoLeaders { .. }) || finding.data_differs().is_some());
    let lacks_one = standing.quorum.serving < standing.quorum.voters;
    // `None` means that the quorum depends on terminating members, which keep it only briefly.
    let next_loss_stops_writes = lacks_one && standing.survives.unwrap_or(0) == 0;
    if two_lead_or_data_differ || next_loss_stops_writes {
        return Health::AtRisk;
    }
    let worst = findings.iter().map(Finding::severity).min();
    if lacks_one || worst.is_some_and(|severity| severity <= Health::Degraded) { Health::Degraded } else { Health::Serves }
}
