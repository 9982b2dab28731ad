//! Makes one ensemble's persistent znodes and quotas equal to another's, and tells whether they
//! are. Nothing here authorizes.
//!
//! Both trees are walked in the same order. A pass writes only what differs, so it can be repeated
//! after any interruption.
//!
//! # Invariants
//!
//! - Only the target is written, and there only znodes that it never had or that the move wrote
//!   itself.
//! - Memory is that of two walks and a few batches.

mod diff;
mod known_acls;
mod late;
mod pairs;

use std::sync::atomic::{AtomicU64, Ordering};

use futures::TryStreamExt;
use menagerie_core::error::{Error, Result};
use menagerie_model::{
    EnsembleName, Zxid,
    error::AppError,
    moves::{Creations, ListedPaths, MoveBlocker, OwnWrites},
    znodes::{Stat, ZnodePath},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, Created, ReadError, Step, WalkEntry, Write, WriteError, quota},
};
use sha2::{Digest, Sha256};
use tokio::sync::mpsc;
use zookeeper_client::Error as Cause;

use self::{diff::Diff, pairs::read_pairs};
pub(crate) use self::{
    diff::{Changes, Differences},
    known_acls::{Checksums, KnownAcls},
};
use super::{
    ZnodeAccessError, ZnodeService, compare::Cursor, counters::find_behind, is_client_znode,
    job::Writer,
};
use crate::boxed;

/// What one step of a counter adds to the transaction log, beside twice its parent's path: a
/// creation and a deletion of a child.
const LOG_BYTES_PER_STEP: u64 = 108;
/// The usage that a quota's record is created with. The server counts the subtree then, and keeps
/// the record current.
const NO_USAGE: &[u8] = b"count=0,bytes=0";

/// An ensemble's tree, through a session that reads all that Menagerie can.
pub(crate) struct Tree {
    name: EnsembleName,
    session: Session,
}

/// The persistent znodes of a tree at one time. Equal digests of one ensemble show that none of
/// them has changed in between.
#[derive(Clone, Debug)]
pub(crate) struct Mark {
    /// Without the root and the quotas.
    pub znodes: u64,
    /// The newest creation or change of data.
    pub newest_write: Zxid,
    /// The znode of `newest_write`.
    pub newest_path: ZnodePath,
    /// Covers the path, the newest write and the ACL's version of each. It is stored, so its
    /// computation must not change.
    pub digest: u64,
    /// Like `digest`, without the znodes that ZooKeeper may delete as empty containers.
    pub digest_without_containers: u64,
    /// The sum of the sequence counters.
    pub counters: u64,
    /// `None` if there is only the root.
    pub creations: Option<Creations>,
    /// The sum of the ACLs' versions.
    pub acl_changes: u64,
    /// What the steps of the sequence counters would log in an empty ensemble.
    pub counter_log_bytes: u64,
}

impl Mark {
    /// Returns a digest that also changes if a child was created, even one that is gone again.
    pub const fn digest_with_counters(&self) -> u64 {
        self.digest.wrapping_add(self.counters)
    }
}

impl ZnodeService {
    pub(crate) async fn open_tree(&self, name: &EnsembleName) -> Result<Tree> {
        let session = self
            .sessions
            .privileged_session(name, None)
            .await
            .map_err(|error| to_error(name, error))?;
        Ok(Tree { name: name.clone(), session })
    }

    /// Applies the writes of a pass, and adds their transactions to `own_writes`, also if a later
    /// one fails.
    pub(crate) async fn write_to_tree(
        &self,
        Tree { name, session }: &Tree,
        writes: &[Write],
        own_writes: &mut OwnWrites,
    ) -> Result<()> {
        self.check_sizes(name, session, writes).await.map_err(|error| to_error(name, error))?;
        let mut writer = Writer::unconditional(session, writes.to_vec());
        let result = writer.apply_strictly().await;
        let noted = note_transactions(session, &writer, own_writes).await;
        result.map_err(|error| to_write_error(name, error))?;
        noted.map_err(|error| to_error(name, error))
    }

