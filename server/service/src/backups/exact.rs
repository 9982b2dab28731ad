//! Lists and downloads exact backups, and tells which are due.
//!
//! Their files hold every znode whatever its ACL, so only the ensemble's administrators may
//! download or restore them.
//!
//! # Invariants
//!
//! - A backup is done only after its stored file was read back and replayed.
//! - A restore or a download never mixes the files of two ensembles that have had the same name.

mod blocking;
mod compare;
mod create;
mod deleter;
mod member;
mod moving;
mod past;
mod point;
mod restore;
mod retention;
mod scan;
mod ship;
mod stage;
mod surroundings;
mod upload;
mod upload_folder;
mod writes;

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use menagerie_backup::Keys;
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_integrations::archive::Archive;
use menagerie_model::{
    EnsembleName, Timestamp, Uid, Verb,
    access::Rights,
    audit::AuditAction,
    backups::{
        BackupBlocker,
        exact::{ExactBackup, Ownership, file_name},
    },
    name::is_temporary,
};
use menagerie_planner::restore::MAX_ZNODES_WHEN_EMPTY;
use menagerie_state::metrics::LastExactBackup;
use menagerie_store::{AuditIntent, AuditOutcome};
use menagerie_view::backups::page::ExactBackups;
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::sync::{Semaphore, watch};
use uuid::Uuid;

use super::{BackupService, Download, blocked};
use crate::{
    boxed, encrypted_files::current_keys, encrypted_files::unreadable, input::time::parse_time,
    lookup::ownership::may_see_deleted,
};

pub(super) use self::past::in_time;
pub use self::{upload::Upload, upload_folder::remove_abandoned_uploads};

/// Each read of a backup takes a core, and up to 256 MiB.
const PARALLEL_READS: usize = 2;
const PARALLEL_COPIES: usize = 3;
const MAX_OFFERED_TARGETS: usize = 20;

pub(super) struct ExactCache {
    /// By the ensemble's UID: when its newest backup began, and how far its logs are shipped.
    newest: watch::Sender<HashMap<Uid, (Timestamp, Option<Timestamp>)>>,
    /// By the UID of each ensemble with a rehearsal schedule: when its last proven rehearsal began.
    proven: watch::Sender<HashMap<Uid, Option<Timestamp>>>,
    reads: Arc<Semaphore>,
    /// Apart from `reads`, so that a slow download can't prolong an outage.
    replays: Arc<Semaphore>,
    /// Each account has one read at a time, so that it can't take all.
    readers: Mutex<HashMap<Uuid, Arc<Semaphore>>>,
    copies: Semaphore,
    /// An upload takes up to `backup.max_mib` of this replica's disk.
    uploads: Arc<Semaphore>,
    analyses: writes::Analyses,
}

impl Default for ExactCache {
    fn default() -> Self {
        Self {
            newest: watch::Sender::default(),
            proven: watch::Sender::default(),
            reads: Arc::new(Semaphore::new(PARALLEL_READS)),
            replays: Arc::new(Semaphore::new(PARALLEL_READS)),
            readers: Mutex::default(),
            copies: Semaphore::new(PARALLEL_COPIES),
            uploads: Arc::new(Semaphore::new(1)),
            analyses: writes::Analyses::default(),
        }
    }
}

