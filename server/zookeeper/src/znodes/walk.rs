//! Walks a subtree in pre-order, with children sorted by name. A walk can resume after any path, so paging needs no state between pages.
//!
//! Reads are sent in rounds, several of which are in flight at once, so that the server never waits for the walk.

mod frontier;

use std::{collections::VecDeque, time::Duration, vec};

use menagerie_model::znode::{Stat, ZnodePath};
use tokio::time::Instant;
use tokio_util::task::AbortOnDropHandle;

use self::frontier::{Frontier, Request, Round};
use super::{ReadError, many::Reply};
use crate::{name_list::NameRange, session::Session};

/// The number of rounds in flight, and of requests per round. A busy ensemble gets one round of one request.
const ROUNDS: usize = 3;
const REQUESTS: usize = 3;
/// After this time the rounds in flight are drained, so that the ensemble's latency is measured without the walk's own requests queued
/// ahead.
const UNCHECKED: Duration = Duration::from_millis(100);
/// The number of reads per request. It starts small, because the znode sizes are unknown.
const FEWEST: usize = 2;
const FIRST: usize = 8;
const MOST: usize = 200;
/// The target amount of data per reply. The relay omits data beyond twice this size.
const ANSWER: usize = 512 << 10;

/// A znode that a walk has read.
#[derive(Clone, Debug)]
pub struct Found {
    pub path: ZnodePath,
    pub stat: Stat,
    /// `None` for null data.
    pub data: Option<Vec<u8>>,
}

impl Found {
    /// Returns the data, null as empty.
    pub fn bytes(&self) -> &[u8] {
        self.data.as_deref().unwrap_or_default()
    }
}

/// The next step of a walk.
#[derive(Debug)]
pub enum Step {
    Found(Found),
    /// A znode whose ACL denies access. Its subtree is skipped.
    Denied(ZnodePath),
}

impl Step {
    pub const fn path(&self) -> &ZnodePath {
        let (Self::Found(Found { path, .. }) | Self::Denied(path)) = self;
        path
    }
}

/// A walk in progress. Znodes that are deleted during the walk are skipped.
pub struct Walk {
    ready: vec::IntoIter<Step>,
    /// `None` after a round has failed or was cancelled. Only a new walk can continue then.
    rest: Option<Rounds>,
    /// Whether the walk has paused because the ensemble was busy.
    pub slowed: bool,
    /// The topmost znode, at or above the resume path, whose ACL hides its remaining children. No step is yielded for it.
    pub denied_ancestor: Option<ZnodePath>,
}

type Answered = Result<(Round, Vec<Reply>), ReadError>;

struct Rounds {
    frontier: Frontier,
    under_way: VecDeque<AbortOnDropHandle<Answered>>,
    /// The number of reads per request in the next round.
    each: usize,
    /// The time of the next latency check. `None` while the ensemble is busy.
    calm_until: Option<Instant>,
}

impl Walk {
    /// Starts a walk at `root`.
    pub fn from(root: &ZnodePath) -> Self {
        Self::of(Frontier::at(root))
    }

    /// Resumes after `last`, where the previous page ended, or starts at `root` if there is none.
    pub async fn resume(session: &Session, root: &ZnodePath, last: Option<&ZnodePath>) -> Result<Self, ReadError> {
        match last {
            Some(last) => Self::after(session, root, last).await,
            None => Ok(Self::from(root)),
        }
    }

    /// Resumes after `last`, which must be at or below `root`.
    pub async fn after(session: &Session, root: &ZnodePath, last: &ZnodePath) -> Result<Self, ReadError> {
        let mut frontier = Frontier::default();
        let mut denied_ancestor = None;
        let ancestry = last.ancestry();
        for (path, next) in ancestry.iter().zip(ancestry.iter().skip(1).map(Some).chain([None])).filter(|(path, _)| root.holds(path)) {
            match session.names(path, next.map_or_else(NameRange::default, |next| NameRange::after(next.name()))).await {
                Ok(names) => {
                    frontier.put_first(path.clone(), names);
                    frontier.drop_distant_names();
                }
                Err(ReadError::NoAuth) if denied_ancestor.is_none() => denied_ancestor = Some(path.clone()),
                Err(ReadError::NoAuth) => {}
                Err(ReadError::NoNode) => break,
                Err(error) => return Err(error),
            }
        }
        Ok(Self { denied_ancestor, ..Self::of(frontier) })
    }

    fn of(frontier: Frontier) -> Self {
        let rest = Some(Rounds { frontier, under_way: VecDeque::new(), each: FIRST, calm_until: None });
        Self { ready: vec::IntoIter::default(), rest, slowed: false, denied_ancestor: None }
    }

    /// Returns the next step, or `None` at the end.
    pub async fn next(&mut self, session: &Session) -> Result<Option<Step>, ReadError> {
        while self.ready.len() == 0 && self.rest.as_ref().is_none_or(|rounds| !rounds.frontier.is_empty()) {
            let mut rounds = self.rest.take().ok_or(ReadError::Lost(None))?;
            self.ready = rounds.next(session).await?.into_iter();
            self.slowed |= rounds.calm_until.is_none();
            self.rest = Some(rounds);
        }
        Ok(self.ready.next())
    }
}

impl Rounds {
    /// Waits for the oldest round, and returns the steps that are then ready.
    async fn next(&mut self, session: &Session) -> Result<Vec<Step>, ReadError> {
        if self.under_way.is_empty() {
            let is_busy = session.give_way().await?;
            self.calm_until = (!is_busy).then(|| Instant::now() + UNCHECKED);
            if is_busy { self.send(session, 1, 1) } else { self.send(session, ROUNDS, REQUESTS) }
        }
        if let Some(oldest) = self.under_way.pop_front() {
            let (round, answers) = oldest.await.map_err(|_| ReadError::Lost(None))??;
            self.fit(&answers);
            self.frontier.end(round, answers);
        }
        let ready = self.frontier.take_ready();
        if self.calm_until.is_some_and(|until| Instant::now() < until) {
            self.send(session, ROUNDS, REQUESTS);
        }
        Ok(ready)
    }

    fn send(&mut self, session: &Session, rounds: usize, requests: usize) {
        while self.under_way.len() < rounds {
            let (round, each, session) = (self.frontier.begin(self.each * requests), self.each, session.clone());
            if round.is_empty() {
                return;
            }
            let read = async move {
                let replies = match &round.request {
                    Request::Names(parent, range) => vec![session.read_names(parent, range.clone()).await?],
                    Request::Reads(reads) => session.read_many(reads, each).await?,
                };
                Ok((round, replies))
            };
            self.under_way.push_back(AbortOnDropHandle::new(tokio::spawn(read)));
        }
    }

    /// Adapts the batch size to the size of the znodes.
    fn fit(&mut self, answers: &[Reply]) {
        let sizes = answers.iter().filter_map(Reply::data_bytes);
        let (znodes, bytes) = sizes.fold((0, 1), |(znodes, bytes), size| (znodes + 1, bytes + size));
        // A few small znodes say little about the many below them.
        let trusted = self.each.max(znodes).min(MOST);
        if znodes > 0 {
            self.each = (ANSWER * znodes / bytes).clamp(FEWEST, trusted);
        }
    }
}
