//! Creates a backup by writing a compressed export to the archive. Old backups are removed only after a new one succeeds.

use std::{
    io::{self, Write},
    sync::Arc,
    time::Duration,
};

use flate2::{Compression, write::GzEncoder};
use futures::{StreamExt, stream};
use hyper::body::Bytes;
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    audit::AuditAction,
    backup::{Backup, BackupObstacle, BackupState},
};
use menagerie_store::{AuditIntent, AuditOutcome, Claim};
use tokio::time::Instant;
use tracing::{info, warn};

use super::{blocked, file::Records, key, retention, state_after};
use crate::{Services, znode::Export};

/// The interval between progress reports. After `STALE_AFTER_MS` without one, another replica starts the backup again. A failed backup is
/// retried after the same delay.
const SIGN: Duration = Duration::from_secs(2);
const GIVEN_UP_MS: i64 = 600_000;

impl Services {
    /// Runs the scheduled backup, unless another replica has claimed it.
    pub async fn back_up_when_due(&self, name: &EnsembleName) -> Result<()> {
        let at = self.clock.now().whole_second();
        let claim = Claim { name: name.clone(), uid: self.status_of(name)?.uid.clone(), span: self.span_at(name, at), at };
        if self.claim(&claim).await? { self.make_backup(&claim).await } else { Ok(()) }
    }

    /// Starts a backup on request, and returns without waiting for it.
    pub async fn back_up(self: &Arc<Self>, cx: &OpContext, name: &EnsembleName) -> Result<Backup> {
        cx.authorize(Verb::Admin, name)?;
        let uid = self.status_of(name)?.uid.clone();
        if !self.is_backed_up(name) {
            return Err(blocked(BackupObstacle::Off));
        }
        let at = self.clock.now().whole_second();
        let claim = Claim { name: name.clone(), uid, span: at.ms(), at };
        if !self.claim(&claim).await? {
            return Err(blocked(BackupObstacle::Running));
        }
        let number = self.store.begin_audit(&AuditIntent::new(cx, AuditAction::BackUp, self.clock.now()).on(name)).await?;
        let (services, backup) = (self.clone(), Backup::begun(at));
        self.carry_out(cx, number, async move { services.make_backup(&claim).await }, |(), now| AuditOutcome::done(now));
        Ok(backup)
    }

    /// Tries to claim a backup. Only one may run per ensemble, to limit the load, and only one may start per second, because that names the
    /// file.
    async fn claim(&self, claim: &Claim) -> Result<bool> {
        let is_in_the_way = |backup: &Backup| backup.state == BackupState::Running || backup.at == claim.at;
        let is_free = !self.store.backups(&claim.name).await?.iter().any(is_in_the_way);
        Ok(is_free && self.store.begin_backup(claim, claim.at.plus_ms(-GIVEN_UP_MS)).await?)
    }

    async fn make_backup(&self, claim: &Claim) -> Result<()> {
        let (export, packed) = (Export::of(claim.name.clone()), Some(GzEncoder::new(Vec::new(), Compression::default())));
        let mut packing = Packing { services: self, claim, export, packed, backup: Backup::begun(claim.at), signed: Instant::now() };
        let content = stream::try_unfold(&mut packing, |packing| async { Ok(packing.next().await?.map(|bytes| (bytes, packing))) }).boxed();
        let written = self.archive()?.put(&key(&claim.name, claim.at), content).await;
        let written = match written {
            Ok(()) => packing.verify().await,
            Err(error) => Err(Error::internal("could not write the backup").because(error)),
        };
        let backup = Backup { state: state_after(&written), ..packing.backup };
        self.store.note_backup(claim, self.clock.now(), &backup).await?;
        if let Some(error) = backup.state.why() {
            warn!(ensemble = %claim.name, error, "could not create a backup");
        } else {
            info!(ensemble = %claim.name, znodes = backup.znodes, bytes = backup.bytes, denied = backup.denied, "created a backup");
            if let Err(error) = self.remove_old_backups(&claim.name).await {
                warn!(ensemble = %claim.name, error = error.chain(), "could not remove old backups");
            }
        }
        written
    }

