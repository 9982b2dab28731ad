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
use super::{ReadError, multi_read::Reply};
use crate::{name_list::NameRange, session::Session};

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
        let ancestry = last.ancestry();
        for (path, next) in ancestry
            .iter()
            .zip(ancestry.iter().skip(1).map(Some).chain([None]))
            .filter(|(path, _)| root.contains(path))
        {
            match session
                .names(
                    path,
                    next.map_or_else(NameRange::default, |next| NameRange::after(next.name())),
                )
                .await
            {
                Ok(names) => {
                    frontier.push_front(path.clone(), names);
                    frontier.drop_distant_names();
                }
                Err(ReadError::NoAuth) if denied_ancestor.is_none() => {
                    denied_ancestor = Some(path.clone())
                }
                Err(ReadError::NoAuth) => {}
                Err(ReadError::NoNode) => break,
                Err(error) => return Err(error),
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
        while self.ready.len() == 0
            && self.rounds.as_ref().is_none_or(|rounds| !rounds.frontier.is_empty())
        {
            let mut rounds = self.rounds.take().ok_or(ReadError::NoResponse(None))?;
            self.ready = rounds.next(session).await?.into_iter();
            self.was_throttled |= rounds.next_check.is_none();
            self.rounds = Some(rounds);
        }
        Ok(self.ready.next())
    }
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
