//! Corrects a deletion of children that fits into one transaction, for what clients have done since
//! it was read.

use menagerie_model::znodes::{
    ZnodePath,
    change::{ClearFilter, ZnodeBlocker},
};
use menagerie_view::znodes::change::clear::ClearOutcome;
use menagerie_zookeeper::{
    session::Session,
    znodes::{SkippedDelete, Write},
};

use crate::znodes::{ZnodeAccessError, job::Kept};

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

pub fn is_child(parent: &ZnodePath, delete: &Write) -> bool {
    delete.path().depth() == parent.depth() + 1
}
