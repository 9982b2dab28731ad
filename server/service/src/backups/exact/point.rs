//! Finds the backup and the log segments that lead to a chosen time.

use std::{cmp::Ordering, sync::Arc};

use menagerie_backup::{Error as FileError, Keys, Origin, Point, Until};
use menagerie_core::error::{Error, Result};
use menagerie_integrations::archive::Archive;
use menagerie_model::{
    EnsembleName, Timestamp, Zxid,
    actions::restore::LastWrite,
    backups::{
        BackupBlocker,
        exact::{BackupCause, ExactBackup},
    },
};
use menagerie_store::{LogChain, LogSegment};
use menagerie_view::backups::page::RestoreRange;

use super::{backup_key, blocking::Runtime, segment_key};
use crate::backups::{BackupService, blocked};

/// The stored files for one moment of an ensemble.
pub(super) struct StoredPoint {
    pub name: EnsembleName,
    pub backup: ExactBackup,
    /// The chain of `segments`, unless the point is the backup itself.
    pub chain: Option<i64>,
    segments: Vec<LogSegment>,
    pub until: Until,
    /// The moment itself. For a chosen time, the zxid is only a lower bound.
    pub last: LastWrite,
}

impl StoredPoint {
    pub fn at_backup(name: &EnsembleName, backup: &ExactBackup) -> Self {
        let last = LastWrite { zxid: backup.zxid, at: Some(backup.cut_at) };
        Self {
            name: name.clone(),
            backup: backup.clone(),
            chain: None,
            segments: Vec::new(),
            until: Until::Zxid(backup.zxid),
            last,
        }
    }

    pub const fn has_segments(&self) -> bool {
        !self.segments.is_empty()
    }

    /// Returns a function that opens the files on a blocking thread.
    pub fn opener(
        &self,
        archive: Arc<dyn Archive>,
        keys: Keys,
    ) -> impl FnOnce(&Runtime) -> Point<'static> + Send + use<> {
        let backup = backup_key(&self.name, &self.backup);
        let segments = self
            .segments
            .iter()
            .map(|segment| segment_key(&self.name, segment.shipped_at, segment.is_encrypted))
            .collect();
        let until = self.until;
        let origin = Origin {
            ensemble_uid: self.backup.ensemble_uid.clone(),
            taken_at: self.backup.at,
            is_encrypted: self.backup.is_encrypted,
        };
        move |runtime: &Runtime| Point {
            backup: runtime.open(&archive, backup),
            segments: runtime.open_series(&archive, segments),
            until,
            keys,
            origin: Some(origin),
            appended: None,
        }
    }
}

impl BackupService {
    /// Finds the one of `backups` that began at `at`, or else the way there through shipped logs.
    pub(super) async fn find_point(
        &self,
        name: &EnsembleName,
        backups: &[ExactBackup],
        at: Timestamp,
    ) -> Result<StoredPoint> {
        if let Some(backup) = backups.iter().find(|backup| backup.is_done() && backup.at == at) {
            return Ok(StoredPoint::at_backup(name, backup));
        }
        let chains = self.store.log_chains(name).await?;
        let Some((backup, chain)) = find_start(backups, &chains, at) else {
            let blocker = match self.shipping_chain(backups, &chains) {
                Some(chain) if chain.covered_until < at && at <= self.clock.now() => {
                    BackupBlocker::NotShippedYet { wait_s: self.next_segment_s(chain) }
                }
                _ => BackupBlocker::NotCovered,
            };
            return Err(blocked(blocker));
        };
        let mut segments = self.store.log_segments(chain.id, backup.zxid, chain.last_zxid).await?;
        segments.truncate(count_needed(&segments, Until::Time(at)));
        let last = LastWrite { zxid: backup.zxid, at: Some(at) };
        Ok(StoredPoint {
            chain: Some(chain.id),
            segments,
            until: Until::Time(at),
            last,
            ..StoredPoint::at_backup(name, backup)
        })
    }

