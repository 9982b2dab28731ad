//! Lists, schedules and downloads znode backups.
//!
//! A backup file holds everything that any credential can read, so only the ensemble's administrators may download it.

mod check;
mod file;
mod make;
mod restore;
mod retention;
mod snapshot;

use std::{collections::HashMap, sync::Arc};

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_integrations::archive::{Archive, Content};
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    access::Rights,
    backup::{Backup, BackupObstacle, BackupState, Backups, Restore, page::BackupsPage},
    error::AppError,
};
use menagerie_state::metrics::LastBackup;
use time::{OffsetDateTime, format_description::well_known::Rfc3339};
use tokio::sync::watch;

use super::{Services, ownership::may_see_deleted};

const HOUR_MS: i64 = 3_600_000;

/// A file to send to the caller.
pub struct Download {
    pub name: String,
    /// The size, if known.
    pub bytes: Option<u64>,
    pub content: Content<'static>,
}

/// A cache of each ensemble's latest backups.
#[derive(Default)]
pub struct KnownBackups(watch::Sender<Arc<HashMap<EnsembleName, Newest>>>);

#[derive(Clone, Default)]
struct Newest {
    /// The start of the period of the last successful backup.
    span: Option<i64>,
    last: Option<Backup>,
    complete_at: Option<Timestamp>,
    failed: Option<Backup>,
}

impl Services {
    /// Reloads the cache of latest backups.
    pub async fn refresh_backups(&self) -> Result<()> {
        let mut known: HashMap<EnsembleName, Newest> = HashMap::new();
        for (name, span, backup) in self.store.newest_backups().await? {
            if self.present.observed(&name).is_some() && !self.is_own_backup(&name, &backup) {
                continue;
            }
            let newest = known.entry(name).or_default();
            match backup.state {
                BackupState::Done => {
                    newest.span = newest.span.max(Some(span));
                    if backup.is_complete() {
                        newest.complete_at = Some(backup.at);
                    }
                    newest.last = Some(backup);
                }
                BackupState::Failed { .. } => newest.failed = Some(backup),
                BackupState::Running => {}
            }
        }
        self.backups.0.send_replace(Arc::new(known));
        Ok(())
    }

    /// Returns the serving ensembles that have no backup for the current period.
    pub fn due_backups(&self) -> Vec<EnsembleName> {
        let known = self.backups.0.borrow().clone();
        let now = self.clock.now();
        // A retry in the same period would only hit the limit again.
        let met_limit = |name: &EnsembleName| {
            let failed =
                known.get(name).and_then(|newest| newest.failed.as_ref()).filter(|failed| failed.at.ms() >= self.span_at(name, now));
            failed.is_some_and(|failed| failed.is_over_limit)
        };
        let is_due =
            |name: &EnsembleName| self.is_backed_up(name) && known.get(name).and_then(|newest| newest.span) < Some(self.span_at(name, now));
        let serving = self.present.board.statuses().into_iter().filter(|status| status.quorum.serving > 0);
        serving.map(|status| status.name.clone()).filter(|name| is_due(name) && !met_limit(name)).collect()
    }

    /// Returns the start of the backup period that contains `at`. Unlike an index, a time keeps periods ordered when their length changes.
    ///
    /// An ensemble's first period begins with its creation, so that it doesn't share one with an earlier ensemble of its name.
    fn span_at(&self, name: &EnsembleName, at: Timestamp) -> i64 {
        let start = at.ms() - at.ms() % (i64::from(self.config.backup.every_hours) * HOUR_MS);
        start.max(self.lifetime_start(name).ms())
    }

    fn is_own_backup(&self, name: &EnsembleName, backup: &Backup) -> bool {
        self.is_of_present(name, backup.ensemble_uid.as_deref(), backup.at)
    }

    /// Returns the last backup of each ensemble that has one.
    pub fn last_backups(&self) -> Vec<LastBackup> {
        let known = self.backups.0.borrow().clone();
        let last = |(name, newest): (&EnsembleName, &Newest)| {
            Some(LastBackup { ensemble: name.clone(), is_complete: newest.last.as_ref()?.is_complete(), complete_at: newest.complete_at })
        };
        known.iter().filter_map(last).collect()
    }

