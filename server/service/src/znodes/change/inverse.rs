//! Computes the writes that undo a change.

use std::borrow::Cow;

use menagerie_model::znodes::change::MAX_DATA_BYTES;
use menagerie_model::znodes::{
    Acl, ZnodePath,
    change::{NoUndo, ZnodeMode},
    versions::kept_version,
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{Created, ReadError, StatResult, Write, quota},
};

use super::ZnodeAccessError;
use crate::znodes::join_within_bytes;

/// An undo that is stored with its change holds the largest znode. A job's has no such limit.
pub const MAX_BYTES: usize = MAX_DATA_BYTES + (1 << 20);

/// The undo step of each write.
#[derive(Default)]
pub struct Inverse(Vec<Step>);

enum Step {
    Write(Write),
    /// Deleting the znode that the write created, whose `czxid` is known only afterwards.
    DeleteCreated {
        version: i32,
    },
    /// Keeping a znode that the write created.
    KeepCreated,
    /// Nothing to undo: the znode was ephemeral, or a client deleted it.
    Nothing,
}

impl Inverse {
    /// Omits the write with this index, because it wasn't applied.
    pub fn skip(&mut self, index: usize) {
        if let Some(step) = self.0.get_mut(index) {
            *step = Step::Nothing;
        }
    }

    /// Expects this version of the znode that the write with this index has written.
    pub fn expect_version(&mut self, index: usize, raised: i32) {
        if let Some(Step::DeleteCreated { version } | Step::Write(Write::Set { version, .. })) =
            self.0.get_mut(index)
        {
            *version = raised;
        }
    }

    /// Returns the undo of the first `done` writes, as JSON. `None` if it is empty, or a created
    /// znode can't be identified.
    pub fn to_json(&self, done: usize, created: &[Created]) -> Option<String> {
        let mut created = created.iter();
        let mut undo = Vec::new();
        for step in self.0.iter().take(done) {
            match step {
                Step::Write(write) => undo.push(Cow::Borrowed(write)),
                Step::DeleteCreated { version } => {
                    let Created { path, czxid } = created.next()?;
                    undo.push(Cow::Owned(Write::Delete {
                        path: path.clone(),
                        version: *version,
                        czxid: Some((*czxid)?),
                    }));
                }
                Step::KeepCreated => drop(created.next()),
                Step::Nothing => {}
            }
        }
        undo.reverse();
        if undo.is_empty() { None } else { serde_json::to_string(&undo).ok() }
    }
}

/// Reads the state needed to undo these writes, or returns why no undo can be stored. Checks sizes
/// before reading any data.
pub(crate) async fn build(
    session: &Session,
    writes: &[Write],
) -> Result<Result<Inverse, NoUndo>, ZnodeAccessError> {
    let overwritten =
        writes.iter().filter(|write| matches!(write, Write::Set { .. } | Write::Delete { .. }));
    let overwritten: Vec<ZnodePath> = overwritten.map(|write| write.path().clone()).collect();
    let stats = session.stats(&overwritten).await?;
    let data_bytes: usize = stats
        .into_iter()
        .filter_map(StatResult::ok)
        .map(|stat| stat.data_length.unsigned_abs() as usize)
        .sum();
    if data_bytes > MAX_BYTES {
        return Ok(Err(NoUndo::TooLarge));
    }
    let reads = writes.iter().map(|write| step_unless_gone(session, write)).collect();
    let steps = match join_within_bytes(reads, MAX_BYTES, step_bytes).await {
        Err(ReadError::NoAuth) => return Ok(Err(NoUndo::Unreadable)),
        steps => steps?,
    };
    let bytes: usize = steps.iter().map(step_bytes).sum();
    Ok(if bytes > MAX_BYTES {
        Err(NoUndo::TooLarge)
    } else if !steps.is_empty() && steps.iter().all(|step| matches!(step, Step::Nothing)) {
        Err(NoUndo::Ephemeral)
    } else {
        Ok(Inverse(steps))
    })
}

fn step_bytes(step: &Step) -> usize {
    if let Step::Write(write) = step { write.bytes() } else { 0 }
}

async fn step_unless_gone(session: &Session, write: &Write) -> Result<Step, ReadError> {
    match undo_step(session, write).await {
        Err(ReadError::NoNode) if matches!(write, Write::Delete { .. }) => Ok(Step::Nothing),
        step => step,
    }
}

async fn undo_step(session: &Session, write: &Write) -> Result<Step, ReadError> {
    let path = write.path().clone();
    let undo = match write {
        // Keep the parents of a quota record, because other quotas may be under them by now.
        Write::Create { .. } if quota::target_path(&path).is_some() && !quota::is_record(&path) => {
            return Ok(Step::KeepCreated);
        }
        Write::Create { .. } => return Ok(Step::DeleteCreated { version: 0 }),
        Write::Set { version, .. } => {
            let (data, stat) = session.data_and_stat(&path).await?;
            Write::Set {
                path,
                data,
                version: version.wrapping_add(1),
                czxid: Some(stat.czxid),
                final_version: None,
            }
        }
        Write::Acl { version, czxid, .. } => Write::Acl {
            acl: read_unmasked_acl(session, &path).await?.into(),
            path,
            version: version.wrapping_add(1),
            czxid: *czxid,
        },
        Write::Delete { .. } => {
            let (data, stat) = session.data_and_stat(&path).await?;
            if stat.is_ephemeral() {
                return Ok(Step::Nothing);
            }
            let final_version = kept_version(&path, data.as_deref(), stat.version);
            let next = stat.next_sequence();
            Write::Create {
                acl: read_unmasked_acl(session, &path).await?,
                path,
                data,
                mode: ZnodeMode::Persistent,
                ttl_s: None,
                sequence: (next > 0).then_some(next),
                final_version,
            }
        }
    };
    Ok(Step::Write(undo))
}

/// Reads an ACL, treating hidden digests as a denial.
async fn read_unmasked_acl(session: &Session, path: &ZnodePath) -> Result<Vec<Acl>, ReadError> {
    let acl = session.acl(path).await?;
    if acl.iter().any(Acl::is_masked) { Err(ReadError::NoAuth) } else { Ok(acl) }
}