    /// Finds the way to a zxid. `of` is the time of a backup, which chooses among the ensembles
    /// that have had this name.
    pub(super) async fn find_zxid(
        &self,
        name: &EnsembleName,
        backups: &[ExactBackup],
        zxid: Zxid,
        of: Option<Timestamp>,
    ) -> Result<StoredPoint> {
        let chains = self.store.log_chains(name).await?;
        let (backup, chain) = find_zxid_start(backups, &chains, zxid, of).map_err(|blocker| {
            match self.shipping_chain(backups, &chains) {
                Some(chain) if chain.covered_zxid() < zxid && self.has_applied(name, zxid) => {
                    blocked(BackupBlocker::NotShippedYet { wait_s: self.next_segment_s(chain) })
                }
                _ => blocked(blocker),
            }
        })?;
        if zxid < backup.zxid {
            let (until, last) = (Until::Zxid(zxid), LastWrite { zxid, at: None });
            return Ok(StoredPoint { until, last, ..StoredPoint::at_backup(name, backup) });
        }
        let Some(chain) = chain.filter(|chain| chain.last_zxid > backup.zxid) else {
            return Ok(StoredPoint::at_backup(name, backup));
        };
        // The transactions after the last shipped one have changed no znode.
        let zxid = zxid.min(chain.last_zxid);
        let mut segments = self.store.log_segments(chain.id, backup.zxid, chain.last_zxid).await?;
        segments.truncate(count_needed(&segments, Until::Zxid(zxid)));
        let last = LastWrite { zxid, at: segments.last().map(|segment| segment.first_at) };
        Ok(StoredPoint {
            chain: Some(chain.id),
            segments,
            until: Until::Zxid(zxid),
            last,
            ..StoredPoint::at_backup(name, backup)
        })
    }

    /// Returns whether a member had reached this zxid at its last poll.
    fn has_applied(&self, name: &EnsembleName, zxid: Zxid) -> bool {
        let Some(row) = self.state.statuses.find(name) else { return false };
        let mut polls = row.status.members.iter().filter_map(|member| member.srvr.as_ref());
        polls.any(|srvr| srvr.value.zxid >= zxid)
    }

    /// Finds the point that the fields of a restore's intent name.
    pub(super) async fn find_restore_point(
        &self,
        name: &EnsembleName,
        backups: &[ExactBackup],
        at: Timestamp,
        zxid: Option<Zxid>,
    ) -> Result<StoredPoint> {
        match zxid {
            Some(zxid) => self.find_zxid(name, backups, zxid, Some(at)).await,
            None => self.find_point(name, backups, at).await,
        }
    }

