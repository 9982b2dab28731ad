//! Warnings for healthy ensembles: heap pressure, zxid rollover, open admin endpoints and unsupported releases.

use menagerie_core::observed::{ObservedEnsemble, Told};
use menagerie_model::{
    MemberState, Timestamp,
    ensemble::{driver::DriverKind, finding::Finding, heap, member::Source, release},
    timestamp::DAY,
};

use crate::projection::Sight;

/// The share of an epoch's zxids at which to warn, leaving time to schedule the rollover. At 10,000 writes a second an epoch lasts five
/// days, so twelve hours remain.
const EPOCH_PERCENT: u8 = 90;

/// Returns the risks, most urgent first.
pub fn of(observed: &ObservedEnsemble, sights: &[Sight<'_>], told: &Told, leader: Option<usize>) -> Vec<Finding> {
    let leader = leader.map(|leader| &sights[leader]);
    let skipped = observed.startup.acls_skipped.map(|by| Finding::AclsSkipped { by });
    let found = [
        crowded(observed, sights),
        leader.and_then(epoch),
        copies(observed, sights, told),
        skipped,
        leader.and_then(|leader| outdated(observed, leader)),
    ];
    found.into_iter().flatten().collect()
}

/// Reports a heap that doesn't fit its container, and OOM kills. These findings remain after the member has recovered.
pub fn of_memory(observed: &ObservedEnsemble, sights: &[Sight<'_>], now: Timestamp) -> Vec<Finding> {
    let killed = |sight: &Sight<'_>| {
        let at = sight.member.facts.as_ref()?.oom_killed_at.filter(|at| at.plus_ms(DAY) > now)?;
        Some(Finding::OomKilled { pod: sight.member.pod.clone(), at })
    };
    let above = observed.startup.heap_above_limit.map(|(heap_mb, limit_mb)| Finding::HeapAboveLimit { heap_mb, limit_mb });
    sights.iter().filter_map(killed).chain(above).collect()
}

fn crowded(observed: &ObservedEnsemble, sights: &[Sight<'_>]) -> Option<Finding> {
    let heap_mb = observed.startup.heap_mb?;
    let sizes =
        sights.iter().filter_map(|sight| Some(heap::tree_size(sight.member.mntr.as_ref()?.value.data_size?, sight.fresh()?.znodes)));
    heap::crowds(sizes.max()?, heap_mb).map(|data_mb| Finding::HeapCrowded { data_mb, heap_mb })
}

/// Reports an approaching zxid rollover. A standalone server has no elections, so its epoch doesn't end.
fn epoch(leader: &Sight<'_>) -> Option<Finding> {
    let percent = leader.fresh().filter(|_| leader.member.state == MemberState::Leader)?.zxid.used_percent();
    (percent >= EPOCH_PERCENT).then_some(Finding::EpochEnds { percent })
}

fn copies(observed: &ObservedEnsemble, sights: &[Sight<'_>], told: &Told) -> Option<Finding> {
    let has_them = |sight: &Sight<'_>| sight.fresh().is_some_and(|srvr| release::has_copies(&srvr.version));
    let is_open = observed.startup.copies_open && sights.iter().any(has_them) && admin_answers(sights, told);
    observed.admin_port.filter(|_| is_open).map(|port| Finding::CopiesOpen { port })
}

/// Infers from existing polls whether the AdminServer responds.
///
/// The voting view also comes from the AdminServer, but outlives the pod that reported it, so it counts only if it is newer than every pod.
fn admin_answers(sights: &[Sight<'_>], told: &Told) -> bool {
    let answered = |sight: &Sight<'_>| {
        let (srvr, mntr) = (sight.member.srvr.as_ref().map(|seen| seen.from), sight.member.mntr.as_ref().map(|seen| seen.from));
        sight.fresh().is_some() && [srvr, mntr].contains(&Some(Source::AdminServer))
    };
    let started = sights.iter().filter_map(|sight| sight.member.facts.as_ref()?.started_at).max();
    let told_view = told.view.as_ref().is_some_and(|(at, view)| !view.is_empty() && Some(*at) > started);
    told_view || sights.iter().any(answered)
}

/// Reports a release that is out of support, or else its vulnerabilities.
fn outdated(observed: &ObservedEnsemble, leader: &Sight<'_>) -> Option<Finding> {
    let version = leader.fresh()?.version.clone();
    let is_packaged = observed.driver == DriverKind::OpenSaola;
    if release::Known::ended(&version).is_some() {
        return Some(Finding::ReleaseEnded { version, is_packaged });
    }
    release::vulnerabilities(&version).map(|_| Finding::ReleaseVulnerable { version, is_packaged })
}
