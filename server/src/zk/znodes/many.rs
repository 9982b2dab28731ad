//! Many reads in one request, which costs a server a twentieth of single ones.

use std::time::Duration;

use app::model::znode::{Stat, ZnodePath};
use futures::{
    FutureExt, TryFutureExt,
    future::{join_all, try_join_all},
};
use tokio::time::timeout;
use zookeeper_client::{Error, MultiReadResult};

use super::{ReadError, convert, meaning};
use crate::zk::{relay, session::Session};

/// The time for one answer.
const LIMIT: Duration = Duration::from_secs(15);
/// Bytes of paths in one request: a server hangs up on more than 1 MiB.
const REQUEST: usize = 512 << 10;
/// Znodes of unknown size in one request.
const UNSIZED: usize = 32;

/// One read.
#[derive(Debug)]
pub enum Read {
    Data(ZnodePath),
    Children(ZnodePath),
}

/// What came of it.
#[derive(Debug)]
pub enum Answer {
    /// `None` for null data.
    Data(Option<Vec<u8>>, Stat),
    Children(Vec<String>),
    Denied,
    Gone,
}

impl Read {
    pub const fn path(&self) -> &ZnodePath {
        let (Self::Data(path) | Self::Children(path)) = self;
        path
    }
}

impl Session {
    /// Reads each znode, and returns what `look` makes of its index and the answer. The data is not kept.
    pub async fn look_at<T>(
        &self,
        paths: &[ZnodePath],
        mut look: impl FnMut(usize, Answer) -> Result<T, ReadError>,
    ) -> Result<Vec<T>, ReadError> {
        let mut seen = Vec::with_capacity(paths.len());
        for paths in paths.chunks(UNSIZED) {
            let reads: Vec<Read> = paths.iter().cloned().map(Read::Data).collect();
            for answer in self.read_many(&reads, UNSIZED).await? {
                seen.push(look(seen.len(), answer)?);
            }
        }
        Ok(seen)
    }

    /// Sends reads, so many in a request and all requests at once. The answers are in their order.
    pub(super) async fn read_many(&self, reads: &[Read], each: usize) -> Result<Vec<Answer>, ReadError> {
        let longest = reads.iter().map(|read| read.path().as_str().len()).max().unwrap_or(1);
        let requests: Vec<_> = reads.chunks(each.min(REQUEST / longest).max(1)).map(|reads| self.request(reads)).collect();
        let results = timeout(LIMIT, try_join_all(requests)).await.map_err(|_| ReadError::Lost(None))?.map_err(meaning)?;
        let answers: Vec<Answer> = results.into_iter().flatten().map(answer).collect::<Result<_, _>>()?;
        if answers.len() == reads.len() { Ok(answers) } else { Err(meaning(Error::RuntimeInconsistent)) }
    }

    async fn request(&self, reads: &[Read]) -> Result<Vec<MultiReadResult>, Error> {
        if !self.reads_many {
            return Ok(self.one_by_one(reads).await);
        }
        let mut reader = self.client.new_multi_reader();
        for read in reads {
            match read {
                Read::Data(path) => reader.add_get_data(path.as_str())?,
                Read::Children(path) => reader.add_get_children(path.as_str())?,
            }
        }
        reader.commit().await
    }

    /// Before 3.6 a server closes the session of who asks for many at once.
    async fn one_by_one(&self, reads: &[Read]) -> Vec<MultiReadResult> {
        let mut asked = Vec::with_capacity(reads.len());
        for read in reads {
            asked.push(match read {
                Read::Data(path) => {
                    self.client.get_data(path.as_str()).map_ok(|(data, stat)| MultiReadResult::Data { data, stat }).left_future()
                }
                Read::Children(path) => {
                    self.client.list_children(path.as_str()).map_ok(|children| MultiReadResult::Children { children }).right_future()
                }
            });
        }
        join_all(asked).await.into_iter().map(|result| result.unwrap_or_else(|err| MultiReadResult::Error { err })).collect()
    }
}

fn answer(result: MultiReadResult) -> Result<Answer, ReadError> {
    match result {
        MultiReadResult::Data { data, stat } => Ok(Answer::Data(relay::from_wire(data, &stat), convert::stat(&stat))),
        MultiReadResult::Children { children } => Ok(Answer::Children(children)),
        MultiReadResult::Error { err: Error::NoAuth } => Ok(Answer::Denied),
        MultiReadResult::Error { err: Error::NoNode } => Ok(Answer::Gone),
        MultiReadResult::Error { err } => Err(meaning(err)),
        _ => Err(meaning(Error::RuntimeInconsistent)),
    }
}
