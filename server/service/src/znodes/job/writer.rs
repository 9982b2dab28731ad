//! Applies stored writes, a transaction at a time. It looks at each znode just before, so it can go
//! on after any interruption, and never replaces what a client has written since the job read it.

use menagerie_core::error::Error;
use menagerie_model::{
    Zxid,
    znodes::{ZnodePath, change::ZnodeBlocker},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{
        Created, MAX_TRANSACTION_WRITES, ReadError, ReadOutcome, StatResult, Write, WriteError,
    },
};

use super::{
    change::{Condition, PlannedWrite},
    source::Read,
};
use crate::znodes::change::{blocked, is_child, map_refusal};

/// The size of a job's transactions. The ensemble's other clients wait behind each.
const WRITES_PER_TURN: usize = 250;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Pending,
    Applied,
    /// A client has done the same.
    Unneeded,
    /// A client has written the znode otherwise, and it stays so.
    Left,
}

/// The writes of one part.
pub struct Writer<'a> {
    session: &'a Session,
    pub writes: Vec<PlannedWrite>,
    pub fates: Vec<Fate>,
    /// Whether an earlier attempt may have applied some of them.
    pub is_resumed: bool,
    /// The parent whose children these delete, each after its descendants. A child that has changed
    /// then stays as a whole, and the others go.
    cleared: Option<&'a ZnodePath>,
    /// The last znode that the job has deleted.
    pub last_deleted: Option<ZnodePath>,
    pub created: Vec<Created>,
}

enum Verdict {
    Is(Fate),
    /// It depends on whether the znode has the data of the write: the fate if so, and otherwise.
    IfSameData(Fate, Result<Fate, ZnodeBlocker>),
    Conflict(ZnodeBlocker),
}

impl<'a> Writer<'a> {
    pub fn new(
        session: &'a Session,
        writes: Vec<PlannedWrite>,
        is_resumed: bool,
        cleared: Option<&'a ZnodePath>,
    ) -> Self {
        Self {
            session,
            fates: vec![Fate::Pending; writes.len()],
            writes,
            is_resumed,
            cleared,
            last_deleted: None,
            created: Vec::new(),
        }
    }

    /// Takes writes that expect no more than the version and the `czxid` that they name.
    pub fn unconditional(session: &'a Session, writes: Vec<Write>) -> Self {
        let planned = writes.into_iter().map(|write| PlannedWrite { write, condition: None });
        Self::new(session, planned.collect(), false, None)
    }

    /// Applies writes that build on each other, such as several of one znode, which no look can
    /// judge. Any refusal stops it, even if a client has done the same.
    pub async fn apply_strictly(&mut self) -> Result<(), WriteError> {
        let pending = self.pending(0, self.writes.len());
        let writes = self.copy_writes(&pending);
        self.send(&pending, &writes, usize::MAX).await
    }

    pub fn applied(&self) -> Vec<&Write> {
        let applied =
            self.writes.iter().zip(&self.fates).filter(|(_, fate)| **fate == Fate::Applied);
        applied.map(|(planned, _)| &planned.write).collect()
    }

    /// Returns the refusal that has stopped it, if any. The writes that it hasn't applied are still
    /// pending. After an error, it is unknown which of those were applied.
    pub async fn apply(&mut self) -> Read<Option<Error>> {
        // All of them, because a conflict must not hide those that were applied after it.
        if self.is_resumed
            && let Some(conflict) = self.inspect(0, self.writes.len()).await?
        {
            return Ok(Some(conflict));
        }
        let mut start = 0;
        while start < self.writes.len() {
            let mut end = self.writes.len().min(start + MAX_TRANSACTION_WRITES);
            while self.cleared.is_some_and(|parent| {
                end < self.writes.len() && !is_child(parent, &self.writes[end - 1].write)
            }) {
                end += 1;
            }
            self.session.pause_if_busy().await?;
            if let Some(refusal) = self.apply_range(start, end).await? {
                return Ok(Some(refusal));
            }
            self.note_last_deleted(start, end);
            start = end;
        }
        Ok(None)
    }

    fn note_last_deleted(&mut self, start: usize, end: usize) {
        let is_deleted = |index: &usize| {
            self.fates[*index] == Fate::Applied
                && matches!(self.writes[*index].write, Write::Delete { .. })
        };
        if let Some(index) = (start..end).rfind(is_deleted) {
            self.last_deleted = Some(self.writes[index].write.path().clone());
        }
    }

    /// Returns the `czxid` of the last znode that the part has created, unless that is gone.
    pub async fn newest_created(&self) -> Read<Option<Zxid>> {
        let last = self.applied().into_iter().rfind(|write| matches!(write, Write::Create { .. }));
        let Some(write) = last else { return Ok(Some(Zxid(0))) };
        let stats = self.session.stats(std::slice::from_ref(write.path())).await?;
        Ok(stats.into_iter().find_map(StatResult::ok).map(|stat| stat.czxid))
    }

