//! Deletes, copies or moves a subtree, or sets its ACLs.

use std::{
    collections::VecDeque,
    hash::{DefaultHasher, Hash, Hasher},
    sync::Arc,
};

use async_trait::async_trait;
use menagerie_model::{
    Zxid,
    znodes::{
        Acl, Stat, ZnodePath,
        change::{MAX_COUNTER_STEPS, NoUndo, ZnodeBlocker},
        versions::kept_version,
    },
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Step, Walk, WalkEntry},
};

use super::{
    Read, Reading, Source,
    deletions::{Deletions, read_acl},
};
use crate::znodes::{
    Record, ZnodeAccessError, acl_bytes,
    change::require_unmasked,
    job::{
        Shown,
        change::{BATCH_BYTES, BATCH_ZNODES, Batch, Change},
        write_planner::{Existing, WritePlanner},
    },
    join_acl_reads,
};

/// A walk that counts the subtree, and holds it against what its user saw.
struct Subtree {
    top: ZnodePath,
    shown: Shown,
    walk: Walk,
    count: u64,
    newest: Option<Zxid>,
    top_stat: Option<Stat>,
    /// Of the state of all persistent znodes.
    digest: DefaultHasher,
    /// Whether its znodes go into the totals. Those of a copy do when they are compared.
    is_counted: bool,
}

impl Subtree {
    fn new(top: &ZnodePath, shown: Shown) -> Self {
        Self {
            top: top.clone(),
            shown,
            walk: Walk::new(top),
            count: 0,
            newest: None,
            top_stat: None,
            digest: DefaultHasher::new(),
            is_counted: true,
        }
    }

    async fn next(
        &mut self,
        Reading { session, totals, .. }: &mut Reading,
    ) -> Read<Option<WalkEntry>> {
        let znode = match self.walk.next(session).await? {
            Some(Step::Found(znode)) => znode,
            Some(Step::Denied(path)) => return Err(ZnodeAccessError::Denied(path)),
            None => return self.check_end().map(|()| None),
        };
        let WalkEntry { path, stat, .. } = &znode;
        if self.count == 0 {
            if self.shown.czxid.is_some_and(|czxid| czxid != stat.czxid) {
                return Err(ZnodeAccessError::blocked(path, ZnodeBlocker::Recreated));
            }
            self.top_stat = Some(stat.clone());
        }
        self.count += 1;
        self.newest = self.newest.max(Some(stat.czxid));
        if !stat.is_ephemeral() {
            (path.as_str(), stat.mzxid.0, stat.aversion, stat.next_sequence())
                .hash(&mut self.digest);
        }
        if self.is_counted {
            totals.newest = self.newest;
            totals.bytes += u64::from(stat.data_length.unsigned_abs());
            totals.ephemeral += u64::from(stat.is_ephemeral());
            totals.add_first(path);
            if stat.next_sequence().saturating_sub(stat.num_children.unsigned_abs())
                > MAX_COUNTER_STEPS
            {
                totals.add_high_counter(path);
            }
        }
        Ok(Some(znode))
    }

    /// A large subtree may have lost znodes since it was shown, as long as it has no newer one.
    fn check_end(&self) -> Read<()> {
        if self.count == 0 {
            return Err(ReadError::NoNode.into());
        }
        let Some(shown) = self.shown.count else { return Ok(()) };
        let may_shrink = self.shown.newest.is_some() && shown > BATCH_ZNODES as u64;
        let has_newer = self.shown.newest.is_some() && self.newest > self.shown.newest;
        if has_newer || self.count > shown || (self.count < shown && !may_shrink) {
            return Err(ZnodeAccessError::blocked(
                &self.top,
                ZnodeBlocker::CountChanged { count: self.count },
            ));
        }
        Ok(())
    }

