//! Prepares the deletion of one batch of a znode's children, which may be too many for a single change.

use menagerie_model::{
    Zxid,
    znodes::{ZnodePath, change::ZnodeBlocker},
};
use menagerie_view::znodes::change::summary::ClearOutcome;
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, SkippedDelete, Step, Walk, Write},
};

use super::{MAX_CHANGED_ZNODES, ZnodeAccessError, tree::MAX_PATH_BYTES};

/// A child with everything below it.
#[derive(Default)]
struct Branch {
    /// Parents first.
    deletes: Vec<Write>,
    path_bytes: usize,
    is_skipped: bool,
}

impl Branch {
    fn add(&mut self, step: Step) {
        match step {
            Step::Found(znode)
                if !self.is_skipped
                    && !znode.stat.is_ephemeral()
                    && self.deletes.len() < MAX_CHANGED_ZNODES
                    && self.path_bytes < MAX_PATH_BYTES =>
            {
                self.path_bytes += znode.path.as_str().len();
                self.deletes.push(Write::Delete { path: znode.path, version: znode.stat.version, czxid: Some(znode.stat.czxid) });
            }
            _ => *self = Self { is_skipped: true, ..Self::default() },
        }
    }
}

/// Returns the deletes of the first `limit` children by name, except those created after `newest`.
pub(crate) async fn batch(
    session: &Session,
    parent: &ZnodePath,
    limit: u32,
    newest: Option<Zxid>,
) -> Result<(Vec<Write>, ClearOutcome), ZnodeAccessError> {
    let mut walk = Walk::new(parent);
    let children = match walk.next(session).await? {
        Some(Step::Found(znode)) => u64::from(znode.stat.num_children.unsigned_abs()),
        Some(Step::Denied(path)) => return Err(ZnodeAccessError::Denied(path)),
        None => return Err(ReadError::NoNode.into()),
    };
    let child_depth = parent.depth() + 1;
    let mut writes = Vec::new();
    let mut path_bytes = 0;
    let mut cleared = ClearOutcome::default();
    let mut next = walk.next(session).await?;
    while let Some(child) = next.take() {
        let is_new = matches!(&child, Step::Found(znode) if newest.is_some_and(|newest| znode.stat.czxid > newest));
        let mut branch = Branch { is_skipped: is_new, ..Branch::default() };
        branch.add(child);
        while let Some(step) = walk.next(session).await? {
            if step.path().depth() == child_depth {
                next = Some(step);
                break;
            }
            branch.add(step);
        }
        if branch.is_skipped {
            cleared.skipped += 1;
            continue;
        }
        let is_too_large = writes.len() + branch.deletes.len() > MAX_CHANGED_ZNODES || path_bytes + branch.path_bytes > MAX_PATH_BYTES;
        let is_full = cleared.deleted == u64::from(limit) || (is_too_large && !writes.is_empty());
        if is_full {
            cleared.remaining = children.saturating_sub(cleared.deleted + cleared.skipped).max(1);
            break;
        }
        cleared.deleted += 1;
        path_bytes += branch.path_bytes;
        writes.extend(branch.deletes.into_iter().rev());
    }
    if writes.is_empty() {
        return Err(ZnodeAccessError::blocked(parent, ZnodeBlocker::NothingToClear { skipped: cleared.skipped }));
    }
    Ok((writes, cleared))
}

/// Corrects the counts of a batch for the children that clients deleted or changed in the meantime.
pub fn without_skipped(mut cleared: ClearOutcome, parent: &ZnodePath, deletes: &[Write], skipped: &[SkippedDelete]) -> ClearOutcome {
    for child in skipped.iter().filter(|skipped| deletes[skipped.index].path().depth() == parent.depth() + 1) {
        cleared.deleted -= 1;
        cleared.skipped += u64::from(!child.is_gone);
    }
    cleared
}
