//! Makes an exact backup of a server's files that an administrator uploads, and deletes it again.
//!
//! The files arrive in any order, so they wait in a temporary folder. Only snapshots and logs are
//! kept, by their names without folders.

mod spool;

use std::{
    io::{self, Read},
    path::PathBuf,
    sync::Arc,
    time::Duration,
};

use futures::{SinkExt, StreamExt, TryStreamExt, channel::mpsc, stream};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_integrations::archive::Content;
use menagerie_model::{
    EnsembleName, Timestamp, Verb, Zxid,
    audit::AuditAction,
    backups::{
        BackupBlocker, BackupState,
        exact::{BackupCause, ExactBackup, Ownership},
        stored::UploadFault,
    },
    name::is_temporary,
};
use menagerie_store::{AuditIntent, AuditOutcome};
use serde_json::json;
use tokio::{
    sync::OwnedSemaphorePermit,
    time::{Instant, sleep, timeout, timeout_at},
};

use self::spool::Spool;
use super::{
    backup_key, blocking,
    create::{Candidate, Source},
};
use crate::{
    backups::{BackupService, blocked},
    boxed,
    input::time::parse_time,
};

/// How often to try again, once a second, while another backup of the ensemble runs.
const BEGIN_ATTEMPTS: u8 = 60;
/// A client that sends nothing for this long loses the replica's only slot.
const IDLE_TIMEOUT: Duration = Duration::from_secs(60);

/// An upload whose files are arriving.
pub struct Upload {
    name: EnsembleName,
    /// `None` after a failure.
    spool: Option<Spool>,
    deadline: Instant,
    permit: OwnedSemaphorePermit,
}

impl Upload {
    /// Adds a file, or skips it if `path` isn't that of a snapshot or a log.
    #[boxed]
    pub async fn add_file(&mut self, path: &str, content: Content<'_>) -> Result<()> {
        let path = PathBuf::from(path.replace('\\', "/"));
        self.receive(content, move |spool, mut content| spool.add(&path, &mut content)).await
    }

    /// Adds the files of a tar archive, which may be gzipped.
    #[boxed]
    pub async fn add_archive(&mut self, content: Content<'_>) -> Result<()> {
        self.receive(content, Spool::add_archive).await
    }

    /// Waits for a small part of the request. A stalled client would block other uploads.
    pub async fn in_time<T>(&self, part: impl Future<Output = T>) -> Result<T> {
        timeout_at(self.deadline.min(Instant::now() + IDLE_TIMEOUT), part)
            .await
            .map_err(|elapsed| unreadable(elapsed.into()))
    }

    /// Passes `content` to `work`, which runs on a thread.
    async fn receive(
        &mut self,
        content: Content<'_>,
        work: impl FnOnce(&mut Spool, Box<dyn Read>) -> Result<()> + Send + 'static,
    ) -> Result<()> {
        let mut spool = self.spool.take().ok_or_else(|| refused(UploadFault::Unreadable))?;
        let (mut sender, receiver) = mpsc::channel(1);
        let mut chunks = end_when_idle(content, IDLE_TIMEOUT).map(Ok);
        // Only a failure of `work` closes the channel, and that is the one to report.
        let send = async move { drop(sender.send_all(&mut chunks).await) };
        let work = blocking::run(move |runtime| {
            Ok(work(&mut spool, runtime.reader(receiver.boxed())).map(|()| spool))
        });
        let both = timeout_at(self.deadline, async { tokio::join!(send, work) });
        let ((), result) = both.await.map_err(|elapsed| unreadable(elapsed.into()))?;
        self.spool = Some(result.map_err(|error| {
            Error::internal("could not receive an upload").with_source(error)
        })??);
        Ok(())
    }
}

