//! Turns znodes into their deletes, and reads what brings them back.

use std::collections::VecDeque;

use menagerie_model::znodes::{
    Acl, ZnodePath,
    change::{NoUndo, ZnodeMode},
    versions::kept_version,
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, WalkEntry, Write},
};

use super::{Read, Reading};
use crate::znodes::{
    job::change::{BATCH_BYTES, BATCH_ZNODES, Batch, Change},
    join_acl_reads,
};

/// An ancestor keeps this much data while its descendants are read.
const MAX_HELD_BYTES: usize = 1_024;

/// Znodes in the order of their deletion. Data that was dropped to save memory is read again.
#[derive(Default)]
pub struct Deletions {
    queue: VecDeque<WalkEntry>,
    bytes: usize,
    /// The znodes of a walk that wait for their descendants.
    ancestors: Vec<WalkEntry>,
}

/// What a znode's deletion leaves of it.
enum Remains {
    Recreation(Write),
    /// It is ephemeral, or a client has deleted it.
    Nothing,
    Unreadable,
}

impl Deletions {
    pub fn push(&mut self, znode: WalkEntry) {
        self.bytes += size(&znode);
        self.queue.push_back(znode);
    }

    /// Takes the next znode of a walk. A parent joins the queue after its descendants.
    pub fn push_walked(&mut self, znode: WalkEntry) {
        while let Some(ancestor) = self.ancestors.pop_if(|last| !last.path.contains(&znode.path)) {
            self.push(ancestor);
        }
        if znode.stat.num_children == 0 {
            self.push(znode);
        } else if znode.bytes().len() > MAX_HELD_BYTES {
            self.ancestors.push(without_data(znode));
        } else {
            self.ancestors.push(znode);
        }
    }

    pub fn end_walk(&mut self) {
        while let Some(ancestor) = self.ancestors.pop() {
            self.push(ancestor);
        }
    }

    pub fn is_empty(&self) -> bool {
        self.queue.is_empty()
    }

    pub fn is_full(&self) -> bool {
        self.queue.len() >= BATCH_ZNODES || self.bytes >= BATCH_BYTES
    }

    /// Returns the deletes of the first znodes.
    pub async fn take_batch(&mut self, reading: &mut Reading) -> Read<Batch> {
        let mut bytes = 0;
        let first = self.queue.iter().take(BATCH_ZNODES).take_while(|znode| {
            let has_room = bytes < BATCH_BYTES;
            bytes += size(znode);
            has_room
        });
        let remains = if reading.reads_undo {
            let requests = first.map(|znode| read_remains(&reading.session, znode)).collect();
            let size_of = |remains: &Remains| {
                if let Remains::Recreation(write) = remains { write.bytes() } else { 0 }
            };
            join_acl_reads(requests, 2 * BATCH_BYTES, size_of).await?
        } else {
            first.map(|_| Remains::Nothing).collect()
        };
        let mut batch = Batch::default();
        for (znode, remains) in self.queue.drain(..remains.len()).zip(remains) {
            self.bytes -= size(&znode);
            let recreation = match remains {
                Remains::Recreation(write) => Some(write),
                Remains::Nothing => None,
                Remains::Unreadable => {
                    reading.totals.no_undo.get_or_insert(NoUndo::Unreadable);
                    None
                }
            };
            batch.changes.push(Change::delete(znode.path, &znode.stat, recreation));
        }
        Ok(batch)
    }
}

fn size(znode: &WalkEntry) -> usize {
    znode.path.as_str().len() + znode.stat.data_length.unsigned_abs() as usize
}

/// If the znode has changed since its stat was read, the writer won't delete it.
async fn read_remains(
    session: &Session,
    WalkEntry { path, stat, data }: &WalkEntry,
) -> Result<Remains, ReadError> {
    if stat.is_ephemeral() {
        return Ok(Remains::Nothing);
    }
    let read = async {
        let was_dropped = data.is_none() && stat.data_length > 0;
        let data = if was_dropped { session.data_and_stat(path).await?.0 } else { data.clone() };
        Ok((read_acl(session, path).await?, data))
    };
    let (acl, data) = match read.await {
        Ok((Some(acl), data)) => (acl, data),
        Ok((None, _)) | Err(ReadError::NoAuth) => return Ok(Remains::Unreadable),
        Err(ReadError::NoNode) => return Ok(Remains::Nothing),
        Err(error) => return Err(error),
    };
    let next = stat.next_sequence();
    Ok(Remains::Recreation(Write::Create {
        final_version: kept_version(path, data.as_deref(), stat.version),
        path: path.clone(),
        data,
        acl,
        mode: ZnodeMode::Persistent,
        ttl_s: None,
        sequence: (next > 0).then_some(next),
    }))
}

/// Returns `None` if the ACL or its digests are hidden.
pub async fn read_acl(session: &Session, path: &ZnodePath) -> Result<Option<Vec<Acl>>, ReadError> {
    match session.acl_in_bulk(path).await {
        Ok((acl, _)) => Ok((!acl.iter().any(Acl::is_masked)).then_some(acl)),
        Err(ReadError::NoAuth) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Drops a znode's data, unless there is none to drop.
pub fn without_data(znode: WalkEntry) -> WalkEntry {
    if znode.bytes().is_empty() { znode } else { WalkEntry { data: None, ..znode } }
}