    /// Fills a queue with the next znodes, up to the size of a batch.
    async fn fill(&mut self, queue: &mut VecDeque<WalkEntry>, reading: &mut Reading) -> Read<()> {
        let size = |znode: &WalkEntry| znode.path.as_str().len() + znode.bytes().len();
        let mut bytes: usize = queue.iter().map(size).sum();
        while queue.len() < BATCH_ZNODES
            && bytes < BATCH_BYTES
            && let Some(znode) = self.next(reading).await?
        {
            bytes += size(&znode);
            queue.push_back(znode);
        }
        Ok(())
    }

    fn check_version(&self, expected: i32, version_of: fn(&Stat) -> i32) -> Read<()> {
        match self.top_stat.as_ref().map(version_of) {
            Some(version) if version != expected => {
                Err(ZnodeAccessError::blocked(&self.top, ZnodeBlocker::Changed { version }))
            }
            _ => Ok(()),
        }
    }
}

pub struct SubtreeDelete {
    subtree: Subtree,
    version: Option<i32>,
    deletions: Deletions,
}

impl SubtreeDelete {
    pub fn new(top: &ZnodePath, version: Option<i32>, shown: Shown) -> Self {
        Self { subtree: Subtree::new(top, shown), version, deletions: Deletions::default() }
    }
}

#[async_trait]
impl Source for SubtreeDelete {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        while !self.deletions.is_full() {
            let next = self.subtree.next(reading).await?;
            let Some(znode) = next else {
                self.deletions.end_walk();
                break;
            };
            reading.totals.read += 1;
            self.deletions.push_walked(znode);
        }
        if let Some(version) = self.version {
            self.subtree.check_version(version, |stat| stat.version)?;
        }
        if self.deletions.is_empty() {
            return Ok(None);
        }
        self.deletions.take_batch(reading).await.map(Some)
    }
}

pub struct SubtreeAcl {
    subtree: Subtree,
    acl: Arc<[Acl]>,
    version: i32,
    queue: VecDeque<WalkEntry>,
}

impl SubtreeAcl {
    pub fn new(top: &ZnodePath, acl: &[Acl], version: i32, shown: Shown) -> Self {
        Self { subtree: Subtree::new(top, shown), acl: acl.into(), version, queue: VecDeque::new() }
    }
}

#[async_trait]
impl Source for SubtreeAcl {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        self.subtree.fill(&mut self.queue, reading).await?;
        self.subtree.check_version(self.version, |stat| stat.aversion)?;
        if self.queue.is_empty() {
            return Ok(None);
        }
        let Reading { session, totals, reads_undo } = reading;
        let earlier = if *reads_undo {
            let requests =
                self.queue.iter().map(|znode| read_earlier_acl(session, &znode.path)).collect();
            join_acl_reads(requests, BATCH_BYTES, |acl| acl.as_deref().map_or(0, acl_bytes)).await?
        } else {
            vec![None; self.queue.len()]
        };
        totals.read += earlier.len() as u64;
        let mut batch = Batch::default();
        for (WalkEntry { path, stat, .. }, before) in self.queue.drain(..earlier.len()).zip(earlier)
        {
            if *reads_undo && before.is_none() {
                totals.no_undo.get_or_insert(NoUndo::Unreadable);
            }
            if before.as_ref().is_none_or(|acl| !acl.is_empty()) {
                batch.changes.push(Change::set_acl(
                    path,
                    self.acl.clone(),
                    before,
                    stat.aversion,
                    stat.czxid,
                ));
            }
        }
        Ok(Some(batch))
    }
}

/// Like [`read_acl`], but the ACL of a znode that is gone is empty.
async fn read_earlier_acl(
    session: &Session,
    path: &ZnodePath,
) -> Result<Option<Vec<Acl>>, ReadError> {
    match read_acl(session, path).await {
        Err(ReadError::NoNode) => Ok(Some(Vec::new())),
        acl => acl,
    }
}

/// Leaves out ephemeral znodes, because a copy has no owning session.
pub struct SubtreeCopy {
    subtree: Subtree,
    to: ZnodePath,
    /// An export of the copy would reveal digests that an export of the source hides.
    may_copy_digests: bool,
    queue: VecDeque<WalkEntry>,
    planner: WritePlanner,
}

