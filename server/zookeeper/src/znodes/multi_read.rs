//! Batches reads into multi-read requests, which cost a server a twentieth as much as individual
//! reads.

use std::time::Duration;

use futures::{
    FutureExt, TryFutureExt,
    future::{OptionFuture, join_all, ready, try_join_all},
};
use menagerie_model::znodes::{Stat, ZnodePath};
use tokio::time::timeout;
use zookeeper_client::{Error, MultiReadResult};

use super::{ReadError, StatResult, convert, map_error};
use crate::{
    name_list::{NameList, NameRange},
    relay::{self, DataBudget},
    session::Session,
};

const READ_TIMEOUT: Duration = Duration::from_secs(15);
/// The limit for all paths in one request. A server closes the connection above 1 MiB.
const MAX_REQUEST_PATH_BYTES: usize = 512 << 10;
/// The number of znodes per request if their sizes are unknown.
const DEFAULT_BATCH_SIZE: usize = 32;
/// The number of znodes that a bulk read has in flight. It bounds the data that a wrong
/// guess of their size can cost.
const READS_PER_ROUND: usize = 4 * DEFAULT_BATCH_SIZE;
const MAX_SMALL_BYTES: u32 = 2_048;

/// One read in a batch.
#[derive(Debug)]
pub enum Read {
    Data(ZnodePath),
    Children(ZnodePath),
}

/// The outcome of a [`Read`].
#[derive(Debug)]
pub enum ReadOutcome {
    /// `None` for null data.
    Data(Option<Vec<u8>>, Stat),
    Children(NameList),
    Denied,
    NotFound,
}

/// The reply to one read in a batch.
#[derive(Debug)]
pub enum Reply {
    Complete(ReadOutcome),
    /// The data didn't fit into the reply, and must be read again.
    Omitted(Stat),
    /// The child names didn't fit into the reply, and must be listed again.
    OmittedNames,
}