    pub(crate) async fn advance_in_tree(
        &self,
        Tree { name, session }: &Tree,
        counters: &[Counter],
    ) -> Result<()> {
        let behind = find_behind(session, counters).await.map_err(|error| to_error(name, error))?;
        for (counter, steps) in behind {
            let has_advanced = self.advance(name, session, &counter, steps).await;
            if !has_advanced.map_err(|error| to_error(name, error))? {
                let blocker = MoveBlocker::WriteRefused { path: counter.parent.clone() };
                return Err(not_written(name, &counter.parent, blocker));
            }
        }
        Ok(())
    }
}

impl Tree {
    /// Fails if an ACL hides a znode, because its changes would go unnoticed.
    #[boxed]
    pub async fn mark(&self) -> Result<Mark> {
        self.mark_with(None).await
    }

    /// Works like [`Self::mark`], and adds each znode below the root to `checksums`.
    #[boxed]
    pub async fn mark_with(&self, mut checksums: Option<&mut Checksums>) -> Result<Mark> {
        let root = ZnodePath::root();
        let mut mark = Mark {
            znodes: 0,
            newest_write: Zxid(0),
            newest_path: root.clone(),
            digest: 0,
            digest_without_containers: 0,
            counters: 0,
            creations: None,
            acl_changes: 0,
            counter_log_bytes: 0,
        };
        let (mut all, mut without_containers) = (Sha256::new(), Sha256::new());
        let mut walk = self.start_walk().await?;
        while let Some(WalkEntry { path, stat, .. }) = self.to_entry(walk.take().await?)? {
            hash_znode(&mut all, &path, &stat);
            if !may_be_container(&stat) {
                hash_znode(&mut without_containers, &path, &stat);
            }
            mark.counters += u64::from(stat.next_sequence());
            mark.acl_changes += u64::from(stat.aversion.unsigned_abs());
            if !is_quota(&path) {
                mark.znodes += u64::from(path != root);
                mark.counter_log_bytes =
                    mark.counter_log_bytes.saturating_add(counter_log_bytes(&path, &stat));
            }
            if path != root {
                mark.creations = Some(match mark.creations {
                    Some(creations) => creations.with(&stat),
                    None => Creations::of(&stat),
                });
                if let Some(checksums) = &mut checksums {
                    checksums.add(&path, &stat);
                }
            }
            if stat.mzxid > mark.newest_write {
                mark.newest_write = stat.mzxid;
                mark.newest_path = path;
            }
        }
        mark.digest = to_digest(all);
        mark.digest_without_containers = to_digest(without_containers);
        Ok(mark)
    }

    /// Compares `target` with this tree, and sends `writer` the changes that make them equal. Ends
    /// early if the writer does. Adds the source's znodes to `progress`.
    ///
    /// It reads to the end even without one, or the rehearsal of a source in use would take less
    /// time than the stop.
    #[boxed]
    pub async fn compare(
        &self,
        target: &Self,
        known_acls: &KnownAcls,
        own_writes: &OwnWrites,
        writer: Option<mpsc::Sender<Changes>>,
        progress: &AtomicU64,
    ) -> Result<Differences> {
        let skips_acls = |source: &Stat, target: &Stat| known_acls.are_equal(source, target);
        let mut pairs = read_pairs(self, target, &skips_acls).await?;
        let mut diff = Diff::new(own_writes);
        let mut has_ended = false;
        while !has_ended {
            match pairs.try_next().await? {
                Some((source, target)) => {
                    progress.fetch_add(source.is_some().into(), Ordering::Relaxed);
                    diff.add(source, target);
                }
                None => {
                    diff.finish();
                    has_ended = true;
                }
            }
            if has_ended || diff.has_full_batch() {
                let changes = diff.take_changes();
                if let Some(writer) = &writer {
                    has_ended |= writer.send(changes).await.is_err();
                }
            }
        }
        Ok(diff.differences)
    }

