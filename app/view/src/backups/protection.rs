//! Answers the first questions about an ensemble's backups: is it protected, how far back do they
//! reach, and when was that proven.

use menagerie_model::{
    Timestamp,
    backups::{BackupState, exact::Ownership},
};

use super::page::BackupsPage;

/// Whether an ensemble is protected. Only `Protected` means yes, and it requires a recent, complete
/// backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protection {
    /// No new backups are made.
    Off,
    /// Backups are on, and none has ended yet.
    Waiting,
    /// The backup that ended last has failed.
    Failing,
    /// The newest backup is older than its schedule allows.
    Overdue,
    /// The recent backups lack branches or digests, or are doubtful.
    Incomplete,
    /// The backups are fine, but the logs that were asked for aren't shipped.
    WithoutLogs,
    Protected,
}

/// The fields that portable and exact backups have in common.
struct Attempt<'a> {
    at: Timestamp,
    state: &'a BackupState,
    is_whole: bool,
}

impl BackupsPage {
    pub fn protection(&self) -> Protection {
        let (Some(coverage), Some(schedule)) = (&self.coverage, self.schedule) else {
            return Protection::Off;
        };
        let due_since = schedule.effective().recent_since(self.read_at);
        let newest = self.newest_own_backup();
        let is_recent_and_whole = |attempt: Attempt<'_>| {
            *attempt.state == BackupState::Done && attempt.is_whole && attempt.at >= due_since
        };
        let failed = self
            .own_attempts()
            .filter(|attempt| attempt.state.failure_reason().is_some())
            .map(|attempt| attempt.at)
            .max();
        let is_shipping =
            self.exact.ranges.first().is_some_and(|range| range.is_open && range.error.is_none());
        match newest {
            _ if failed > newest => Protection::Failing,
            None => Protection::Waiting,
            Some(at) if at < due_since => Protection::Overdue,
            Some(_) if !self.own_attempts().any(is_recent_and_whole) => Protection::Incomplete,
            Some(_) if coverage.wants_logs() && !is_shipping => Protection::WithoutLogs,
            Some(_) => Protection::Protected,
        }
    }

    /// Returns the time of the newest finished backup. Those of a deleted ensemble with the same
    /// name don't count.
    pub fn newest_own_backup(&self) -> Option<Timestamp> {
        self.own_attempts()
            .filter(|attempt| *attempt.state == BackupState::Done)
            .map(|attempt| attempt.at)
            .max()
    }

    /// Returns the times of all finished backups, newest first.
    pub fn backup_times(&self) -> Vec<Timestamp> {
        let portable = self
            .backups
            .iter()
            .filter(|backup| backup.state == BackupState::Done)
            .map(|backup| backup.at);
        let mut times: Vec<Timestamp> = portable
            .chain(
                self.exact.backups.iter().filter(|backup| backup.is_done()).map(|backup| backup.at),
            )
            .collect();
        times.sort_unstable_by(|a, b| b.cmp(a));
        times
    }

    /// Returns when a rehearsal, or a restore of a portable backup, last gave the same data as its
    /// backup.
    pub fn last_proven(&self) -> Option<Timestamp> {
        let restores = self.restores.iter().map(|(restore, _)| restore);
        let restores = restores
            .filter(|restore| restore.is_identical() && restore.backup_at >= self.own_since())
            .map(|restore| restore.at);
        restores.chain(self.rehearsals.last_proven().map(|rehearsal| rehearsal.began_at)).max()
    }

    fn own_since(&self) -> Timestamp {
        self.own_portable_since.unwrap_or(self.read_at)
    }

    fn own_attempts(&self) -> impl Iterator<Item = Attempt<'_>> {
        let portable = self.backups.iter().filter(|backup| backup.at >= self.own_since());
        let exact = self.exact.backups.iter().filter(|backup| {
            backup.ownership == Ownership::Own && !backup.cause.is_of_stopped_server()
        });
        let portable = portable.map(|backup| Attempt {
            at: backup.at,
            state: &backup.state,
            is_whole: backup.is_complete(),
        });
        portable.chain(exact.map(|backup| Attempt {
            at: backup.at,
            state: &backup.state,
            is_whole: !backup.is_doubtful(),
        }))
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        EnsembleName,
        backups::{
            Backup,
            mode::{BackupMode, Coverage},
            schedule::BackupSchedule,
        },
        timestamp::HOUR,
    };

    use super::{Protection::*, *};
    use crate::backups::schedule::ScheduleSettings;

    const fn hour(hour: i64) -> Timestamp {
        Timestamp::from_ms(hour * HOUR)
    }

    fn done(at: i64) -> Backup {
        Backup { state: BackupState::Done, ..Backup::started(hour(at)) }
    }

    /// Returns the page of a daily schedule at hour 100. The ensemble's own backups begin at
    /// hour 10.
    fn page(mode: BackupMode, backups: Vec<Backup>) -> BackupsPage {
        BackupsPage {
            ensemble: EnsembleName::new("alpha", "orders", "zk"),
            coverage: Some(Coverage { has_storage: true, own: Some(mode), ..Coverage::default() }),
            schedule: Some(ScheduleSettings {
                default: BackupSchedule { every_hours: 24, keep: 14 },
                custom: None,
                earlier: None,
            }),
            backups,
            own_portable_since: Some(hour(10)),
            exact: Default::default(),
            rehearsals: Default::default(),
            restores: Vec::new(),
            can_manage: false,
            can_restore: false,
            targets: Vec::new(),
            has_snapshots: false,
            earlier: 0,
            may_still_run: false,
            can_assign: false,
            assigned: 0,
            read_at: hour(100),
        }
    }

    #[test]
    fn only_a_recent_whole_backup_of_this_ensemble_protects() {
        let failed =
            |at| Backup { state: BackupState::Failed { reason: String::new() }, ..done(at) };
        for (backups, expected) in [
            (vec![], Waiting),
            (vec![Backup::started(hour(99)), done(5)], Waiting),
            (vec![failed(99), done(96)], Failing),
            (vec![done(73)], Overdue),
            (vec![Backup { denied: 1, ..done(96) }, done(72)], Incomplete),
            (vec![Backup::started(hour(99)), done(75), failed(74)], Protected),
        ] {
            assert_eq!(
                page(BackupMode::Scheduled, backups.clone()).protection(),
                expected,
                "{backups:?}"
            );
        }
        assert_eq!(page(BackupMode::Continuous, vec![done(96)]).protection(), WithoutLogs);
        assert_eq!(
            BackupsPage { schedule: None, ..page(BackupMode::Scheduled, vec![done(96)]) }
                .protection(),
            Off
        );
    }
}
