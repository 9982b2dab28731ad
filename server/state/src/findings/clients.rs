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
    let to_clue = |view: &MemberView<'_>| {
        let failures = view
            .probe
            .canary
            .failures(view.probe.serving_since, now)
            .filter(|failures| failures.is_lasting())?;
        let text = format!(
            "{}: {}",
            failures.last.request,
            if failures.last.is_timeout { "timed out" } else { "refused" }
        );
        Some(Clue { myid: view.member.myid, at: failures.last_at, source: ClueSource::Poll, text })
    };
    let to_finding = |member, clues| {
        (
            Finding::Clients { problem: ClientProblem::Unserved { member } },
            Explanation { clues, ..Explanation::default() },
        )
    };
    let serving = || views.iter().filter(|view| view.member.state.is_serving());
    let clues: Vec<Clue> = serving().filter_map(to_clue).collect();
    // A member that can't be polled may well serve.
    let has_unseen = views.iter().any(|view| view.member.state == MemberState::Unknown);
    if !clues.is_empty() && clues.len() == serving().count() && !has_unseen {
        return vec![to_finding(None, clues)];
    }
    clues.into_iter().map(|clue| to_finding(Some(clue.myid), vec![clue])).collect()
}

pub fn check(reports: &[ClientReport]) -> Vec<(Finding, Explanation)> {
    let to_finding = |report: &ClientReport| {
        (
            Finding::Clients { problem: report.problem },
            Explanation { clues: report.clues.clone(), ..Explanation::default() },
        )
    };
    reports.iter().filter(|report| is_finding(report.problem)).map(to_finding).collect()
}

/// Returns whether a measurement is bad enough to be a finding.
pub fn is_finding(problem: ClientProblem) -> bool {
    match problem.measure().zip(Rule::for_clients(problem).and_then(Rule::limit)) {
        Some(((gauge, value), limit)) => gauge.is_worse(value, limit.into()),
        None => true,
    }
}

pub fn gauges(reports: &[ClientReport]) -> ClientGauges {
    let worst = |gauge: Gauge| {
        let values = reports
            .iter()
            .filter_map(|report| report.problem.measure())
            .filter(|(other, _)| *other == gauge)
            .map(|(_, value)| value);
        values
            .reduce(|worst, value| if gauge.is_worse(value, worst) { value } else { worst })
            .map(|value| value as f32)
    };
    ClientGauges {
        ephemeral_paths: worst(Gauge::EphemeralPaths),
        child_list: worst(Gauge::ChildList),
        counter: worst(Gauge::Counter),
        quota: worst(Gauge::Quota),
        refusals: worst(Gauge::Refusals),
        heap_left: worst(Gauge::HeapLeft),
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
