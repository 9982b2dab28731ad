//! Puts a restore's files on the members' volumes, and compares the tree that the members then
//! serve with the backup.

use std::{io, sync::Arc};

use futures::{
    TryFutureExt,
    future::{try_join, try_join_all},
};
use menagerie_backup::{Error as FileError, Files, fingerprint_snapshot};
use menagerie_core::error::{Error, LogError, Result};
use menagerie_datadir::FileName;
use menagerie_engine::services::{RestoreMember, Staged};
use menagerie_kubernetes::LoadResult;
use menagerie_model::{
    EnsembleName, MyId, Zxid,
    actions::{intent::Intent, restore::RestoreFact},
};
use tokio_util::task::AbortOnDropHandle;

use super::{
    blocking,
    point::read_error,
    restore::{missing_space, own_files, require_space},
};
use crate::{backups::BackupService, boxed};

/// Members that can't be asked may have held more elections.
const EPOCH_MARGIN: u32 = 100;

/// Appends each piece on all volumes while the replay produces the next one.
struct VolumeWriter {
    runtime: blocking::Runtime,
    targets: Arc<[RestoreMember]>,
    pending: Option<AbortOnDropHandle<io::Result<()>>>,
}

impl VolumeWriter {
    fn append(&mut self, kind: FileName, file: &str, bytes: &[u8]) -> io::Result<()> {
        self.flush()?;
        let (targets, file, bytes) = (self.targets.clone(), file.to_owned(), bytes.to_vec());
        let is_log = matches!(kind, FileName::Log(_));
        let append = async move {
            try_join_all(targets.iter().map(|member| member.files.append(&file, is_log, &bytes)))
                .await
                .map(drop)
        };
        self.pending = Some(AbortOnDropHandle::new(self.runtime.handle.spawn(append)));
        Ok(())
    }

    /// Waits until the last piece is on all volumes.
    fn flush(&mut self) -> io::Result<()> {
        match self.pending.take() {
            Some(append) => self.runtime.wait(async { append.await? }),
            None => Ok(()),
        }
    }
}

impl BackupService {
    /// Puts the files on every held member's volume, and has the first member load them.
    #[boxed]
    pub async fn stage_restore(
        &self,
        name: &EnsembleName,
        intent: &Intent,
        members: &[RestoreMember],
        voters: &[MyId],
    ) -> Result<Staged> {
        let failed = |error: FileError| {
            Error::internal("could not put the files on the volumes").with_source(error)
        };
        let point = self.find_planned_point(name, intent, Zxid(u64::MAX)).await?;
        try_join_all(members.iter().map(|member| member.files.discard()))
            .await
            .map_err(|error| failed(error.into()))?;
        let accepted = try_join_all(members.iter().map(|member| member.files.accepted_epoch()))
            .await
            .map_err(|error| failed(error.into()))?;
        let mut seen_epoch = accepted.into_iter().max().unwrap_or(0);
        // The source's clients may be switched to this ensemble.
        for name in [name, &point.name] {
            seen_epoch = seen_epoch.max(self.highest_epoch(name).await?);
        }
        let open = self.opener(&point).await?;
        let targets: Arc<[RestoreMember]> = members.into();
        let now = self.clock.now();
        let unpacked = self.replay(move |runtime| {
            let point = open(&runtime);
            let survey = point.survey()?;
            let closing = survey.close_sessions(
                survey.summary.zxid.epoch().max(seen_epoch).saturating_add(EPOCH_MARGIN),
                now,
            );
            let mut writer = VolumeWriter { runtime, targets, pending: None };
            let unpacked = point.unpack(survey, Some(closing), &mut |kind, file, bytes| {
                writer.append(kind, file, bytes)
            })?;
            writer.flush()?;
            Ok(unpacked)
        });
        let unpacked = unpacked.await.map_err(failed)?;
        // The first leader writes another snapshot before it serves.
        for (member, missing) in missing_space(members, unpacked.snapshot_bytes).await {
            require_space(&member.files.container.pod, missing)?;
        }
        let are_voters: Vec<bool> =
            members.iter().map(|member| voters.contains(&member.myid)).collect();
        // A server adopts the list with the highest version, which is a zxid.
        let version = u64::from(unpacked.zxid.epoch()) << 32;
        let completed = try_join_all(
            members
                .iter()
                .map(|member| member.files.complete(&unpacked.checksums, version, &are_voters)),
        )
        .await;
        completed.map_err(|error| failed(error.into()))?;

        // All have the same files, and their pods the same template.
        let judge = members.first().ok_or_else(|| Error::internal("no member is held"))?;
        let pod = judge.files.container.pod.clone();
        let loaded = judge.files.load().await;
        let loaded = loaded
            .map_err(|error| Error::internal("could not load the files").with_source(error))?;
        let message = match loaded {
            LoadResult::Loaded { zxid, znodes }
                if (zxid, znodes) == (unpacked.zxid, unpacked.znodes) =>
            {
                self.store.record_epoch(name, zxid.epoch()).await?;
                return Ok(Staged::Loaded { pod, zxid, znodes });
            }
            LoadResult::Loaded { zxid, znodes } => {
                format!(
                    "it finds {znodes} znodes up to zxid {zxid}, instead of {} up to {}",
                    unpacked.znodes, unpacked.zxid
                )
            }
            LoadResult::Refused(message) => message,
        };
        Ok(Staged::Refused(RestoreFact::NotLoadable { pod, message }))
    }

