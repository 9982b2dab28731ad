//! Checks how an ensemble is set up: its ZooKeeper release, and whether it is marked as formed.

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    Timestamp,
    ensemble::{
        driver::DriverKind,
        finding::Finding,
        release::{KnownIssue, ReleaseFlaw},
    },
};

use crate::projection::MemberView;

/// The grace period for marking an ensemble as formed, which normally happens within seconds of it serving.
const FORMED_GRACE_MS: i64 = 60_000;

/// Reports a flawed release, and a serving ensemble that isn't marked as formed.
pub fn check(observed: &ObservedEnsemble, views: &[MemberView<'_>], leader: Option<usize>, now: Timestamp) -> Vec<Finding> {
    let leader = leader.map(|leader| &views[leader]);
    let version = leader.and_then(MemberView::fresh).map(|srvr| srvr.version.clone());
    // End of support is less severe, and is reported separately.
    let is_flawed = |version: &String| KnownIssue::for_version(version).is_some_and(|issue| issue.flaw != ReleaseFlaw::EndOfLife);
    let is_packaged = observed.driver == DriverKind::OpenSaola;
    let flawed = version.filter(is_flawed).map(|version| Finding::ReleaseFlawed { version, is_packaged });
    let has_led = leader.and_then(|leader| leader.member.since).is_some_and(|since| since.plus_ms(FORMED_GRACE_MS) < now);
    let unprotected = (observed.formed == Some(false) && has_led).then_some(Finding::Unprotected);
    flawed.into_iter().chain(unprotected).collect()
}