/// Makes the content fail once a chunk is overdue.
fn end_when_idle(content: Content<'_>, limit: Duration) -> Content<'_> {
    let chunks = stream::try_unfold(content, move |mut content| async move {
        let chunk = timeout(limit, content.try_next()).await??;
        Ok(chunk.map(|chunk| (chunk, content)))
    });
    chunks.boxed()
}

fn refused(fault: UploadFault) -> Error {
    blocked(BackupBlocker::BadUpload { fault })
}

fn unreadable(error: io::Error) -> Error {
    refused(UploadFault::Unreadable).with_source(error)
}

fn unwritable(error: io::Error) -> Error {
    Error::internal("could not write an upload to the temporary folder (TMPDIR)").with_source(error)
}

impl BackupService {
    /// Prepares an upload for an ensemble. A replica takes one at a time.
    #[boxed]
    pub async fn begin_upload(&self, cx: &RequestContext, name: &EnsembleName) -> Result<Upload> {
        cx.authorize(Verb::Admin, name)?;
        self.lookup.status_of(name)?;
        if self.archive.is_none() || is_temporary(name) {
            return Err(self.backups_are_off());
        }
        self.check_upload_count(name).await?;
        let permit = self
            .cache
            .exact
            .uploads
            .clone()
            .try_acquire_owned()
            .map_err(|_| blocked(BackupBlocker::Running))?;
        let config = &self.config.backup;
        let deadline = Instant::now() + config.time_limit();
        Ok(Upload {
            name: name.clone(),
            spool: Some(Spool::new(config.max_mib).map_err(unwritable)?),
            deadline,
            permit,
        })
    }

    /// Fails if the ensemble has all the uploads that it may have. Removes those that have failed.
    async fn check_upload_count(&self, name: &EnsembleName) -> Result<()> {
        let mut count = 0;
        for backup in self.store.exact_backups(name).await? {
            if backup.cause != BackupCause::Upload
                || self.ownership(name, &backup) != Ownership::Assigned
            {
                continue;
            }
            match backup.state {
                BackupState::Failed { .. } => self.remove_exact_backup(name, &backup).await?,
                BackupState::Running | BackupState::Done => count += 1,
            }
        }
        let max = self.config.backup.exact.max_uploads;
        if count < usize::from(max) { Ok(()) } else { Err(refused(UploadFault::TooMany { max })) }
    }

    /// Starts the backup of the uploaded files, and returns without waiting for its verification.
    #[boxed]
    pub async fn finish_upload(
        &self,
        cx: &RequestContext,
        upload: Upload,
        accepts_no_logs: bool,
    ) -> Result<ExactBackup> {
        let Upload { name, spool, permit, .. } = upload;
        // The upload may have outlasted the role.
        cx.authorize(Verb::Admin, &name)?;
        let spool = spool
            .filter(|spool| spool.snapshots_from.is_some())
            .ok_or_else(|| refused(UploadFault::NoSnapshot))?;
        if spool.logs_from.is_none() && !accepts_no_logs {
            return Err(refused(UploadFault::NoLogs));
        }
        let backup = self.begin_uploaded_backup(&name).await?;
        let number = self.audit_exact_backup(cx, AuditAction::UploadBackup, &name, &backup).await?;
        let service = self.clone();
        let started = backup.clone();
        let copy = async move {
            let _permit = permit;
            let candidate =
                Candidate { source: Source::Uploaded(Arc::new(spool.folder)), last_write: Zxid(0) };
            let key = backup_key(&name, &started);
            let at = started.at;
            let result = service.complete_exact_backup(&name, started, Ok(vec![candidate])).await;
            // A scan can't tell that it was refused. After an error of the database, it may have
            // been recorded as done.
            if result.is_err()
                && !service
                    .store
                    .exact_backups(&name)
                    .await?
                    .iter()
                    .any(|backup| backup.at == at && backup.is_done())
            {
                service.remove_file(&key).await?;
            }
            result.map(drop).map_err(|failure| {
                Error::internal("could not make a backup of uploaded files")
                    .with_source(failure.reason)
            })
        };
        self.audit.spawn_and_record(cx, number, copy, |(), now| AuditOutcome::done(now));
        Ok(backup)
    }

    async fn begin_uploaded_backup(&self, name: &EnsembleName) -> Result<ExactBackup> {
        for _ in 0..BEGIN_ATTEMPTS {
            match self.begin_exact_backup(name, BackupCause::Upload, None).await? {
                Some(backup) => return Ok(backup),
                None => sleep(Duration::from_secs(1)).await,
            }
        }
        Err(blocked(BackupBlocker::Running))
    }

    /// Deletes the uploaded backup of this time. Retention never does.
    #[boxed]
    pub async fn delete_uploaded_backup(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        at: &str,
    ) -> Result<()> {
        cx.authorize(Verb::Admin, name)?;
        let at = parse_time("at", at)?.map(Timestamp::from);
        let backups = self.visible_exact_backups(&cx.rights(), name).await?;
        let backup = backups
            .into_iter()
            .find(|backup| backup.cause == BackupCause::Upload && Some(backup.at) == at);
        let backup = backup.ok_or_else(|| blocked(BackupBlocker::NoBackup))?;
        if backup.state == BackupState::Running || self.store.are_exact_backups_in_use(name).await?
        {
            return Err(blocked(BackupBlocker::InUse));
        }
        let intent =
            AuditIntent::new(cx, AuditAction::DeleteBackups, self.clock.now()).with_ensemble(name);
        let number = self
            .store
            .begin_audit(&intent.with_change(Some(json!({ "upload": backup.at.rfc3339() })), None))
            .await?;
        let service = self.clone();
        let name = name.clone();
        self.audit
            .run_and_record(
                cx,
                number,
                async move { service.remove_exact_backup(&name, &backup).await },
                |(), now| AuditOutcome::done(now),
            )
            .await
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    #[tokio::test]
    async fn content_fails_once_its_client_stalls() {
        let mut content = end_when_idle(
            stream::iter([Ok("a".into())]).chain(stream::pending()).boxed(),
            Duration::from_millis(1),
        );
        assert_eq!(content.try_next().await.unwrap().unwrap(), "a");
        assert_eq!(content.try_next().await.unwrap_err().kind(), io::ErrorKind::TimedOut);
    }
}
