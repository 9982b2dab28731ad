//! Detects members that disagree about the ensemble's membership, or that report belonging to another ensemble.

use std::collections::BTreeMap;

use menagerie_core::observed::{ObservedEnsemble, Told};
use menagerie_model::{MyId, Timestamp, ensemble::finding::Finding};

use crate::projection::Sight;

/// The grace period for a disagreement. A change reaches all members at once, but their responses are 15 seconds apart.
const SETTLES_MS: i64 = 60_000;

/// Reports contradictory member lists.
pub fn of(observed: &ObservedEnsemble, sights: &[Sight<'_>], told: &Told, now: Timestamp) -> Vec<Finding> {
    let other = told.list_of.clone().map(|ensemble| Finding::ListOfAnother { ensemble });
    other.into_iter().chain(differing(observed, sights, now)).collect()
}

/// Reports members that count different numbers of voters, except during a rollout, which updates their lists one at a time.
fn differing(observed: &ObservedEnsemble, sights: &[Sight<'_>], now: Timestamp) -> Option<Finding> {
    let counts = |sight: &Sight<'_>| sight.memory.counts.filter(|(_, since)| since.plus_ms(SETTLES_MS) < now).map(|(size, _)| size);
    let mut by_count: BTreeMap<u16, Vec<MyId>> = BTreeMap::new();
    for sight in sights.iter().filter(|sight| sight.member.votes() && sight.fresh().is_some()) {
        by_count.entry(counts(sight)?).or_default().push(sight.member.myid);
    }
    (by_count.len() > 1 && !observed.rolling_out).then(|| Finding::ListsDiffer { counts: by_count.into_iter().collect() })
}