    /// Applies the retention policy. If a file cannot be removed, its record stays, so removal is retried after the next backup.
    async fn remove_old_backups(&self, name: &EnsembleName) -> Result<()> {
        // An incomplete backup must not be mistaken for the last complete one.
        let unchecked = self.check_older_backups(Some(name)).await?;
        let keep = self.config.backup.keep.into();
        // Backups of a deleted ensemble with this name are kept.
        let own = || async {
            let all = self.store.backups(name).await?;
            Ok::<Vec<_>, Error>(all.into_iter().filter(|backup| self.is_own_backup(name, backup)).collect())
        };
        for at in retention::before_drops(&own().await?, keep) {
            self.store.mark_backup_before_drop(name, at).await?;
        }
        for at in retention::expired(&own().await?, keep, &unchecked) {
            self.archive()?.remove(&key(name, at)).await.map_err(|error| Error::internal("could not remove a file").because(error))?;
            self.store.forget_backup(name, at).await?;
        }
        Ok(())
    }
}

struct Packing<'a> {
    services: &'a Services,
    claim: &'a Claim,
    export: Export,
    /// `None` after the end of the export.
    packed: Option<GzEncoder<Vec<u8>>>,
    backup: Backup,
    signed: Instant,
}

impl Packing<'_> {
    async fn next(&mut self) -> io::Result<Option<Bytes>> {
        let Some(mut packed) = self.packed.take() else { return Ok(None) };
        let bytes = match self.export.next_of_backup(self.services).await.map_err(io::Error::other)? {
            None => packed.finish()?,
            Some(piece) => {
                piece.records.iter().try_for_each(|record| packed.write_all(record.line().as_bytes()))?;
                self.backup.znodes += piece.records.len() as u64;
                self.backup.denied += piece.denied.len() as u64;
                self.backup.hidden_digests += piece.records.iter().filter(|record| record.has_hidden_digests()).count() as u64;
                std::mem::take(self.packed.insert(packed).get_mut())
            }
        };
        self.backup.bytes += bytes.len() as u64;
        self.check_limits().inspect_err(|_| self.backup.is_over_limit = true)?;
        self.report_progress().await?;
        Ok(Some(bytes.into()))
    }

    fn check_limits(&self) -> io::Result<()> {
        let config = &self.services.config.backup;
        if self.backup.bytes > u64::from(config.max_mib) << 20 {
            return Err(io::Error::other(format!("it is larger than {} MiB (backup.max_mib)", config.max_mib)));
        }
        if self.claim.at.seconds_until(self.services.clock.now()) > i64::from(config.max_minutes) * 60 {
            return Err(io::Error::other(format!("it took more than {} minutes (backup.max_minutes)", config.max_minutes)));
        }
        Ok(())
    }

    /// Reads the stored file as a restore would, and removes it if that fails.
    async fn verify(&mut self) -> Result<()> {
        let Err(error) = self.read_back().await else { return Ok(()) };
        if let Err(error) = self.services.archive()?.remove(&key(&self.claim.name, self.claim.at)).await {
            warn!(ensemble = %self.claim.name, %error, "could not remove an unreadable backup");
        }
        Err(Error::internal("could not read the backup back").because(error))
    }

    async fn read_back(&mut self) -> io::Result<()> {
        let mut file = Records::of(self.services.backup_content(&self.claim.name, self.claim.at).await.map_err(io::Error::other)?);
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
        if self.signed.elapsed() > SIGN {
            // A brief database outage doesn't abort the backup.
            if !self.services.store.note_backup(self.claim, self.services.clock.now(), &self.backup).await.unwrap_or(true) {
                return Err(io::Error::other("it was marked as interrupted"));
            }
            self.signed = Instant::now();
        }
        Ok(())
    }
}
