//! Chooses, verifies and saves the data for a restore or a recovery. The engine decides when each
//! runs.

use std::{io, time::Duration};

use futures::future::{join_all, try_join_all};
use menagerie_backup::{Error as FileError, last_write};
use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_engine::services::{RestoreMember, Saved};
use menagerie_kubernetes::StagedFiles;
use menagerie_model::{
    EnsembleName, MyId, Timestamp, Verb, Zxid,
    actions::{
        intent::Intent,
        restore::{LastWrite, RestoreFact, VolumeContent},
        settings::SettingValues,
    },
    backups::{
        BackupBlocker,
        exact::{BackupCause, Contents, ExactBackup},
    },
    ensemble::agreement::trusted_copies,
};
use menagerie_planner::restore::{BackupFacts, allows_ttl};
use tokio::time::{sleep, timeout};
use tracing::debug;

use super::{
    blocking,
    create::{Candidate, Source},
    member::MemberFiles,
    point::{StoredPoint, read_error},
};
use crate::{
    backups::{BackupService, blocked},
    boxed,
};

/// How long a plan waits for a volume to be read.
const INSPECTION_TIMEOUT: Duration = Duration::from_secs(20);

pub(super) fn own_files(member: &RestoreMember) -> MemberFiles {
    MemberFiles {
        container: member.files.container.clone(),
        directories: member.files.directories.clone(),
    }
}

async fn inspect_volume(member: RestoreMember) -> (MyId, VolumeContent) {
    let read = timeout(INSPECTION_TIMEOUT, read_last_write(&member))
        .await
        .ok_or_debug("could not read a member's volume in time");
    let content = match read.and_then(|read| read.ok_or_debug("could not read a member's volume")) {
        Some(last) => last.map_or(VolumeContent::Empty, VolumeContent::Data),
        None => VolumeContent::Unread,
    };
    (member.myid, content)
}

async fn read_last_write(member: &RestoreMember) -> Result<Option<LastWrite>, FileError> {
    let files = own_files(member);
    Ok(blocking::run(move |runtime| last_write(&mut files.into_volume(runtime)))
        .await?
        .map(|(zxid, at)| LastWrite { zxid, at }))
}

impl BackupService {
    /// Returns the members that have a pod, in the order of their ordinals.
    pub fn restore_members(&self, name: &EnsembleName, id: i64) -> Vec<RestoreMember> {
        let Ok(status) = self.lookup.status_of(name) else { return Vec::new() };
        let members = status.desired_members().filter_map(|member| {
            // The start script goes by the template. Some releases report the two directories
            // swapped.
            let MemberFiles { container, directories } = self.member_files(name, member, None)?;
            Some(RestoreMember {
                myid: member.myid,
                files: StagedFiles { container, directories, id },
            })
        });
        members.collect()
    }

    /// Describes the backup for a restore of `source` into `target`, with the warnings that its
    /// logs give. The caller must administer both.
    pub(crate) async fn restore_source(
        &self,
        cx: &RequestContext,
        target: &EnsembleName,
        source: &EnsembleName,
        at: Timestamp,
        zxid: Option<Zxid>,
        settings: &SettingValues,
    ) -> Result<(BackupFacts, Vec<RestoreFact>)> {
        cx.authorize(Verb::Admin, source)?;
        let mut point = self
            .find_restore_point(
                source,
                &self.visible_exact_backups(&cx.rights(), source).await?,
                at,
                zxid,
            )
            .await?;
        let mut warnings = self.inspect_surroundings(&mut point).await?;
        // The logs may create some, and reading a day of them would take too long. Without the
        // setting, the verification refuses them.
        if point.has_segments() && allows_ttl(settings) && !point.backup.contents.has_ttl {
            warnings.push(RestoreFact::TtlZnodes { count: 0 });
        }
        Ok((self.describe_point(target, point), warnings))
    }

    /// Returns the time of the backup that leads to a zxid. `of` chooses among the ensembles that
    /// have had the name.
    pub(crate) async fn find_backup_before(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        zxid: Zxid,
        of: Option<Timestamp>,
    ) -> Result<Timestamp> {
        cx.authorize(Verb::Admin, source)?;
        Ok(self
            .find_zxid(source, &self.visible_exact_backups(&cx.rights(), source).await?, zxid, of)
            .await?
            .backup
            .at)
    }

    /// Describes the most recent backup of an ensemble, and what its volumes hold.
    pub(crate) async fn recovery_sources(
        &self,
        name: &EnsembleName,
    ) -> Result<(Option<BackupFacts>, Vec<(MyId, VolumeContent)>)> {
        let backup = self
            .find_recovery_point(name, Zxid(u64::MAX))
            .await?
            .map(|point| self.describe_point(name, point));
        Ok((backup, self.inspect_volumes(name).await))
    }

    async fn inspect_volumes(&self, name: &EnsembleName) -> Vec<(MyId, VolumeContent)> {
        let members =
            if self.lacks_exec(name) { Vec::new() } else { self.restore_members(name, 0) };
        join_all(members.into_iter().map(inspect_volume)).await
    }

