//! The retention policy. A series of empty or incomplete backups must never push out the last good
//! one.

use std::cmp::Reverse;

use menagerie_model::{
    Timestamp,
    backups::{Backup, BackupState},
};

/// Smaller files vary too much for their size to mean anything.
const MIN_COMPARED_BYTES: u64 = 4_096;

/// The facts about a portable or an exact backup that retention depends on.
#[derive(Clone)]
pub struct Facts {
    pub at: Timestamp,
    pub state: BackupState,
    pub znodes: u64,
    pub bytes: u64,
    /// The number of branches that couldn't be read.
    pub denied: u64,
    pub is_complete: bool,
    pub precedes_drop: bool,
}

pub fn facts(all: &[Backup]) -> Vec<Facts> {
    all.iter().map(to_facts).collect()
}

fn to_facts(backup: &Backup) -> Facts {
    Facts {
        at: backup.at,
        state: backup.state.clone(),
        znodes: backup.znodes,
        bytes: backup.bytes,
        denied: backup.denied,
        is_complete: backup.is_complete(),
        precedes_drop: backup.precedes_drop,
    }
}

/// Returns the unmarked backups whose successor has at most half their znodes or bytes, more denied
/// branches, or is incomplete while they are complete. `all` is newest first.
///
/// Marks are stored, because the successor may be removed first. Only the newest `keep` and the one
/// before them are still neighbours.
pub fn before_drops(all: &[Facts], keep: usize) -> Vec<Timestamp> {
    let done: Vec<&Facts> =
        all.iter().filter(|backup| backup.state == BackupState::Done).take(keep + 1).collect();
    done.array_windows()
        .filter(|[newer, older]| !older.precedes_drop && is_drop(newer, older))
        .map(|[_, older]| older.at)
        .collect()
}

fn is_drop(newer: &Facts, older: &Facts) -> bool {
    let lost_znodes = older.znodes > 1 && newer.znodes * 2 <= older.znodes;
    let lost_bytes = older.bytes >= MIN_COMPARED_BYTES && newer.bytes * 2 <= older.bytes;
    let became_incomplete = older.is_complete && !newer.is_complete;
    lost_znodes || lost_bytes || newer.denied > older.denied || became_incomplete
}

/// Returns the backups to remove. `all` is newest first.
///
/// Retains the newest `keep`, the newest complete one and, among those before a drop, the newest
/// `keep` and the largest. If the newest complete one is in `unchecked`, also retains the newest
/// that is known to be complete.
pub fn expired(all: &[Facts], keep: usize, unchecked: &[Timestamp]) -> Vec<Timestamp> {
    let done = all.iter().filter(|backup| backup.state == BackupState::Done);
    let Some(first_old) = done.clone().nth(keep) else { return Vec::new() };
    let before_drop = done.clone().filter(|backup| backup.precedes_drop);
    let largest = before_drop.clone().min_by_key(|backup| Reverse(backup.znodes));
    let mut complete = done.filter(|backup| backup.is_complete);
    let newest_complete = complete.clone().next();
    let known_complete = complete.find(|backup| !unchecked.contains(&backup.at));
    let protected =
        before_drop.take(keep).chain(largest).chain(newest_complete).chain(known_complete);
    let protected: Vec<Timestamp> = protected.map(|backup| backup.at).collect();
    let old = all
        .iter()
        .filter(|backup| backup.at <= first_old.at && backup.state != BackupState::Running);
    old.map(|backup| backup.at).filter(|at| !protected.contains(at)).collect()
}

