//! Turns what was measured about clients into gauges, and into findings where it passes the default
//! limit of an alert rule.

use menagerie_model::{
    MemberState, Timestamp,
    alerts::Rule,
    ensemble::{
        client_problem::{ClientProblem, ClientReport},
        diagnostics::ClientGauges,
        explanation::{Clue, ClueSource, Explanation},
        finding::Finding,
        gauge::Gauge,
    },
};

use crate::projection::MemberView;

/// Reports the members with which the canary keeps failing: each by itself, or all as one finding.
pub fn check_canary(views: &[MemberView<'_>], now: Timestamp) -> Vec<(Finding, Explanation)> {
    let serving = views.iter().filter(|view| view.member.state.is_serving());
    let clues: Vec<Clue> = serving.clone().filter_map(|view| canary_clue(view, now)).collect();
    // A member that can't be polled may well serve.
    let has_unseen = views.iter().any(|view| view.member.state == MemberState::Unknown);
    if !clues.is_empty() && clues.len() == serving.count() && !has_unseen {
        return vec![explained(ClientProblem::Unserved { member: None }, clues)];
    }
    clues
        .into_iter()
        .map(|clue| explained(ClientProblem::Unserved { member: Some(clue.myid) }, vec![clue]))
        .collect()
}

fn canary_clue(view: &MemberView<'_>, now: Timestamp) -> Option<Clue> {
    let failures = view.probe.canary.failures(view.probe.serving_since, now)?;
    if !failures.is_lasting() {
        return None;
    }
    let outcome = if failures.last.is_timeout { "timed out" } else { "refused" };
    let text = format!("{}: {outcome}", failures.last.request);
    Some(Clue { myid: view.member.myid, at: failures.last_at, source: ClueSource::Poll, text })
}

fn explained(problem: ClientProblem, clues: Vec<Clue>) -> (Finding, Explanation) {
    (Finding::Clients { problem }, Explanation { clues, ..Explanation::default() })
}

pub fn check(reports: &[ClientReport]) -> Vec<(Finding, Explanation)> {
    reports
        .iter()
        .filter(|report| is_finding(report.problem))
        .map(|report| explained(report.problem, report.clues.clone()))
        .collect()
}

/// Returns whether a measurement is bad enough to be a finding.
pub fn is_finding(problem: ClientProblem) -> bool {
    match problem.measure().zip(Rule::for_clients(problem).and_then(Rule::limit)) {
        Some(((gauge, value), limit)) => gauge.is_worse(value, limit.into()),
        None => true,
    }
}

fn worst(reports: &[ClientReport], gauge: Gauge) -> Option<f32> {
    let values = reports
        .iter()
        .filter_map(|report| report.problem.measure())
        .filter(|(other, _)| *other == gauge)
        .map(|(_, value)| value);
    values
        .reduce(|worst, value| if gauge.is_worse(value, worst) { value } else { worst })
        .map(|value| value as f32)
}

pub fn gauges(reports: &[ClientReport]) -> ClientGauges {
    ClientGauges {
        ephemeral_paths: worst(reports, Gauge::EphemeralPaths),
        child_list: worst(reports, Gauge::ChildList),
        counter: worst(reports, Gauge::Counter),
        quota: worst(reports, Gauge::Quota),
        refusals: worst(reports, Gauge::Refusals),
        heap_left: worst(reports, Gauge::HeapLeft),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::znodes::change::QuotaLimit;

    use super::*;

    #[test]
    fn quota_is_a_finding_when_nearly_used_or_rejecting() {
        for (used, is_rejecting, gauge, findings) in
            [(90, false, 90.0, 0), (91, false, 91.0, 1), (40, true, 100.0, 1)]
        {
            let problem = ClientProblem::Quota {
                kind: QuotaLimit::HardBytes,
                used,
                limit: 100,
                is_rejecting,
            };
            let reports = [ClientReport { problem, clues: Vec::new() }];
            assert_eq!(
                (gauges(&reports).quota, check(&reports).len()),
                (Some(gauge), findings),
                "{problem:?}"
            );
        }
    }
}
