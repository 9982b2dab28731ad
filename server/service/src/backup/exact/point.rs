//! Finds the backup and the log segments that lead to a chosen time.

use std::sync::Arc;

use menagerie_backup::{Error as FileError, Keys, Origin, Point, Until};
use menagerie_core::error::{Error, Result};
use menagerie_integrations::archive::Archive;
use menagerie_model::{
    EnsembleName, Timestamp,
    action::restore::LastWrite,
    backup::{
        BackupBlocker,
        exact::{ExactBackup, RestoreRange},
    },
};
use menagerie_store::{LogChain, LogSegment};

use super::{backup_key, blocking::Runtime, segment_key};
use crate::{Services, backup::blocked};

/// The stored files for one moment of an ensemble.
pub(super) struct StoredPoint {
    pub name: EnsembleName,
    pub backup: ExactBackup,
    segments: Vec<LogSegment>,
    until: Until,
    /// The moment itself. For a chosen time, the zxid is only a lower bound.
    pub last: LastWrite,
}

impl StoredPoint {
    pub fn at_backup(name: &EnsembleName, backup: &ExactBackup) -> Self {
        let last = LastWrite { zxid: backup.zxid, at: Some(backup.cut_at) };
        Self { name: name.clone(), backup: backup.clone(), segments: Vec::new(), until: Until::Zxid(backup.zxid), last }
    }

    /// Returns a function that opens the files on a blocking thread.
    pub fn opener(&self, archive: Arc<dyn Archive>, keys: Keys) -> impl FnOnce(&Runtime) -> Point<'static> + Send + use<> {
        let backup = backup_key(&self.name, &self.backup);
        let segments = self.segments.iter().map(|segment| segment_key(&self.name, segment.shipped_at, segment.is_encrypted)).collect();
        let until = self.until;
        let origin =
            Origin { ensemble_uid: self.backup.ensemble_uid.clone(), taken_at: self.backup.at, is_encrypted: self.backup.is_encrypted };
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

impl Services {
    /// Finds the one of `backups` that began at `at`, or else the way there through shipped logs.
    pub(super) async fn find_point(&self, name: &EnsembleName, backups: &[ExactBackup], at: Timestamp) -> Result<StoredPoint> {
        if let Some(backup) = backups.iter().find(|backup| backup.is_done() && backup.at == at) {
            return Ok(StoredPoint::at_backup(name, backup));
        }
        let chains = self.store.log_chains(name).await?;
        let (backup, chain) = find_start(backups, &chains, at).ok_or_else(|| blocked(BackupBlocker::NotCovered))?;
        let mut segments = self.store.log_segments(chain.id, backup.zxid, chain.last_zxid).await?;
        segments.truncate(segments.iter().take_while(|segment| segment.first_at < at).count());
        let last = LastWrite { zxid: backup.zxid, at: Some(at) };
        Ok(StoredPoint { segments, until: Until::Time(at), last, ..StoredPoint::at_backup(name, backup) })
    }

    /// Finds the newest of `backups` that was taken while the ensemble served, with all logs that follow it.
    pub(super) async fn find_latest_point(&self, name: &EnsembleName, backups: &[ExactBackup]) -> Result<Option<StoredPoint>> {
        let Some(backup) = backups.iter().find(|backup| backup.is_committed()) else { return Ok(None) };
        let point = StoredPoint::at_backup(name, backup);
        let chains = self.store.log_chains(name).await?;
        let Some(chain) = chains.iter().find(|chain| continues(chain, backup) && chain.last_zxid >= backup.zxid) else {
            return Ok(Some(point));
        };
        let segments = self.store.log_segments(chain.id, backup.zxid, chain.last_zxid).await?;
        let last = LastWrite { zxid: chain.last_zxid, at: Some(chain.covered_until) };
        Ok(Some(StoredPoint { segments, until: Until::Zxid(chain.last_zxid), last, ..point }))
    }

    /// Returns the latest time for [`Self::find_point`]: the end of the shipped logs, or else the newest backup.
    pub(super) async fn latest_time(&self, name: &EnsembleName, backups: &[ExactBackup]) -> Result<Timestamp> {
        let backup = backups.iter().find(|backup| backup.is_committed()).ok_or_else(|| blocked(BackupBlocker::NoBackup))?;
        let chains = self.store.log_chains(name).await?;
        let chain = chains.iter().find(|chain| continues(chain, backup) && chain.last_zxid >= backup.zxid);
        Ok(chain.map(|chain| chain.covered_until).filter(|until| *until > backup.cut_at).unwrap_or(backup.at))
    }

    pub(super) fn opener(&self, stored: &StoredPoint) -> Result<impl FnOnce(&Runtime) -> Point<'static> + Send + use<>> {
        let (archive, keys) = self.exact_store()?;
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

fn continues(chain: &LogChain, backup: &ExactBackup) -> bool {
    backup.is_committed()
        && backup.ensemble_uid == chain.ensemble_uid
        && backup.at >= chain.began_at
        && backup.cut_at <= chain.covered_until
}

/// Returns the newest backup before `at` whose logs reach that time. `backups` is newest first.
pub(super) fn find_start<'a>(backups: &'a [ExactBackup], chains: &'a [LogChain], at: Timestamp) -> Option<(&'a ExactBackup, &'a LogChain)> {
    let mut earlier = backups.iter().filter(|backup| backup.cut_at <= at);
    earlier.find_map(|backup| Some((backup, chains.iter().find(|chain| at <= chain.covered_until && continues(chain, backup))?)))
}

/// Returns the whole seconds that each chain covers. A chain that covers none is listed only if it has an error to show.
pub(super) fn ranges(backups: &[ExactBackup], chains: &[LogChain]) -> Vec<RestoreRange> {
    let range = |chain: &LogChain| {
        let from = backups.iter().rfind(|backup| continues(chain, backup))?.cut_at.plus_ms(999).floor_to_second();
        let until = chain.covered_until.floor_to_second();
        (from <= until || chain.error.is_some()).then(|| RestoreRange {
            from: from.min(until),
            until,
            is_open: chain.is_open,
            error: chain.error.clone(),
        })
    };
    chains.iter().filter_map(range).collect()
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        Zxid,
        backup::{BackupState, exact::BackupCause},
    };

    use super::*;

    const fn at(second: i64) -> Timestamp {
        Timestamp::from_ms(second * 1000)
    }

    fn backup(second: i64, cause: BackupCause, uid: &str) -> ExactBackup {
        ExactBackup { state: BackupState::Done, cut_at: at(second).plus_ms(500), ..ExactBackup::started(at(second), cause, uid.into()) }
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
            is_open: false,
            error: None,
        }
    }

    #[test]
    fn time_is_reached_only_within_a_chain() {
        use BackupCause::{Restore, Schedule};
        let backups =
            [(70, Schedule, "now"), (40, Restore, "now"), (35, Schedule, "earlier"), (30, Schedule, "now"), (10, Schedule, "now")];
        let backups = backups.map(|(second, cause, uid)| backup(second, cause, uid));
        let chains = [chain(70, 90), chain(10, 50)];
        for (second, expected) in
            [(10, None), (11, Some(10)), (30, Some(10)), (45, Some(30)), (50, Some(30)), (60, None), (90, Some(70)), (91, None)]
        {
            assert_eq!(find_start(&backups, &chains, at(second)).map(|(backup, _)| backup.at), expected.map(at), "{second}");
        }
        let covered: Vec<_> = ranges(&backups, &chains).into_iter().map(|range| (range.from, range.until)).collect();
        assert_eq!(covered, [(at(71), at(90)), (at(11), at(50))]);
    }
}
