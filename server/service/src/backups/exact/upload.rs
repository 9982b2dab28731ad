//! Makes an exact backup of a server's files that an administrator uploads, and deletes it again.
//!
//! The files arrive in any order, so they wait in a temporary folder. Only snapshots and logs are
//! kept, by their names without folders.

use std::{
    env,
    fs::File,
    io::{self, BufRead, BufReader, Read},
    path::{Path, PathBuf},
    sync::Arc,
    time::Duration,
};

use flate2::bufread::MultiGzDecoder;
use futures::{SinkExt, StreamExt, TryStreamExt, channel::mpsc, stream};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_datadir::FileName;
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

use super::{
    backup_key, blocking,
    create::{Candidate, Source},
    upload_folder::UploadFolder,
};
use crate::{
    backups::{BackupService, blocked},
    input::time::parse_time,
};

const GZIP_MAGIC: &[u8] = b"\x1f\x8b";
/// The checksums of a backup have room for this many.
const MAX_FILES: usize = 40_000;
/// The longest name that an archive may announce in an entry of its own.
const MAX_LONG_NAME_BYTES: u64 = 4 << 10;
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
    pub async fn add_file(&mut self, path: &str, content: Content<'_>) -> Result<()> {
        let path = PathBuf::from(path.replace('\\', "/"));
        self.receive(content, move |spool, mut content| spool.add(&path, &mut content)).await
    }

    /// Adds the files of a tar archive, which may be gzipped.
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

/// The temporary folder with the files that have arrived.
struct Spool {
    folder: UploadFolder,
    max_mib: u32,
    bytes: u64,
    files: usize,
    /// The folders that snapshots and logs have come from. Each kind must have only one.
    snapshots_from: Option<PathBuf>,
    logs_from: Option<PathBuf>,
}

impl Spool {
    fn new(max_mib: u32) -> io::Result<Self> {
        let folder = UploadFolder::create_in(&env::temp_dir())?;
        Ok(Self { folder, max_mib, bytes: 0, files: 0, snapshots_from: None, logs_from: None })
    }

    fn add_archive(&mut self, content: Box<dyn Read>) -> Result<()> {
        let mut content = BufReader::new(content);
        let is_gzip = content.fill_buf().map_err(unreadable)?.starts_with(GZIP_MAGIC);
        let mut archive = tar::Archive::new(if is_gzip {
            Box::new(MultiGzDecoder::new(content)) as Box<dyn Read>
        } else {
            Box::new(content)
        });
        let mut long_name = None;
        // Otherwise the library would hold a long name in memory, whatever its size.
        for entry in archive.entries().map_err(unreadable)?.raw(true) {
            let mut entry = entry.map_err(unreadable)?;
            let (kind, size, before) = (entry.header().entry_type(), entry.size(), self.bytes);
            if kind.is_gnu_longname() && size <= MAX_LONG_NAME_BYTES {
                let mut name = String::new();
                entry.read_to_string(&mut name).map_err(unreadable)?;
                long_name = Some(PathBuf::from(name.trim_end_matches('\0')));
                continue;
            }
            // A sparse entry has another layout, and leaving it out could lose a log.
            if kind.is_gnu_sparse() {
                return Err(unreadable(io::Error::other("it has a sparse file")));
            }
            let path = long_name.take().unwrap_or_else(|| {
                String::from_utf8_lossy(&entry.path_bytes()).into_owned().into()
            });
            if kind.is_file() {
                self.add(&path, &mut entry)?;
            } else {
                self.copy(&mut entry, &mut io::sink())?;
            }
            if self.bytes - before < size {
                return Err(unreadable(io::ErrorKind::UnexpectedEof.into()));
            }
        }
        // The checksum of gzip comes last.
        self.copy(&mut archive.into_inner(), &mut io::sink())
    }