impl SubtreeCopy {
    pub fn new(
        top: &ZnodePath,
        to: &ZnodePath,
        czxid: Option<Zxid>,
        may_copy_digests: bool,
    ) -> Self {
        Self {
            subtree: Subtree {
                is_counted: false,
                ..Subtree::new(top, Shown { czxid, ..Shown::default() })
            },
            to: to.clone(),
            may_copy_digests,
            queue: VecDeque::new(),
            planner: WritePlanner::new(Existing::Refuse),
        }
    }

    async fn read_records(&mut self, session: &Session) -> Read<Vec<Record>> {
        let requests =
            self.queue.iter().map(|znode| read_acl_and_counter(session, znode)).collect();
        let size_of =
            |read: &Option<(Vec<Acl>, u32)>| read.as_ref().map_or(0, |(acl, _)| acl_bytes(acl));
        let acls = join_acl_reads(requests, BATCH_BYTES, size_of).await?;
        let mut records = Vec::new();
        for (WalkEntry { path, stat, data }, read) in self.queue.drain(..acls.len()).zip(acls) {
            let Some(((acl, sequence), target)) =
                read.zip(path.rebase(&self.subtree.top, &self.to))
            else {
                continue;
            };
            let acl = require_unmasked(&path, acl)?;
            if !self.may_copy_digests && acl.iter().any(|entry| entry.scheme == "digest") {
                return Err(ZnodeAccessError::blocked(&self.subtree.top, ZnodeBlocker::HiddenAcl));
            }
            let version = kept_version(&path, data.as_deref(), stat.version);
            records.push(Record {
                path: target,
                data,
                may_be_null: false,
                keeps_data: false,
                acl,
                sequence,
                version,
            });
        }
        Ok(records)
    }
}

/// Returns `None` for a znode that is ephemeral or gone.
async fn read_acl_and_counter(
    session: &Session,
    znode: &WalkEntry,
) -> Result<Option<(Vec<Acl>, u32)>, ReadError> {
    if znode.stat.is_ephemeral() {
        return Ok(None);
    }
    match session.acl_in_bulk(&znode.path).await {
        Ok((acl, stat)) => Ok(Some((acl, stat.next_sequence()))),
        Err(ReadError::NoNode) => Ok(None),
        Err(error) => Err(error),
    }
}

#[async_trait]
impl Source for SubtreeCopy {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        if self.planner.needs_records() {
            self.subtree.fill(&mut self.queue, reading).await?;
            if self.queue.is_empty() {
                self.planner.finish(&mut reading.totals)?;
                return Ok(None);
            }
            let records = self.read_records(&reading.session).await?;
            self.planner.add(records);
        }
        self.planner.next(&reading.session, &mut reading.totals).await.map(Some)
    }
}

/// The whole copy comes first, so that an interrupted move leaves one complete tree.
pub struct SubtreeMove {
    copy: SubtreeCopy,
    is_copied: bool,
    delete: SubtreeDelete,
}

impl SubtreeMove {
    pub fn new(top: &ZnodePath, to: &ZnodePath, czxid: Option<Zxid>) -> Self {
        let copy = SubtreeCopy::new(top, to, czxid, true);
        Self {
            copy,
            is_copied: false,
            delete: SubtreeDelete::new(top, None, Shown { czxid, ..Shown::default() }),
        }
    }
}

#[async_trait]
impl Source for SubtreeMove {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        if !self.is_copied
            && let Some(batch) = self.copy.next(reading).await?
        {
            return Ok(Some(batch));
        }
        self.is_copied = true;
        let batch = self.delete.next(reading).await?;
        let Subtree { top, count, digest, .. } = &self.delete.subtree;
        // The deletes name what the second walk has read, which must be what the first has copied.
        if batch.is_none() && digest.finish() != self.copy.subtree.digest.finish() {
            return Err(ZnodeAccessError::blocked(
                top,
                ZnodeBlocker::CountChanged { count: *count },
            ));
        }
        Ok(batch)
    }
}
