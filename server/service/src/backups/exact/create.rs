//! Begins exact backups, and records their progress and their result.

mod copy;

use std::{mem, sync::Arc, time::Duration};

use menagerie_backup::{Copied, Error as FileError, Folder, Summary, Volume};
use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleName, Timestamp, Verb, Zxid,
    audit::AuditAction,
    backups::{
        BackupBlocker, BackupState,
        exact::{BackupCause, ExactBackup, Ownership},
    },
};
use menagerie_store::{AuditIntent, AuditOutcome, LogChain};
use serde_json::json;
use tokio::time::{Instant, sleep, timeout_at};
use tracing::{info, warn};
use uuid::Uuid;

use self::copy::BackupCopy;
use super::{
    blocking::{Runtime, Size},
    member::MemberFiles,
    upload_folder::UploadFolder,
};
use crate::{
    backups::{BackupService, blocked},
    boxed,
};

/// Stands for the pod in a backup of uploaded files.
pub(super) const UPLOAD_SOURCE: &str = "upload";
const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);
const MEMBER_WAIT: Duration = Duration::from_secs(10);
/// Logs that are purged faster than they are shipped would otherwise cause one backup after
/// another.
const MIN_GAP_INTERVAL_MS: i64 = 600_000;
/// Every later restore under the name goes above a backup's epoch, and ZooKeeper's epochs end at
/// 2^31.
const MAX_EPOCH: u32 = 1 << 30;

/// The files of one server.
#[derive(Clone)]
pub(super) enum Source {
    Member(MemberFiles),
    Uploaded(Arc<UploadFolder>),
}

impl Source {
    fn name(&self) -> &str {
        match self {
            Self::Member(member) => &member.container.pod,
            Self::Uploaded(_) => UPLOAD_SOURCE,
        }
    }

    fn into_volume(self, runtime: Runtime) -> Box<dyn Volume> {
        match self {
            Self::Member(member) => Box::new(member.into_volume(runtime)),
            Self::Uploaded(folder) => Box::new(Folder(folder.path().into())),
        }
    }
}

/// A server to copy from.
pub(super) struct Candidate {
    pub source: Source,
    /// How far a stopped member got. 0 for a serving one, because any of those will do.
    pub last_write: Zxid,
}

/// Why a backup failed.
pub(super) struct Failure {
    pub reason: String,
    /// Whether every member that was tried has damaged or incomplete files.
    pub is_in_data: bool,
}

impl Failure {
    fn other(reason: impl ToString) -> Self {
        Self { reason: reason.to_string(), is_in_data: false }
    }

    fn interrupted() -> Self {
        Self::other("it was marked as interrupted")
    }
}

impl BackupService {
    /// Makes the backup that is due, unless another replica has.
    #[boxed]
    pub async fn back_up_exactly_when_due(&self, name: &EnsembleName) -> Result<()> {
        let uid = self.lookup.status_of(name)?.uid.clone();
        let now = self.clock.now();
        let (cause, since) = if self.lacks_scheduled_backup(name, &uid) {
            (BackupCause::Schedule, Timestamp::from_ms(self.period_start(name, now)))
        } else if self
            .store
            .log_chains(name)
            .await?
            .iter()
            .any(|chain| chain.is_open && chain.ensemble_uid == uid)
        {
            return Ok(());
        } else {
            (BackupCause::Gap, now.plus_ms(-MIN_GAP_INTERVAL_MS))
        };
        match self.begin_exact_backup(name, cause, Some(since)).await? {
            Some(backup) => self.copy_serving_member(name, backup).await,
            None => Ok(()),
        }
    }