    /// Returns the summary for an ensemble's page, or `None` if the ensemble isn't backed up and has no backup.
    pub(super) fn backups_of(&self, rights: &Rights, name: &EnsembleName) -> Option<Backups> {
        let Newest { last, failed, .. } = self.backups.0.borrow().get(name).cloned().unwrap_or_default();
        let is_later = |failed: &Backup| last.as_ref().is_none_or(|last| last.at < failed.at);
        let failed = failed.filter(is_later);
        let can_download = rights.may(Verb::Admin, name);
        (self.is_backed_up(name) || last.is_some()).then_some(Backups { last, failed, can_download })
    }

    /// Lists an ensemble's backups, newest first. Cluster administrators also get those of deleted ensembles with the same name.
    pub async fn list_backups(&self, cx: &OpContext, name: &EnsembleName) -> Result<Vec<Backup>> {
        cx.authorize(Verb::View, name)?;
        self.visible_backups(cx, name).await
    }

    async fn visible_backups(&self, cx: &OpContext, name: &EnsembleName) -> Result<Vec<Backup>> {
        let sees_all = may_see_deleted(&cx.rights(), name);
        let mut backups = self.store.backups(name).await?;
        backups.retain(|backup| sees_all || self.is_own_backup(name, backup));
        Ok(backups)
    }

    /// Loads the backups page, which outlives the ensemble.
    pub async fn open_backups(&self, cx: &OpContext, name: &EnsembleName) -> Result<BackupsPage> {
        let (backups, restores) = tokio::try_join!(self.list_backups(cx, name), self.list_restores(cx, name))?;
        if backups.is_empty() {
            self.status_of(name)?;
        }
        let with_address = |restore: Restore| {
            let address = self.status_of(&restore.into).ok().and_then(|status| status.client_endpoint.clone());
            (restore, address)
        };
        let (rights, config) = (cx.rights(), &self.config.backup);
        Ok(BackupsPage {
            ensemble: name.clone(),
            schedule: (self.is_backed_up(name) && self.status_of(name).is_ok()).then_some((config.every_hours, config.keep)),
            backups,
            targets: self.restore_targets(cx, &restores).await?,
            restores: restores.into_iter().map(with_address).collect(),
            can_manage: rights.may(Verb::Admin, name),
            has_snapshots: self.snapshot_place(name).is_some(),
            read_at: self.clock.now(),
        })
    }

    /// Opens the file of the backup taken at `at`, or of the newest backup if `at` is empty.
    pub async fn open_backup(&self, cx: &OpContext, name: &EnsembleName, at: &str) -> Result<Download> {
        cx.authorize(Verb::Admin, name)?;
        let backup = self.find_backup(cx, name, at).await?;
        let content = self.backup_content(name, backup.at).await?;
        Ok(Download { name: format!("{}-{}", name.name, Backup::file(backup.at)), bytes: Some(backup.bytes), content })
    }

    async fn find_backup(&self, cx: &OpContext, name: &EnsembleName, at: &str) -> Result<Backup> {
        let asked = OffsetDateTime::parse(at, &Rfc3339).ok().map(Timestamp::from);
        let is_meant = |backup: &Backup| backup.state == BackupState::Done && (at.is_empty() || Some(backup.at) == asked);
        self.visible_backups(cx, name).await?.into_iter().find(is_meant).ok_or_else(|| blocked(BackupObstacle::NoBackup))
    }

    async fn backup_content(&self, name: &EnsembleName, at: Timestamp) -> Result<Content<'static>> {
        self.archive()?.get(&key(name, at)).await.map_err(file::unreadable)
    }

    fn archive(&self) -> Result<&dyn Archive> {
        self.archive.as_deref().ok_or_else(|| blocked(BackupObstacle::Off))
    }

    fn is_backed_up(&self, name: &EnsembleName) -> bool {
        self.archive.is_some() && self.config.backup.ensembles.iter().any(|scope| scope.covers(name))
    }
}

/// Returns the key of a backup's file in the archive.
fn key(name: &EnsembleName, at: Timestamp) -> String {
    format!("{name}/{}", Backup::file(at))
}

fn blocked(obstacle: BackupObstacle) -> Error {
    Error::new(AppError::BackupBlocked { obstacle }, "could not create or read a backup")
}

fn state_after(ended: &Result<()>) -> BackupState {
    ended.as_ref().map_or_else(|error| BackupState::Failed { why: error.chain() }, |()| BackupState::Done)
}
