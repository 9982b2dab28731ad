//! Detects members that disagree about the ensemble's membership, or that report belonging to another ensemble.

use std::collections::BTreeMap;

use menagerie_core::observed::{ObservedEnsemble, ReportedConfig};
use menagerie_model::{MyId, Timestamp, ensemble::finding::Finding};

use crate::projection::MemberView;

/// The grace period for a disagreement. A change reaches all members at once, but their responses are 15 seconds apart.
const GRACE_PERIOD_MS: i64 = 60_000;

/// Reports contradictory member lists.
pub fn check(observed: &ObservedEnsemble, views: &[MemberView<'_>], reported: &ReportedConfig, now: Timestamp) -> Vec<Finding> {
    let other = reported.listed_ensemble.clone().map(|ensemble| Finding::ForeignServerList { ensemble });
    other.into_iter().chain(check_voter_counts(observed, views, now)).collect()
}

/// Reports members that count different numbers of voters, except during a rollout, which updates their lists one at a time.
fn check_voter_counts(observed: &ObservedEnsemble, views: &[MemberView<'_>], now: Timestamp) -> Option<Finding> {
    let voter_count =
        |view: &MemberView<'_>| view.probe.quorum_size.filter(|(_, since)| since.plus_ms(GRACE_PERIOD_MS) < now).map(|(size, _)| size);
    let mut by_count: BTreeMap<u16, Vec<MyId>> = BTreeMap::new();
    for view in views.iter().filter(|view| view.member.votes() && view.fresh().is_some()) {
        by_count.entry(voter_count(view)?).or_default().push(view.member.myid);
    }
    (by_count.len() > 1 && !observed.rolling_out).then(|| Finding::ListsDiffer { counts: by_count.into_iter().collect() })
}