    /// Returns the highest epoch that is known of any ensemble that has had this name.
    async fn highest_epoch(&self, name: &EnsembleName) -> Result<u32> {
        let status = self.state.statuses.find(name).map(|row| row.status);
        let polled = status
            .iter()
            .flat_map(|status| &status.members)
            .filter_map(|member| Some(member.srvr.as_ref()?.value.zxid.epoch()));
        let polled = polled.max().unwrap_or(0);
        Ok(polled.max(self.store.highest_epoch(name).await?))
    }

    /// Compares the backup with the snapshot that the first leader wrote from its memory, before it
    /// served. Returns evidence.
    ///
    /// That needs no credential, and holds however soon clients have written. No staged snapshot
    /// has the zxid `staged` in its name.
    #[boxed]
    pub async fn compare_restore(
        &self,
        name: &EnsembleName,
        intent: &Intent,
        members: &[RestoreMember],
        staged: Zxid,
    ) -> Result<String> {
        let failed = |error: FileError| {
            Error::internal("could not read the restored tree").with_source(error)
        };
        let mut written = None;
        for member in members {
            let Some(listed) =
                own_files(member).list().await.ok_or_warn("could not list a member's files")
            else {
                continue;
            };
            written = Files::from(listed)
                .snapshots
                .into_iter()
                .find(|(zxid, _)| *zxid == staged)
                .map(|(_, file)| (own_files(member), file));
            if written.is_some() {
                break;
            }
        }
        let (member, file) = written.ok_or_else(|| {
            Error::internal(format!("no member has written a snapshot of zxid {staged}"))
        })?;
        let pod = member.container.pod.clone();
        let actual = blocking::run(move |runtime| {
            fingerprint_snapshot(&mut member.into_volume(runtime), &file)
        });
        let epoch_start = Zxid(u64::from(staged.epoch()) << 32);
        let point = self.find_planned_point(name, intent, epoch_start).await?;
        let open = self.opener(&point).await?;
        let now = self.clock.now();
        let expected = self.replay(move |runtime| {
            let mut point = open(&runtime);
            point.appended = Some(point.survey()?.close_sessions(staged.epoch(), now).log);
            point.summarize()
        });
        let ((znodes, fingerprint), expected) =
            try_join(actual.map_err(failed), expected.map_err(read_error)).await?;
        // The fingerprint leaves out `/zookeeper/config`, which a server adds to a tree of
        // ZooKeeper 3.4.
        if fingerprint == expected.fingerprint && expected.zxid == staged {
            Ok(format!("{pod}: {znodes} znodes"))
        } else {
            Err(Error::internal(format!(
                "the tree of {pod} differs from the backup: it has {znodes} of {} znodes",
                expected.znodes
            )))
        }
    }
}