impl BackupService {
    /// Lists an ensemble's exact backups, and what its logs cover. Cluster administrators also get
    /// those of deleted ensembles.
    #[boxed]
    pub async fn get_exact_backups(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<ExactBackups> {
        cx.authorize(Verb::View, name)?;
        let rights = cx.rights();
        let backups = self.visible_exact_backups(&rights, name).await?;
        let is_on = self.has_exact_backups(name) && self.lookup.status_of(name).is_ok();
        let lacks_permission = is_on && self.lacks_exec(name);
        let can_upload = self.archive.is_some()
            && self.lookup.status_of(name).is_ok()
            && !is_temporary(name)
            && rights.may(Verb::Admin, name);
        if backups.is_empty() {
            return Ok(ExactBackups {
                is_on,
                lacks_permission,
                can_upload,
                ..ExactBackups::default()
            });
        }
        let mut chains = self.store.log_chains(name).await?;
        for chain in &mut chains {
            chain.is_open = self.is_shipping(chain);
        }
        let ranges = point::ranges(&backups, &chains);
        let targets = self.exact_restore_targets(&rights, name);
        Ok(ExactBackups { is_on, lacks_permission, backups, ranges, targets, can_upload })
    }

    /// Opens the file of the exact backup taken at `at`, or of the newest one, as it is stored.
    #[boxed]
    pub async fn download_exact_backup(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        at: &str,
    ) -> Result<Download> {
        cx.authorize(Verb::Admin, name)?;
        let at = parse_time("at", at)?.map(Timestamp::from);
        let backups = self.visible_exact_backups(&cx.rights(), name).await?;
        let backup =
            backups.iter().find(|backup| backup.is_done() && at.is_none_or(|at| at == backup.at));
        let backup = backup.ok_or_else(|| blocked(BackupBlocker::NoBackup))?;
        self.audit_backup_read(cx, name, json!({ "backup": backup.at.rfc3339() })).await?;
        let content = self.archive()?.get(&backup_key(name, backup)).await.map_err(unreadable)?;
        Ok(Download {
            name: format!("{}-{}", name.name, file_name(backup.at, backup.is_encrypted)),
            bytes: Some(backup.bytes),
            content,
        })
    }

    /// Returns the serving ensembles that have no exact backup for the current period, or whose log
    /// shipping needs a new one.
    pub fn due_exact_backups(&self) -> Vec<EnsembleName> {
        if !self.may_have_exact_backups() {
            return Vec::new();
        }
        let serving =
            self.state.statuses.statuses().into_iter().filter(|status| status.quorum.serving > 0);
        serving
            .filter(|status| self.is_exact_backup_due(&status.name, &status.uid))
            .map(|status| status.name.clone())
            .collect()
    }

    fn is_exact_backup_due(&self, name: &EnsembleName, uid: &Uid) -> bool {
        let is_shipping =
            self.newest_exact_backup(uid).is_some_and(|(_, shipped)| shipped.is_some());
        let kinds = self.coverage(name).kinds();
        let needs_new_chain = kinds.logs && !is_shipping;
        kinds.exact && (self.lacks_scheduled_backup(name, uid) || needs_new_chain)
    }

    /// Returns the state of each ensemble that should have exact backups, also while a lost
    /// permission prevents them.
    pub fn last_exact_backups(&self) -> Vec<LastExactBackup> {
        if !self.may_have_exact_backups() {
            return Vec::new();
        }
        self.state
            .statuses
            .statuses()
            .iter()
            .filter_map(|status| self.last_exact_backup(&status.name, &status.uid))
            .collect()
    }

    fn last_exact_backup(&self, name: &EnsembleName, uid: &Uid) -> Option<LastExactBackup> {
        let coverage = self.coverage(name);
        let (at, shipped) = self.newest_exact_backup(uid).unzip();
        if !coverage.expects_exact(at.is_some()) {
            return None;
        }
        let proven = self.cache.exact.proven.borrow().get(uid).copied();
        Some(LastExactBackup {
            ensemble: name.clone(),
            at,
            ships_logs: coverage.wants_logs(),
            shipped_until: shipped.flatten(),
            has_rehearsals: proven.is_some(),
            proven_at: proven.flatten(),
        })
    }

    pub(super) async fn refresh_exact_backups(&self) -> Result<()> {
        if self.may_have_exact_backups() {
            let newest = self.store.newest_exact_backups().await?;
            self.cache.exact.newest.send_replace(
                newest.into_iter().map(|(uid, at, shipped)| (uid, (at, shipped))).collect(),
            );
            self.cache
                .exact
                .proven
                .send_replace(self.store.last_proven_rehearsals().await?.into_iter().collect());
        }
        Ok(())
    }

    /// Records that someone gets znodes regardless of their ACLs.
    pub(super) async fn audit_backup_read(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        details: Value,
    ) -> Result<()> {
        self.store
            .record_audit(
                &self.backup_read_intent(cx, name, details),
                &AuditOutcome::done(self.clock.now()),
            )
            .await?;
        Ok(())
    }

    pub(crate) fn backup_read_intent(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        details: Value,
    ) -> AuditIntent {
        AuditIntent::new(cx, AuditAction::DownloadBackup, self.clock.now())
            .with_ensemble(name)
            .with_change(None, Some(details))
    }

    pub(super) fn newest_exact_backup(&self, uid: &Uid) -> Option<(Timestamp, Option<Timestamp>)> {
        self.cache.exact.newest.borrow().get(uid).copied()
    }

    fn lacks_scheduled_backup(&self, name: &EnsembleName, uid: &Uid) -> bool {
        self.newest_exact_backup(uid)
            .is_none_or(|(at, _)| at.ms() < self.period_start(name, self.clock.now()))
    }

    /// Returns the UIDs of the ensembles that have a rehearsal schedule, from the cache.
    pub(crate) fn scheduled_rehearsals(&self) -> HashSet<Uid> {
        self.cache.exact.proven.borrow().keys().cloned().collect()
    }

    pub(crate) fn has_exact_backups(&self, name: &EnsembleName) -> bool {
        self.coverage(name).kinds().exact
    }

    fn ships_logs(&self, name: &EnsembleName) -> bool {
        self.coverage(name).kinds().logs
    }

    fn lacks_exec(&self, name: &EnsembleName) -> bool {
        self.may_read_files(name) == Some(false)
    }

    /// Returns whether any ensemble may get exact backups.
    pub(crate) fn may_have_exact_backups(&self) -> bool {
        !self.config.backup.exact.ensembles.is_empty() || self.has_any_mode()
    }

    pub(super) async fn visible_exact_backups(
        &self,
        rights: &Rights,
        name: &EnsembleName,
    ) -> Result<Vec<ExactBackup>> {
        let mut backups = self.store.exact_backups(name).await?;
        for backup in &mut backups {
            backup.ownership = self.ownership(name, backup);
        }
        backups.retain(|backup| {
            may_see_deleted(rights, name) || backup.ownership != Ownership::Earlier
        });
        Ok(backups)
    }

    fn ownership(&self, name: &EnsembleName, backup: &ExactBackup) -> Ownership {
        if self.is_exact_backup_of_current(name, backup) {
            Ownership::Own
        } else if backup
            .assigned_uid
            .as_ref()
            .is_some_and(|uid| self.lookup.belongs_to_current(name, Some(uid), backup.at))
        {
            Ownership::Assigned
        } else {
            Ownership::Earlier
        }
    }

    /// Lists the backups of the ensemble that has this name now.
    pub(crate) async fn current_exact_backups(
        &self,
        name: &EnsembleName,
    ) -> Result<Vec<ExactBackup>> {
        let mut backups = self.store.exact_backups(name).await?;
        backups.retain(|backup| self.is_exact_backup_of_current(name, backup));
        Ok(backups)
    }

    fn is_exact_backup_of_current(&self, name: &EnsembleName, backup: &ExactBackup) -> bool {
        self.lookup.belongs_to_current(name, Some(&backup.ensemble_uid), backup.at)
    }

    pub(crate) fn exact_restore_targets(
        &self,
        rights: &Rights,
        source: &EnsembleName,
    ) -> Vec<EnsembleName> {
        let mut statuses = self.state.statuses.statuses();
        statuses.retain(|status| {
            status.name == *source
                || status.znodes.is_some_and(|znodes| znodes <= MAX_ZNODES_WHEN_EMPTY)
        });
        statuses.retain(|status| status.is_native() && rights.may(Verb::Admin, &status.name));
        let mut names: Vec<EnsembleName> =
            statuses.iter().map(|status| status.name.clone()).collect();
        names.sort_by_cached_key(|name| {
            (name != source, name.namespace != source.namespace, name.clone())
        });
        names.truncate(MAX_OFFERED_TARGETS);
        names
    }

    /// Returns the storage and the keys for the files.
    async fn exact_store(&self) -> Result<(Arc<dyn Archive>, Keys)> {
        let archive = self.archive.clone().ok_or_else(|| blocked(BackupBlocker::ExactOff))?;
        Ok((archive, current_keys(&self.config.backup.exact).await?))
    }
}

fn backup_key(name: &EnsembleName, backup: &ExactBackup) -> String {
    format!("{name}/exact/{}", file_name(backup.at, backup.is_encrypted))
}

fn segment_key(name: &EnsembleName, shipped_at: Timestamp, is_encrypted: bool) -> String {
    format!("{name}/exact/logs/{}", file_name(shipped_at, is_encrypted))
}
