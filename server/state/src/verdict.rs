//! The verdict's one word, from the arithmetic of the quorum and the findings. Where nobody could be asked, the word is "unknown".

use menagerie_model::{Health, ensemble::finding::Finding};

use super::projection::Standing;

/// The health. `stopped` says that nobody is wanted, on purpose.
pub fn of(stopped: bool, standing: &Standing, findings: &[Finding]) -> Health {
    if stopped {
        return Health::Stopped;
    }
    if !(standing.led && standing.holds) {
        // Those who could not be asked may be the majority, and may have a leader among them.
        return if standing.may_hold || standing.led_unseen { Health::Unknown } else { Health::NoQuorum };
    }
    let two_lead_or_data_differ =
        findings.iter().any(|finding| matches!(finding, Finding::TwoLeaders { .. }) || finding.data_differs().is_some());
    let lacks_one = standing.quorum.serving < standing.quorum.voters;
    // Where those that go on hold no quorum, those that are ending keep it for a moment yet.
    let next_loss_stops_writes = lacks_one && standing.survives.unwrap_or(0) == 0;
    if two_lead_or_data_differ || next_loss_stops_writes {
        return Health::AtRisk;
    }
    let worst = findings.iter().map(Finding::severity).min();
    if lacks_one || worst.is_some_and(|severity| severity <= Health::Degraded) { Health::Degraded } else { Health::Serves }
}