    /// Returns the chain that continues one of `backups` and is being shipped without an error.
    pub(super) fn shipping_chain<'a>(
        &self,
        backups: &[ExactBackup],
        chains: &'a [LogChain],
    ) -> Option<&'a LogChain> {
        chains.iter().find(|chain| {
            self.is_shipping(chain)
                && chain.error.is_none()
                && backups.iter().any(|backup| continues(chain, backup))
        })
    }

    /// A deleted ensemble's chain stays open until its next segment is due.
    pub(super) fn is_shipping(&self, chain: &LogChain) -> bool {
        chain.is_open
            && self.lookup.belongs_to_current(
                &chain.ensemble,
                Some(&chain.ensemble_uid),
                chain.began_at,
            )
    }

    pub(super) fn next_segment_s(&self, chain: &LogChain) -> u32 {
        let remaining_s = i64::from(self.config.backup.exact.ship_every_s)
            - chain.covered_until.seconds_until(self.clock.now());
        u32::try_from(remaining_s).unwrap_or(0).max(1)
    }

    /// Finds the newest of `backups` that was taken while the ensemble served, with all logs that
    /// follow it.
    pub(super) async fn find_latest_point(
        &self,
        name: &EnsembleName,
        backups: &[ExactBackup],
    ) -> Result<Option<StoredPoint>> {
        let chains = self.store.log_chains(name).await?;
        let Some((backup, chain)) = find_latest_start(backups, &chains) else { return Ok(None) };
        let point = StoredPoint::at_backup(name, backup);
        let Some(chain) = chain else { return Ok(Some(point)) };
        let segments = self.store.log_segments(chain.id, backup.zxid, chain.last_zxid).await?;
        let last =
            LastWrite { zxid: chain.last_zxid.max(backup.zxid), at: Some(chain.covered_until) };
        Ok(Some(StoredPoint {
            chain: Some(chain.id),
            segments,
            until: Until::Zxid(last.zxid),
            last,
            ..point
        }))
    }

    /// Returns the latest time for [`Self::find_point`]: the end of the shipped logs, or else the
    /// newest backup.
    pub(crate) async fn latest_time(
        &self,
        name: &EnsembleName,
        backups: &[ExactBackup],
    ) -> Result<Timestamp> {
        let chains = self.store.log_chains(name).await?;
        let (backup, chain) =
            find_latest_start(backups, &chains).ok_or_else(|| blocked(BackupBlocker::NoBackup))?;
        match chain {
            Some(chain) if chain.covered_until > backup.cut_at => Ok(chain.covered_until),
            _ => Ok(backup.at),
        }
    }

    /// Returns the last moment up to `until` that the ensemble's exact backups and logs have.
    pub(in crate::backups) async fn last_exact_moment_until(
        &self,
        name: &EnsembleName,
        until: Timestamp,
    ) -> Result<Option<Timestamp>> {
        let backups = self.current_exact_backups(name).await?;
        let ranges = ranges(&backups, &self.store.log_chains(name).await?);
        let begun = ranges.iter().filter(|range| range.from <= until);
        let shipped = begun.map(|range| range.until.min(until.floor_to_second()));
        let taken = backups.iter().filter(|backup| backup.is_committed()).map(|backup| backup.at);
        Ok(taken.filter(|at| *at <= until).chain(shipped).max())
    }

    pub(super) async fn opener(
        &self,
        stored: &StoredPoint,
    ) -> Result<impl FnOnce(&Runtime) -> Point<'static> + Send + use<>> {
        let (archive, keys) = self.exact_store().await?;
        Ok(stored.opener(archive, keys))
    }
}

pub(super) fn read_error(error: FileError) -> Error {
    let blocker = match error {
        FileError::UnknownKey => BackupBlocker::UnknownKey,
        FileError::TooLarge(_) => BackupBlocker::TooManyChanges,
        FileError::TooEarly(_) => BackupBlocker::NotCovered,
        _ => BackupBlocker::Unreadable,
    };
    blocked(blocker).with_source(error)
}

pub(super) fn continues(chain: &LogChain, backup: &ExactBackup) -> bool {
    backup.is_committed()
        && backup.ensemble_uid == chain.ensemble_uid
        && backup.at >= chain.began_at
        && backup.cut_at <= chain.covered_until
}

/// Counts the segments up to the one in which `until` lies. `segments` is oldest first.
pub(super) fn count_needed(segments: &[LogSegment], until: Until) -> usize {
    match until {
        Until::Time(at) => segments.iter().take_while(|segment| segment.first_at < at).count(),
        Until::Zxid(zxid) => {
            segments.iter().take_while(|segment| segment.last_zxid < zxid).count() + 1
        }
        Until::End => segments.len(),
    }
}

/// Returns the newest backup that was taken while the ensemble served, with its chain if it has
/// one. `backups` is newest first.
fn find_latest_start<'a>(
    backups: &'a [ExactBackup],
    chains: &'a [LogChain],
) -> Option<(&'a ExactBackup, Option<&'a LogChain>)> {
    let chain_of = |backup: &ExactBackup| {
        chains.iter().find(|chain| continues(chain, backup) && chain.covered_zxid() >= backup.zxid)
    };
    let mut starts = backups
        .iter()
        .filter(|backup| backup.is_committed())
        .map(|backup| (backup, chain_of(backup)));
    let (newest, chain) = starts.next()?;
    if chain.is_some() || newest.cause != BackupCause::Found {
        return Some((newest, chain));
    }
    // The files of an earlier release don't say that a restore saved them, perhaps from a member
    // that lagged behind the shipped logs.
    let reaches_further = |chain: &LogChain| {
        chain.ensemble_uid == newest.ensemble_uid && chain.last_zxid > newest.zxid
    };
    starts.find(|(_, chain)| chain.is_some_and(reaches_further)).or(Some((newest, None)))
}