impl Reply {
    /// Returns the size of the znode's data, if this is the reply to a data read.
    pub const fn data_bytes(&self) -> Option<usize> {
        match self {
            Self::Complete(ReadOutcome::Data(_, stat)) | Self::Omitted(stat) => {
                Some(stat.data_length.unsigned_abs() as usize)
            }
            Self::Complete(_) | Self::OmittedNames => None,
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
    pub async fn read_each<T>(
        &self,
        paths: &[ZnodePath],
        mut map: impl FnMut(usize, ReadOutcome) -> Result<T, ReadError>,
    ) -> Result<Vec<T>, ReadError> {
        let mut results = Vec::with_capacity(paths.len());
        for paths in paths.chunks(READS_PER_ROUND) {
            let reads: Vec<Read> = paths.iter().cloned().map(Read::Data).collect();
            for (path, reply) in paths.iter().zip(self.read_many(&reads, DEFAULT_BATCH_SIZE).await?)
            {
                let outcome = match reply {
                    Reply::Complete(outcome) => outcome,
                    Reply::Omitted(_) | Reply::OmittedNames => self.read_one(path).await?,
                };
                results.push(map(results.len(), outcome)?);
            }
        }
        Ok(results)
    }

    /// Like [`Self::stats`], but faster for many small znodes.
    ///
    /// ZooKeeper can't batch stats alone, so a multi-read makes it copy the data too. One is sent
    /// only after a round of small znodes.
    pub async fn stats_in_bulk(&self, paths: &[ZnodePath]) -> Result<Vec<StatResult>, ReadError> {
        let mut stats = Vec::with_capacity(paths.len());
        let mut are_small = false;
        for paths in paths.chunks(READS_PER_ROUND) {
            let round = if are_small && self.supports_multi_read {
                self.stats_with_data(paths).await?
            } else {
                self.stats(paths).await?
            };
            are_small = round.iter().all(is_small);
            stats.extend(round);
        }
        Ok(stats)
    }

    async fn stats_with_data(&self, paths: &[ZnodePath]) -> Result<Vec<StatResult>, ReadError> {
        let reads: Vec<Read> = paths.iter().cloned().map(Read::Data).collect();
        let to_stat = |reply| match reply {
            Reply::Complete(ReadOutcome::Data(_, stat)) | Reply::Omitted(stat) => {
                StatResult::Stat(stat)
            }
            Reply::Complete(ReadOutcome::NotFound) => StatResult::NotFound,
            Reply::Complete(_) | Reply::OmittedNames => StatResult::Denied,
        };
        let stats: Vec<StatResult> =
            self.read_many(&reads, DEFAULT_BATCH_SIZE).await?.into_iter().map(to_stat).collect();
        // Older servers reveal the stat of a znode whose data they refuse.
        if stats.contains(&StatResult::Denied) { self.stats(paths).await } else { Ok(stats) }
    }

    async fn read_one(&self, path: &ZnodePath) -> Result<ReadOutcome, ReadError> {
        match self.read_many(&[Read::Data(path.clone())], 1).await?.pop() {
            Some(Reply::Complete(outcome)) => Ok(outcome),
            _ => Err(map_error(Error::RuntimeInconsistent)),
        }
    }

    /// Lists a parent that may have more children than fit into memory.
    pub(super) async fn read_names(
        &self,
        parent: &ZnodePath,
        range: NameRange,
    ) -> Result<Reply, ReadError> {
        let outcome = match self.names(parent, range).await {
            Ok(names) => ReadOutcome::Children(names),
            Err(ReadError::NoAuth) => ReadOutcome::Denied,
            Err(ReadError::NoNode) => ReadOutcome::NotFound,
            Err(error) => return Err(error),
        };
        Ok(Reply::Complete(outcome))
    }

    /// Sends the reads as concurrent requests of up to `batch_size` reads each. Returns the replies
    /// in the order of `reads`.
    pub(super) async fn read_many(
        &self,
        reads: &[Read],
        batch_size: usize,
    ) -> Result<Vec<Reply>, ReadError> {
        let max_path_len = reads.iter().map(|read| read.path().as_str().len()).max().unwrap_or(1);
        let requests: Vec<_> = reads
            .chunks(batch_size.min(MAX_REQUEST_PATH_BYTES / max_path_len).max(1))
            .map(|reads| self.send_batch(reads))
            .collect();
        let results = timeout(READ_TIMEOUT, try_join_all(requests))
            .await
            .map_err(|_| ReadError::NoResponse(None))?
            .map_err(map_error)?;
        let replies: Vec<Reply> =
            results.into_iter().flatten().map(to_reply).collect::<Result<_, _>>()?;
        if replies.len() == reads.len() {
            Ok(replies)
        } else {
            Err(map_error(Error::RuntimeInconsistent))
        }
    }

    async fn send_batch(&self, reads: &[Read]) -> Result<Vec<MultiReadResult>, Error> {
        // The relay streams a plain reply, but buffers a large multi-read.
        if !self.supports_multi_read || reads.len() == 1 {
            return Ok(self.send_individually(reads).await);
        }
        let mut reader = self.client.new_multi_reader();
        for read in reads {
            match read {
                Read::Data(path) => reader.add_get_data(path.as_str())?,
                Read::Children(path) => reader.add_get_children(path.as_str())?,
            }
        }
        match reader.commit().await {
            // From 3.8.8 and 3.9.7 on, a server refuses more than `multiRead.maxResponseBytes` or
            // `multiRead.maxOps`.
            Err(Error::BadArguments(_)) => Ok(self.send_individually(reads).await),
            results => results,
        }
    }

    /// Sends each read as its own request. Before 3.6, a server closes a session that sends a
    /// multi-read.
    async fn send_individually(&self, reads: &[Read]) -> Vec<MultiReadResult> {
        let mut requests = Vec::with_capacity(reads.len());
        for (read, omitted) in reads.iter().zip(self.stats_beyond_budget(reads).await) {
            requests.push(match (read, omitted) {
                (_, Some(stat)) => {
                    ready(Ok(MultiReadResult::Data { data: Vec::new(), stat })).boxed()
                }
                (Read::Data(path), None) => self
                    .client
                    .get_data(path.as_str())
                    .map_ok(|(data, stat)| MultiReadResult::Data { data, stat })
                    .boxed(),
                (Read::Children(path), None) => self
                    .client
                    .list_children(path.as_str())
                    .map_ok(|children| MultiReadResult::Children { children })
                    .boxed(),
            });
        }
        join_all(requests)
            .await
            .into_iter()
            .map(|result| result.unwrap_or_else(|err| MultiReadResult::Error { err }))
            .collect()
    }

    /// Returns the stat for each read whose data the relay would leave out of a multi-read.
    async fn stats_beyond_budget(&self, reads: &[Read]) -> Vec<Option<zookeeper_client::Stat>> {
        let needs_stat = |read: &Read| reads.len() > 1 && matches!(read, Read::Data(_));
        let requests = reads.iter().map(|read| {
            OptionFuture::from(
                needs_stat(read).then(|| self.client.check_stat(read.path().as_str())),
            )
        });
        let stats = join_all(requests.collect::<Vec<_>>()).await;
        let mut budget = DataBudget::default();
        stats
            .into_iter()
            .map(|stat| stat?.ok()?.filter(|stat| !budget.try_take(stat.data_length)))
            .collect()
    }
}

const fn is_small(result: &StatResult) -> bool {
    match result {
        StatResult::Stat(stat) => stat.data_length.unsigned_abs() <= MAX_SMALL_BYTES,
        StatResult::NotFound => true,
        StatResult::Denied => false,
    }
}

fn to_reply(result: MultiReadResult) -> Result<Reply, ReadError> {
    let outcome = match result {
        MultiReadResult::Data { data, stat } if relay::is_omitted(&data, &stat) => {
            return Ok(Reply::Omitted(convert::stat(&stat)));
        }
        MultiReadResult::Data { data, stat } => {
            ReadOutcome::Data(relay::from_wire(data, &stat), convert::stat(&stat))
        }
        MultiReadResult::Children { children } if relay::has_omitted_names(&children) => {
            return Ok(Reply::OmittedNames);
        }
        MultiReadResult::Children { children } => {
            ReadOutcome::Children(NameList::from_iter(children))
        }
        MultiReadResult::Error { err: Error::NoAuth } => ReadOutcome::Denied,
        MultiReadResult::Error { err: Error::NoNode } => ReadOutcome::NotFound,
        MultiReadResult::Error { err } => return Err(map_error(err)),
        _ => return Err(map_error(Error::RuntimeInconsistent)),
    };
    Ok(Reply::Complete(outcome))
}
