//! Reads a subtree, and prepares the writes that copy it.

use menagerie_model::znodes::{
    Acl, ZnodePath,
    change::{ZnodeBlocker, ZnodeMode},
    versions::kept_version,
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Step, Walk, WalkEntry, Write},
};

use super::{ZnodeAccessError, acl::require_unmasked};
use crate::znodes::{acl_bytes, join_within_bytes};

/// A copy is held in memory while it is written, hence these limits.
const MAX_COPIED_ZNODES: usize = 10_000;
const MAX_COPIED_BYTES: usize = 32 << 20;
const MAX_ACL_BYTES: usize = 8 << 20;

/// The limit on the paths of a subtree held in memory.
pub const MAX_PATH_BYTES: usize = 16 << 20;

/// Reads a znode and its descendants, parents first, without data.
pub(crate) async fn read_tree(
    session: &Session,
    path: &ZnodePath,
    max_znodes: usize,
) -> Result<Vec<WalkEntry>, ZnodeAccessError> {
    read(session, path, max_znodes, false, |znode| znode.path.as_str().len()).await
}

/// Reads a subtree with its data. If `is_move`, the paths of the deletes also count towards the
/// size limit.
pub(super) async fn read_for_copy(
    session: &Session,
    from: &ZnodePath,
    to: &ZnodePath,
    is_move: bool,
) -> Result<Vec<WalkEntry>, ZnodeAccessError> {
    if from.contains(to) {
        return Err(ZnodeAccessError::blocked(to, ZnodeBlocker::IntoOwnSubtree));
    }
    let memory_size = |znode: &WalkEntry| {
        let source = znode.path.as_str().len();
        let target = to.as_str().len() + source - from.as_str().len();
        let delete = if is_move { source } else { 0 };
        znode.bytes().len() + source + target + delete
    };
    read(session, from, MAX_COPIED_ZNODES, true, memory_size).await
}

/// Reads a subtree, parents first. Fails as soon as a limit is exceeded.
async fn read(
    session: &Session,
    path: &ZnodePath,
    max_znodes: usize,
    keeps_data: bool,
    memory_size: impl Fn(&WalkEntry) -> usize,
) -> Result<Vec<WalkEntry>, ZnodeAccessError> {
    let max_bytes = if keeps_data { MAX_COPIED_BYTES } else { MAX_PATH_BYTES };
    let mut walk = Walk::new(path);
    let mut znodes = Vec::new();
    let mut bytes = 0;
    while let Some(step) = walk.next(session).await? {
        let znode = match step {
            Step::Found(znode) if keeps_data => znode,
            Step::Found(znode) => WalkEntry { data: None, ..znode },
            Step::Denied(path) => return Err(ZnodeAccessError::Denied(path)),
        };
        bytes += memory_size(&znode);
        if znodes.len() + 1 + znode.stat.num_children.unsigned_abs() as usize > max_znodes {
            return Err(ZnodeAccessError::blocked(
                path,
                ZnodeBlocker::TooMany { max: max_znodes as u64 },
            ));
        }
        if bytes > max_bytes {
            return Err(ZnodeAccessError::blocked(
                path,
                ZnodeBlocker::TooManyBytes { max: max_bytes as u64 },
            ));
        }
        znodes.push(znode);
    }
    if znodes.is_empty() { Err(ReadError::NoNode.into()) } else { Ok(znodes) }
}

/// Returns the writes that recreate the znodes under `to`, with their ACLs. Skips ephemeral znodes,
/// because a copy has no owning session.
///
/// The data is moved out of `znodes`.
pub(super) async fn copy_writes(
    session: &Session,
    from: &ZnodePath,
    to: &ZnodePath,
    znodes: &mut [WalkEntry],
) -> Result<Vec<Write>, ZnodeAccessError> {
    let requests: Vec<_> = znodes
        .iter()
        .filter(|znode| !is_ephemeral(znode))
        .map(|znode| acl_and_sequence(session, &znode.path))
        .collect();
    let count = requests.len();
    let acls = join_within_bytes(requests, MAX_ACL_BYTES, |(acl, _)| acl_bytes(acl)).await?;
    if acls.len() < count {
        return Err(ZnodeAccessError::blocked(
            from,
            ZnodeBlocker::TooManyBytes { max: MAX_ACL_BYTES as u64 },
        ));
    }
    let mut writes = Vec::new();
    let persistent = znodes.iter_mut().filter(|znode| !is_ephemeral(znode));
    for (znode, (acl, sequence)) in persistent.zip(acls) {
        let Some(path) = znode.path.rebase(from, to) else { continue };
        let final_version = kept_version(&znode.path, znode.data.as_deref(), znode.stat.version);
        writes.push(Write::Create {
            path,
            data: znode.data.take(),
            acl,
            mode: ZnodeMode::Persistent,
            ttl_s: None,
            sequence: Some(sequence),
            final_version,
        });
    }
    Ok(writes)
}

/// Reads a znode's ACL and sequence counter. Call this after listing its children, so that the
/// counter exceeds all their numbers.
async fn acl_and_sequence(
    session: &Session,
    path: &ZnodePath,
) -> Result<(Vec<Acl>, u32), ZnodeAccessError> {
    let (acl, stat) = session.acl_and_stat(path).await?;
    Ok((require_unmasked(path, acl)?, stat.next_sequence()))
}

pub const fn is_ephemeral(znode: &WalkEntry) -> bool {
    znode.stat.is_ephemeral()
}
