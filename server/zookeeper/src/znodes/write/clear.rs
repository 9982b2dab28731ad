//! Deletes many znodes while clients, such as a queue's consumers, are changing them.

use futures::future::{join_all, try_join_all};
use tokio::time::timeout;
use zookeeper_client::{Error, Stat};

use super::{LIMIT, MOST_BYTES, MOST_WRITES, PER_TRANSACTION_BYTES, PER_WRITE_BYTES, Write, WriteError, convert, transaction};
use crate::session::Session;

/// A delete that wasn't applied.
#[derive(Clone, Copy, Debug)]
pub struct Missed {
    /// The index in the list of deletes.
    pub index: usize,
    /// Whether another client deleted the znode. Otherwise its branch has changed, and is left in place.
    pub is_gone: bool,
}

/// The deletes of a child and everything below it, the child last.
#[derive(Clone, Copy)]
struct Branch<'a> {
    first_index: usize,
    deletes: &'a [Write],
}

impl Branch<'_> {
    fn bytes(self) -> usize {
        self.deletes.iter().map(|delete| delete.bytes() + PER_WRITE_BYTES).sum()
    }

    fn missed(self, is_gone: bool) -> impl Iterator<Item = Missed> {
        (self.first_index..self.first_index + self.deletes.len()).map(move |index| Missed { index, is_gone })
    }
}

impl Session {
    /// Deletes children of one parent, each after its descendants. A branch that has changed since it was read is left intact, and added to
    /// `skipped`.
    pub async fn delete_unchanged(&self, deletes: &[Write], missed: &mut Vec<Missed>) -> Result<(), WriteError> {
        let max_bytes = self.request_limit.accepted_bytes().min(MOST_BYTES) - PER_TRANSACTION_BYTES;
        let fits = |writes: usize, bytes: usize| writes <= MOST_WRITES && bytes <= max_bytes;
        for group in group_branches(deletes, fits) {
            let Branch { first_index: done, deletes: first } = group[0];
            let failed = |sent: usize, cause: Error| WriteError { path: first[0].path().clone(), done, sent, cause };
            let mut unchanged = Vec::new();
            let states = timeout(LIMIT, self.compare_branches(&group)).await.unwrap_or(Err(Error::Timeout));
            for (branch, state) in group.iter().zip(states.map_err(|cause| failed(0, cause))?) {
                match state {
                    State::Unchanged => unchanged.push(*branch),
                    State::Changed | State::Gone => missed.extend(branch.missed(state == State::Gone)),
                }
            }
            match unchanged[..] {
                [] => {}
                [large] if !fits(large.deletes.len(), large.bytes()) => {
                    let written = self.write(large.deletes, &mut Vec::new()).await;
                    written.map_err(|error| WriteError { done: done + error.done, ..error })?;
                }
                _ => {
                    let deleted = timeout(LIMIT, self.delete_branches(&unchanged, missed)).await.unwrap_or(Err(Error::Timeout));
                    deleted.map_err(|cause| failed(group.iter().map(|branch| branch.deletes.len()).sum(), cause))?;
                }
            }
        }
        Ok(())
    }

    async fn compare_branches(&self, branches: &[Branch<'_>]) -> Result<Vec<State>, Error> {
        self.client.sync("/").await?;
        let deletes: Vec<&Write> = branches.iter().flat_map(|branch| branch.deletes).collect();
        let mut stats = Vec::with_capacity(deletes.len());
        for deletes in deletes.chunks(MOST_WRITES) {
            let asked: Vec<_> = deletes.iter().map(|delete| self.client.check_stat(delete.path().as_str())).collect();
            stats.extend(try_join_all(asked).await?);
        }
        let mut rest = stats.as_slice();
        let mut states = Vec::new();
        for branch in branches {
            let own;
            (own, rest) = rest.split_at(branch.deletes.len());
            states.push(state_of(branch.deletes, own));
        }
        Ok(states)
    }

    /// Tries one transaction for all branches, then one per branch. The former is cheapest, but would never succeed against a busy
    /// consumer.
    async fn delete_branches(&self, branches: &[Branch<'_>], missed: &mut Vec<Missed>) -> Result<(), Error> {
        let together: Vec<Write> = branches.iter().flat_map(|branch| branch.deletes).cloned().collect();
        match transaction(&self.client, &together).await {
            Err((_, Error::NoNode | Error::BadVersion | Error::NotEmpty)) => {}
            result => return result.map(drop).map_err(|(_, cause)| cause),
        }
        let asked: Vec<_> = branches.iter().map(|branch| transaction(&self.client, branch.deletes)).collect();
        for (branch, result) in branches.iter().zip(join_all(asked).await) {
            match result {
                Ok(_) => {}
                Err((_, Error::NoNode)) => missed.extend(branch.missed(branch.deletes.len() == 1)),
                Err((_, Error::BadVersion | Error::NotEmpty | Error::NoAuth)) => missed.extend(branch.missed(false)),
                Err((_, cause)) => return Err(cause),
            }
        }
        Ok(())
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Unchanged,
    Changed,
    Gone,
}

fn state_of(deletes: &[Write], stats: &[Option<Stat>]) -> State {
    let is_same = |(delete, stat): (&Write, &Option<Stat>)| match (delete, stat) {
        (Write::Delete { version, czxid, .. }, Some(stat)) => stat.version == *version && *czxid == Some(convert::stat(stat).czxid),
        _ => false,
    };
    let descendants: usize = stats.iter().flatten().map(|stat| stat.num_children.unsigned_abs() as usize).sum();
    if matches!(stats.last(), Some(None)) {
        State::Gone
    } else if descendants + 1 == deletes.len() && deletes.iter().zip(stats).all(is_same) {
        State::Unchanged
    } else {
        State::Changed
    }
}

/// Groups branches into transactions. A branch that is too large for one transaction gets its own group.
fn group_branches(deletes: &[Write], fits: impl Fn(usize, usize) -> bool) -> Vec<Vec<Branch<'_>>> {
    let child_depth = deletes.last().map(|child| child.path().depth());
    let mut groups: Vec<Vec<Branch<'_>>> = Vec::new();
    let (mut first_index, mut writes, mut bytes) = (0, 0, 0);
    for deletes in deletes.split_inclusive(|delete| Some(delete.path().depth()) == child_depth) {
        let branch = Branch { first_index, deletes };
        first_index += deletes.len();
        writes += deletes.len();
        bytes += branch.bytes();
        match groups.last_mut() {
            Some(group) if fits(writes, bytes) => group.push(branch),
            _ => {
                groups.push(vec![branch]);
                writes = deletes.len();
                bytes = branch.bytes();
            }
        }
    }
    groups
}
