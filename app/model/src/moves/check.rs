//! Compares a move's target with its source.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleStatus,
    actions::data::moves::MoveFact,
    ensemble::{diagnostics::REPORTED_SETTINGS, heap, release::parse_version},
    kubernetes::quantity::Quantity,
    plan::GuardOutcome,
};

const MIB: u64 = 1 << 20;
/// The bytes of a znode in a snapshot, beside its path and data: its stat, the ID of its ACL, and
/// two lengths.
const SNAPSHOT_BYTES_PER_ZNODE: u64 = 76;
/// ZooKeeper keeps three snapshots, and writes a fourth before it purges one.
const SNAPSHOTS_ON_VOLUME: u64 = 4;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveCheck {
    pub outcome: GuardOutcome,
    pub fact: MoveFact,
}

/// Returns the checks, the worst first.
pub fn check_target(source: &EnsembleStatus, target: &EnsembleStatus) -> Vec<MoveCheck> {
    let size = source.data_size.zip(source.znodes);
    let heap_mb = target.members.iter().filter_map(|member| member.diagnostics.heap_mb).min();
    let mut checks =
        vec![check_heap(size, heap_mb), check_volume(size, smallest_volume_mb(target))];
    let [source_voters, target_voters] = [source, target]
        .map(|status| status.members.iter().filter(|member| member.votes()).count() as u64);
    if target_voters < source_voters {
        checks
            .push(warning(MoveFact::FewerVoters { source: source_voters, target: target_voters }));
    }
    if let (Some(source), Some(target)) = (source.version.clone(), target.version.clone())
        && parse_version(&source)
            .zip(parse_version(&target))
            .is_some_and(|(source, target)| target < source)
    {
        checks.push(warning(MoveFact::OlderVersion { source, target }));
    }
    checks.extend(check_settings(source, target));
    checks.sort_by_key(|check| check.outcome);
    checks
}

/// Checks that the target has room for the logs that a copy with counters writes. ZooKeeper purges
/// logs only after three snapshots, and takes none for such large transactions until they fill
/// gigabytes.
pub fn check_counters(
    source: &EnsembleStatus,
    target: &EnsembleStatus,
    log_bytes: Option<u64>,
) -> MoveCheck {
    let snapshots_mb = snapshots_mb(source.data_size.zip(source.znodes)).unwrap_or(0);
    let free_mb =
        smallest_volume_mb(target).map(|volume_mb| volume_mb.saturating_sub(snapshots_mb));
    let log_mb = log_bytes.map(|bytes| bytes.div_ceil(MIB));
    MoveCheck { outcome: check_room(log_mb, free_mb), fact: MoveFact::Counters { log_mb, free_mb } }
}

fn smallest_volume_mb(target: &EnsembleStatus) -> Option<u64> {
    target
        .members
        .iter()
        .filter_map(|member| Quantity::parse(member.volume.as_ref()?.size.as_deref()?))
        .map(Quantity::mib)
        .min()
}

/// `size` has the bytes of the paths and data, and the number of znodes.
fn check_heap(size: Option<(u64, u64)>, heap_mb: Option<u32>) -> MoveCheck {
    let tree_bytes = size.map(|(bytes, znodes)| heap::tree_size(bytes, znodes));
    let outcome = match tree_bytes
        .zip(heap_mb)
        .map(|(bytes, heap_mb)| (heap::pressure(bytes, heap_mb), heap_mb))
    {
        Some((Some(tree_mb), heap_mb)) if heap::is_half_full(tree_mb, heap_mb) => {
            GuardOutcome::Blocks
        }
        Some((None, _)) => GuardOutcome::Passes,
        _ => GuardOutcome::Warns,
    };
    MoveCheck {
        outcome,
        fact: MoveFact::Heap { tree_mb: tree_bytes.map(|bytes| bytes.div_ceil(MIB)), heap_mb },
    }
}

fn check_volume(size: Option<(u64, u64)>, volume_mb: Option<u64>) -> MoveCheck {
    let needed_mb = snapshots_mb(size);
    MoveCheck {
        outcome: check_room(needed_mb, volume_mb),
        fact: MoveFact::Volume { needed_mb, volume_mb },
    }
}

fn snapshots_mb(size: Option<(u64, u64)>) -> Option<u64> {
    let snapshot_bytes = size.map(|(bytes, znodes)| {
        bytes.saturating_add(znodes.saturating_mul(SNAPSHOT_BYTES_PER_ZNODE))
    });
    snapshot_bytes.map(|bytes| bytes.saturating_mul(SNAPSHOTS_ON_VOLUME).div_ceil(MIB))
}

fn check_room(needed_mb: Option<u64>, available_mb: Option<u64>) -> GuardOutcome {
    match needed_mb.zip(available_mb) {
        Some((needed_mb, available_mb)) if needed_mb > available_mb => GuardOutcome::Blocks,
        Some(_) => GuardOutcome::Passes,
        None => GuardOutcome::Warns,
    }
}

fn check_settings(source: &EnsembleStatus, target: &EnsembleStatus) -> Vec<MoveCheck> {
    let mut checks = Vec::new();
    let mut count = 0;
    for (index, key) in REPORTED_SETTINGS.into_iter().enumerate() {
        match [source, target].map(|status| {
            status.members.iter().find_map(|member| member.diagnostics.settings[index])
        }) {
            [Some(source), Some(target)] if source == target => count += 1,
            [Some(source), Some(target)] => {
                checks.push(warning(MoveFact::SettingDiffers { key: key.into(), source, target }))
            }
            _ => {}
        }
    }
    if count > 0 || checks.is_empty() {
        let outcome = if count > 0 { GuardOutcome::Passes } else { GuardOutcome::Warns };
        checks.push(MoveCheck { outcome, fact: MoveFact::EqualSettings { count } });
    }
    checks
}

const fn warning(fact: MoveFact) -> MoveCheck {
    MoveCheck { outcome: GuardOutcome::Warns, fact }
}

#[cfg(test)]
mod tests {
    use GuardOutcome::{Blocks, Passes, Warns};

    use super::*;

    #[test]
    fn heap_counts_each_znode_and_never_passes_when_unknown() {
        for (size, heap_mb, outcome) in [
            (Some((MIB, 1_000)), Some(96), Passes),
            (Some((40 * MIB, 1_000)), Some(96), Warns),
            (Some((MIB, 200_000)), Some(96), Blocks),
            (None, Some(96), Warns),
            (Some((MIB, 1_000)), None, Warns),
        ] {
            assert_eq!(check_heap(size, heap_mb).outcome, outcome, "{size:?} in {heap_mb:?}");
        }
    }

    #[test]
    fn volume_must_hold_four_snapshots() {
        for (volume_mb, outcome) in [(Some(100), Passes), (Some(79), Blocks), (None, Warns)] {
            assert_eq!(
                check_volume(Some((20 * MIB, 0)), volume_mb).outcome,
                outcome,
                "{volume_mb:?}"
            );
        }
    }
}
