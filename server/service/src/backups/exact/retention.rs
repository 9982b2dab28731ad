//! Removes old exact backups, and the logs that only continue those.

use menagerie_core::error::{Error, Result};
use menagerie_model::{
    EnsembleName, Timestamp, Zxid,
    backups::{
        BackupState,
        exact::{BackupCause, ExactBackup},
    },
};
use menagerie_store::LogChain;

use super::{backup_key, segment_key};
use crate::backups::{
    BackupService,
    retention::{self, Facts},
};

impl BackupService {
    /// Returns the backups that count towards the retention.
    pub(in crate::backups) async fn counted_exact_backups(
        &self,
        name: &EnsembleName,
    ) -> Result<Vec<Facts>> {
        Ok(counted(&self.current_exact_backups(name).await?))
    }

    /// A row stays if its file can't be removed, so that the next run tries again.
    pub(super) async fn remove_old_exact_backups(&self, name: &EnsembleName) -> Result<()> {
        if self.has_lost_data(name) || self.store.are_exact_backups_in_use(name).await? {
            return Ok(());
        }
        let keep = self.load_schedule(name).await?.effective().keep.into();
        for at in before_drops(&self.current_exact_backups(name).await?, keep) {
            self.store.mark_exact_backup_before_drop(name, at).await?;
        }
        let backups = self.current_exact_backups(name).await?;
        for backup in expired(&backups, keep) {
            self.remove_exact_backup(name, backup).await?;
        }
        let Some(oldest) = oldest_retained(&backups, keep) else { return Ok(()) };
        let chains = self.store.log_chains(name).await?;
        for chain in chains.iter().filter(|chain| {
            chain.ensemble_uid == oldest.ensemble_uid && chain.began_at <= oldest.at
        }) {
            let is_obsolete = !chain.is_open && chain.covered_until < oldest.cut_at;
            self.store.shorten_log_chain(chain.id, oldest.at).await?;
            let until = if is_obsolete { chain.last_zxid } else { oldest.zxid };
            self.remove_segments(chain, until).await?;
            if is_obsolete {
                self.store.remove_log_chain(chain.id).await?;
            }
        }
        Ok(())
    }

    pub(crate) async fn remove_exact_backup(
        &self,
        name: &EnsembleName,
        backup: &ExactBackup,
    ) -> Result<()> {
        self.remove_file(&backup_key(name, backup)).await?;
        Ok(self.store.remove_exact_backup(name, backup.at).await?)
    }

    /// Removes the segments that end no later than `until`.
    pub(in crate::backups) async fn remove_segments(
        &self,
        chain: &LogChain,
        until: Zxid,
    ) -> Result<()> {
        for segment in self.store.log_segments(chain.id, Zxid(0), until).await? {
            let key = segment_key(&chain.ensemble, segment.shipped_at, segment.is_encrypted);
            self.remove_file(&key).await?;
            self.store.remove_log_segment(chain.id, segment.last_zxid).await?;
        }
        Ok(())
    }

    pub(in crate::backups) async fn remove_file(&self, key: &str) -> Result<()> {
        self.archive()?
            .remove(key)
            .await
            .map_err(|error| Error::internal("could not remove a file").with_source(error))
    }
}

/// Backups that Menagerie adds by itself must not push out the scheduled ones.
fn is_counted(backup: &&ExactBackup) -> bool {
    backup.is_done() && matches!(backup.cause, BackupCause::Schedule | BackupCause::Request)
}

fn is_found(backup: &&ExactBackup) -> bool {
    backup.is_done() && backup.cause == BackupCause::Found
}

fn to_facts(backup: &ExactBackup) -> Facts {
    Facts {
        at: backup.at,
        state: BackupState::Done,
        znodes: backup.znodes,
        // The size is left out, because it also depends on how much log has followed the snapshot.
        bytes: 0,
        denied: 0,
        is_complete: !backup.is_doubtful(),
        precedes_drop: backup.precedes_drop,
    }
}

fn counted(all: &[ExactBackup]) -> Vec<Facts> {
    all.iter().filter(is_counted).map(to_facts).collect()
}

fn counted_and_found(all: &[ExactBackup]) -> Vec<Facts> {
    all.iter().filter(|backup| is_counted(backup) || is_found(backup)).map(to_facts).collect()
}

/// Returns the backups to mark. Found ones have lost their marks with the database, so each is
/// compared with its successor again.
fn before_drops(all: &[ExactBackup], keep: usize) -> Vec<Timestamp> {
    let mut marked = retention::before_drops(&counted_and_found(all), all.len());
    marked.retain(|at| all.iter().filter(is_found).any(|found| found.at == *at));
    marked.extend(retention::before_drops(&counted(all), keep));
    marked
}

