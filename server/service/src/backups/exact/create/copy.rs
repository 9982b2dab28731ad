//! Copies a server's files into the archive, and verifies them. Tries other snapshots and members
//! until a copy is usable.

use std::{io, sync::Arc};

use menagerie_backup::{
    Copied, Error as FileError, Files, Keys, Manifest, RemoteFile, Summary, write_backup,
};
use menagerie_core::error::Result;
use menagerie_integrations::archive::Archive;
use menagerie_model::{
    EnsembleName, Zxid,
    backups::exact::{BackupCause, ExactBackup, Ownership},
};

use super::{Candidate, Failure, Source, check_epoch, finish};
use crate::backups::{
    BackupService,
    exact::{
        backup_key,
        blocking::{self, Size, WriteFailure},
        point::StoredPoint,
    },
};

/// The newest snapshot may still be being written.
const MAX_TRIED_SNAPSHOTS: usize = 3;

/// Orders the copies of several members. The greater is the better.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_verified: bool,
    zxid: Zxid,
}

pub(super) struct BackupCopy<'a> {
    pub service: &'a BackupService,
    pub name: &'a EnsembleName,
    pub started: &'a ExactBackup,
    pub archive: Arc<dyn Archive>,
    pub keys: Keys,
    pub size: Size,
}

