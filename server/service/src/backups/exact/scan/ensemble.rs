//! Verifies the unlisted backups and log segments of one name, and adds them to the database.

use std::{collections::HashSet, sync::Arc};

use menagerie_backup::{
    Error as FileError, Keys, Manifest, Point, Segment, Until, read_manifest, verify_segment,
};
use menagerie_core::error::{Error, Result};
use menagerie_integrations::archive::Archive;
use menagerie_model::{
    EnsembleName, Zxid,
    backups::{
        exact::{BackupCause, ExactBackup, file_name},
        stored::StoreScan,
    },
    timestamp::MINUTE,
};
use menagerie_store::{LogChain, LogSegment};
use parking_lot::Mutex;

use super::{list_files, unlisted};
use crate::backups::{
    BackupService,
    exact::{
        blocking,
        create::{UPLOAD_SOURCE, check_epoch, finish},
    },
};

/// The age up to which a segment is left to the replica that may still be recording it.
const SHIPMENT_MS: i64 = MINUTE;

/// The part of a scan for one name.
pub(super) struct EnsembleScan<'a> {
    pub service: &'a BackupService,
    pub name: EnsembleName,
    pub archive: Arc<dyn Archive>,
    pub keys: Keys,
    pub progress: &'a Mutex<StoreScan>,
}

