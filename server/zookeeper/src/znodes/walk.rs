//! Walks a subtree in pre-order, with children sorted by name. A walk can resume after any path, so
//! paging needs no state between pages.
//!
//! Reads are sent in rounds, several of which are in flight at once, so that the server never waits
//! for the walk.
//!
//! # Invariants
//!
//! - A walk's memory doesn't grow with the number of znodes, except for the names of one parent's
//!   children.

mod frontier;

use std::{collections::VecDeque, time::Duration, vec};

use menagerie_model::znodes::{Stat, ZnodePath};
use tokio::time::Instant;
use tokio_util::task::AbortOnDropHandle;

use self::frontier::{Frontier, Request, Round};
use super::{
    ReadError,
    multi_read::{Read, ReadOutcome, Reply},
};
use crate::{
    name_list::{NameList, NameRange},
    session::Session,
};

/// The number of rounds in flight, and of requests per round. A busy ensemble gets one round of one
/// request.
const MAX_ROUNDS: usize = 3;
const REQUESTS_PER_ROUND: usize = 3;
/// After this time the rounds in flight are drained, so that the ensemble's latency is measured
/// without the walk's own requests queued ahead.
const LATENCY_CHECK_INTERVAL: Duration = Duration::from_millis(100);
/// The number of reads per request. It starts small, because the znode sizes are unknown.
const MIN_BATCH_SIZE: usize = 2;
const INITIAL_BATCH_SIZE: usize = 8;
const MAX_BATCH_SIZE: usize = 200;
/// The target amount of data per reply. The relay omits data beyond twice this size.
const TARGET_REPLY_BYTES: usize = 512 << 10;
/// The number of names that a resumed walk asks for in one request. An ancestor with more is listed
/// by itself.
const MAX_ANCESTOR_NAMES: usize = 5_000;

/// A znode that a walk has read.
#[derive(Clone, Debug)]
pub struct WalkEntry {
    pub path: ZnodePath,
    pub stat: Stat,
    /// `None` for null data.
    pub data: Option<Vec<u8>>,
}

impl WalkEntry {
    /// Returns the data, or an empty slice if it is null.
    pub fn bytes(&self) -> &[u8] {
        self.data.as_deref().unwrap_or_default()
    }
}

/// The next step of a walk.
#[derive(Debug)]
pub enum Step {
    Found(WalkEntry),
    /// A znode whose ACL denies access. Its subtree is skipped.
    Denied(ZnodePath),
}

impl Step {
    pub const fn path(&self) -> &ZnodePath {
        let (Self::Found(WalkEntry { path, .. }) | Self::Denied(path)) = self;
        path
    }
}

/// A walk in progress. Znodes that are deleted during the walk are skipped.
pub struct Walk {
    ready: vec::IntoIter<Step>,
    /// `None` after a round has failed or was cancelled. Only a new walk can continue then.
    rounds: Option<Rounds>,
    /// Whether the walk has paused because the ensemble was busy.
    pub was_throttled: bool,
    /// The topmost znode, at or above the resume path, whose ACL hides its remaining children. No
    /// step is yielded for it.
    pub denied_ancestor: Option<ZnodePath>,
}

type RoundResult = Result<(Round, Vec<Reply>), ReadError>;

struct Rounds {
    frontier: Frontier,
    in_flight: VecDeque<AbortOnDropHandle<RoundResult>>,
    /// The number of reads per request in the next round.
    batch_size: usize,
    /// The time of the next latency check. `None` while the ensemble is busy.
    next_check: Option<Instant>,
}

impl Walk {
    /// Starts a walk at `root`.
    pub fn new(root: &ZnodePath) -> Self {
        Self::from_frontier(Frontier::new(root))
    }

    /// Resumes after `last`, where the previous page ended, or starts at `root` if there is none.
    pub async fn resume(
        session: &Session,
        root: &ZnodePath,
        last: Option<&ZnodePath>,
    ) -> Result<Self, ReadError> {
        match last {
            Some(last) => Self::after(session, root, last).await,
            None => Ok(Self::new(root)),
        }
    }