impl BackupCopy<'_> {
    /// Whether the members are stopped, and sorted by their newest write.
    fn is_before_restore(&self) -> bool {
        self.started.cause == BackupCause::Restore
    }

    /// Stops at the first verified copy that no later member can beat. Otherwise takes the best,
    /// because the digest also depends on the server's charset, and a doubtful backup is better
    /// than none.
    pub(super) async fn try_members(
        &self,
        members: &[Candidate],
    ) -> Result<(ExactBackup, Copied), Failure> {
        let mut reasons = Vec::new();
        let mut is_in_data = true;
        let mut best: Option<(Rank, &Source)> = None;
        // Each attempt overwrites the file, so this is the best copy only if that came last.
        let mut stored = None;
        for Candidate { source: member, last_write } in members {
            if best.is_some_and(|(rank, _)| rank.is_verified && rank.zxid >= *last_write) {
                break;
            }
            stored = None;
            match self.try_member(member).await {
                Ok((backup, copied)) => {
                    let zxid = if self.is_before_restore() { backup.zxid } else { Zxid(0) };
                    let rank = Rank { is_verified: !backup.is_doubtful(), zxid };
                    if best.is_none_or(|(best, _)| rank > best) {
                        best = Some((rank, member));
                        stored = Some((backup, copied));
                    }
                }
                Err(WriteFailure::Store(error)) => {
                    return Err(Failure::other(format!("could not store it: {error}")));
                }
                // The next member may lack this one's last writes.
                Err(WriteFailure::Source(error))
                    if self.is_before_restore() && !error.is_in_data() =>
                {
                    return Err(Failure::other(error));
                }
                Err(WriteFailure::Source(error)) => {
                    is_in_data &= error.is_in_data();
                    reasons.push(format!("{}: {error}", member.name()));
                }
            }
        }
        match (stored, best) {
            (Some(done), _) => self.check_ensemble(done),
            (None, Some((_, member))) => {
                self.check_ensemble(self.try_member(member).await.map_err(Failure::other)?)
            }
            (None, None) => Err(Failure { reason: reasons.join("; "), is_in_data }),
        }
    }

    /// Pods are addressed by name, so they could be those of a new ensemble by now.
    fn check_ensemble(
        &self,
        (backup, copied): (ExactBackup, Copied),
    ) -> Result<(ExactBackup, Copied), Failure> {
        if self.service.ownership(self.name, &backup) == Ownership::Earlier {
            return Err(Failure::other("the ensemble was deleted"));
        }
        Ok((backup, copied))
    }

    async fn try_member(&self, member: &Source) -> Result<(ExactBackup, Copied), WriteFailure> {
        let unreachable = |error: io::Error| WriteFailure::Source(error.into());
        // In this order: a snapshot that is whole when it is listed has no write beyond the zxid.
        let source = member.clone();
        let listed = blocking::run(move |runtime| Ok(source.into_volume(runtime).list()?));
        let files = Files::from(listed.await.map_err(WriteFailure::Source)?);
        let committed = if self.started.cause.is_of_stopped_server() {
            None
        } else {
            Some(self.service.committed_zxid(self.name, member.name()).await.map_err(unreachable)?)
        };
        let mut newest_error: Option<(Zxid, FileError)> = None;
        let mut snapshots: Vec<_> =
            files.snapshots.iter().rev().take(MAX_TRIED_SNAPSHOTS).collect();
        // Its logs are the only way to earlier points, and an older snapshot keeps more of them.
        if self.started.cause == BackupCause::Upload {
            snapshots.reverse();
        }
        for snapshot in snapshots {
            match self.try_snapshot(member, &files, snapshot, committed.map(|(zxid, _)| zxid)).await
            {
                Ok((_, summary))
                    if self.started.cause == BackupCause::Upload
                        && !is_whole_upload(&files, summary.zxid) => {}
                Ok((copied, summary)) => {
                    if self.started.cause == BackupCause::Upload {
                        check_epoch(summary.zxid).map_err(WriteFailure::Source)?;
                    }
                    let asked_at = committed.map_or(self.started.at, |(_, at)| at);
                    let backup = finish(
                        self.started.clone(),
                        member.name(),
                        self.size.bytes(),
                        asked_at,
                        summary,
                    );
                    return Ok((backup, copied));
                }
                Err(WriteFailure::Source(error)) if error.is_in_data() => {
                    if newest_error.as_ref().is_none_or(|(start, _)| *start < snapshot.0) {
                        newest_error = Some((snapshot.0, error));
                    }
                }
                Err(failure) => return Err(failure),
            }
        }
        Err(WriteFailure::Source(newest_error.map_or(FileError::NoSnapshot, |(_, error)| error)))
    }

    async fn try_snapshot(
        &self,
        member: &Source,
        files: &Files,
        snapshot: &(Zxid, RemoteFile),
        committed: Option<Zxid>,
    ) -> Result<(Copied, Summary), WriteFailure> {
        let key = backup_key(self.name, self.started);
        let manifest = Manifest::new(
            self.name.to_string(),
            self.started.ensemble_uid.clone(),
            member.name().to_owned(),
            self.started.at,
        );
        let member = member.clone();
        let files = files.clone();
        let snapshot = snapshot.clone();
        let keys = self.keys.clone();
        self.size.reset();
        let copied =
            blocking::put(&*self.archive, &key, self.size.clone(), move |runtime, target| {
                write_backup(
                    &mut *member.into_volume(runtime),
                    &files,
                    &snapshot,
                    committed,
                    manifest,
                    &keys,
                    target,
                )
            });
        let copied = copied.await?;

        let point = StoredPoint::at_backup(
            self.name,
            &ExactBackup { zxid: copied.last.zxid, ..self.started.clone() },
        );
        let open = point.opener(self.archive.clone(), self.keys.clone());
        let summary = blocking::run(move |runtime| open(&runtime).summarize_backup());
        match summary.await {
            Ok(summary) => Ok((copied, summary)),
            Err(error) if error.is_in_data() => Err(WriteFailure::Source(error)),
            Err(error) => Err(WriteFailure::Store(io::Error::other(format!(
                "it can't be read back: {error}"
            )))),
        }
    }
}

/// Returns whether the replay has reached the newest uploaded snapshot. If not, an older one was
/// used, and writes are missing.
fn is_whole_upload(files: &Files, reached: Zxid) -> bool {
    files.snapshots.last().is_some_and(|(newest, _)| reached.has_reached(*newest))
}