impl EnsembleScan<'_> {
    pub(super) async fn add_backups(&self) -> Result<()> {
        let folder = format!("{}/exact", self.name);
        // In this order, because a backup has its row before its file.
        let files = list_files(&*self.archive, &folder).await.map_err(unlisted)?;
        let listed = self.service.store.exact_backups(&self.name).await?;
        // A backup that ran while the database was dumped may have finished since. An upload may
        // have been refused.
        let (interrupted, settled): (Vec<ExactBackup>, Vec<ExactBackup>) =
            listed.into_iter().partition(|backup| {
                backup.state.is_interrupted() && backup.cause != BackupCause::Upload
            });
        let known: HashSet<String> =
            settled.iter().map(|backup| file_name(backup.at, backup.is_encrypted)).collect();
        for (file, bytes) in files.into_iter().rev().filter(|(file, _)| !known.contains(file)) {
            let key = format!("{folder}/{file}");
            match self.verify_backup(key.clone(), file, bytes).await {
                Ok(backup) => {
                    if interrupted.iter().any(|row| row.at == backup.at) {
                        self.service.store.remove_exact_backup(&self.name, backup.at).await?;
                    }
                    let is_added = self.service.store.add_exact_backup(&self.name, &backup).await?;
                    self.progress.lock().backups += u64::from(is_added);
                }
                Err(error) => self.progress.lock().skip(1, format!("{key}: {error}")),
            }
        }
        Ok(())
    }

    async fn verify_backup(
        &self,
        key: String,
        file: String,
        bytes: u64,
    ) -> Result<ExactBackup, FileError> {
        let _permit = self.service.cache.exact.copies.acquire().await;
        let archive = self.archive.clone();
        let keys = self.keys.clone();
        let present_uid =
            self.service.state.observed(&self.name).map(|observed| observed.uid.clone());
        blocking::run(move |runtime| {
            let backup = runtime.open(&archive, key);
            let manifest = read_manifest(backup()?, &keys)?;
            check_name(&file, &manifest)?;
            // Anyone who can write to the store could otherwise give a recovery its data.
            if !manifest.is_encrypted
                && !keys.is_empty()
                && Some(&manifest.ensemble_uid) == present_uid.as_ref()
            {
                return Err(FileError::Format(
                    "it isn't encrypted, but names the ensemble that runs now".into(),
                ));
            }
            let cause = match (manifest.is_of_stopped_server, manifest.member.as_str()) {
                (true, UPLOAD_SOURCE) => BackupCause::Upload,
                (true, _) => BackupCause::Restore,
                (false, _) => BackupCause::Found,
            };
            let point = Point {
                backup,
                segments: Vec::new(),
                until: Until::End,
                keys,
                origin: None,
                appended: None,
            };
            let started = ExactBackup::started(manifest.taken_at, cause, manifest.ensemble_uid);
            let started = ExactBackup { is_encrypted: manifest.is_encrypted, ..started };
            let summary = point.summarize_backup()?;
            check_epoch(summary.zxid)?;
            Ok(finish(started, &manifest.member, bytes, manifest.taken_at, summary))
        })
        .await
    }

    pub(super) async fn add_logs(&self) -> Result<()> {
        let store = &self.service.store;
        let folder = format!("{}/exact/logs", self.name);
        let mut files = list_files(&*self.archive, &folder).await.map_err(unlisted)?;
        let chains = store.log_chains(&self.name).await?;
        for chain in &chains {
            let segments = store.log_segments(chain.id, Zxid(0), chain.last_zxid).await?;
            let known: HashSet<String> = segments
                .iter()
                .map(|segment| file_name(segment.shipped_at, segment.is_encrypted))
                .collect();
            files.retain(|(file, _)| !known.contains(file));
        }
        let mut segments = self.verify_segments(&folder, files).await?;
        // The replica that ships a chain stores a file before its row. Older files are from before
        // the database was restored from a dump.
        let recent = self.service.clock.now().plus_ms(-SHIPMENT_MS);
        let is_being_shipped = |segment: &Segment| {
            segment.manifest.taken_at > recent
                && chains
                    .iter()
                    .any(|chain| self.service.is_shipping(chain) && may_belong_to(segment, chain))
        };
        segments.retain(|segment| !is_being_shipped(segment));
        let backups = store.exact_backups(&self.name).await?;
        // A replay refuses these, so one that anyone has put there would end the chain's use.
        for Segment { manifest, .. } in segments
            .extract_if(.., |segment| !self.keys.is_empty() && lacks_encryption(segment, &backups))
        {
            let file = file_name(manifest.taken_at, manifest.is_encrypted);
            self.progress.lock().skip(
                1,
                format!("{folder}/{file}: it isn't encrypted, unlike the backup before it"),
            );
        }
        for run in link(segments) {
            match to_chain(&self.name, &run, &backups, &chains) {
                Some((chain, continues_from)) => {
                    let rows: Vec<LogSegment> = run.iter().map(to_row).collect();
                    if store.add_found_logs(&chain, continues_from, &rows).await? {
                        self.progress.lock().segments += run.len() as u64;
                    }
                }
                None => {
                    let first = run
                        .first()
                        .map(|first| {
                            file_name(first.manifest.taken_at, first.manifest.is_encrypted)
                        })
                        .unwrap_or_default();
                    self.progress.lock().skip(
                        run.len() as u64,
                        format!(
                            "{folder}/{first}: no backup leads to it, or to the segments after it"
                        ),
                    );
                }
            }
        }
        Ok(())
    }

    async fn verify_segments(
        &self,
        folder: &str,
        files: Vec<(String, u64)>,
    ) -> Result<Vec<Segment>> {
        let keys: Vec<String> = files.iter().map(|(file, _)| format!("{folder}/{file}")).collect();
        let archive = self.archive.clone();
        let secrets = self.keys.clone();
        let verified = blocking::run(move |runtime| {
            let opens = runtime.open_series(&archive, keys);
            Ok(opens.iter().map(|open| verify_segment(open, &secrets)).collect::<Vec<_>>())
        });
        let verified = verified
            .await
            .map_err(|error| Error::internal("could not read log segments").with_source(error))?;
        let mut segments = Vec::new();
        for ((file, _), result) in files.iter().zip(verified) {
            let checked = match result {
                Ok(Some(segment)) => check_name(file, &segment.manifest).map(|()| segment),
                Ok(None) => continue,
                Err(error) => Err(error),
            };
            match checked {
                Ok(segment) => segments.push(segment),
                Err(error) => self.progress.lock().skip(1, format!("{folder}/{file}: {error}")),
            }
        }
        Ok(segments)
    }
}

/// The database finds a file by the time in its manifest.
fn check_name(file: &str, manifest: &Manifest) -> Result<(), FileError> {
    let expected = file_name(manifest.taken_at, manifest.is_encrypted);
    if file == expected {
        Ok(())
    } else {
        Err(FileError::Format(format!("its name must be {expected}")))
    }
}

/// `backups` is newest first.
fn lacks_encryption(Segment { manifest, .. }: &Segment, backups: &[ExactBackup]) -> bool {
    let previous = backups.iter().find(|backup| {
        backup.ensemble_uid == manifest.ensemble_uid && backup.at <= manifest.taken_at
    });
    let follows_encrypted = previous.is_some_and(|backup| backup.is_encrypted);
    follows_encrypted && !manifest.is_encrypted
}

fn may_belong_to(segment: &Segment, chain: &LogChain) -> bool {
    segment.manifest.ensemble_uid == chain.ensemble_uid
        && segment.manifest.taken_at >= chain.began_at
}

