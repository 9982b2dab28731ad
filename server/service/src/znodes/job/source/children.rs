//! Deletes the children of a znode that a filter selects, each with everything below it.
//!
//! A child is held in memory, so that it stays or goes as a whole. One that is too large for that
//! is read twice: to check it against the filter, and to delete it like any subtree.

mod scan;

use async_trait::async_trait;
use menagerie_model::{
    Timestamp, Zxid,
    znodes::{
        ZnodePath,
        change::{ClearFilter, ZnodeBlocker},
    },
};
use menagerie_view::znodes::change::clear::ClearOutcome;
use menagerie_zookeeper::{
    name_list::NameSink,
    session::Session,
    znodes::{Step, Walk, WalkEntry},
};

pub use self::scan::Kept;
use self::scan::{Child, Scan, Scanned, Selector};
use super::{Read, Reading, Source, deletions::Deletions};
use crate::znodes::{
    ZnodeAccessError,
    job::{
        Totals,
        change::{BATCH_ZNODES, Batch},
    },
};

pub struct Children<'a> {
    parent: &'a ZnodePath,
    /// `None` after the last child.
    scan: Option<Scan<'a>>,
    limit: u32,
    /// The name of the last child that was examined.
    last: String,
    deletions: Deletions,
    /// It follows `deletions`, and the scan waits for it.
    large: Option<LargeBranch>,
}

/// The children to delete.
pub struct Choice<'a> {
    pub filter: &'a ClearFilter,
    /// Children that were created after this transaction stay.
    pub newest: Option<Zxid>,
    pub limit: u32,
    pub after: &'a str,
    pub now: Timestamp,
}

impl<'a> Children<'a> {
    pub async fn start(
        session: &'a Session,
        parent: &'a ZnodePath,
        czxid: Option<Zxid>,
        choice: Choice<'a>,
    ) -> Read<Self> {
        let Choice { filter, newest, limit, after, now } = choice;
        let stat = session.stat(parent).await?;
        if czxid.is_some_and(|czxid| czxid != stat.czxid) {
            return Err(ZnodeAccessError::blocked(parent, ZnodeBlocker::Recreated));
        }
        let selector = Selector::new(session, parent, filter, newest, now).await?;
        let scan = Some(Scan::start(session, parent, selector, after).await?);
        Ok(Self {
            parent,
            scan,
            limit,
            last: String::new(),
            deletions: Deletions::default(),
            large: None,
        })
    }

    /// Examines the next child. Returns whether the batch may go on.
    async fn advance(&mut self, Reading { session, totals, .. }: &mut Reading) -> Read<bool> {
        let Some(scan) = &mut self.scan else { return Ok(false) };
        let next = scan.next().await?;
        let mut cleared = totals.cleared.take().unwrap_or_default();
        let is_unfinished = matches!(next, Scanned::Unfinished);
        match next {
            Scanned::Child(Child { branch: Some(_), .. })
                if cleared.deleted >= self.limit.into() =>
            {
                let later = LaterNames { after: self.last.clone(), count: 0 };
                let (later, _) = session.list_into(self.parent, later).await?;
                cleared = ClearOutcome {
                    remaining: later.count.max(1),
                    last: Some(later.after),
                    ..cleared
                };
                self.scan = None;
            }
            Scanned::Child(Child { path, branch }) => {
                totals.read += 1;
                path.name().clone_into(&mut self.last);
                match branch {
                    Some(branch) if branch.is_large => self.large = Some(LargeBranch::new(path)),
                    Some(branch) => {
                        cleared.deleted += 1;
                        totals.bytes += branch.data_bytes as u64;
                        totals.add_first(&path);
                        for znode in branch.znodes.into_iter().rev() {
                            self.deletions.push(znode);
                        }
                    }
                    None => cleared.skipped += 1,
                }
            }
            Scanned::Unfinished => {}
            Scanned::End => self.scan = None,
        }
        totals.cleared = Some(cleared);
        Ok(!is_unfinished)
    }
}

#[async_trait]
impl Source for Children<'_> {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        // A batch also ends among children that stay, so that their number shows as progress.
        for _ in 0..BATCH_ZNODES {
            if self.large.is_some() || self.deletions.is_full() || !self.advance(reading).await? {
                break;
            }
        }
        if self.deletions.is_empty()
            && let (Some(large), Some(scan)) = (&mut self.large, &mut self.scan)
        {
            let batch = large.next(&scan.selector, reading).await?;
            if batch.is_some() {
                return Ok(batch);
            }
            self.large = None;
        }
        if self.scan.is_none() && self.deletions.is_empty() {
            return Ok(None);
        }
        self.deletions.take_batch(reading).await.map(Some)
    }
}

/// The second walk of a child that has passed the filter, and is too large to hold.
struct LargeBranch {
    child: ZnodePath,
    walk: Walk,
    deletions: Deletions,
}

impl LargeBranch {
    fn new(child: ZnodePath) -> Self {
        Self { walk: Walk::new(&child), child, deletions: Deletions::default() }
    }

    /// Fails if the child no longer passes the filter, because its earlier batches can't be taken
    /// back.
    async fn next(
        &mut self,
        selector: &Selector<'_>,
        reading: &mut Reading,
    ) -> Read<Option<Batch>> {
        while !self.deletions.is_full() {
            match self.walk.next(&reading.session).await? {
                Some(Step::Found(znode)) => self.add(znode, selector, &mut reading.totals)?,
                Some(Step::Denied(path)) => return Err(ZnodeAccessError::Denied(path)),
                None => {
                    self.deletions.end_walk();
                    break;
                }
            }
        }
        if self.deletions.is_empty() {
            return Ok(None);
        }
        let batch = self.deletions.take_batch(reading).await?;
        Ok(Some(Batch { is_large_branch: true, ..batch }))
    }

    fn add(&mut self, znode: WalkEntry, selector: &Selector<'_>, totals: &mut Totals) -> Read<()> {
        let is_child = znode.path == self.child;
        if !selector.allows(&znode.stat) || (is_child && !selector.selects_child(&znode)) {
            let changed = ZnodeBlocker::Changed { version: znode.stat.version };
            return Err(ZnodeAccessError::blocked(&znode.path, changed));
        }
        // It counts only now, because a client may have deleted it since the first walk.
        if is_child {
            totals.cleared.get_or_insert_default().deleted += 1;
            totals.add_first(&znode.path);
        } else {
            totals.read += 1;
        }
        totals.bytes += znode.bytes().len() as u64;
        self.deletions.push_walked(znode);
        Ok(())
    }
}

/// Counts the names that sort after one.
struct LaterNames {
    after: String,
    count: u64,
}

impl NameSink for LaterNames {
    fn add(&mut self, name: &str) {
        self.count += u64::from(name > self.after.as_str());
    }
}
