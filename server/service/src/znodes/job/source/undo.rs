//! Takes back the writes of a job, the last one first.
//!
//! It passes over a znode that is as it was before, so an undo that was interrupted can be
//! repeated. It fails if a client has written one, or recreated it with other data or another ACL.

use std::{
    collections::{HashMap, HashSet},
    hash::{BuildHasher, RandomState},
    mem::{self, discriminant},
};

use async_trait::async_trait;
use menagerie_core::error::Result;
use menagerie_model::znodes::{
    Acl, Stat, ZnodePath,
    change::{NoUndo, ZnodeBlocker},
    versions::{expected_version, is_broker_id_counter, replicas_beside},
};
use menagerie_store::{PartId, PartKind};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, ReadOutcome, WalkEntry, Write},
};
use uuid::Uuid;

use super::{
    Read, Reading, Source,
    deletions::{Deletions, read_acl},
};
use crate::znodes::{
    MAX_CONCURRENT_READS, ZnodeAccessError, ZnodeService,
    comparer::is_same_acl,
    job::{
        change::{BATCH_BYTES, BATCH_ZNODES, Batch, Change, Reversal, UndoEntry, checksum},
        interim_acl,
        run::Progress,
    },
    join_limited,
};

pub struct Undo<'a> {
    service: &'a ZnodeService,
    spool: Uuid,
    progress: Progress,
    /// The positions of the writes that were left out, in order.
    skipped: Vec<u64>,
    /// The parts that are still to be read.
    parts: u32,
    /// The next one last.
    entries: Vec<UndoEntry>,
    deletions: Deletions,
    /// For the hash of a parent, how many of its children the undo deletes.
    deleted_children: HashMap<u64, i32>,
    /// The hashes of the znodes that it deletes for writes of unknown outcome. One of those may be
    /// a missing parent, which an earlier write has created too.
    uncertain_deletes: HashSet<u64>,
    hasher: RandomState,
    /// The metadata of ClickHouse tables that the undo brings back.
    created_tables: HashSet<ZnodePath>,
}

/// A znode as the undo meets it. Its data is kept if the batch has room.
struct Found {
    znode: WalkEntry,
    checksum: u32,
}

impl<'a> Undo<'a> {
    pub async fn open(service: &'a ZnodeService, spool: Uuid) -> Result<Self> {
        let progress = service.job_progress(spool).await?;
        let mut skipped = Vec::new();
        for number in 0..progress.write_parts.min(progress.applied_parts + 1) {
            let part = service
                .find_part::<Vec<u64>>(PartId { spool, kind: PartKind::Skipped, number })
                .await?;
            if let Some(part) = part {
                skipped.extend(part.await?);
            }
        }
        skipped.sort_unstable();
        Ok(Self {
            service,
            spool,
            parts: progress.undo_parts,
            progress,
            skipped,
            entries: Vec::new(),
            deletions: Deletions::default(),
            deleted_children: HashMap::new(),
            uncertain_deletes: HashSet::new(),
            hasher: RandomState::new(),
            created_tables: HashSet::new(),
        })
    }

    pub const fn count(&self) -> u64 {
        self.progress.sent
    }

    /// Returns the next entries of one kind, so that deletes can wait for their own undo without
    /// changing the order. Returns none at the end.
    async fn next_entries(&mut self) -> Result<Vec<UndoEntry>> {
        while self.entries.is_empty() && self.parts > 0 {
            self.parts -= 1;
            self.entries = self.service.read_part(self.spool, PartKind::Undo, self.parts).await?;
            self.entries.retain(|entry| {
                entry.index < self.progress.sent
                    && self.skipped.binary_search(&entry.index).is_err()
            });
        }
        let Some(next) = self.entries.last().map(|entry| &entry.reversal.write) else {
            return Ok(Vec::new());
        };
        // The size of an ACL is known only once it is read.
        let count =
            if matches!(next, Write::Acl { .. }) { MAX_CONCURRENT_READS } else { BATCH_ZNODES };
        let is_alike =
            |entry: &&UndoEntry| discriminant(&entry.reversal.write) == discriminant(next);
        let first =
            self.entries.len() - self.entries.iter().rev().take(count).take_while(is_alike).count();
        Ok(self.entries.drain(first..).rev().collect())
    }

    fn create(&mut self, session: &Session, mut write: Write, batch: &mut Batch) {
        if interim_acl::is_needed(session, &write)
            && let Write::Create { path, acl, .. } = &mut write
        {
            let interim = interim_acl::widen(acl);
            batch.final_acls.push((path.clone(), mem::replace(acl, interim)));
        }
        if replicas_beside(write.path()).is_some() {
            self.created_tables.insert(write.path().clone());
        }
        // A table's own version is kept only if its data shows that it is one.
        let expected = expected_version(write.path(), write.data());
        batch.versions.extend(
            expected.filter(|(table, version)| *version > 0 && self.created_tables.contains(table)),
        );
        batch.changes.push(Change::create(write, None));
    }

