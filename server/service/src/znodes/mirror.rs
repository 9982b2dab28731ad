//! Makes one ensemble's persistent znodes equal to another's, and tells whether they are. Nothing here authorizes.
//!
//! Both trees are walked in the same order. A pass writes only what differs, so it can be repeated after any interruption.
//!
//! # Invariants
//!
//! - Only the target is written.
//! - Memory is that of two walks and a few batches.

mod diff;

use std::{
    sync::atomic::{AtomicU64, Ordering},
    vec,
};

use menagerie_core::error::{Error, Result};
use menagerie_model::{
    EnsembleName, Zxid,
    error::AppError,
    moves::MoveBlocker,
    znodes::{ZnodePath, cmp_walk_order},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Step, Walk},
};
use sha2::{Digest, Sha256};
use tokio::sync::mpsc;

use self::diff::{Changes, Diff};
use super::{Record, ZnodeAccessError, ZnodeService, batch::read_batch, is_client_znode};

/// The batches that wait between a reader and the comparison, and between that and the writer.
const QUEUED_BATCHES: usize = 2;

/// An ensemble's tree, through a session that reads all that Menagerie can.
pub(crate) struct Tree {
    name: EnsembleName,
    session: Session,
}

/// The persistent znodes of a tree at one time. Equal marks of one ensemble show that none of them has changed in between.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Mark {
    /// Without the root.
    pub znodes: u64,
    /// The newest creation or change of data, and its znode.
    pub newest_write: (Zxid, ZnodePath),
    /// Covers the path, the newest write and the ACL's version of each. It is stored, so its computation must not change.
    pub digest: u64,
}

impl ZnodeService {
    pub(crate) async fn open_tree(&self, name: &EnsembleName) -> Result<Tree> {
        let session = self.privileged_session(name, None).await.map_err(|error| to_error(name, error))?;
        Ok(Tree { name: name.clone(), session })
    }

    /// Writes to `target` what it lacks, and deletes there what `source` lacks. Returns whether anything differed.
    pub(crate) async fn mirror(&self, source: &Tree, target: &Tree, progress: &AtomicU64) -> Result<bool> {
        let (sender, mut receiver) = mpsc::channel(QUEUED_BATCHES);
        let write = async {
            while let Some(changes) = receiver.recv().await {
                self.apply_changes(target, changes).await?;
            }
            Ok(())
        };
        let (first_difference, ()) = tokio::try_join!(diff_trees(source, target, Some(sender), progress), write)?;
        Ok(first_difference.is_some())
    }

    async fn apply_changes(&self, Tree { name, session }: &Tree, Changes { writes, counters }: Changes) -> Result<()> {
        let refused = |path: &ZnodePath| {
            let blocker = MoveBlocker::WriteRefused { path: path.clone() };
            Error::new(AppError::MoveBlocked { blocker }, format!("could not write znode {path} of ensemble `{name}`"))
        };
        self.check_sizes(name, session, &writes).await.map_err(|error| to_error(name, error))?;
        if let Err(error) = session.write(&writes, &mut Vec::new()).await {
            return Err(if error.is_refusal() { refused(&error.path).with_source(error) } else { unreachable(name).with_source(error) });
        }
        let missing = session.missing_steps(&counters).await.map_err(|error| to_error(name, error))?;
        for (counter, steps) in counters.iter().zip(missing).filter(|(_, steps)| *steps > 0) {
            if !self.advance(name, session, counter, steps).await.map_err(|error| to_error(name, error))? {
                return Err(refused(&counter.parent));
            }
        }
        Ok(())
    }
}

impl Tree {
    /// Fails if an ACL hides a znode, because its changes would go unnoticed.
    pub async fn mark(&self) -> Result<Mark> {
        self.read_mark().await.map_err(|error| to_error(&self.name, error))
    }

    /// Returns the first znode that `target` has otherwise, or whose sequence counter is behind there.
    pub async fn find_difference(&self, target: &Self, progress: &AtomicU64) -> Result<Option<ZnodePath>> {
        diff_trees(self, target, None, progress).await
    }

    async fn read_mark(&self) -> Result<Mark, ZnodeAccessError> {
        let root = ZnodePath::root();
        let mut mark = Mark { znodes: 0, newest_write: (Zxid(0), root.clone()), digest: 0 };
        let mut hasher = Sha256::new();
        self.session.sync().await?;
        let mut walk = Walk::new(&root);
        while let Some(step) = walk.next(&self.session).await? {
            match step {
                _ if !is_client_znode(step.path()) => {}
                Step::Denied(path) => return Err(ZnodeAccessError::Denied(path)),
                Step::Found(znode) if znode.stat.is_ephemeral() => {}
                Step::Found(znode) => {
                    hasher.update(znode.path.as_str());
                    hasher.update([0]);
                    hasher.update(znode.stat.mzxid.0.to_be_bytes());
                    hasher.update(znode.stat.aversion.to_be_bytes());
                    mark.znodes += u64::from(znode.path != root);
                    if znode.stat.mzxid > mark.newest_write.0 {
                        mark.newest_write = (znode.stat.mzxid, znode.path);
                    }
                }
            }
        }
        let digest = hasher.finalize().first_chunk().copied().map_or(0, u64::from_be_bytes);
        Ok(Mark { digest, ..mark })
    }