    fn describe_point(
        &self,
        target: &EnsembleName,
        StoredPoint { name, backup, last, .. }: StoredPoint,
    ) -> BackupFacts {
        let is_own = name == *target && self.is_exact_backup_of_current(target, &backup);
        BackupFacts {
            last,
            bytes: backup.bytes,
            contents: backup.contents,
            matches_digest: backup.matches_digest,
            is_own,
        }
    }

    /// Returns the most recent of the newest backup with its logs, and all data that restores have
    /// saved. Each ends before `limit`.
    async fn find_recovery_point(
        &self,
        name: &EnsembleName,
        limit: Zxid,
    ) -> Result<Option<StoredPoint>> {
        let mut backups = self.current_exact_backups(name).await?;
        backups.retain(|backup| backup.is_done() && backup.zxid < limit);
        if self.config.backup.exact.has_key() {
            keep_encrypted(&mut backups);
        }
        // A second attempt may have saved less than the first.
        let saved = backups
            .iter()
            .filter(|backup| backup.cause == BackupCause::Restore)
            .map(|backup| StoredPoint::at_backup(name, backup));
        let mut points: Vec<StoredPoint> = saved.collect();
        points.extend(self.find_latest_point(name, &backups).await?);
        Ok(points.into_iter().max_by_key(|point| point.last.zxid))
    }

    /// Finds the point of a confirmed operation. `limit` leaves out backups that were made after
    /// it.
    pub(super) async fn find_planned_point(
        &self,
        name: &EnsembleName,
        intent: &Intent,
        limit: Zxid,
    ) -> Result<StoredPoint> {
        match intent {
            Intent::Restore { source, at, zxid } => {
                self.find_restore_point(
                    source,
                    &self.store.exact_backups(source).await?,
                    *at,
                    *zxid,
                )
                .await
            }
            _ => self
                .find_recovery_point(name, limit)
                .await?
                .ok_or_else(|| blocked(BackupBlocker::NoBackup)),
        }
    }

    /// Runs a replay for a restore. Each may take 256 MiB, so only a few run at once.
    pub(super) async fn replay<T: Send + 'static>(
        &self,
        work: impl FnOnce(blocking::Runtime) -> Result<T, FileError> + Send + 'static,
    ) -> Result<T, FileError> {
        let permit = self.cache.exact.replays.clone().acquire_owned().await;
        blocking::run(move |runtime| {
            let _permit = permit;
            work(runtime)
        })
        .await
    }

    /// Tests the store, replays the backup that will be needed, and checks that it fits. Returns
    /// evidence, and what its tree needs.
    #[boxed]
    pub async fn verify_restore(
        &self,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<(String, Contents)> {
        let (archive, _) = self.exact_store().await?;
        archive.check().await.map_err(|error| {
            Error::internal("could not write to the folder or bucket").with_source(error)
        })?;
        if let Intent::Recover { .. } = intent {
            let (backup, volumes) = self.recovery_sources(name).await?;
            let difference =
                self.state.evidence_of(name, &self.lookup.status_of(name)?.uid).difference;
            let with_data =
                volumes.iter().filter_map(|(myid, content)| Some((*myid, content.last_write()?)));
            let on_volumes = trusted_copies(with_data, |myid| difference.names(myid));
            if backup
                .is_none_or(|backup| on_volumes.iter().any(|last| last.zxid >= backup.last.zxid))
            {
                return Ok(("–".into(), Contents::default()));
            }
        }
        let point = self.find_planned_point(name, intent, Zxid(u64::MAX)).await?;
        let open = self.opener(&point).await?;
        let summary =
            self.replay(move |runtime| open(&runtime).summarize()).await.map_err(read_error)?;
        // The plan has warned of a backup that lacked its digest from the start.
        if summary.matches_digest == Some(false) && !point.backup.is_doubtful() {
            return Err(Error::internal(format!(
                "the tree at {} lacks the digest that ZooKeeper logged",
                summary.zxid
            )));
        }
        // The first leader writes another snapshot. A member that can't be asked yet is asked again
        // once it is held.
        for (member, missing) in
            missing_space(&self.restore_members(name, 0), 2 * summary.snapshot_bytes).await
        {
            let pod = &member.files.container.pod;
            match missing {
                Ok(_) => require_space(pod, missing)?,
                Err(error) => {
                    debug!(ensemble = %name, %error, "could not check the free space of {pod} yet")
                }
            }
        }
        let time = summary.at.map(|at| format!(" of {}", at.format_utc())).unwrap_or_default();
        let closed = if summary.unknown_acls > 0 {
            format!(", {} without a known ACL", summary.unknown_acls)
        } else {
            String::new()
        };
        Ok((
            format!("zxid {}{time}, {} znodes{closed}", summary.zxid, summary.znodes),
            summary.contents,
        ))
    }

    /// Backs up the held member with the newest write. If its files are damaged, takes the next
    /// one.
    ///
    /// Takes a member that has diverged only if no other has data.
    #[boxed]
    pub async fn save_before_restore(
        &self,
        name: &EnsembleName,
        members: &[RestoreMember],
    ) -> Result<Saved> {
        let lasts = try_join_all(members.iter().map(read_last_write)).await;
        let lasts =
            lasts.map_err(|error| Error::internal("could not read a volume").with_source(error))?;
        let difference = self.state.evidence_of(name, &self.lookup.status_of(name)?.uid).difference;
        let candidates = members.iter().zip(lasts).filter_map(|(member, last)| {
            Some((
                member.myid,
                Candidate { source: Source::Member(own_files(member)), last_write: last?.zxid },
            ))
        });
        let mut with_data = trusted_copies(candidates, |myid| difference.names(myid));
        with_data.sort_by_key(|candidate| std::cmp::Reverse(candidate.last_write));
        let Some(newest) = with_data.first().map(|candidate| candidate.last_write) else {
            return Ok(Saved { is_complete: true, evidence: "–".into() });
        };
        let started = loop {
            match self.begin_exact_backup(name, BackupCause::Restore, None).await? {
                Some(started) => break started,
                // Another one has this second.
                None => sleep(Duration::from_secs(1)).await,
            }
        };
        match self.complete_exact_backup(name, started, Ok(with_data)).await {
            Ok(backup) => {
                let evidence = format!(
                    "{}: {}, zxid {} of {newest}",
                    backup.at.format_utc(),
                    backup.member,
                    backup.zxid
                );
                Ok(Saved {
                    is_complete: backup.zxid >= newest
                        && !backup.is_doubtful()
                        && difference.is_empty(),
                    evidence,
                })
            }
            Err(failure) if failure.is_in_data => {
                Ok(Saved { is_complete: false, evidence: failure.reason })
            }
            Err(failure) => {
                Err(Error::internal("could not save the present data").with_source(failure.reason))
            }
        }
    }

    /// Fails unless a recovery has data to rebuild from, with the last write that its plan has
    /// promised.
    #[boxed]
    pub async fn check_recovery_source(
        &self,
        name: &EnsembleName,
        promised: Option<LastWrite>,
    ) -> Result<()> {
        let point = self.find_recovery_point(name, Zxid(u64::MAX)).await?;
        let reached = point
            .ok_or_else(|| {
                Error::internal(
                    "no remaining volume has data that can be saved, and there is no backup",
                )
            })?
            .last
            .zxid;
        match promised.filter(|promised| !reached.has_reached(promised.zxid)) {
            None => Ok(()),
            Some(LastWrite { zxid, .. }) => Err(Error::internal(format!(
                "the plan keeps the writes up to zxid {zxid}, but only those up to {reached} could \
                 be saved. To accept that, copy the files off the volume that has the others, \
                 delete its claim and its pod, and recover again"
            ))),
        }
    }
}