    /// Resumes after `last`, which must be at or below `root`.
    pub async fn after(
        session: &Session,
        root: &ZnodePath,
        last: &ZnodePath,
    ) -> Result<Self, ReadError> {
        let mut frontier = Frontier::default();
        let mut denied_ancestor = None;
        if !root.contains(last) {
            return Ok(Self::from_frontier(frontier));
        }
        // The child that the walk has visited at each level. It has visited none of `last`.
        let below_root = last.as_str()[root.as_str().len()..].split('/');
        let visited: Vec<&str> = below_root.filter(|name| !name.is_empty()).chain([""]).collect();
        let mut next = root.clone();
        // The paths of all ancestors at once would grow with the square of the depth.
        'levels: for visited in visited.chunks(MAX_BATCH_SIZE) {
            let mut ancestors = Vec::new();
            for name in visited {
                ancestors.push(next.clone());
                if !name.is_empty() {
                    next = next.child(name);
                }
            }
            let stats = session.stats_in_bulk(&ancestors).await?;
            let child_counts: Vec<usize> = stats
                .into_iter()
                .map(|stat| stat.ok().map_or(0, |stat| stat.num_children.unsigned_abs() as usize))
                .collect();
            let mut listed = vec::IntoIter::<Reply>::default();
            for (level, path) in ancestors.iter().enumerate() {
                if listed.len() == 0 {
                    let end = level + count_listed_together(&child_counts[level..]);
                    listed = list_together(session, &ancestors[level..end]).await?.into_iter();
                }
                let reply = match listed.next() {
                    Some(reply @ Reply::Complete(_)) => keep_names_after(reply, visited[level]),
                    _ => session.read_names(path, NameRange::after(visited[level])).await?,
                };
                match reply {
                    Reply::Complete(ReadOutcome::Children(names)) => {
                        frontier.push_front(path.clone(), names);
                        frontier.drop_distant_names();
                    }
                    Reply::Complete(ReadOutcome::Denied) => {
                        denied_ancestor.get_or_insert_with(|| path.clone());
                    }
                    _ => break 'levels,
                }
            }
        }
        Ok(Self { denied_ancestor, ..Self::from_frontier(frontier) })
    }

    /// Walks the children of `parent` whose names sort after `name`, with their descendants. An
    /// empty name gives all children.
    pub async fn children_after(
        session: &Session,
        parent: &ZnodePath,
        name: &str,
    ) -> Result<Self, ReadError> {
        let mut frontier = Frontier::default();
        frontier.push_front(parent.clone(), session.names(parent, NameRange::after(name)).await?);
        Ok(Self::from_frontier(frontier))
    }

    fn from_frontier(frontier: Frontier) -> Self {
        let rounds = Some(Rounds {
            frontier,
            in_flight: VecDeque::new(),
            batch_size: INITIAL_BATCH_SIZE,
            next_check: None,
        });
        Self {
            ready: vec::IntoIter::default(),
            rounds,
            was_throttled: false,
            denied_ancestor: None,
        }
    }

    /// Returns the next step, or `None` at the end.
    pub async fn next(&mut self, session: &Session) -> Result<Option<Step>, ReadError> {
        self.read_ahead(session).await?;
        Ok(self.ready.next())
    }

    /// Waits until the next step is known. By then, the children of every znode that the walk has
    /// returned have been listed.
    pub async fn read_ahead(&mut self, session: &Session) -> Result<(), ReadError> {
        while self.ready.len() == 0
            && self.rounds.as_ref().is_none_or(|rounds| !rounds.frontier.is_empty())
        {
            let mut rounds = self.rounds.take().ok_or(ReadError::NoResponse(None))?;
            self.ready = rounds.next(session).await?.into_iter();
            self.was_throttled |= rounds.next_check.is_none();
            self.rounds = Some(rounds);
        }
        Ok(())
    }
}