/// Returns the oldest of the newest `keep` backups, once there are that many.
fn oldest_retained(all: &[ExactBackup], keep: usize) -> Option<&ExactBackup> {
    all.iter().filter(is_counted).nth(keep.checked_sub(1)?)
}

/// `all` is newest first.
fn expired(all: &[ExactBackup], keep: usize) -> Vec<&ExactBackup> {
    let old: Vec<Timestamp> = retention::expired(&counted(all), keep, &[]);
    let unprotected = retention::expired(&counted_and_found(all), keep, &[]);
    let cutoff = oldest_retained(all, keep).map(|backup| backup.at);
    let saved =
        all.iter().filter(|backup| backup.is_done() && backup.cause == BackupCause::Restore);
    let old_saved: Vec<Timestamp> = saved.skip(keep).map(|backup| backup.at).collect();
    let is_expired = |(index, backup): &(usize, &ExactBackup)| match (&backup.state, backup.cause) {
        (BackupState::Running, _) => false,
        // It may have finished after the database was dumped, so its file waits for a scan.
        (state, _) if state.is_interrupted() => Some(backup.at) < cutoff,
        (BackupState::Failed { .. }, _) => *index > 0,
        (BackupState::Done, BackupCause::Schedule | BackupCause::Request) => {
            old.contains(&backup.at)
        }
        (BackupState::Done, BackupCause::Gap) => Some(backup.at) < cutoff,
        (BackupState::Done, BackupCause::Found) => {
            Some(backup.at) < cutoff && unprotected.contains(&backup.at)
        }
        (BackupState::Done, BackupCause::Upload) => false,
        (BackupState::Done, BackupCause::Restore) => old_saved.contains(&backup.at),
    };
    all.iter().enumerate().filter(is_expired).map(|(_, backup)| backup).collect()
}

#[cfg(test)]
mod tests {
    use super::{
        BackupCause::{Found, Gap, Restore, Schedule},
        *,
    };

    /// Takes the causes newest first, with `None` for a failure. Returns the positions that are
    /// removed when two are kept.
    fn removed(causes: &[Option<BackupCause>]) -> Vec<i64> {
        let backup = |(position, cause): (i64, &Option<BackupCause>)| ExactBackup {
            state: if cause.is_some() {
                BackupState::Done
            } else {
                BackupState::Failed { reason: String::new() }
            },
            ..ExactBackup::started(
                Timestamp::from_ms(-position),
                cause.unwrap_or(Schedule),
                "".into(),
            )
        };
        let all: Vec<ExactBackup> = (0..).zip(causes).map(backup).collect();
        expired(&all, 2).into_iter().map(|backup| -backup.at.ms()).collect()
    }

    #[test]
    fn backups_after_gaps_do_not_push_out_scheduled_ones() {
        assert_eq!(
            removed(&[Gap, Gap, Gap, Schedule, Gap, Schedule, Gap, Schedule].map(Some)),
            [6, 7]
        );
    }

    #[test]
    fn found_backups_stay_until_enough_new_ones_exist() {
        assert_eq!(removed(&[Schedule, Found, Found, Found].map(Some)), [0; 0]);
        assert_eq!(removed(&[Schedule, Schedule, Found].map(Some)), [2]);
    }

    #[test]
    fn found_backup_before_a_drop_outlives_the_new_ones() {
        let newest_first = [
            (Schedule, 5),
            (Schedule, 5),
            (Found, 5),
            (Found, 5),
            (Found, 5),
            (Found, 900),
            (Found, 900),
        ];
        let backup = |(position, (cause, znodes)): (i64, _)| ExactBackup {
            state: BackupState::Done,
            znodes,
            ..ExactBackup::started(Timestamp::from_ms(-position), cause, "".into())
        };
        let mut all: Vec<ExactBackup> = (0..).zip(newest_first).map(backup).collect();
        let marked = before_drops(&all, 2);
        for backup in &mut all {
            backup.precedes_drop = marked.contains(&backup.at);
        }
        assert_eq!(
            expired(&all, 2).into_iter().map(|backup| -backup.at.ms()).collect::<Vec<_>>(),
            [2, 3, 4, 6]
        );
    }

    #[test]
    fn data_saved_by_a_restore_outlives_the_schedule() {
        assert_eq!(
            removed(&[Schedule, Schedule, Schedule, Restore, Restore, Restore].map(Some)),
            [2, 5]
        );
    }

    #[test]
    fn failures_remove_no_backup_and_only_the_last_is_shown() {
        assert_eq!(removed(&[None, None, None, Some(Schedule), Some(Schedule)]), [1, 2]);
    }
}