/// Groups segments, oldest first, into runs without a gap.
fn link(segments: Vec<Segment>) -> Vec<Vec<Segment>> {
    let mut runs: Vec<Vec<Segment>> = Vec::new();
    for segment in segments {
        match runs.iter_mut().rfind(|run| run.last().is_some_and(|last| follows(&segment, last))) {
            Some(run) if run.last().is_some_and(|last| last.last_zxid >= segment.last_zxid) => {}
            Some(run) => run.push(segment),
            None => runs.push(vec![segment]),
        }
    }
    runs
}

/// Two replicas can ship from the same zxid, so a segment may overlap the one before it.
fn follows(segment: &Segment, earlier: &Segment) -> bool {
    earlier.manifest.ensemble_uid == segment.manifest.ensemble_uid
        && (earlier.manifest.after..=earlier.last_zxid).contains(&segment.manifest.after)
}

/// Returns the chain that a run makes or extends, and for the latter the zxid at which it ended.
/// `None` if no backup leads to the run.
fn to_chain(
    name: &EnsembleName,
    run: &[Segment],
    backups: &[ExactBackup],
    chains: &[LogChain],
) -> Option<(LogChain, Option<Zxid>)> {
    let (first, last) = run.first().zip(run.last())?;
    let uid = &first.manifest.ensemble_uid;
    let continued = chains
        .iter()
        .find(|chain| may_belong_to(first, chain) && chain.last_zxid == first.manifest.after);
    let leads_to_run = |backup: &&ExactBackup| {
        backup.is_committed()
            && backup.ensemble_uid == *uid
            && (first.manifest.after..=last.last_zxid).contains(&backup.zxid)
    };
    let began_at = match continued {
        Some(chain) => chain.began_at,
        None => backups.iter().filter(leads_to_run).map(|backup| backup.at).min()?,
    };
    let chain = LogChain {
        id: continued.map_or(0, |chain| chain.id),
        ensemble: name.clone(),
        ensemble_uid: uid.clone(),
        began_at,
        // The member was asked for its zxid after the time in the manifest.
        covered_until: last.manifest.taken_at.max(last.last_at),
        last_zxid: last.last_zxid,
        last_at: Some(last.last_at),
        last_member: String::new(),
        last_record: None,
        idle_zxid: Zxid(0),
        is_open: false,
        error: None,
    };
    Some((chain, continued.map(|chain| chain.last_zxid)))
}

const fn to_row(segment: &Segment) -> LogSegment {
    let Segment { manifest, first_at, last_zxid, .. } = segment;
    LogSegment {
        last_zxid: *last_zxid,
        shipped_at: manifest.taken_at,
        is_encrypted: manifest.is_encrypted,
        first_at: *first_at,
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::Timestamp;

    use super::*;

    #[test]
    fn plain_segment_may_follow_only_a_plain_backup() {
        let at = Timestamp::from_ms;
        let backup = |(ms, is_encrypted)| ExactBackup {
            is_encrypted,
            ..ExactBackup::started(at(ms), BackupCause::Found, "uid".into())
        };
        let backups = [(20, true), (10, false)].map(backup);
        for (ms, is_encrypted, expected) in
            [(15, false, false), (25, false, true), (25, true, false)]
        {
            let manifest = Manifest {
                is_encrypted,
                ..Manifest::new(String::new(), "uid".into(), String::new(), at(ms))
            };
            let segment =
                Segment { manifest, first_at: at(ms), last_at: at(ms), last_zxid: Zxid(1) };
            assert_eq!(lacks_encryption(&segment, &backups), expected, "{ms} {is_encrypted}");
        }
    }

    #[test]
    fn segments_are_linked_only_without_a_gap_and_within_one_ensemble() {
        let at = Timestamp::from_ms(0);
        let segment = |(uid, after, last): (&str, u64, u64)| Segment {
            manifest: Manifest {
                after: Zxid(after),
                ..Manifest::new(String::new(), uid.into(), String::new(), at)
            },
            first_at: at,
            last_at: at,
            last_zxid: Zxid(last),
        };
        let all = [
            ("a", 1, 4),
            ("a", 4, 8),
            ("a", 4, 6),
            ("a", 6, 9),
            ("b", 9, 12),
            ("a", 10, 14),
            ("a", 14, 15),
        ];
        let ends: Vec<Vec<u64>> = link(all.map(segment).into())
            .iter()
            .map(|run| run.iter().map(|one| one.last_zxid.0).collect())
            .collect();
        assert_eq!(ends, [vec![4, 8, 9], vec![12], vec![14, 15]]);
    }
}