    fn add(&mut self, path: &Path, content: &mut dyn Read) -> Result<()> {
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let origin = match FileName::parse(name) {
            Some(FileName::Snapshot(_)) => &mut self.snapshots_from,
            Some(FileName::Log(_)) => &mut self.logs_from,
            None => return self.copy(content, &mut io::sink()),
        };
        let folder = path.parent().unwrap_or(path);
        let target = self.folder.path().join(name);
        if origin.get_or_insert_with(|| folder.into()) != folder || target.exists() {
            return Err(refused(UploadFault::SeveralServers));
        }
        self.files += 1;
        self.copy(content, &mut File::create(target).map_err(unwritable)?)
    }

    /// Counts skipped files too, because unpacking them takes time.
    fn copy(&mut self, content: &mut dyn Read, target: &mut dyn io::Write) -> Result<()> {
        let mut content = BufReader::with_capacity(256 << 10, content);
        loop {
            let chunk = content.fill_buf().map_err(unreadable)?;
            let length = chunk.len();
            self.bytes += length as u64;
            if self.bytes > u64::from(self.max_mib) << 20 || self.files > MAX_FILES {
                return Err(refused(UploadFault::TooLarge { max_mib: self.max_mib }));
            }
            if length == 0 {
                return Ok(());
            }
            target.write_all(chunk).map_err(unwritable)?;
            content.consume(length);
        }
    }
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
    use std::io::{Cursor, Write};

    use flate2::{Compression, write::GzEncoder};
    use menagerie_model::error::AppError;

    use super::*;

    fn archive(files: &[(&str, usize)]) -> Vec<u8> {
        let mut builder = tar::Builder::new(Vec::new());
        for (path, bytes) in files {
            let mut header = tar::Header::new_gnu();
            header.set_size(*bytes as u64);
            builder.append_data(&mut header, path, io::repeat(7).take(*bytes as u64)).unwrap();
        }
        builder.into_inner().unwrap()
    }

    fn unpack(archive: Vec<u8>) -> Result<Vec<String>, UploadFault> {
        let mut spool = Spool::new(1).unwrap();
        match spool.add_archive(Box::new(Cursor::new(archive))).map_err(|error| error.kind) {
            Ok(()) => {
                let names = std::fs::read_dir(spool.folder.path())
                    .unwrap()
                    .map(|entry| entry.unwrap().file_name().into_string().unwrap());
                Ok(std::collections::BTreeSet::from_iter(names).into_iter().collect())
            }
            Err(AppError::BackupBlocked { blocker: BackupBlocker::BadUpload { fault } }) => {
                Err(fault)
            }
            Err(other) => panic!("{other:?}"),
        }
    }

    #[test]
    fn only_snapshots_and_logs_are_taken_from_any_folder() {
        let deep = format!("{}/version-2/log.1", "logs".repeat(40));
        let plain = archive(&[
            ("data/myid", 1),
            ("data/version-2/snapshot.0", 9),
            ("data/version-2/._snapshot.0", 9),
            (&deep, 600),
        ]);
        let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
        gzip.write_all(&plain).unwrap();
        for archive in [plain, gzip.finish().unwrap()] {
            assert_eq!(unpack(archive), Ok(vec!["log.1".into(), "snapshot.0".into()]));
        }
    }

    #[tokio::test]
    async fn content_fails_once_its_client_stalls() {
        let mut content = end_when_idle(
            stream::iter([Ok("a".into())]).chain(stream::pending()).boxed(),
            Duration::from_millis(1),
        );
        assert_eq!(content.try_next().await.unwrap().unwrap(), "a");
        assert_eq!(content.try_next().await.unwrap_err().kind(), io::ErrorKind::TimedOut);
    }

    #[test]
    fn faulty_archives_are_refused_with_their_cause() {
        let cut = archive(&[("log.1", 2_000)])[..1_024].to_vec();
        for (archive, expected) in [
            (archive(&[("a/log.1", 1), ("b/log.2", 1)]), UploadFault::SeveralServers),
            (archive(&[("log.1", 1), ("log.1", 1)]), UploadFault::SeveralServers),
            (archive(&[("other", 1 << 20), ("log.1", 1)]), UploadFault::TooLarge { max_mib: 1 }),
            (cut, UploadFault::Unreadable),
            (vec![b'x'; 2_000], UploadFault::Unreadable),
        ] {
            assert_eq!(unpack(archive), Err(expected));
        }
    }
}