    /// Walks the persistent znodes of clients, and those of quotas.
    async fn start_walk(&self) -> Result<Cursor<'_>> {
        self.session.sync().await.map_err(|error| to_error(&self.name, error))?;
        Cursor::open(&self.name, &self.session, &ZnodePath::root(), None, is_mirrored).await
    }

    /// Fails if an ACL hides the znode.
    fn to_entry(&self, step: Option<Step>) -> Result<Option<WalkEntry>> {
        match step {
            Some(Step::Denied(path)) => Err(to_error(&self.name, ZnodeAccessError::Denied(path))),
            Some(Step::Found(znode))
                if quota::is_record(&znode.path) && !quota::is_limits_record(&znode.path) =>
            {
                Ok(Some(WalkEntry { data: Some(NO_USAGE.into()), ..znode }))
            }
            Some(Step::Found(znode)) => Ok(Some(znode)),
            None => Ok(None),
        }
    }
}

fn is_mirrored(_root: &ZnodePath, path: &ZnodePath) -> bool {
    is_client_znode(path) || is_quota(path)
}

/// Adds the zxids of writes that were applied. Where the response had none, a znode counts if it
/// has the version that its write gave it.
async fn note_transactions(
    session: &Session,
    writer: &Writer<'_>,
    own_writes: &mut OwnWrites,
) -> Result<(), ReadError> {
    let mut unknown = Vec::new();
    for Created { path, czxid } in &writer.created {
        match czxid {
            Some(czxid) => own_writes.insert(*czxid),
            None => unknown.push((path.clone(), 0)),
        }
    }
    for write in writer.applied() {
        if let Write::Set { path, version, .. } = write {
            unknown.push((path.clone(), version.wrapping_add(1)));
        }
    }
    let (paths, versions): (Vec<ZnodePath>, Vec<i32>) = unknown.into_iter().unzip();
    for (result, version) in session.stats(&paths).await?.into_iter().zip(versions) {
        if let Some(stat) = result.ok().filter(|stat| stat.version == version) {
            own_writes.insert(stat.mzxid);
        }
    }
    Ok(())
}

fn to_digest(hasher: Sha256) -> u64 {
    hasher.finalize().first_chunk().copied().map_or(0, u64::from_be_bytes)
}

fn hash_znode(hasher: &mut Sha256, path: &ZnodePath, stat: &Stat) {
    hasher.update(path.as_str());
    hasher.update([0]);
    hasher.update(stat.mzxid.0.to_be_bytes());
    hasher.update(stat.aversion.to_be_bytes());
}

/// ZooKeeper deletes a container once its last child has left, and shows it to clients as a
/// persistent znode.
const fn may_be_container(stat: &Stat) -> bool {
    stat.next_sequence() > 0 && stat.data_length == 0
}

fn counter_log_bytes(parent: &ZnodePath, stat: &Stat) -> u64 {
    let steps = stat.next_sequence().saturating_sub(stat.num_children.unsigned_abs());
    u64::from(steps) * (LOG_BYTES_PER_STEP + 2 * parent.as_str().len() as u64)
}

/// Returns whether a znode is below the root of the quotas, which every ensemble has.
fn is_quota(path: &ZnodePath) -> bool {
    quota::target_path(path).is_some() && !is_quota_root(path)
}

fn is_quota_root(path: &ZnodePath) -> bool {
    !quota::is_record(path) && quota::target_path(path).is_some_and(|target| target.depth() == 0)
}

fn to_write_error(name: &EnsembleName, error: WriteError) -> Error {
    let blocker = match error.cause {
        _ if !error.is_refusal() => {
            let kind = AppError::EnsembleUnreachable { name: name.clone() };
            return Error::new(kind, format!("could not write to ensemble `{name}`"))
                .with_source(error);
        }
        // The znode has changed since the pass read it.
        Cause::BadVersion | Cause::NodeExists | Cause::NoNode | Cause::NotEmpty => {
            MoveBlocker::TargetWritten { znodes: ListedPaths::of(error.path.clone()) }
        }
        _ => MoveBlocker::WriteRefused { path: error.path.clone() },
    };
    not_written(name, &error.path, blocker).with_source(error)
}

fn not_written(name: &EnsembleName, path: &ZnodePath, blocker: MoveBlocker) -> Error {
    Error::new(
        AppError::MoveBlocked { blocker },
        format!("could not write znode {path} of ensemble `{name}`"),
    )
}

fn to_error(name: &EnsembleName, error: impl Into<ZnodeAccessError>) -> Error {
    error.into().into_error(name, &ZnodePath::root())
}