/// Returns the newest backup before `at` whose logs reach that time. `backups` is newest first.
pub(super) fn find_start<'a>(
    backups: &'a [ExactBackup],
    chains: &'a [LogChain],
    at: Timestamp,
) -> Option<(&'a ExactBackup, &'a LogChain)> {
    let mut earlier = backups.iter().filter(|backup| backup.cut_at <= at);
    earlier.find_map(|backup| {
        let chain =
            chains.iter().find(|chain| at <= chain.covered_until && continues(chain, backup))?;
        Some((backup, chain))
    })
}

/// Returns the newest backup that leads to `zxid`, with its chain unless it ends there. `backups`
/// is newest first.
///
/// An upload has no earlier backup, so its own logs lead to an earlier point. It must be named,
/// because its zxids are those of another ensemble.
pub(super) fn find_zxid_start<'a>(
    backups: &'a [ExactBackup],
    chains: &'a [LogChain],
    zxid: Zxid,
    of: Option<Timestamp>,
) -> Result<(&'a ExactBackup, Option<&'a LogChain>), BackupBlocker> {
    let chosen = of
        .map(|at| backups.iter().find(|backup| backup.at == at).ok_or(BackupBlocker::NoBackup))
        .transpose()?;
    if let Some(upload) = chosen.filter(|chosen| chosen.is_upload() && zxid <= chosen.zxid) {
        return Ok((upload, None));
    }
    let candidates = backups.iter().filter(|backup| {
        backup.is_done() && chosen.is_none_or(|of| of.ensemble_uid == backup.ensemble_uid)
    });
    let mut starts = candidates.filter_map(|backup| match backup.zxid.cmp(&zxid) {
        Ordering::Equal => Some((backup, None)),
        Ordering::Less => {
            let chain = chains
                .iter()
                .find(|chain| zxid <= chain.covered_zxid() && continues(chain, backup))?;
            Some((backup, Some(chain)))
        }
        Ordering::Greater => None,
    });
    let (backup, chain) = starts.next().ok_or(BackupBlocker::NotCovered)?;
    if starts.any(|(other, _)| other.ensemble_uid != backup.ensemble_uid) {
        return Err(BackupBlocker::SeveralEnsembles);
    }
    Ok((backup, chain))
}

/// Returns where a chain's period begins, which is at its oldest backup. The segments before that
/// are removed.
pub(super) fn start_of(chain: &LogChain, backups: &[ExactBackup]) -> Option<Timestamp> {
    backups.iter().rfind(|backup| continues(chain, backup)).map(|backup| backup.cut_at)
}

/// Returns the whole seconds that each chain covers. A chain that covers none is listed only if it
/// has an error to show.
pub(super) fn ranges(backups: &[ExactBackup], chains: &[LogChain]) -> Vec<RestoreRange> {
    chains.iter().filter_map(|chain| range_of(chain, backups)).collect()
}

fn range_of(chain: &LogChain, backups: &[ExactBackup]) -> Option<RestoreRange> {
    let from = start_of(chain, backups)?.plus_ms(999).floor_to_second();
    let until = chain.covered_until.floor_to_second();
    if from > until && chain.error.is_none() {
        return None;
    }
    Some(RestoreRange {
        from: from.min(until),
        until,
        last_zxid: chain.last_zxid,
        is_open: chain.is_open,
        error: chain.error.clone(),
    })
}

