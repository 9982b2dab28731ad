//! Deletes many znodes while clients, such as a queue's consumers, are changing them.

use futures::future::join_all;
use menagerie_model::znodes::ZnodePath;
use tokio::time::timeout;
use zookeeper_client::Error;

use super::{
    MAX_TRANSACTION_BYTES, MAX_TRANSACTION_WRITES, PER_TRANSACTION_BYTES, PER_WRITE_BYTES,
    ReadError, WRITE_TIMEOUT, Write, WriteError, write_transaction,
};
use crate::session::Session;
use crate::znodes::StatResult;

/// A delete that wasn't applied.
#[derive(Clone, Copy, Debug)]
pub struct SkippedDelete {
    /// The index in the list of deletes.
    pub index: usize,
    /// Whether another client deleted the znode. Otherwise its branch has changed, and is left in
    /// place.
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

    fn skipped(self, is_gone: bool) -> impl Iterator<Item = SkippedDelete> {
        (self.first_index..self.first_index + self.deletes.len())
            .map(move |index| SkippedDelete { index, is_gone })
    }
}

impl Session {
    /// Deletes children of one parent, each after its descendants. A branch that has changed since
    /// it was read is left intact, and added to `skipped`. Gives way to the ensemble's own clients
    /// between transactions.
    pub async fn delete_unchanged(
        &self,
        deletes: &[Write],
        skipped: &mut Vec<SkippedDelete>,
    ) -> Result<(), WriteError> {
        let max_bytes =
            self.request_limit.accepted_bytes().min(MAX_TRANSACTION_BYTES) - PER_TRANSACTION_BYTES;
        let fits =
            |writes: usize, bytes: usize| writes <= MAX_TRANSACTION_WRITES && bytes <= max_bytes;
        for group in group_branches(deletes, fits) {
            let Branch { first_index: done, deletes: first } = group[0];
            let to_error = |sent: usize, cause: Error| WriteError {
                path: first[0].path().clone(),
                done,
                sent,
                cause,
            };
            if done > 0 {
                self.pause_if_busy().await.map_err(|_| to_error(0, Error::ConnectionLoss))?;
            }
            let mut unchanged = Vec::new();
            let states = timeout(WRITE_TIMEOUT, self.compare_branches(&group))
                .await
                .unwrap_or(Err(Error::Timeout));
            for (branch, state) in group.iter().zip(states.map_err(|cause| to_error(0, cause))?) {
                match state {
                    BranchState::Unchanged => unchanged.push(*branch),
                    BranchState::Changed | BranchState::Gone => {
                        skipped.extend(branch.skipped(state == BranchState::Gone))
                    }
                }
            }
            match unchanged[..] {
                [] => {}
                [large] if !fits(large.deletes.len(), large.bytes()) => {
                    let result = self.write(large.deletes, &mut Vec::new()).await;
                    result.map_err(|error| WriteError { done: done + error.done, ..error })?;
                }
                _ => {
                    let deleted = timeout(WRITE_TIMEOUT, self.delete_branches(&unchanged, skipped))
                        .await
                        .unwrap_or(Err(Error::Timeout));
                    deleted.map_err(|cause| {
                        to_error(group.iter().map(|branch| branch.deletes.len()).sum(), cause)
                    })?;
                }
            }
        }
        Ok(())
    }

    async fn compare_branches(&self, branches: &[Branch<'_>]) -> Result<Vec<BranchState>, Error> {
        self.client.sync("/").await?;
        let deletes = branches.iter().flat_map(|branch| branch.deletes);
        let paths: Vec<ZnodePath> = deletes.map(|delete| delete.path().clone()).collect();
        let stats = self.stats_in_bulk(&paths).await.map_err(|error| match error {
            ReadError::NoResponse(Some(cause)) | ReadError::Other(cause) => cause,
            _ => Error::Timeout,
        })?;
        let mut rest = stats.as_slice();
        let mut states = Vec::new();
        for branch in branches {
            let branch_stats;
            (branch_stats, rest) = rest.split_at(branch.deletes.len());
            states.push(branch_state(branch.deletes, branch_stats));
        }
        Ok(states)
    }

    /// Tries one transaction for all branches, then one per branch. The former is cheapest, but
    /// would never succeed against a busy consumer.
    async fn delete_branches(
        &self,
        branches: &[Branch<'_>],
        skipped: &mut Vec<SkippedDelete>,
    ) -> Result<(), Error> {
        let all_deletes: Vec<Write> =
            branches.iter().flat_map(|branch| branch.deletes).cloned().collect();
        match write_transaction(&self.client, &all_deletes).await {
            Err((_, Error::NoNode | Error::BadVersion | Error::NotEmpty)) => {}
            result => return result.map(drop).map_err(|(_, cause)| cause),
        }
        let requests: Vec<_> =
            branches.iter().map(|branch| write_transaction(&self.client, branch.deletes)).collect();
        for (branch, result) in branches.iter().zip(join_all(requests).await) {
            match result {
                Ok(_) => {}
                Err((_, Error::NoNode)) => {
                    skipped.extend(branch.skipped(branch.deletes.len() == 1))
                }
                Err((_, Error::BadVersion | Error::NotEmpty | Error::NoAuth)) => {
                    skipped.extend(branch.skipped(false))
                }
                Err((_, cause)) => return Err(cause),
            }
        }
        Ok(())
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum BranchState {
    Unchanged,
    Changed,
    Gone,
}

fn branch_state(deletes: &[Write], stats: &[StatResult]) -> BranchState {
    let mut descendants = 0;
    let mut is_same = true;
    for (delete, stat) in deletes.iter().zip(stats) {
        if let (Write::Delete { version, czxid, .. }, StatResult::Stat(stat)) = (delete, stat) {
            descendants += stat.num_children.unsigned_abs() as usize;
            is_same &= stat.version == *version && *czxid == Some(stat.czxid);
        } else {
            is_same = false;
        }
    }
    if stats.last() == Some(&StatResult::NotFound) {
        BranchState::Gone
    } else if is_same && descendants + 1 == deletes.len() {
        BranchState::Unchanged
    } else {
        BranchState::Changed
    }
}

/// Groups branches into transactions. A branch that is too large for one transaction gets its own
/// group.
fn group_branches(deletes: &[Write], fits: impl Fn(usize, usize) -> bool) -> Vec<Vec<Branch<'_>>> {
    let child_depth = deletes.last().map(|child| child.path().depth());
    let mut groups: Vec<Vec<Branch<'_>>> = Vec::new();
    let mut first_index = 0;
    let mut writes = 0;
    let mut bytes = 0;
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
