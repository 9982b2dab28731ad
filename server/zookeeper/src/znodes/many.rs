//! Batches reads into multi-read requests, which cost a server a twentieth as much as individual reads.

use std::time::Duration;

use futures::{
    FutureExt, TryFutureExt,
    future::{OptionFuture, join_all, ready, try_join_all},
};
use menagerie_model::znode::{Stat, ZnodePath};
use tokio::time::timeout;
use zookeeper_client::{Error, MultiReadResult};

use super::{ReadError, convert, meaning};
use crate::{
    name_list::{NameList, NameRange},
    relay,
    relay::DataBudget,
    session::Session,
};

const LIMIT: Duration = Duration::from_secs(15);
/// The limit for all paths in one request. A server closes the connection above 1 MiB.
const REQUEST: usize = 512 << 10;
/// The number of znodes per request if their sizes are unknown.
const UNSIZED: usize = 32;

/// One read in a batch.
#[derive(Debug)]
pub enum Read {
    Data(ZnodePath),
    Children(ZnodePath),
}

/// The outcome of a [`Read`].
#[derive(Debug)]
pub enum Answer {
    /// `None` for null data.
    Data(Option<Vec<u8>>, Stat),
    Children(NameList),
    Denied,
    Gone,
}

/// The reply to one read in a batch.
#[derive(Debug)]
pub enum Reply {
    Answer(Answer),
    /// The data didn't fit into the reply, and must be read again.
    Omitted(Stat),
    /// The child names didn't fit into the reply, and must be listed again.
    OmittedNames,
}

impl Reply {
    /// Returns the size of the znode's data, if this is the reply to a data read.
    pub const fn data_bytes(&self) -> Option<usize> {
        match self {
            Self::Answer(Answer::Data(_, stat)) | Self::Omitted(stat) => Some(stat.data_length.unsigned_abs() as usize),
            Self::Answer(_) | Self::OmittedNames => None,
        }
    }
}

impl Read {
    pub const fn path(&self) -> &ZnodePath {
        let (Self::Data(path) | Self::Children(path)) = self;
        path
    }
}

impl Session {
    /// Reads each znode, and maps its index and outcome with `map`. The data isn't retained.
    pub async fn look_at<T>(
        &self,
        paths: &[ZnodePath],
        mut look: impl FnMut(usize, Answer) -> Result<T, ReadError>,
    ) -> Result<Vec<T>, ReadError> {
        let mut seen = Vec::with_capacity(paths.len());
        for paths in paths.chunks(UNSIZED) {
            let reads: Vec<Read> = paths.iter().cloned().map(Read::Data).collect();
            for (path, reply) in paths.iter().zip(self.read_many(&reads, UNSIZED).await?) {
                let answer = match reply {
                    Reply::Answer(answer) => answer,
                    Reply::Omitted(_) | Reply::OmittedNames => self.read_alone(path).await?,
                };
                seen.push(look(seen.len(), answer)?);
            }
        }
        Ok(seen)
    }

    async fn read_alone(&self, path: &ZnodePath) -> Result<Answer, ReadError> {
        match self.read_many(&[Read::Data(path.clone())], 1).await?.pop() {
            Some(Reply::Answer(answer)) => Ok(answer),
            _ => Err(meaning(Error::RuntimeInconsistent)),
        }
    }

    /// Lists a parent that may have more children than fit into memory.
    pub(super) async fn read_names(&self, parent: &ZnodePath, range: NameRange) -> Result<Reply, ReadError> {
        let answer = match self.names(parent, range).await {
            Ok(names) => Answer::Children(names),
            Err(ReadError::NoAuth) => Answer::Denied,
            Err(ReadError::NoNode) => Answer::Gone,
            Err(error) => return Err(error),
        };
        Ok(Reply::Answer(answer))
    }