    /// Notes the deletion of a znode that the job has created. Fails unless it is as the job left
    /// it.
    fn delete(&mut self, entry: &UndoEntry, found: Found, batch: &mut Batch) -> Read<()> {
        let WalkEntry { path, stat, .. } = &found.znode;
        let is_certain = entry.index < self.progress.applied;
        let is_recreated =
            is_certain && self.progress.newest_created.is_some_and(|newest| stat.czxid > newest);
        let hash = self.hasher.hash_one(path);
        if self.uncertain_deletes.contains(&hash) {
            return Ok(());
        }
        let deleted = self.deleted_children.get(&hash).copied().unwrap_or(0);
        if is_recreated || !is_as_written(&entry.reversal, &found, 0) || stat.num_children > deleted
        {
            // Nothing shows that the job has created it.
            return if is_certain { Err(superseded(path)) } else { Ok(()) };
        }
        self.deleted_children.remove(&hash);
        if !is_certain {
            self.uncertain_deletes.insert(hash);
        }
        if let Some(parent) = path.parent() {
            *self.deleted_children.entry(self.hasher.hash_one(&parent)).or_default() += 1;
        }
        // Numbers that the moved parent has issued since must not be issued again.
        if let Some(moved) = &self.progress.moved
            && stat.next_sequence() > 0
        {
            let parent = path.rebase(&moved.to, &moved.from);
            batch
                .counters
                .extend(parent.map(|parent| Counter { parent, next: stat.next_sequence() }));
        }
        self.deletions.push(found.znode);
        Ok(())
    }
}

#[async_trait]
impl Source for Undo<'_> {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        if !self.deletions.is_empty() {
            return self.deletions.take_batch(reading).await.map(Some);
        }
        let entries = self.next_entries().await?;
        if entries.is_empty() {
            return Ok(None);
        }
        let found = read_found(&reading.session, &entries).await?;
        let mut batch = Batch::default();
        let mut acls = Vec::new();
        let mut recreated = Vec::new();
        let mut bytes = 0;
        let mut pairs = entries.into_iter().zip(found);
        while bytes < BATCH_BYTES
            && let Some((entry, found)) = pairs.next()
        {
            reading.totals.read += 1;
            reading.totals.add_first(entry.reversal.write.path());
            let is_certain = entry.index < self.progress.applied;
            match (&entry.reversal.write, found) {
                (Write::Delete { .. }, None) => {}
                (Write::Delete { .. }, Some(found)) => self.delete(&entry, found, &mut batch)?,
                (Write::Create { .. }, None) => {
                    self.create(&reading.session, entry.reversal.write, &mut batch)
                }
                // The job didn't get to delete it.
                (Write::Create { .. }, Some(found))
                    if !is_certain && entry.reversal.czxid == Some(found.znode.stat.czxid) => {}
                (write @ Write::Create { path, acl, sequence, final_version, .. }, Some(found)) => {
                    let stat = &found.znode.stat;
                    if stat.is_ephemeral() || found.checksum != checksum(write.data()) {
                        return Err(superseded(path));
                    }
                    // Only a znode that has had children has a counter.
                    recreated.push((path.clone(), acl.clone(), sequence.is_some()));
                    // An interrupted undo may have left it without its counter and version.
                    let next = sequence.filter(|next| *next > stat.next_sequence());
                    batch.counters.extend(next.map(|next| Counter { parent: path.clone(), next }));
                    let version = final_version.filter(|version| *version > stat.version);
                    batch.versions.extend(version.map(|version| (path.clone(), version)));
                }
                (Write::Set { path, data, version, czxid, .. }, Some(found))
                    if *czxid == Some(found.znode.stat.czxid) =>
                {
                    if is_as_written(&entry.reversal, &found, *version) {
                        let (before, stat) = read_data(&reading.session, found.znode).await?;
                        bytes += before.as_ref().map_or(0, Vec::len);
                        batch.changes.push(Change::set(
                            path.clone(),
                            data.clone(),
                            None,
                            before,
                            &stat,
                        ));
                    } else if found.checksum != checksum(data.as_deref()) {
                        return Err(superseded(path));
                    }
                }
                (Write::Acl { acl, version, czxid, .. }, Some(found))
                    if *czxid == Some(found.znode.stat.czxid) =>
                {
                    acls.push((found.znode.path, found.znode.stat, acl.clone(), *version));
                }
                // The ACL has gone with its znode. That must not keep the others from coming back,
                // because locks and registrations come and go.
                (Write::Acl { .. }, None) => {}
                (Write::Acl { .. }, Some(found)) if found.znode.stat.is_ephemeral() => {}
                (write, _) => return Err(superseded(write.path())),
            }
        }
        self.entries.extend(pairs.rev().map(|(entry, _)| entry));
        let checks = recreated
            .iter()
            .map(|(path, acl, is_parent)| has_interim_acl(&reading.session, path, acl, *is_parent));
        let are_interim = join_limited(checks.collect()).await?;
        for ((path, acl, _), is_interim) in recreated.into_iter().zip(are_interim) {
            batch.final_acls.extend(is_interim.then_some((path, acl)));
        }
        let requests = acls.iter().map(|(path, ..)| read_acl(&reading.session, path)).collect();
        let present = join_limited(requests).await?;
        for ((path, stat, acl, version), present) in acls.into_iter().zip(present) {
            if stat.aversion == version {
                if present.is_none() {
                    reading.totals.no_undo.get_or_insert(NoUndo::Unreadable);
                }
                batch.changes.push(Change::set_acl(path, acl, present, version, stat.czxid));
            } else if present.as_deref() != Some(&acl) {
                return Err(superseded(&path));
            }
        }
        Ok(Some(batch))
    }
}