    /// Starts an exact backup on request, and returns without waiting for it.
    #[boxed]
    pub async fn back_up_exactly(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<ExactBackup> {
        cx.authorize(Verb::Admin, name)?;
        self.lookup.status_of(name)?;
        if !self.has_exact_backups(name) {
            return Err(blocked(BackupBlocker::ExactOff));
        }
        let backup = self
            .begin_exact_backup(name, BackupCause::Request, None)
            .await?
            .ok_or_else(|| blocked(BackupBlocker::Running))?;
        let number = self.audit_exact_backup(cx, AuditAction::BackUp, name, &backup).await?;
        let service = self.clone();
        let name = name.clone();
        let started = backup.clone();
        self.audit.spawn_and_record(
            cx,
            number,
            async move { service.copy_serving_member(&name, started).await },
            |(), now| AuditOutcome::done(now),
        );
        Ok(backup)
    }

    /// Records who has begun a backup, and returns the audit row's number. Ends the backup if that
    /// fails.
    pub(super) async fn audit_exact_backup(
        &self,
        cx: &RequestContext,
        action: AuditAction,
        name: &EnsembleName,
        backup: &ExactBackup,
    ) -> Result<i64> {
        let intent = AuditIntent::new(cx, action, self.clock.now()).with_ensemble(name);
        let audited = self
            .store
            .begin_audit(&intent.with_change(None, Some(json!({ "format": "exact" }))))
            .await;
        if audited.is_err() {
            // A running backup blocks all others until it counts as interrupted.
            let failed = ExactBackup {
                state: BackupState::Failed { reason: "could not write the audit entry".into() },
                ..backup.clone()
            };
            if let Err(error) =
                self.store.update_exact_backup(name, &failed, self.clock.now()).await
            {
                warn!(ensemble = %name, %error, "could not mark an exact backup as failed");
            }
        }
        Ok(audited?)
    }

    /// Backs up an ensemble whose data was just replaced. Its earlier backups and logs don't lead
    /// to that data.
    #[boxed]
    pub async fn back_up_after_restore(&self, name: &EnsembleName) -> Result<()> {
        if self.has_exact_backups(name)
            && let Some(backup) = self.begin_exact_backup(name, BackupCause::Gap, None).await?
        {
            self.copy_serving_member(name, backup).await?;
        }
        Ok(())
    }

    /// Returns `None` if another backup is in the way.
    pub(super) async fn begin_exact_backup(
        &self,
        name: &EnsembleName,
        cause: BackupCause,
        unless_since: Option<Timestamp>,
    ) -> Result<Option<ExactBackup>> {
        let mut started = ExactBackup::started(
            self.clock.now().floor_to_second(),
            cause,
            self.lookup.status_of(name)?.uid.clone(),
        );
        if cause == BackupCause::Upload {
            // Its zxids have nothing to do with the ensemble's, so no recovery must take it for
            // more recent data.
            started.assigned_uid =
                Some(mem::replace(&mut started.ensemble_uid, Uuid::now_v7().to_string().into()));
            started.ownership = Ownership::Assigned;
        }
        let backup = ExactBackup { is_encrypted: self.config.backup.exact.has_key(), ..started };
        Ok(self.store.begin_exact_backup(name, &backup, unless_since).await?.then_some(backup))
    }

    pub(super) async fn copy_serving_member(
        &self,
        name: &EnsembleName,
        backup: ExactBackup,
    ) -> Result<()> {
        // A replica that has just started hasn't asked the members for their directories yet.
        let deadline = Instant::now() + MEMBER_WAIT;
        while self.serving_files(name).is_err() && Instant::now() < deadline {
            sleep(MEMBER_WAIT / 20).await;
        }
        let members = self.serving_files(name).map(|all| {
            all.into_iter()
                .map(|files| Candidate { source: Source::Member(files), last_write: Zxid(0) })
                .collect()
        });
        let result = self.complete_exact_backup(name, backup, members).await;
        if let Err(error) = self.remove_old_exact_backups(name).await {
            warn!(ensemble = %name, error = error.chain(), "could not remove old exact backups");
        }
        result.map(drop).map_err(|failure| {
            Error::internal("could not make an exact backup").with_source(failure.reason)
        })
    }

    /// Copies from the first of `members` that gives a usable backup, and records the result.
    pub(super) async fn complete_exact_backup(
        &self,
        name: &EnsembleName,
        started: ExactBackup,
        members: Result<Vec<Candidate>, String>,
    ) -> Result<ExactBackup, Failure> {
        let config = &self.config.backup;
        let size = Size::up_to(config.max_mib);
        let copy = async {
            // The members of a restore are waiting.
            let _permit = if started.cause == BackupCause::Restore {
                None
            } else {
                self.cache.exact.copies.acquire().await.ok()
            };
            let (archive, keys) =
                self.exact_store().await.map_err(|error| Failure::other(error.chain()))?;
            let copy = BackupCopy {
                service: self,
                name,
                started: &started,
                archive,
                keys,
                size: size.clone(),
            };
            copy.try_members(&members.map_err(Failure::other)?).await
        };
        let too_slow = || {
            Failure::other(format!(
                "it took more than {} minutes (backup.max_minutes)",
                config.max_minutes
            ))
        };
        let deadline = Instant::now() + config.time_limit();
        let result = tokio::select! {
            result = timeout_at(deadline, copy) => result.unwrap_or_else(|_| Err(too_slow())),
            () = self.report_exact_progress(name, &started, &size) => Err(Failure::interrupted()),
        };
        let backup = match &result {
            Ok((backup, _)) => backup.clone(),
            Err(failure) => ExactBackup {
                state: BackupState::Failed { reason: failure.reason.clone() },
                is_over_limit: size.is_over_limit() || Instant::now() >= deadline,
                ..started
            },
        };
        let is_saved = self.store.update_exact_backup(name, &backup, self.clock.now()).await;
        if !is_saved.map_err(Failure::other)? {
            return Err(Failure::interrupted());
        }
        let (_, copied) = result.inspect_err(|failure| {
            warn!(
                ensemble = %name,
                error = failure.reason,
                "could not make an exact backup"
            )
        })?;
        info!(
            ensemble = %name,
            znodes = backup.znodes,
            bytes = backup.bytes,
            zxid = %backup.zxid,
            "made an exact backup"
        );
        if self.ships_logs(name) && backup.is_committed() {
            self.store
                .open_log_chain(&first_link(name, &backup, copied))
                .await
                .map_err(Failure::other)?;
        }
        Ok(backup)
    }

    /// Returns only if the backup was marked as interrupted. A brief database outage doesn't abort
    /// it.
    async fn report_exact_progress(&self, name: &EnsembleName, started: &ExactBackup, size: &Size) {
        loop {
            sleep(PROGRESS_INTERVAL).await;
            let progress = ExactBackup { bytes: size.bytes(), ..started.clone() };
            let is_running =
                self.store.update_exact_backup(name, &progress, self.clock.now()).await;
            if is_running.ok_or_warn("could not record the progress of a backup") == Some(false) {
                return;
            }
        }
    }
}

/// Describes a verified backup, which has every transaction before `complete_at`.
pub(super) fn finish(
    started: ExactBackup,
    member: &str,
    bytes: u64,
    complete_at: Timestamp,
    summary: Summary,
) -> ExactBackup {
    ExactBackup {
        state: BackupState::Done,
        member: member.to_owned(),
        zxid: summary.zxid,
        cut_at: summary.at.map_or(complete_at, |at| complete_at.max(at.plus_ms(1))),
        znodes: summary.znodes,
        bytes,
        matches_digest: summary.matches_digest,
        contents: summary.contents,
        ..started
    }
}

/// Fails if files from outside have an epoch that leaves too few for later restores.
pub(super) fn check_epoch(zxid: Zxid) -> Result<(), FileError> {
    if zxid.epoch() <= MAX_EPOCH {
        Ok(())
    } else {
        Err(FileError::Format(format!("its epoch {} is implausible", zxid.epoch())))
    }
}

fn first_link(name: &EnsembleName, backup: &ExactBackup, copied: Copied) -> LogChain {
    LogChain {
        id: 0,
        ensemble: name.clone(),
        ensemble_uid: backup.ensemble_uid.clone(),
        began_at: backup.at,
        covered_until: backup.cut_at,
        last_zxid: copied.last.zxid,
        last_at: copied.last.at,
        last_member: backup.member.clone(),
        last_record: copied.last.record,
        idle_zxid: Zxid(0),
        is_open: true,
        error: None,
    }
}