/// Drops the unencrypted backups if there is an encrypted one. They are older, or someone without
/// the key has put them into the store.
fn keep_encrypted(backups: &mut Vec<ExactBackup>) {
    if backups.iter().any(|backup| backup.is_encrypted) {
        backups.retain(|backup| backup.is_encrypted);
    }
}

/// Asks each member how many bytes it lacks for this much more data.
pub(super) async fn missing_space(
    members: &[RestoreMember],
    bytes: u64,
) -> Vec<(&RestoreMember, io::Result<u64>)> {
    let answers = join_all(
        members.iter().map(|member| timeout(INSPECTION_TIMEOUT, member.files.missing_space(bytes))),
    )
    .await;
    members.iter().zip(answers.into_iter().map(|answer| answer?)).collect()
}

/// Fails unless a member has answered that it lacks nothing.
pub(super) fn require_space(pod: &str, missing: io::Result<u64>) -> Result<()> {
    match missing {
        Ok(0) => Ok(()),
        Ok(missing) => Err(Error::internal(format!(
            "{pod} needs {} MiB more space",
            missing.div_ceil(1 << 20)
        ))),
        Err(error) => {
            Err(Error::internal(format!("could not check the free space of {pod}"))
                .with_source(error))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unencrypted_backups_count_only_until_there_is_an_encrypted_one() {
        let backup = |is_encrypted| ExactBackup {
            is_encrypted,
            ..ExactBackup::started(Timestamp::from_ms(0), BackupCause::Found, "".into())
        };
        for (are_encrypted, expected) in
            [([false, false], vec![false, false]), ([false, true], vec![true])]
        {
            let mut backups = are_encrypted.map(backup).to_vec();
            keep_encrypted(&mut backups);
            assert_eq!(
                backups.iter().map(|backup| backup.is_encrypted).collect::<Vec<_>>(),
                expected
            );
        }
    }

    #[test]
    fn space_needs_an_answer() {
        let answers = [Ok(0), Ok(1), Err(io::ErrorKind::TimedOut.into())];
        assert_eq!(
            answers.map(|missing| require_space("zk-0", missing).is_ok()),
            [true, false, false]
        );
    }
}