    /// Sends the persistent znodes in walk order, until the receiver is dropped.
    async fn send_records(&self, sender: mpsc::Sender<Vec<Record>>) -> Result<(), ZnodeAccessError> {
        let root = ZnodePath::root();
        self.session.sync().await?;
        let mut walk = Walk::new(&root);
        loop {
            let mut batch = read_batch(&self.session, &mut walk, &|_| false).await?;
            batch.records.retain(|record| is_client_znode(&record.path));
            // ZooKeeper hides the digests from a session that may not change the ACL.
            let incomplete = batch.records.iter().filter(|record| record.has_hidden_digests()).map(|record| &record.path);
            if let Some(path) = batch.denied.iter().chain(incomplete).find(|path| is_client_znode(path)) {
                return Err(ZnodeAccessError::Denied(path.clone()));
            }
            if sender.send(batch.records).await.is_err() || batch.next.is_none() {
                return Ok(());
            }
            if batch.is_truncated {
                walk = Walk::resume(&self.session, &root, batch.next.as_ref()).await?;
            }
        }
    }
}

/// Returns the first difference. With a `writer`, goes on to the end, and sends it the changes that remove all differences.
async fn diff_trees(
    source: &Tree,
    target: &Tree,
    writer: Option<mpsc::Sender<Changes>>,
    progress: &AtomicU64,
) -> Result<Option<ZnodePath>> {
    let (source_sender, mut sources) = RecordQueue::new();
    let (target_sender, mut targets) = RecordQueue::new();
    progress.store(0, Ordering::Relaxed);
    let compare = async move {
        let mut diff = Diff::default();
        loop {
            let order = match (sources.peek().await, targets.peek().await) {
                (Some(source), Some(target)) => Some(cmp_walk_order(source.path.as_str(), target.path.as_str())),
                (Some(_), None) => Some(std::cmp::Ordering::Less),
                (None, Some(_)) => Some(std::cmp::Ordering::Greater),
                (None, None) => None,
            };
            match order {
                Some(order) => diff.add(order.is_le().then(|| sources.take()).flatten(), order.is_ge().then(|| targets.take()).flatten()),
                None => diff.finish(),
            }
            progress.fetch_add(u64::from(order.is_some_and(|order| order.is_le())), Ordering::Relaxed);
            let should_stop = match &writer {
                Some(writer) if order.is_none() || diff.has_full_batch() => writer.send(diff.take_changes()).await.is_err(),
                Some(_) => false,
                None => diff.first_difference.is_some(),
            };
            if order.is_none() || should_stop {
                return Ok(diff.first_difference);
            }
        }
    };
    // A reader that fails drops its sender, which looks like the end of its tree. `try_join` returns that error before `compare` is polled
    // again, so no znode is deleted for it.
    let (_, _, first_difference) = tokio::try_join!(
        biased;
        async { source.send_records(source_sender).await.map_err(|error| to_error(&source.name, error)) },
        async { target.send_records(target_sender).await.map_err(|error| to_error(&target.name, error)) },
        compare
    )?;
    Ok(first_difference)
}

/// The records of one tree, as its reader sends them.
struct RecordQueue {
    receiver: mpsc::Receiver<Vec<Record>>,
    ready: vec::IntoIter<Record>,
}

impl RecordQueue {
    fn new() -> (mpsc::Sender<Vec<Record>>, Self) {
        let (sender, receiver) = mpsc::channel(QUEUED_BATCHES);
        (sender, Self { receiver, ready: vec::IntoIter::default() })
    }

    async fn peek(&mut self) -> Option<&Record> {
        while self.ready.len() == 0 {
            self.ready = self.receiver.recv().await?.into_iter();
        }
        self.ready.as_slice().first()
    }

    /// Takes the record that [`Self::peek`] has returned.
    fn take(&mut self) -> Option<Record> {
        self.ready.next()
    }
}

fn to_error(name: &EnsembleName, error: impl Into<ZnodeAccessError>) -> Error {
    error.into().into_error(name, &ZnodePath::root())
}

fn unreachable(name: &EnsembleName) -> Error {
    Error::new(AppError::EnsembleUnreachable { name: name.clone() }, format!("could not write to ensemble `{name}`"))
}