    async fn apply_range(&mut self, start: usize, end: usize) -> Read<Option<Error>> {
        // ZooKeeper refuses to create what exists, so new znodes need no look beforehand.
        let only_creates = self.writes[start..end]
            .iter()
            .all(|planned| matches!(planned.write, Write::Create { .. }));
        if !only_creates && let Some(conflict) = self.inspect(start, end).await? {
            return Ok(Some(conflict));
        }
        loop {
            let pending = self.pending(start, end);
            let mut writes = self.copy_writes(&pending);
            if self.cleared.is_none() {
                // They were compared a moment ago.
                writes.iter_mut().for_each(Write::forget_czxid);
            }
            let sent = self.send(&pending, &writes, WRITES_PER_TURN).await;
            let Err(error) = sent else { return Ok(None) };
            self.note_last_deleted(start, end);
            if !error.is_refusal() {
                return Err(ReadError::NoResponse(Some(error.cause)).into());
            }
            // A client may have been faster, or a request of an earlier attempt has arrived late.
            let unsent = self.pending(start, end).len();
            if let Some(conflict) = self.inspect(start, end).await? {
                return Ok(Some(conflict));
            }
            if self.pending(start, end).len() >= unsent {
                return Ok(Some(map_refusal(self.session, &writes, error).await));
            }
        }
    }

    fn pending(&self, start: usize, end: usize) -> Vec<usize> {
        (start..end).filter(|index| self.fates[*index] == Fate::Pending).collect()
    }

    fn copy_writes(&self, indexes: &[usize]) -> Vec<Write> {
        indexes.iter().map(|index| self.writes[*index].write.clone()).collect()
    }

    /// Sends the writes with these indexes, and notes their fates.
    async fn send(
        &mut self,
        pending: &[usize],
        writes: &[Write],
        per_turn: usize,
    ) -> Result<(), WriteError> {
        if writes.iter().all(|write| matches!(write, Write::Acl { .. })) {
            let mut applied = Vec::new();
            let result = self.session.write_acls(writes, &mut applied).await;
            applied.into_iter().for_each(|index| self.fates[pending[index]] = Fate::Applied);
            return result;
        }
        let mut skipped = Vec::new();
        let result = if self.cleared.is_some() {
            self.session.delete_unchanged(writes, &mut skipped).await
        } else {
            self.write_in_turns(writes, per_turn).await
        };
        let done = result.as_ref().err().map_or(writes.len(), |error| error.done);
        pending[..done].iter().for_each(|index| self.fates[*index] = Fate::Applied);
        for skipped in skipped {
            self.fates[pending[skipped.index]] =
                if skipped.is_gone { Fate::Unneeded } else { Fate::Left };
        }
        result
    }

    async fn write_in_turns(
        &mut self,
        writes: &[Write],
        per_turn: usize,
    ) -> Result<(), WriteError> {
        for (turn, writes) in writes.chunks(per_turn).enumerate() {
            let earlier = turn * per_turn;
            let written = self.session.write(writes, &mut self.created).await;
            written.map_err(|error| WriteError { done: earlier + error.done, ..error })?;
        }
        Ok(())
    }

    /// Settles the fate of the writes that needn't be sent, and returns the first conflict.
    async fn inspect(&mut self, start: usize, end: usize) -> Read<Option<Error>> {
        let pending = self.pending(start, end);
        if pending.is_empty() {
            return Ok(None);
        }
        let paths: Vec<ZnodePath> =
            pending.iter().map(|index| self.writes[*index].write.path().clone()).collect();
        self.session.sync().await?;
        let stats = self.session.stats_in_bulk(&paths).await?;
        let mut verdicts = Vec::with_capacity(pending.len());
        let mut compared = Vec::new();
        for ((index, path), stat) in pending.iter().zip(paths).zip(stats) {
            // ZooKeeper removes a container that the job has emptied. Its children need it back.
            let was_emptied = stat == StatResult::NotFound
                && self.last_deleted.as_ref().is_some_and(|last| path.contains(last));
            let verdict = judge(&self.writes[*index], stat, self.is_resumed || was_emptied);
            if matches!(verdict, Verdict::IfSameData(..)) {
                compared.push((*index, path));
            }
            verdicts.push((*index, verdict));
        }
        let (indexes, paths): (Vec<usize>, Vec<ZnodePath>) = compared.into_iter().unzip();
        let has_same_data = |position: usize, outcome| {
            let data = self.writes[indexes[position]].write.data();
            Ok(matches!(outcome, ReadOutcome::Data(present, _) if present.as_deref() == data))
        };
        let mut are_same = self.session.read_each(&paths, has_same_data).await?.into_iter();
        let mut first_conflict = None;
        for (index, verdict) in verdicts {
            let fate = match verdict {
                Verdict::Is(fate) => Ok(fate),
                Verdict::IfSameData(fate, otherwise) => {
                    if are_same.next() == Some(true) {
                        Ok(fate)
                    } else {
                        otherwise
                    }
                }
                Verdict::Conflict(blocker) => Err(blocker),
            };
            match (fate, self.cleared) {
                (Ok(Fate::Pending), _) => {}
                (Ok(fate), _) => self.fates[index] = fate,
                (Err(_), Some(parent)) => self.leave_branch(parent, index),
                (Err(blocker), None) => drop(first_conflict.get_or_insert((index, blocker))),
            }
        }
        Ok(first_conflict.map(|(index, blocker)| blocked(self.writes[index].write.path(), blocker)))
    }

