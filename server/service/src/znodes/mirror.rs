//! Makes one ensemble's persistent znodes equal to another's, and tells whether they are. Nothing here authorizes.
//!
//! Both trees are walked in the same order. A pass writes only what differs, so it can be repeated after any interruption.
//!
//! # Invariants
//!
//! - Only the target is written.
//! - Memory is that of two walks and a few batches.

mod diff;
mod pairs;

use std::sync::atomic::{AtomicU64, Ordering};

use futures::TryStreamExt;
use menagerie_core::error::{Error, Result};
use menagerie_model::{
    EnsembleName, Zxid,
    error::AppError,
    moves::{ComparedZnodes, Creations, MoveBlocker},
    znodes::ZnodePath,
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Step, Walk, WalkEntry},
};
use sha2::{Digest, Sha256};
use tokio::sync::mpsc;

use self::{
    diff::{Changes, Diff},
    pairs::read_pairs,
};
use super::{ZnodeAccessError, ZnodeService, is_client_znode};

/// The batches that wait between the comparison and the writer.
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
    /// `None` if there is only the root.
    pub creations: Option<Creations>,
}

impl ZnodeService {
    pub(crate) async fn open_tree(&self, name: &EnsembleName) -> Result<Tree> {
        let session = self.privileged_session(name, None).await.map_err(|error| to_error(name, error))?;
        Ok(Tree { name: name.clone(), session })
    }

    /// Writes to `target` what it lacks, and deletes there what `source` lacks. Returns whether anything differed.
    pub(crate) async fn mirror(
        &self,
        source: &Tree,
        target: &Tree,
        compared: Option<ComparedZnodes>,
        progress: &AtomicU64,
    ) -> Result<bool> {
        let (sender, mut receiver) = mpsc::channel(QUEUED_BATCHES);
        let write = async {
            while let Some(changes) = receiver.recv().await {
                self.apply_changes(target, changes).await?;
            }
            Ok(())
        };
        let (first_difference, ()) = tokio::try_join!(diff_trees(source, target, compared, Some(sender), progress), write)?;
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
        let root = ZnodePath::root();
        let mut mark = Mark { znodes: 0, newest_write: (Zxid(0), root.clone()), digest: 0, creations: None };
        let mut hasher = Sha256::new();
        let mut walk = self.start_walk().await?;
        while let Some(WalkEntry { path, stat, .. }) = self.next_znode(&mut walk).await? {
            hasher.update(path.as_str());
            hasher.update([0]);
            hasher.update(stat.mzxid.0.to_be_bytes());
            hasher.update(stat.aversion.to_be_bytes());
            if path != root {
                mark.znodes += 1;
                mark.creations = Some(mark.creations.map_or_else(|| Creations::of(&stat), |creations| creations.with(&stat)));
            }
            if stat.mzxid > mark.newest_write.0 {
                mark.newest_write = (stat.mzxid, path);
            }
        }
        let digest = hasher.finalize().first_chunk().copied().map_or(0, u64::from_be_bytes);
        Ok(Mark { digest, ..mark })
    }

    /// Returns the first znode that `target` has otherwise, or whose sequence counter is behind there.
    pub async fn find_difference(
        &self,
        target: &Self,
        compared: Option<ComparedZnodes>,
        progress: &AtomicU64,
    ) -> Result<Option<ZnodePath>> {
        diff_trees(self, target, compared, None, progress).await
    }

    async fn start_walk(&self) -> Result<Walk> {
        self.session.sync().await.map_err(|error| to_error(&self.name, error))?;
        Ok(Walk::new(&ZnodePath::root()))
    }

    /// Returns the next persistent znode of a client.
    async fn next_znode(&self, walk: &mut Walk) -> Result<Option<WalkEntry>> {
        while let Some(step) = walk.next(&self.session).await.map_err(|error| to_error(&self.name, error))? {
            match step {
                _ if !is_client_znode(step.path()) => {}
                Step::Denied(path) => return Err(to_error(&self.name, ZnodeAccessError::Denied(path))),
                Step::Found(znode) if znode.stat.is_ephemeral() => {}
                Step::Found(znode) => return Ok(Some(znode)),
            }
        }
        Ok(None)
    }
}

/// Returns the first difference, and sends `writer` the changes that remove all.
///
/// It reads to the end even without one, or the rehearsal of a source in use would take less time than the stop.
async fn diff_trees(
    source: &Tree,
    target: &Tree,
    compared: Option<ComparedZnodes>,
    writer: Option<mpsc::Sender<Changes>>,
    progress: &AtomicU64,
) -> Result<Option<ZnodePath>> {
    progress.store(0, Ordering::Relaxed);
    let mut pairs = read_pairs(source, target, compared).await?;
    let mut diff = Diff::default();
    let send = async |changes| match &writer {
        // The writer ends early only with an error, which the caller gets from it.
        Some(writer) => drop(writer.send(changes).await),
        None => drop(changes),
    };
    while let Some((source, target)) = pairs.try_next().await? {
        progress.fetch_add(source.is_some().into(), Ordering::Relaxed);
        diff.add(source, target);
        if diff.has_full_batch() {
            send(diff.take_changes()).await;
        }
    }
    diff.finish();
    send(diff.take_changes()).await;
    Ok(diff.first_difference)
}

fn to_error(name: &EnsembleName, error: impl Into<ZnodeAccessError>) -> Error {
    error.into().into_error(name, &ZnodePath::root())
}

fn unreachable(name: &EnsembleName) -> Error {
    Error::new(AppError::EnsembleUnreachable { name: name.clone() }, format!("could not write to ensemble `{name}`"))
}
