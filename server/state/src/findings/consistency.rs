//! Checks that serving members are consistent: the same version, the same ZooKeeper data digest, and the same znode count at the same zxid.

use menagerie_model::{Timestamp, Zxid, ensemble::finding::Finding};

use crate::projection::MemberView;

/// Counts are equal at the same zxid, but `srvr` doesn't read the two atomically, so a few writes may come in between.
const ZNODE_COUNT_TOLERANCE: u64 = 10;

/// Reports inconsistencies between members.
pub fn check(views: &[MemberView<'_>], leader: Option<usize>) -> Vec<Finding> {
    let mut findings: Vec<Finding> = leader.map(|leader| check_znode_counts(views, &views[leader])).unwrap_or_default();
    findings.extend(check_digests(views));
    findings.extend(check_versions(views));
    findings
}

/// Reports digest mismatches. Since 3.6 every transaction carries a digest of the leader's tree, and each member counts those that don't
/// match its own.
fn check_digests(views: &[MemberView<'_>]) -> impl Iterator<Item = Finding> {
    let differs = |view: &MemberView<'_>| {
        let transactions = view.fresh().and(view.member.mntr.as_ref())?.value.digest_mismatches?;
        view.probe.mismatches?.is_diverged.then_some(Finding::DigestDiffers { myid: view.member.myid, transactions })
    };
    views.iter().filter_map(differs)
}

fn check_znode_counts(views: &[MemberView<'_>], leader: &MemberView<'_>) -> Vec<Finding> {
    let Some(leader_srvr) = leader.fresh() else { return vec![] };
    let differs = |view: &MemberView<'_>| {
        let srvr = view.fresh()?;
        let is_idle = is_idle_at(&view.probe.zxid_history, srvr.zxid) && is_idle_at(&leader.probe.zxid_history, leader_srvr.zxid);
        let has_diverged = srvr.zxid == leader_srvr.zxid && srvr.znodes.abs_diff(leader_srvr.znodes) > ZNODE_COUNT_TOLERANCE;
        (is_idle && has_diverged).then_some(Finding::ZnodeCountDiffers {
            myid: view.member.myid,
            znodes: srvr.znodes,
            leader_znodes: leader_srvr.znodes,
        })
    };
    views.iter().filter_map(differs).collect()
}

/// Returns whether the last two polls reported this zxid. Under load, the znode count may belong to the next zxid.
fn is_idle_at(history: &[(Timestamp, Zxid)], zxid: Zxid) -> bool {
    history.len() >= 2 && history.iter().rev().take(2).all(|(_, polled)| *polled == zxid)
}

fn check_versions(views: &[MemberView<'_>]) -> Option<Finding> {
    let mut versions: Vec<String> = views.iter().filter_map(|view| view.fresh().map(|srvr| srvr.version.clone())).collect();
    versions.sort();
    versions.dedup();
    (versions.len() > 1).then_some(Finding::MixedVersions { versions })
}
