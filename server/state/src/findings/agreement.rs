//! Checks that serving members are consistent: the same version, the same ZooKeeper data digest, and the same znode count at the same zxid.

use menagerie_model::{Timestamp, Zxid, ensemble::finding::Finding};

use crate::projection::Sight;

/// Counts are equal at the same zxid, but `srvr` doesn't read the two atomically, so a few writes may come in between.
const FEW: u64 = 10;

/// Reports inconsistencies between members.
pub fn of(sights: &[Sight<'_>], leader: Option<usize>) -> Vec<Finding> {
    let mut found: Vec<Finding> = leader.map(|leader| znodes(sights, &sights[leader])).unwrap_or_default();
    found.extend(digests(sights));
    found.extend(versions(sights));
    found
}

/// Reports digest mismatches. Since 3.6 every transaction carries a digest of the leader's tree, and each member counts those that don't
/// match its own.
fn digests(sights: &[Sight<'_>]) -> impl Iterator<Item = Finding> {
    let differs = |sight: &Sight<'_>| {
        let transactions = sight.fresh().and(sight.member.mntr.as_ref())?.value.digest_mismatches?;
        sight.memory.mismatches?.differ.then_some(Finding::DigestDiffers { myid: sight.member.myid, transactions })
    };
    sights.iter().filter_map(differs)
}

fn znodes(sights: &[Sight<'_>], leader: &Sight<'_>) -> Vec<Finding> {
    let Some(led) = leader.fresh() else { return vec![] };
    let differs = |sight: &Sight<'_>| {
        let srvr = sight.fresh()?;
        let quiet = rests(&sight.memory.trail, srvr.zxid) && rests(&leader.memory.trail, led.zxid);
        let apart = srvr.zxid == led.zxid && srvr.znodes.abs_diff(led.znodes) > FEW;
        (quiet && apart).then_some(Finding::ZnodeCountDiffers { myid: sight.member.myid, znodes: srvr.znodes, leader_znodes: led.znodes })
    };
    sights.iter().filter_map(differs).collect()
}

/// Returns whether the last two polls reported this zxid. Under load, the znode count may belong to the next zxid.
fn rests(trail: &[(Timestamp, Zxid)], zxid: Zxid) -> bool {
    trail.len() >= 2 && trail.iter().rev().take(2).all(|(_, stood)| *stood == zxid)
}

fn versions(sights: &[Sight<'_>]) -> Option<Finding> {
    let mut versions: Vec<String> = sights.iter().filter_map(|sight| sight.fresh().map(|srvr| srvr.version.clone())).collect();
    versions.sort();
    versions.dedup();
    (versions.len() > 1).then_some(Finding::MixedVersions { versions })
}
