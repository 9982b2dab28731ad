//! Creates a backup by writing a compressed export to the archive. Old backups are removed only
//! after a new one succeeds.

use std::{
    io::{self, Write},
    time::Duration,
};

use bytes::Bytes;
use flate2::{Compression, write::GzEncoder};
use futures::{StreamExt, stream};
use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    audit::AuditAction,
    backups::{
        Backup, BackupBlocker, BackupState,
        schedule::{RETRY_DELAY_AFTER_LIMIT_MS, RETRY_DELAY_MS},
    },
};
use menagerie_store::{AuditIntent, AuditOutcome, BackupClaim};
use tokio::time::Instant;
use tracing::{info, warn};

use super::{BackupService, archive_key, blocked, file::RecordReader, retention, state_after};
use crate::{boxed, znodes::Export};

const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);

impl BackupService {
    /// Runs the scheduled backup, unless another replica has claimed it.
    #[boxed]
    pub async fn back_up_when_due(&self, name: &EnsembleName) -> Result<()> {
        let at = self.clock.now().floor_to_second();
        let claim = BackupClaim {
            name: name.clone(),
            uid: self.lookup.status_of(name)?.uid.clone(),
            slot_ms: self.period_start(name, at),
            at,
        };
        if self.claim_backup(&claim).await? { self.create_backup(&claim).await } else { Ok(()) }
    }

    /// Starts a backup on request, and returns without waiting for it.
    #[boxed]
    pub async fn back_up(&self, cx: &RequestContext, name: &EnsembleName) -> Result<Backup> {
        cx.authorize(Verb::Admin, name)?;
        let uid = self.lookup.status_of(name)?.uid.clone();
        if !self.is_backed_up(name) {
            return Err(self.backups_are_off());
        }
        let at = self.clock.now().floor_to_second();
        let claim = BackupClaim { name: name.clone(), uid, slot_ms: at.ms(), at };
        if !self.claim_backup(&claim).await? {
            return Err(blocked(BackupBlocker::Running));
        }
        let intent =
            AuditIntent::new(cx, AuditAction::BackUp, self.clock.now()).with_ensemble(name);
        let audited = self.store.begin_audit(&intent).await;
        if audited.is_err() {
            // A running backup blocks all others until it counts as interrupted.
            let state = BackupState::Failed { reason: "could not write the audit entry".into() };
            if let Err(error) = self
                .store
                .update_backup(&claim, self.clock.now(), &Backup { state, ..Backup::started(at) })
                .await
            {
                warn!(ensemble = %name, %error, "could not mark a backup as failed");
            }
        }
        let number = audited?;
        let service = self.clone();
        let backup = Backup::started(at);
        self.audit.spawn_and_record(
            cx,
            number,
            async move { service.create_backup(&claim).await },
            |(), now| AuditOutcome::done(now),
        );
        Ok(backup)
    }

    /// Takes a backup for an operation, and waits for it.
    ///
    /// Doesn't wait for a running backup, which may be the one that a killed engine has left.
    #[boxed]
    pub async fn back_up_for_operation(&self, name: &EnsembleName) -> Result<Backup> {
        self.save_export(name, Export::new(name.clone())).await
    }

    /// Like [`Self::back_up_for_operation`], with the znodes of `export`.
    pub(crate) async fn save_export(&self, name: &EnsembleName, export: Export) -> Result<Backup> {
        let uid = self.lookup.status_of(name)?.uid.clone();
        let claim = loop {
            let at = self.clock.now().floor_to_second();
            let claim = BackupClaim { name: name.clone(), uid: uid.clone(), slot_ms: at.ms(), at };
            let is_free = self.store.backups(name).await?.iter().all(|backup| backup.at != at);
            if is_free && self.store.begin_backup(&claim, at.plus_ms(-RETRY_DELAY_MS)).await? {
                break claim;
            }
            tokio::time::sleep(Duration::from_secs(1)).await;
        };
        self.write_backup(&claim, export).await?;
        self.store
            .backups(name)
            .await?
            .into_iter()
            .find(|backup| backup.at == claim.at)
            .ok_or_else(|| blocked(BackupBlocker::NoBackup))
    }

    /// Tries to claim a backup. Only one may run per ensemble, to limit the load, and only one may
    /// start per second, because that names the file.
    async fn claim_backup(&self, claim: &BackupClaim) -> Result<bool> {
        let conflicts =
            |backup: &Backup| backup.state == BackupState::Running || backup.at == claim.at;
        let backups = self.store.backups(&claim.name).await?;
        let delay_ms = if backups.first().is_some_and(|last| last.is_over_limit) {
            RETRY_DELAY_AFTER_LIMIT_MS
        } else {
            RETRY_DELAY_MS
        };
        Ok(!backups.iter().any(conflicts)
            && self.store.begin_backup(claim, claim.at.plus_ms(-delay_ms)).await?)
    }

    async fn create_backup(&self, claim: &BackupClaim) -> Result<()> {
        self.write_backup(claim, Export::new(claim.name.clone())).await
    }

    async fn write_backup(&self, claim: &BackupClaim, export: Export) -> Result<()> {
        let encoder = Some(GzEncoder::new(Vec::new(), Compression::default()));
        let backup = Backup {
            is_encrypted: self.config.backup.exact.has_key(),
            ..Backup::started(claim.at)
        };
        let key = archive_key(&claim.name, &backup);
        let mut writer = BackupWriter {
            service: self,
            claim,
            export,
            encoder,
            backup,
            reported_at: Instant::now(),
        };
        let content = stream::try_unfold(&mut writer, |writer| async {
            Ok(writer.next().await?.map(|bytes| (bytes, writer)))
        })
        .boxed();
        let result = match self.files()?.put(&key, content).await {
            Ok(()) => writer.verify().await,
            Err(error) => Err(error),
        };
        let backup = Backup { state: state_after(&result), ..writer.backup };
        self.store.update_backup(claim, self.clock.now(), &backup).await?;
        if let Some(error) = backup.state.failure_reason() {
            warn!(ensemble = %claim.name, error, "could not create a backup");
        } else {
            info!(
                ensemble = %claim.name,
                znodes = backup.znodes,
                bytes = backup.bytes,
                denied = backup.denied,
                "created a backup"
            );
            if let Err(error) = self.remove_old_backups(&claim.name).await {
                warn!(
                    ensemble = %claim.name,
                    error = error.chain(),
                    "could not remove old backups"
                );
            }
        }
        result
    }

