//! Deletes the children of a znode that a filter selects, each with everything below it.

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
use menagerie_zookeeper::{name_list::NameSink, session::Session};

pub use self::scan::Kept;
use self::scan::{Child, Scan, Selector};
use super::{Read, Reading, Source, deletions::Deletions};
use crate::znodes::{
    ZnodeAccessError,
    job::change::{BATCH_ZNODES, Batch},
};

pub struct Children<'a> {
    parent: &'a ZnodePath,
    /// `None` after the last child.
    scan: Option<Scan<'a>>,
    limit: u32,
    /// The name of the last child that was examined.
    last: String,
    deletions: Deletions,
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
        Ok(Self { parent, scan, limit, last: String::new(), deletions: Deletions::default() })
    }

    /// Examines the next child.
    async fn advance(&mut self, Reading { session, totals, .. }: &mut Reading) -> Read<()> {
        let Some(scan) = &mut self.scan else { return Ok(()) };
        let next = scan.next().await?;
        let mut cleared = totals.cleared.take().unwrap_or_default();
        match next {
            Some(Child { branch: Some(_), .. }) if cleared.deleted >= self.limit.into() => {
                let later = LaterNames { after: self.last.clone(), count: 0 };
                let (later, _) = session.list_into(self.parent, later).await?;
                cleared = ClearOutcome {
                    remaining: later.count.max(1),
                    last: Some(later.after),
                    ..cleared
                };
                self.scan = None;
            }
            Some(Child { path, branch }) => {
                totals.read += 1;
                path.name().clone_into(&mut self.last);
                if let Some(branch) = branch {
                    cleared.deleted += 1;
                    totals.bytes += branch.data_bytes as u64;
                    totals.add_first(&path);
                    branch.znodes.into_iter().rev().for_each(|znode| self.deletions.push(znode));
                } else {
                    cleared.skipped += 1;
                }
            }
            None => self.scan = None,
        }
        totals.cleared = Some(cleared);
        Ok(())
    }
}

#[async_trait]
impl Source for Children<'_> {
    async fn next(&mut self, reading: &mut Reading) -> Read<Option<Batch>> {
        // A batch also ends among children that stay, so that their number shows as progress.
        for _ in 0..BATCH_ZNODES {
            if self.scan.is_none() || self.deletions.is_full() {
                break;
            }
            self.advance(reading).await?;
        }
        if self.scan.is_none() && self.deletions.is_empty() {
            return Ok(None);
        }
        self.deletions.take_batch(reading).await.map(Some)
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