    /// Leaves what remains of the child that the delete with this index belongs to.
    fn leave_branch(&mut self, parent: &ZnodePath, index: usize) {
        if self.fates[index] == Fate::Left {
            return;
        }
        let ends_branch = |planned: &PlannedWrite| is_child(parent, &planned.write);
        let start = self.writes[..index].iter().rposition(ends_branch).map_or(0, |child| child + 1);
        let end = self.writes[index..]
            .iter()
            .position(ends_branch)
            .map_or(self.writes.len(), |child| index + child + 1);
        for fate in self.fates[start..end].iter_mut().filter(|fate| **fate == Fate::Pending) {
            *fate = Fate::Left;
        }
    }
}

/// Decides on a write from its znode's stat.
fn judge(planned: &PlannedWrite, stat: StatResult, is_resumed: bool) -> Verdict {
    let done = if is_resumed { Fate::Applied } else { Fate::Unneeded };
    let stat = match (stat, &planned.write) {
        (StatResult::Stat(stat), _) => stat,
        (StatResult::NotFound, Write::Create { .. }) => return Verdict::Is(Fate::Pending),
        (StatResult::NotFound, Write::Delete { .. }) => return Verdict::Is(done),
        (StatResult::NotFound, Write::Acl { .. }) => return Verdict::Is(Fate::Unneeded),
        (StatResult::NotFound, Write::Set { .. }) => {
            return Verdict::Conflict(ZnodeBlocker::Deleted);
        }
        // The job may have locked itself out.
        (StatResult::Denied, write)
            if is_resumed
                && (matches!(write, Write::Acl { .. })
                    || planned.condition == Some(Condition::IfMissing)) =>
        {
            return Verdict::Is(done);
        }
        (StatResult::Denied, Write::Create { .. }) => {
            return Verdict::Conflict(ZnodeBlocker::Exists);
        }
        (StatResult::Denied, _) => return Verdict::Conflict(ZnodeBlocker::HiddenAcl),
    };
    if planned.write.czxid().is_some_and(|czxid| czxid != stat.czxid) {
        // Locks come and go.
        if stat.is_ephemeral() && matches!(planned.write, Write::Acl { .. }) {
            return Verdict::Is(Fate::Left);
        }
        return Verdict::Conflict(ZnodeBlocker::Recreated);
    }
    let changed = ZnodeBlocker::Changed { version: stat.version };
    match (&planned.write, planned.condition) {
        (Write::Create { .. }, Some(Condition::MissingParent)) => Verdict::Is(Fate::Unneeded),
        (Write::Create { .. }, Some(Condition::IfMissing)) => {
            Verdict::IfSameData(done, Ok(Fate::Left))
        }
        (Write::Create { .. }, _) if is_resumed => {
            Verdict::IfSameData(done, Err(ZnodeBlocker::Exists))
        }
        (Write::Create { .. }, _) => Verdict::Conflict(ZnodeBlocker::Exists),
        (Write::Set { version, .. }, _) if stat.version == *version => Verdict::Is(Fate::Pending),
        (Write::Set { .. }, _) => Verdict::IfSameData(done, Err(changed)),
        (Write::Acl { version, .. }, _) if stat.aversion == *version => Verdict::Is(Fate::Pending),
        (Write::Acl { version, .. }, _)
            if is_resumed && stat.aversion == version.wrapping_add(1) =>
        {
            Verdict::Is(done)
        }
        (Write::Acl { .. }, _) => {
            Verdict::Conflict(ZnodeBlocker::Changed { version: stat.aversion })
        }
        (Write::Delete { version, .. }, condition)
            if stat.version == *version && condition == Some(Condition::unchanged(&stat)) =>
        {
            Verdict::Is(Fate::Pending)
        }
        (Write::Delete { .. }, _) => Verdict::Conflict(changed),
    }
}