    /// Sends the reads as concurrent requests of up to `batch_size` reads each. Returns the replies in the order of `reads`.
    pub(super) async fn read_many(&self, reads: &[Read], each: usize) -> Result<Vec<Reply>, ReadError> {
        let longest = reads.iter().map(|read| read.path().as_str().len()).max().unwrap_or(1);
        let requests: Vec<_> = reads.chunks(each.min(REQUEST / longest).max(1)).map(|reads| self.request(reads)).collect();
        let results = timeout(LIMIT, try_join_all(requests)).await.map_err(|_| ReadError::Lost(None))?.map_err(meaning)?;
        let answers: Vec<Reply> = results.into_iter().flatten().map(reply).collect::<Result<_, _>>()?;
        if answers.len() == reads.len() { Ok(answers) } else { Err(meaning(Error::RuntimeInconsistent)) }
    }

    async fn request(&self, reads: &[Read]) -> Result<Vec<MultiReadResult>, Error> {
        // The relay streams a plain reply, but buffers a large multi-read.
        if !self.reads_many || reads.len() == 1 {
            return Ok(self.one_by_one(reads).await);
        }
        let mut reader = self.client.new_multi_reader();
        for read in reads {
            match read {
                Read::Data(path) => reader.add_get_data(path.as_str())?,
                Read::Children(path) => reader.add_get_children(path.as_str())?,
            }
        }
        match reader.commit().await {
            // From 3.8.8 and 3.9.7 on, a server refuses more than `multiRead.maxResponseBytes` or `multiRead.maxOps`.
            Err(Error::BadArguments(_)) => Ok(self.one_by_one(reads).await),
            results => results,
        }
    }

    /// Sends each read as its own request. Before 3.6, a server closes a session that sends a multi-read.
    async fn one_by_one(&self, reads: &[Read]) -> Vec<MultiReadResult> {
        let mut asked = Vec::with_capacity(reads.len());
        for (read, omitted) in reads.iter().zip(self.stats_beyond_budget(reads).await) {
            asked.push(match (read, omitted) {
                (_, Some(stat)) => ready(Ok(MultiReadResult::Data { data: Vec::new(), stat })).boxed(),
                (Read::Data(path), None) => {
                    self.client.get_data(path.as_str()).map_ok(|(data, stat)| MultiReadResult::Data { data, stat }).boxed()
                }
                (Read::Children(path), None) => {
                    self.client.list_children(path.as_str()).map_ok(|children| MultiReadResult::Children { children }).boxed()
                }
            });
        }
        join_all(asked).await.into_iter().map(|result| result.unwrap_or_else(|err| MultiReadResult::Error { err })).collect()
    }

    /// Returns the stat for each read whose data the relay would leave out of a multi-read.
    async fn stats_beyond_budget(&self, reads: &[Read]) -> Vec<Option<zookeeper_client::Stat>> {
        let needs_stat = |read: &Read| reads.len() > 1 && matches!(read, Read::Data(_));
        let asked = reads.iter().map(|read| OptionFuture::from(needs_stat(read).then(|| self.client.check_stat(read.path().as_str()))));
        let stats = join_all(asked.collect::<Vec<_>>()).await;
        let mut budget = DataBudget::default();
        stats.into_iter().map(|stat| stat?.ok()?.filter(|stat| !budget.admits(stat.data_length))).collect()
    }
}

fn reply(result: MultiReadResult) -> Result<Reply, ReadError> {
    let answer = match result {
        MultiReadResult::Data { data, stat } if relay::is_omitted(&data, &stat) => return Ok(Reply::Omitted(convert::stat(&stat))),
        MultiReadResult::Data { data, stat } => Answer::Data(relay::from_wire(data, &stat), convert::stat(&stat)),
        MultiReadResult::Children { children } if relay::has_omitted_names(&children) => return Ok(Reply::OmittedNames),
        MultiReadResult::Children { children } => Answer::Children(NameList::from_iter(children)),
        MultiReadResult::Error { err: Error::NoAuth } => Answer::Denied,
        MultiReadResult::Error { err: Error::NoNode } => Answer::Gone,
        MultiReadResult::Error { err } => return Err(meaning(err)),
        _ => return Err(meaning(Error::RuntimeInconsistent)),
    };
    Ok(Reply::Answer(answer))
}