#[cfg(test)]
mod tests {
    use menagerie_model::backups::BackupState;

    use super::*;

    const fn at(second: i64) -> Timestamp {
        Timestamp::from_ms(second * 1000)
    }

    fn backup(second: i64, cause: BackupCause, uid: &str) -> ExactBackup {
        ExactBackup {
            state: BackupState::Done,
            cut_at: at(second).plus_ms(500),
            ..ExactBackup::started(at(second), cause, uid.into())
        }
    }

    fn chain(from: i64, until: i64) -> LogChain {
        LogChain {
            id: from,
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            ensemble_uid: "now".into(),
            began_at: at(from),
            covered_until: at(until),
            last_zxid: Zxid(9),
            last_at: None,
            last_member: String::new(),
            last_record: None,
            idle_zxid: Zxid(0),
            is_open: false,
            error: None,
        }
    }

    #[test]
    fn zxid_that_two_ensembles_had_needs_a_backup_of_one() {
        let with_zxid = |second, uid, zxid| ExactBackup {
            zxid: Zxid(zxid),
            ..backup(second, BackupCause::Schedule, uid)
        };
        let backups =
            [with_zxid(80, "now", 6), with_zxid(70, "now", 4), with_zxid(10, "earlier", 2)];
        let chains = [
            chain(70, 90),
            LogChain { ensemble_uid: "earlier".into(), last_zxid: Zxid(5), ..chain(10, 50) },
        ];
        for (zxid, of, expected) in [
            (1, None, Err(BackupBlocker::NotCovered)),
            (3, None, Ok(10)),
            (5, None, Err(BackupBlocker::SeveralEnsembles)),
            (5, Some(80), Ok(70)),
            (5, Some(10), Ok(10)),
            (5, Some(11), Err(BackupBlocker::NoBackup)),
            (6, None, Ok(80)),
            (9, Some(10), Err(BackupBlocker::NotCovered)),
            (10, None, Err(BackupBlocker::NotCovered)),
        ] {
            let found = find_zxid_start(&backups, &chains, Zxid(zxid), of.map(at));
            assert_eq!(found.map(|(backup, _)| backup.at), expected.map(at), "{zxid} {of:?}");
        }
    }

    #[test]
    fn found_backup_without_logs_yields_to_logs_that_reach_further() {
        let chains = [chain(10, 50)];
        for (cause, zxid, expected) in [
            (BackupCause::Found, 8, 10),
            (BackupCause::Found, 9, 60),
            (BackupCause::Schedule, 8, 60),
        ] {
            let backups = [
                ExactBackup { zxid: Zxid(zxid), ..backup(60, cause, "now") },
                backup(10, BackupCause::Found, "now"),
            ];
            assert_eq!(
                find_latest_start(&backups, &chains).map(|(backup, _)| backup.at),
                Some(at(expected)),
                "{cause:?} {zxid}"
            );
        }
    }

    #[test]
    fn time_is_reached_only_within_a_chain() {
        use BackupCause::{Restore, Schedule};
        let backups = [
            (70, Schedule, "now"),
            (40, Restore, "now"),
            (35, Schedule, "earlier"),
            (30, Schedule, "now"),
            (10, Schedule, "now"),
        ];
        let backups = backups.map(|(second, cause, uid)| backup(second, cause, uid));
        let chains = [chain(70, 90), chain(10, 50)];
        for (second, expected) in [
            (10, None),
            (11, Some(10)),
            (30, Some(10)),
            (45, Some(30)),
            (50, Some(30)),
            (60, None),
            (90, Some(70)),
            (91, None),
        ] {
            assert_eq!(
                find_start(&backups, &chains, at(second)).map(|(backup, _)| backup.at),
                expected.map(at),
                "{second}"
            );
        }
        let covered: Vec<_> =
            ranges(&backups, &chains).into_iter().map(|range| (range.from, range.until)).collect();
        assert_eq!(covered, [(at(71), at(90)), (at(11), at(50))]);
    }
}