/// Returns how many of the first parents one request lists, given their numbers of children. That
/// is at least one.
fn count_listed_together(child_counts: &[usize]) -> usize {
    let mut names = 0;
    let fitting = child_counts.iter().take(MAX_BATCH_SIZE).take_while(|children| {
        names += **children;
        names <= MAX_ANCESTOR_NAMES
    });
    fitting.count().max(1)
}

/// Lists the children of several parents. Returns nothing for a single one, whose list may be too
/// long to hold.
async fn list_together(session: &Session, parents: &[ZnodePath]) -> Result<Vec<Reply>, ReadError> {
    if parents.len() == 1 {
        return Ok(Vec::new());
    }
    let reads: Vec<Read> = parents.iter().cloned().map(Read::Children).collect();
    session.read_many(&reads, MAX_BATCH_SIZE).await
}

fn keep_names_after(reply: Reply, visited: &str) -> Reply {
    let Reply::Complete(ReadOutcome::Children(names)) = &reply else { return reply };
    let rest: NameList = names.iter().filter(|name| *name > visited).collect();
    Reply::Complete(ReadOutcome::Children(rest))
}

impl Rounds {
    /// Waits for the oldest round, and returns the steps that are then ready.
    async fn next(&mut self, session: &Session) -> Result<Vec<Step>, ReadError> {
        if self.in_flight.is_empty() {
            let is_busy = session.pause_if_busy().await?;
            self.next_check = (!is_busy).then(|| Instant::now() + LATENCY_CHECK_INTERVAL);
            if is_busy {
                self.send(session, 1, 1)
            } else {
                self.send(session, MAX_ROUNDS, REQUESTS_PER_ROUND)
            }
        }
        if let Some(oldest) = self.in_flight.pop_front() {
            let (round, replies) = oldest.await.map_err(|_| ReadError::NoResponse(None))??;
            self.adapt_batch_size(&replies);
            self.frontier.finish_round(round, replies);
        }
        let ready = self.frontier.take_ready();
        if self.next_check.is_some_and(|until| Instant::now() < until) {
            self.send(session, MAX_ROUNDS, REQUESTS_PER_ROUND);
        }
        Ok(ready)
    }

    fn send(&mut self, session: &Session, rounds: usize, requests: usize) {
        while self.in_flight.len() < rounds {
            let round = self.frontier.start_round(self.batch_size * requests);
            let batch_size = self.batch_size;
            let session = session.clone();
            if round.is_empty() {
                return;
            }
            let read = async move {
                let turn = session.walk_rounds.acquire().await;
                let _turn = turn.map_err(|_| ReadError::NoResponse(None))?;
                let replies = match &round.request {
                    Request::Names(parent, range) => {
                        vec![session.read_names(parent, range.clone()).await?]
                    }
                    Request::Reads(reads) => session.read_many(reads, batch_size).await?,
                };
                Ok((round, replies))
            };
            self.in_flight.push_back(AbortOnDropHandle::new(tokio::spawn(read)));
        }
    }

    /// Adapts the batch size to the size of the znodes.
    fn adapt_batch_size(&mut self, replies: &[Reply]) {
        let sizes = replies.iter().filter_map(Reply::data_bytes);
        let (znodes, bytes) =
            sizes.fold((0, 1), |(znodes, bytes), size| (znodes + 1, bytes + size));
        // A few small znodes say little about the many below them.
        let max_size = self.batch_size.max(znodes).min(MAX_BATCH_SIZE);
        if znodes > 0 {
            self.batch_size = (TARGET_REPLY_BYTES * znodes / bytes).clamp(MIN_BATCH_SIZE, max_size);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn narrow_ancestors_share_a_request_and_wide_ones_do_not() {
        assert_eq!(count_listed_together(&[2; 2_000]), MAX_BATCH_SIZE);
        assert_eq!(count_listed_together(&[3, 3, 1_000_000, 3]), 2);
        assert_eq!(count_listed_together(&[1_000_000, 3]), 1);
    }
}
