//! Lists, schedules and downloads znode backups.
//!
//! A backup file holds everything that any credential can read, so only the ensemble's
//! administrators may download it. A tenant's holds what its editors can read, and they may too.

mod bring_back;
mod check;
mod choose;
mod create;
mod earlier;
mod exact;
mod file;
mod loss;
mod mode;
mod overdue;
mod replaced;
mod restore;
mod retention;
mod schedule;
mod slots;
mod snapshot;

use std::{
    collections::HashMap,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use menagerie_core::{
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_integrations::archive::{Archive, Content};
use menagerie_kubernetes::Clusters;
use menagerie_model::{
    EnsembleName, EnsembleStatus, MemberState, Timestamp, Verb,
    access::{Rights, Scope},
    backups::{Backup, BackupBlocker, BackupState, Restore},
    error::AppError,
    tenants::TenantStage,
    znodes::ZnodePath,
};
use menagerie_state::{FleetState, metrics::LastBackup};
use menagerie_store::{BackupModes, Store};
use menagerie_view::backups::{
    page::{BackupSummary, BackupsPage},
    rehearsal::Rehearsals,
};
use time::{OffsetDateTime, format_description::well_known::Rfc3339};
use tokio::sync::{Mutex, watch};
use typed_builder::TypedBuilder;

use crate::{
    admission::AdmissionService,
    audit::AuditService,
    boxed,
    clients::ClientService,
    encrypted_files::EncryptedFiles,
    lookup::{Lookup, ownership::may_see_deleted},
    self_service::PolicyService,
    sessions::SessionService,
    znodes::ZnodeService,
};

pub use self::exact::{Upload, remove_abandoned_uploads};
pub use crate::encrypted_files::read_keys;

const HOUR_MS: i64 = 3_600_000;

/// Makes, reads and restores backups.
#[derive(Clone, TypedBuilder)]
pub struct BackupService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    clusters: Clusters,
    state: Arc<FleetState>,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    sessions: Arc<SessionService>,
    policies: Arc<PolicyService>,
    admission: Arc<AdmissionService>,
    clients: Arc<ClientService>,
    znodes: Arc<ZnodeService>,
    /// `None` if backups are disabled.
    archive: Option<Arc<dyn Archive>>,
    /// The latest backups, which a task refreshes.
    #[builder(default, setter(skip))]
    cache: Arc<BackupCache>,
}

impl BackupService {
    /// Returns whether a folder or bucket for backups is configured.
    pub fn is_enabled(&self) -> bool {
        self.archive.is_some()
    }
}

/// A file to send to the caller.
pub struct Download {
    pub name: String,
    /// The size, if known.
    pub bytes: Option<u64>,
    pub content: Content<'static>,
}

/// A cache of each ensemble's latest backups and schedule.
#[derive(Default)]
pub struct BackupCache {
    /// Whether a refresh has succeeded. Until then, a missing backup is unknown.
    is_loaded: AtomicBool,
    latest: watch::Sender<Arc<HashMap<EnsembleName, LatestBackups>>>,
    schedules: watch::Sender<schedule::Schedules>,
    modes: watch::Sender<Arc<BackupModes>>,
    reading_modes: Mutex<()>,
    exact: exact::ExactCache,
    exports: slots::ExportSlots,
}

#[derive(Clone, Default)]
struct LatestBackups {
    /// The start of the period of the last successful backup.
    period: Option<i64>,
    last: Option<Backup>,
    complete_at: Option<Timestamp>,
    failed: Option<Backup>,
}

impl BackupService {
    /// Reloads the cache of latest backups and schedules.
    #[boxed]
    pub async fn refresh_backups(&self) -> Result<()> {
        self.refresh_modes().await?;
        self.refresh_schedules().await?;
        self.refresh_exact_backups().await?;
        let mut cache: HashMap<EnsembleName, LatestBackups> = HashMap::new();
        for (name, period, backup) in self.store.newest_backups().await? {
            if self.state.observed(&name).is_some() && !self.is_backup_of_current(&name, &backup) {
                continue;
            }
            let latest = cache.entry(name).or_default();
            match backup.state {
                BackupState::Done => {
                    latest.period = latest.period.max(Some(period));
                    if backup.is_complete() {
                        latest.complete_at = Some(backup.at);
                    }
                    latest.last = Some(backup);
                }
                BackupState::Failed { .. } => latest.failed = Some(backup),
                BackupState::Running => {}
            }
        }
        self.cache.latest.send_replace(Arc::new(cache));
        self.cache.is_loaded.store(true, Ordering::Release);
        Ok(())
    }

    /// Returns the reachable ensembles that have no backup for the current period.
    pub fn due_backups(&self) -> Vec<EnsembleName> {
        let cache = self.cache.latest.borrow().clone();
        let now = self.clock.now();
        let statuses = self.state.statuses.statuses();
        statuses
            .iter()
            .filter(|status| self.is_backed_up(&status.name))
            .filter(|status| {
                let period = cache.get(&status.name).and_then(|latest| latest.period);
                period < Some(self.period_start(&status.name, now))
            })
            .filter(|status| self.is_reachable(status))
            .map(|status| status.name.clone())
            .collect()
    }

    /// Returns whether a session can be expected. Polls don't tell: a tenant has no members, and
    /// some members answer only sessions.
    fn is_reachable(&self, status: &EnsembleStatus) -> bool {
        let name = match &status.tenant {
            Some(tenant) if tenant.stage != TenantStage::Ready => return false,
            Some(tenant) => &tenant.host,
            None => &status.name,
        };
        let addresses = self.state.observed(name).and_then(|observed| observed.addresses.clone());
        if addresses.is_some_and(|addresses| !addresses.accepted_at.is_empty()) {
            return true;
        }
        // A read-only member is cut off, so its data may be old.
        let members = self.sessions.connectable_members(name);
        members.iter().any(|member| member.state != MemberState::ReadOnly)
    }

    /// Returns the start of the backup period that contains `at`. Unlike an index, a time keeps
    /// periods ordered when their length changes.
    ///
    /// An ensemble's first period begins with its creation, so that it doesn't share one with an
    /// earlier ensemble of its name.
    fn period_start(&self, name: &EnsembleName, at: Timestamp) -> i64 {
        let period_ms = i64::from(self.cached_schedule(name).effective().every_hours) * HOUR_MS;
        let start = at.ms() - at.ms() % period_ms;
        start.max(self.lookup.lifetime_start(name).ms())
    }

    fn is_backup_of_current(&self, name: &EnsembleName, backup: &Backup) -> bool {
        self.lookup.belongs_to_current(name, backup.ensemble_uid.as_ref(), backup.at)
    }

    /// Returns the last backup of each ensemble that has one.
    pub fn last_backups(&self) -> Vec<LastBackup> {
        let cache = self.cache.latest.borrow().clone();
        let mut backups = Vec::new();
        for (name, latest) in cache.iter() {
            let Some(last) = &latest.last else { continue };
            backups.push(LastBackup {
                ensemble: name.clone(),
                is_complete: last.is_complete(),
                complete_at: latest.complete_at,
            });
        }
        backups
    }

    pub(crate) fn has_backups(&self, status: &EnsembleStatus) -> bool {
        self.newest_exact_backup(&status.uid).is_some()
            || self.cache.latest.borrow().get(&status.name).is_some_and(|all| all.last.is_some())
    }

    /// Returns the summary for an ensemble's page, or `None` if the ensemble isn't backed up and
    /// has no backup.
    pub(crate) fn backup_summary(
        &self,
        rights: &Rights,
        name: &EnsembleName,
    ) -> Option<BackupSummary> {
        let LatestBackups { last, failed, .. } =
            self.cache.latest.borrow().get(name).cloned().unwrap_or_default();
        if !self.is_backed_up(name) && last.is_none() {
            return None;
        }
        let failed = failed.filter(|failed| last.as_ref().is_none_or(|last| last.at < failed.at));
        let can_download = self.may_read_backups(rights, name);
        let needs_schedule =
            self.has_schedule(name) && self.cached_schedule(name).earlier.is_some();
        Some(BackupSummary { last, failed, can_download, needs_schedule })
    }

    /// Lists an ensemble's backups, newest first. Cluster administrators also get those of deleted
    /// ensembles with the same name.
    #[boxed]
    pub async fn list_backups(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Vec<Backup>> {
        cx.authorize(Verb::View, name)?;
        self.visible_backups(cx, name).await
    }

    async fn visible_backups(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Vec<Backup>> {
        let sees_all = may_see_deleted(&cx.rights(), name);
        let mut backups = self.store.backups(name).await?;
        backups.retain(|backup| sees_all || self.is_backup_of_current(name, backup));
        Ok(backups)
    }

    /// Lists the backups that retention applies to. Those of a deleted ensemble with this name are
    /// kept.
    async fn current_backups(&self, name: &EnsembleName) -> Result<Vec<Backup>> {
        let mut backups = self.store.backups(name).await?;
        backups.retain(|backup| self.is_backup_of_current(name, backup));
        Ok(backups)
    }

    /// Loads the backups page. Awaits `rehearsals` only if the ensemble has exact backups.
    pub(crate) async fn load_page(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        rehearsals: impl Future<Output = Result<Rehearsals>>,
    ) -> Result<BackupsPage> {
        cx.authorize(Verb::View, name)?;
        self.refresh_modes().await?;
        let coverage = self.lookup.status_of(name).is_ok().then(|| self.coverage(name));
        let (backups, restores, exact) = tokio::try_join!(
            self.list_backups(cx, name),
            self.list_restores(cx, name),
            self.get_exact_backups(cx, name)
        )?;
        if backups.is_empty() && exact.backups.is_empty() {
            self.lookup.status_of(name)?;
        }
        let rights = cx.rights();
        let is_scheduled = self.has_schedule(name) && self.lookup.status_of(name).is_ok();
        let earlier = self.select_earlier(name, &backups, &exact.backups);
        Ok(BackupsPage {
            earlier: earlier.count(),
            assigned: if may_see_deleted(&rights, name) {
                earlier::select_assigned(&exact.backups).count()
            } else {
                0
            },
            may_still_run: self.may_run_unseen(name),
            can_assign: earlier.has_exact()
                && self.lookup.status_of(name).is_ok()
                && cx.may_grant(&Scope::Cluster(name.cluster.clone())),
            coverage,
            ensemble: name.clone(),
            schedule: if is_scheduled { Some(self.load_schedule(name).await?) } else { None },
            own_portable_since: backups
                .iter()
                .rfind(|backup| self.is_backup_of_current(name, backup))
                .map(|backup| backup.at),
            backups,
            rehearsals: if exact.is_on { rehearsals.await? } else { Rehearsals::default() },
            exact,
            targets: self.restore_targets(cx, &restores).await?,
            restores: restores.into_iter().map(|restore| self.with_address(restore)).collect(),
            can_manage: rights.may(Verb::Admin, name),
            can_restore: self.may_read_backups(&rights, name),
            has_snapshots: self.snapshot_target(name).is_some(),
            read_at: self.clock.now(),
        })
    }

    /// Pairs a restore with the address of its target.
    fn with_address(&self, restore: Restore) -> (Restore, Option<String>) {
        let status = self.lookup.status_of(&restore.into).ok();
        (restore, status.and_then(|status| status.client_endpoint.clone()))
    }

    /// Starts each kind of backup that the ensemble gets.
    #[boxed]
    pub async fn back_up_now(&self, cx: &RequestContext, name: &EnsembleName) -> Result<()> {
        let kinds = self.coverage(name).kinds();
        if kinds.exact {
            self.back_up_exactly(cx, name).await?;
        }
        if kinds.portable || !kinds.exact {
            self.back_up(cx, name).await?;
        }
        Ok(())
    }

    /// Opens the file of the backup taken at `at`, or of the newest backup if `at` is empty. It is
    /// decrypted, because callers lack the key.
    #[boxed]
    pub async fn download_backup(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        at: &str,
    ) -> Result<Download> {
        self.authorize_reading(cx, name)?;
        let backup = self.find_backup(cx, name, at).await?;
        let content = self.backup_content(name, &backup).await?;
        Ok(Download {
            name: format!("{}-{}", name.name, Backup::file_name(backup.at)),
            bytes: Some(backup.bytes),
            content,
        })
    }

    async fn find_backup(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        at: &str,
    ) -> Result<Backup> {
        let requested = OffsetDateTime::parse(at, &Rfc3339).ok().map(Timestamp::from);
        self.visible_backups(cx, name)
            .await?
            .into_iter()
            .filter(|backup| backup.state == BackupState::Done)
            .find(|backup| at.is_empty() || Some(backup.at) == requested)
            .ok_or_else(|| blocked(BackupBlocker::NoBackup))
    }

    async fn backup_content(
        &self,
        name: &EnsembleName,
        backup: &Backup,
    ) -> Result<Content<'static>> {
        self.files()?.open(&archive_key(name, backup), backup.is_encrypted).await
    }

    fn files(&self) -> Result<EncryptedFiles<'_>> {
        Ok(EncryptedFiles { archive: self.archive()?, config: &self.config.backup.exact })
    }

    /// Returns the storage for backup files, or an error if backups are disabled.
    pub fn archive(&self) -> Result<&dyn Archive> {
        self.archive.as_deref().ok_or_else(|| blocked(BackupBlocker::NoStorage))
    }

    /// Returns the error for an ensemble that gets no backups. Without storage, nobody can turn
    /// them on.
    fn backups_are_off(&self) -> Error {
        self.archive().err().unwrap_or_else(|| blocked(BackupBlocker::Off))
    }

    fn has_schedule(&self, name: &EnsembleName) -> bool {
        self.coverage(name).kinds().any()
    }

    /// Returns whether the ensemble gets portable backups.
    pub(crate) fn is_backed_up(&self, name: &EnsembleName) -> bool {
        self.coverage(name).kinds().portable
    }

    /// The backup before a tenant's deletion also holds what its editors can't read.
    fn may_read_backups(&self, rights: &Rights, name: &EnsembleName) -> bool {
        let is_live_tenant =
            self.lookup.tenant_of(name).is_some_and(|tenant| tenant.stage != TenantStage::Deleting);
        rights.may(Verb::Admin, name)
            || (is_live_tenant && rights.may_at(Verb::ZnodeWrite, name, &ZnodePath::root()))
    }

    fn authorize_reading(&self, cx: &RequestContext, name: &EnsembleName) -> Result<()> {
        if self.may_read_backups(&cx.rights(), name) {
            Ok(())
        } else {
            cx.authorize(Verb::Admin, name)
        }
    }
}

/// Returns the key of a backup's file in the archive.
fn archive_key(name: &EnsembleName, backup: &Backup) -> String {
    format!("{name}/{}{}", Backup::file_name(backup.at), key_suffix(backup.is_encrypted))
}

const fn key_suffix(is_encrypted: bool) -> &'static str {
    if is_encrypted { ".enc" } else { "" }
}

pub(crate) fn blocked(blocker: BackupBlocker) -> Error {
    Error::new(AppError::BackupBlocked { blocker }, "could not create or read a backup")
}

fn state_after(result: &Result<()>) -> BackupState {
    match result {
        Ok(()) => BackupState::Done,
        Err(error) => BackupState::Failed { reason: error.chain() },
    }
}