    /// Applies the retention policy. If a file cannot be removed, its record stays, so removal is
    /// retried after the next backup.
    async fn remove_old_backups(&self, name: &EnsembleName) -> Result<()> {
        if self.has_lost_data(name) {
            return Ok(());
        }
        // An incomplete backup must not be mistaken for the last complete one.
        let unchecked = self.check_older_backups(Some(name)).await?;
        let keep = self.load_schedule(name).await?.effective().keep.into();
        for at in
            retention::before_drops(&retention::facts(&self.current_backups(name).await?), keep)
        {
            self.store.mark_backup_before_drop(name, at).await?;
        }
        let mut in_use = self.store.requested_backups(name).await?;
        let restores = self.store.restores(name).await?;
        in_use.extend(
            restores
                .iter()
                .filter(|restore| restore.state == BackupState::Running)
                .map(|restore| restore.backup_at),
        );
        let backups = self.current_backups(name).await?;
        let expired = retention::expired(&retention::facts(&backups), keep, &unchecked);
        for backup in &backups {
            if expired.contains(&backup.at) && !in_use.contains(&backup.at) {
                self.remove_file(&archive_key(name, backup)).await?;
                self.store.remove_backup(name, backup.at).await?;
            }
        }
        Ok(())
    }
}

struct BackupWriter<'a> {
    service: &'a BackupService,
    claim: &'a BackupClaim,
    export: Export,
    /// `None` after the end of the export.
    encoder: Option<GzEncoder<Vec<u8>>>,
    backup: Backup,
    reported_at: Instant,
}

impl BackupWriter<'_> {
    async fn next(&mut self) -> io::Result<Option<Bytes>> {
        let Some(mut encoder) = self.encoder.take() else { return Ok(None) };
        let batch = self.export.next_backup_batch(&self.service.znodes).await;
        let bytes = match batch.map_err(io::Error::other)? {
            None => {
                let quotas = self
                    .export
                    .read_quotas(&self.service.znodes)
                    .await
                    .map_err(io::Error::other)?;
                self.backup.denied += quotas.missing;
                self.service
                    .store
                    .save_backup_quotas(&self.claim.name, self.claim.at, &quotas.saved)
                    .await
                    .map_err(io::Error::other)?;
                encoder.finish()?
            }
            Some(batch) => {
                for record in &batch.records {
                    encoder.write_all(record.to_line().as_bytes())?;
                }
                self.backup.znodes += batch.records.len() as u64;
                self.backup.denied += batch.denied.len() as u64;
                self.backup.hidden_digests +=
                    batch.records.iter().filter(|record| record.has_hidden_digests()).count()
                        as u64;
                std::mem::take(self.encoder.insert(encoder).get_mut())
            }
        };
        self.backup.bytes += bytes.len() as u64;
        self.check_limits().inspect_err(|_| self.backup.is_over_limit = true)?;
        self.report_progress().await?;
        Ok(Some(bytes.into()))
    }

    fn check_limits(&self) -> io::Result<()> {
        let config = &self.service.config.backup;
        if self.backup.bytes > u64::from(config.max_mib) << 20 {
            return Err(io::Error::other(format!(
                "it is larger than {} MiB (backup.max_mib)",
                config.max_mib
            )));
        }
        if self.claim.at.seconds_until(self.service.clock.now())
            > i64::from(config.max_minutes) * 60
        {
            return Err(io::Error::other(format!(
                "it took more than {} minutes (backup.max_minutes)",
                config.max_minutes
            )));
        }
        Ok(())
    }

    /// Reads the stored file as a restore would, and removes it if that fails.
    async fn verify(&mut self) -> Result<()> {
        let Err(error) = self.read_back().await else { return Ok(()) };
        if let Err(error) =
            self.service.archive()?.remove(&archive_key(&self.claim.name, &self.backup)).await
        {
            warn!(ensemble = %self.claim.name, %error, "could not remove an unreadable backup");
        }
        Err(Error::internal("could not read the backup back").with_source(error))
    }

    async fn read_back(&mut self) -> io::Result<()> {
        let mut file = RecordReader::new(
            self.service
                .backup_content(&self.claim.name, &self.backup)
                .await
                .map_err(io::Error::other)?,
        );
        let mut znodes = 0;
        while let Some(records) = file.next().await? {
            znodes += records.len() as u64;
            self.report_progress().await?;
        }
        if znodes == self.backup.znodes {
            Ok(())
        } else {
            Err(io::Error::other(format!("it has {znodes} of {} znodes", self.backup.znodes)))
        }
    }

    async fn report_progress(&mut self) -> io::Result<()> {
        if self.reported_at.elapsed() > PROGRESS_INTERVAL {
            // A brief database outage doesn't abort the backup.
            let is_running = self
                .service
                .store
                .update_backup(self.claim, self.service.clock.now(), &self.backup)
                .await;
            if is_running.ok_or_warn("could not record the progress of a backup") == Some(false) {
                return Err(io::Error::other("it was marked as interrupted"));
            }
            self.reported_at = Instant::now();
        }
        Ok(())
    }
}