async fn read_found(session: &Session, entries: &[UndoEntry]) -> Read<Vec<Option<Found>>> {
    let paths: Vec<ZnodePath> =
        entries.iter().map(|entry| entry.reversal.write.path().clone()).collect();
    let mut room = BATCH_BYTES;
    let mut denied = None;
    let to_found = |index: usize, outcome| {
        let path: &ZnodePath = &paths[index];
        Ok(match outcome {
            ReadOutcome::Data(data, stat) => {
                let checksum = checksum(data.as_deref());
                let left = room.checked_sub(data.as_ref().map_or(0, Vec::len));
                room = left.unwrap_or(0);
                Some(Found {
                    znode: WalkEntry { path: path.clone(), stat, data: left.and(data) },
                    checksum,
                })
            }
            ReadOutcome::Denied => {
                denied.get_or_insert_with(|| path.clone());
                None
            }
            ReadOutcome::NotFound | ReadOutcome::Children(_) => None,
        })
    };
    session.pause_if_busy().await?;
    let found = session.read_each(&paths, to_found).await?;
    denied.map_or(Ok(found), |path| Err(ZnodeAccessError::Denied(path)))
}

/// Fails unless a znode that is back has the ACL that it was deleted with, or the interim one of an
/// interrupted undo.
///
/// A user may have let a parent create, because its children can't come back otherwise.
async fn has_interim_acl(
    session: &Session,
    path: &ZnodePath,
    acl: &[Acl],
    is_parent: bool,
) -> Read<bool> {
    let adds_create = |present: &[Acl]| {
        let is_opened = |(present, entry): (&Acl, &Acl)| {
            *present == Acl { create: entry.create || present.create, ..entry.clone() }
        };
        present.len() == acl.len() && present.iter().zip(acl).all(is_opened)
    };
    match read_acl(session, path).await? {
        Some(present) if is_same_acl(&present, acl) => Ok(false),
        Some(present) if is_parent && is_same_acl(&present, &interim_acl::widen(acl)) => Ok(true),
        Some(present) if is_parent && adds_create(&present) => Ok(false),
        Some(_) => Err(superseded(path)),
        None => Err(ZnodeAccessError::Denied(path.clone())),
    }
}

/// Returns the znode's data, which is read again if it wasn't kept.
async fn read_data(session: &Session, znode: WalkEntry) -> Read<(Option<Vec<u8>>, Stat)> {
    if znode.data.is_some() || znode.stat.data_length == 0 {
        return Ok((znode.data, znode.stat));
    }
    match session.data_and_stat(&znode.path).await? {
        (data, stat) if stat.mzxid == znode.stat.mzxid => Ok((data, stat)),
        _ => Err(superseded(&znode.path)),
    }
}

/// Returns whether the znode has the data that the job has written, and this version. The version
/// of one that an application depends on may have been raised afterwards.
fn is_as_written(reversal: &Reversal, found: &Found, version: i32) -> bool {
    let WalkEntry { path, stat, .. } = &found.znode;
    let may_be_raised = replicas_beside(path).is_some() || is_broker_id_counter(path);
    reversal.checksum == Some(found.checksum)
        && (stat.version == version || (may_be_raised && stat.version > version))
}

fn superseded(path: &ZnodePath) -> ZnodeAccessError {
    ZnodeAccessError::blocked(path, ZnodeBlocker::Superseded)
}
