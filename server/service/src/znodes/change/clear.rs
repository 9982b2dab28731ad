//! Deletes the children of a znode in batches, because they may be too many for a single change.
//!
//! Each batch applies the filter anew, and its deletes name the versions that were read. So a child
//! goes only if it still matches.

mod scan;

use std::time::Duration;

use menagerie_model::{
    Timestamp, Zxid,
    znodes::change::ClearFilter,
    znodes::{
        ZnodePath,
        change::{NoUndo, ZnodeBlocker},
    },
};
use menagerie_view::znodes::change::clear::{ClearOutcome, ClearPreview};
use menagerie_zookeeper::{
    name_list::NameSink,
    session::Session,
    znodes::{ReadError, SkippedDelete, Write},
};
use tokio::time::timeout;

use self::scan::{Branch, Child, Kept, Scan, Selector};
use super::{MAX_CHANGED_ZNODES, ZnodeAccessError, inverse, prepare::MAX_PATH_BYTES};
use crate::znodes::ZnodeService;

const PREVIEW_TIMEOUT: Duration = Duration::from_secs(15);
const MAX_SAMPLES: usize = 20;

/// The children to delete, and how many of them at once.
pub struct Selection<'a> {
    pub parent: &'a ZnodePath,
    pub filter: &'a ClearFilter,
    /// Children that were created after this transaction stay.
    pub newest: Option<Zxid>,
    pub batch_size: u32,
    pub now: Timestamp,
}

impl<'a> Selection<'a> {
    async fn scan(&self, session: &'a Session, after: &str) -> Result<Scan<'a>, ReadError> {
        let selector =
            Selector::new(session, self.parent, self.filter, self.newest, self.now).await?;
        Scan::start(session, self.parent, selector, after).await
    }
}

/// The contents of a batch so far.
#[derive(Default)]
struct BatchSize {
    children: u32,
    znodes: usize,
    path_bytes: usize,
}

impl BatchSize {
    const fn has_room(&self, branch: &Branch, max_children: u32) -> bool {
        let fits = self.znodes + branch.deletes.len() <= MAX_CHANGED_ZNODES
            && self.path_bytes + branch.path_bytes <= MAX_PATH_BYTES;
        self.children == 0 || (self.children < max_children && fits)
    }

    const fn add(&mut self, branch: &Branch) {
        self.children += 1;
        self.znodes += branch.deletes.len();
        self.path_bytes += branch.path_bytes;
    }
}

/// Returns the deletes of the first matching children whose names sort after `after`.
pub(crate) async fn batch(
    session: &Session,
    selection: &Selection<'_>,
    after: &str,
) -> Result<(Vec<Write>, ClearOutcome), ZnodeAccessError> {
    let mut scan = selection.scan(session, after).await?;
    let mut writes = Vec::new();
    let mut size = BatchSize::default();
    let mut cleared = ClearOutcome::default();
    let mut last = String::new();
    while let Some(Child { path, branch }) = scan.next().await? {
        match branch {
            Some(branch) if size.has_room(&branch, selection.batch_size) => {
                size.add(&branch);
                writes.extend(branch.deletes.into_iter().rev());
            }
            Some(_) => {
                let (later, _) = session
                    .list_into(selection.parent, LaterNames { after: last.clone(), count: 0 })
                    .await?;
                cleared.remaining = later.count.max(1);
                cleared.last = Some(last);
                break;
            }
            None => cleared.skipped += 1,
        }
        path.name().clone_into(&mut last);
    }
    if writes.is_empty() {
        return Err(ZnodeAccessError::blocked(
            selection.parent,
            ZnodeBlocker::NothingToClear { skipped: cleared.skipped },
        ));
    }
    Ok((writes, ClearOutcome { deleted: size.children.into(), ..cleared }))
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

/// Corrects the counts of a batch for the children that clients deleted or changed in the meantime.
pub fn without_skipped(
    mut cleared: ClearOutcome,
    parent: &ZnodePath,
    deletes: &[Write],
    skipped: &[SkippedDelete],
) -> ClearOutcome {
    for child in skipped.iter().filter(|skipped| is_child(parent, &deletes[skipped.index])) {
        cleared.deleted -= 1;
        cleared.skipped += u64::from(!child.is_gone);
    }
    cleared
}

/// Removes the children that are among the newest by now from a batch that has waited as a request.
pub(super) async fn without_newest(
    session: &Session,
    parent: &ZnodePath,
    filter: &ClearFilter,
    deletes: &[Write],
) -> Result<(Vec<Write>, ClearOutcome), ZnodeAccessError> {
    let kept = Kept::find(session, parent, filter, None).await?;
    let mut writes = Vec::new();
    let mut cleared = ClearOutcome::default();
    for branch in deletes.split_inclusive(|delete| is_child(parent, delete)) {
        if matches!(
            branch.last(),
            Some(Write::Delete { path, czxid: Some(czxid), .. }) if kept.contains(*czxid, path)
        ) {
            cleared.skipped += 1;
        } else {
            cleared.deleted += 1;
            writes.extend_from_slice(branch);
        }
    }
    if writes.is_empty() {
        return Err(ZnodeAccessError::blocked(
            parent,
            ZnodeBlocker::NothingToClear { skipped: cleared.skipped },
        ));
    }
    Ok((writes, cleared))
}

pub(super) fn is_child(parent: &ZnodePath, delete: &Write) -> bool {
    delete.path().depth() == parent.depth() + 1
}

/// A preview under way.
#[derive(Default)]
struct Tally {
    preview: ClearPreview,
    /// The deletes of the first children, about as many as one undo holds.
    first_deletes: Vec<Write>,
    is_too_large_to_undo: bool,
}

impl Tally {
    async fn count(
        &mut self,
        session: &Session,
        selection: &Selection<'_>,
    ) -> Result<(), ReadError> {
        let mut scan = selection.scan(session, "").await?;
        while let Some(Child { path, branch }) = scan.next().await? {
            let Some(branch) = branch else {
                self.preview.skipped += 1;
                continue;
            };
            self.is_too_large_to_undo |= branch.is_too_large_to_undo;
            self.preview.children += 1;
            self.preview.znodes += branch.deletes.len() as u64;
            self.preview.bytes += branch.data_bytes as u64;
            if self.preview.samples.len() < MAX_SAMPLES {
                self.preview.samples.push(path);
            }
            if self.first_deletes.len() < inverse::MAX_WRITES {
                self.first_deletes.extend(branch.deletes);
            }
        }
        Ok(())
    }
}

impl ZnodeService {
    /// Counts what all batches would delete, and returns why one of them couldn't be undone. Only
    /// the first children's ACLs are read.
    pub(super) async fn preview_clear(
        &self,
        session: &Session,
        selection: &Selection<'_>,
    ) -> Result<(ClearPreview, Option<NoUndo>), ZnodeAccessError> {
        let mut tally = Tally::default();
        match timeout(PREVIEW_TIMEOUT, tally.count(session, selection)).await {
            Ok(result) => result?,
            Err(_) => tally.preview.is_partial = true,
        }
        let no_undo = if tally.is_too_large_to_undo {
            Some(NoUndo::TooLarge)
        } else {
            self.preview_undo(session, &tally.first_deletes).await?
        };
        Ok((tally.preview, no_undo))
    }
}