/// Returns the finished backups that the next one removes with `new_keep`, but not with `old_keep`.
/// `all` is newest first.
///
/// Assumes that the next backup is complete and as large as the last, which protects the fewest.
pub fn lost_by_change(all: &[Facts], old_keep: usize, new_keep: usize) -> Vec<Timestamp> {
    let mut done: Vec<Facts> =
        all.iter().filter(|backup| backup.state == BackupState::Done).cloned().collect();
    let Some(last) = done.first() else { return Vec::new() };
    let next = Facts {
        at: last.at.plus_ms(1),
        denied: 0,
        is_complete: true,
        precedes_drop: false,
        ..last.clone()
    };
    done.insert(0, next);
    let lost_anyway = expired(&done, old_keep, &[]);
    expired(&done, new_keep, &[]).into_iter().filter(|at| !lost_anyway.contains(at)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Simulates backups with these numbers of znodes and hidden digests, keeping two. Returns the
    /// positions of the retained ones.
    fn retained_after(series: &[(u64, u64)]) -> Vec<i64> {
        let mut all: Vec<Backup> = Vec::new();
        for (position, &(znodes, hidden_digests)) in (0..).zip(series) {
            all.insert(
                0,
                Backup {
                    state: BackupState::Done,
                    znodes,
                    hidden_digests,
                    ..Backup::started(Timestamp::from_ms(position))
                },
            );
            let marked = before_drops(&facts(&all), 2);
            all.iter_mut().for_each(|backup| backup.precedes_drop |= marked.contains(&backup.at));
            let expired = expired(&facts(&all), 2, &[]);
            all.retain(|backup| !expired.contains(&backup.at));
        }
        all.iter().rev().map(|backup| backup.at.ms()).collect()
    }

    #[test]
    fn unchecked_backup_does_not_displace_complete_one() {
        let at = Timestamp::from_ms;
        let backup = |(ms, hidden_digests)| Backup {
            state: BackupState::Done,
            hidden_digests,
            ..Backup::started(at(ms))
        };
        let all = [(3, 1), (2, 0), (1, 0), (0, 0)].map(backup);
        assert_eq!(expired(&facts(&all), 1, &[]), [at(1), at(0)]);
        assert_eq!(expired(&facts(&all), 1, &[at(2)]), [at(0)]);
    }

    #[test]
    fn lower_retention_lists_only_additional_losses() {
        let backup = |ms| Backup {
            state: BackupState::Done,
            precedes_drop: ms == 30,
            ..Backup::started(Timestamp::from_ms(ms))
        };
        let all = [50, 40, 30, 20, 10].map(backup);
        for (old_keep, new_keep, expected) in [
            (14, 6, vec![]),
            (14, 5, vec![10]),
            (5, 2, vec![40, 20]),
            (5, 5, vec![]),
            (2, 5, vec![]),
        ] {
            let lost: Vec<i64> = lost_by_change(&facts(&all), old_keep, new_keep)
                .into_iter()
                .map(Timestamp::ms)
                .collect();
            assert_eq!(lost, expected, "{old_keep} to {new_keep}");
        }
        assert!(lost_by_change(&[], 14, 1).is_empty());
    }

    fn sizes(znodes: &[u64]) -> Vec<(u64, u64)> {
        znodes.iter().map(|znodes| (*znodes, 0)).collect()
    }

    #[test]
    fn gradual_change_retains_only_newest_backups() {
        assert_eq!(retained_after(&sizes(&[100, 90, 70, 50, 40, 30])), [4, 5]);
        assert_eq!(retained_after(&sizes(&[1, 1, 1, 1])), [2, 3]);
    }

    #[test]
    fn backup_before_drop_is_retained_after_regrowth() {
        assert_eq!(retained_after(&sizes(&[100, 100, 1, 1, 1, 1])), [1, 4, 5]);
        assert_eq!(retained_after(&sizes(&[100, 1, 200, 200, 200])), [0, 3, 4]);
    }

    #[test]
    fn repeated_drops_retain_newest_and_largest() {
        assert_eq!(
            retained_after(&sizes(&[900, 1, 10, 1, 10, 1, 10, 1, 10, 1, 1, 1])),
            [0, 6, 8, 10, 11]
        );
    }

    #[test]
    fn last_complete_backup_outlives_empty_ones() {
        let incomplete = [(50, 0), (50, 0), (50, 1), (50, 1), (50, 1)];
        assert_eq!(retained_after(&incomplete), [1, 3, 4]);
        assert_eq!(retained_after(&[&incomplete[..], &[(1, 0), (1, 0)]].concat()), [1, 4, 5, 6]);
    }
}
