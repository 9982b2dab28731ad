//! Warnings for healthy ensembles: heap pressure, zxid rollover, open admin endpoints and
//! unsupported releases.

use menagerie_core::observed::{ObservedEnsemble, ReportedConfig};
use menagerie_model::{
    MemberState, Timestamp,
    ensemble::{driver::DriverKind, finding::Finding, heap, member::Source, release},
    tenants::TenantProblem,
    timestamp::DAY,
};

use crate::projection::MemberView;

/// The share of an epoch's zxids at which to warn, leaving time to schedule the rollover. At 10,000
/// writes a second an epoch lasts five days, so twelve hours remain.
const EPOCH_WARNING_PERCENT: u8 = 90;

/// Returns the risks, most urgent first.
pub fn check(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    reported: &ReportedConfig,
    leader: Option<usize>,
) -> Vec<Finding> {
    let leader = leader.map(|leader| &views[leader]);
    let skipped = observed.startup.acls_skipped.map(|by| Finding::AclsSkipped { by });
    let findings = [
        check_heap(observed, views),
        leader.and_then(check_epoch),
        check_open_snapshots(observed, views, reported),
        skipped,
        check_isolation(observed),
        check_release(observed, views, leader),
    ];
    findings.into_iter().flatten().collect()
}

/// Reports a heap that doesn't fit its container, and OOM kills. These findings remain after the
/// member has recovered.
pub fn check_memory(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    now: Timestamp,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    for view in views {
        if let Some(facts) = &view.member.facts
            && let Some(at) = facts.oom_killed_at
            && at.plus_ms(DAY) > now
        {
            findings.push(Finding::OomKilled { pod: view.member.pod.clone(), at });
        }
    }
    if let Some((heap_mb, limit_mb)) = observed.startup.heap_above_limit {
        findings.push(Finding::HeapAboveLimit { heap_mb, limit_mb });
    }
    findings
}

/// Reports an ensemble that an earlier release has shared.
fn check_isolation(observed: &ObservedEnsemble) -> Option<Finding> {
    let template = &observed.startup.security.as_ref()?.template;
    if !template.has_tenant_logins() || template.is_shared {
        return None;
    }
    Some(Finding::Tenant { problem: TenantProblem::NotIsolated })
}

fn check_heap(observed: &ObservedEnsemble, views: &[MemberView<'_>]) -> Option<Finding> {
    let heap_mb = observed.startup.heap_mb?;
    let sizes = views.iter().filter_map(|view| {
        Some(heap::tree_size(view.member.mntr.as_ref()?.value.data_size?, view.fresh()?.znodes))
    });
    heap::pressure(sizes.max()?, heap_mb).map(|data_mb| Finding::HeapPressure { data_mb, heap_mb })
}

/// Reports an approaching zxid rollover. A standalone server has no elections, so its epoch doesn't
/// end.
fn check_epoch(leader: &MemberView<'_>) -> Option<Finding> {
    if leader.member.state != MemberState::Leader {
        return None;
    }
    let percent = leader.fresh()?.zxid.used_percent();
    (percent >= EPOCH_WARNING_PERCENT).then_some(Finding::ZxidRollover { percent })
}

fn check_open_snapshots(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    reported: &ReportedConfig,
) -> Option<Finding> {
    let is_open = observed.startup.snapshots_open
        && views.iter().any(supports_snapshots)
        && is_admin_server_up(views, reported);
    if is_open { observed.admin_port.map(|port| Finding::SnapshotsOpen { port }) } else { None }
}

fn supports_snapshots(view: &MemberView<'_>) -> bool {
    view.fresh().is_some_and(|srvr| release::has_snapshot_commands(&srvr.version))
}

fn has_admin_server_responded(view: &MemberView<'_>) -> bool {
    let srvr = view.member.srvr.as_ref().map(|observation| observation.from);
    let mntr = view.member.mntr.as_ref().map(|observation| observation.from);
    view.fresh().is_some() && [srvr, mntr].contains(&Some(Source::AdminServer))
}

/// Infers from existing polls whether the AdminServer responds.
///
/// The voting view also comes from the AdminServer, but outlives the pod that reported it, so it
/// counts only if it is newer than every pod.
fn is_admin_server_up(views: &[MemberView<'_>], reported: &ReportedConfig) -> bool {
    let started = views.iter().filter_map(|view| view.member.facts.as_ref()?.started_at).max();
    let has_recent_view = reported
        .voting_view
        .as_ref()
        .is_some_and(|(at, voting_view)| !voting_view.is_empty() && Some(*at) > started);
    has_recent_view || views.iter().any(has_admin_server_responded)
}

/// Reports a release that is out of support, or else its vulnerabilities. An election doesn't end
/// that.
fn check_release(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    leader: Option<&MemberView<'_>>,
) -> Option<Finding> {
    let reports = views.iter().filter_map(|view| view.member.srvr.as_ref());
    let version = match leader.and_then(MemberView::fresh) {
        Some(srvr) => srvr.version.clone(),
        None => reports.max_by_key(|srvr| srvr.at)?.value.version.clone(),
    };
    let is_packaged = observed.driver == DriverKind::OpenSaola;
    if release::KnownIssue::end_of_life(&version).is_some() {
        return Some(Finding::ReleaseUnsupported { version, is_packaged });
    }
    release::vulnerabilities(&version).map(|_| Finding::ReleaseVulnerable { version, is_packaged })
}
