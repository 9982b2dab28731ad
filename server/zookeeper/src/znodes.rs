//! Znode access over a session: stats, children, data, ACLs, tree walks, watches and writes.

pub mod base64_text;
mod cache;
mod compare;
mod convert;
mod multi_read;
pub mod quota;
mod sequence;
mod throttle;
mod usage;
mod walk;
mod watch;
mod write;

use std::time::Duration;

use futures::future::join_all;
use menagerie_core::error::LogError;
use menagerie_model::znodes::{Acl, Child, Stat, ZnodePath};
use tokio::time::timeout;
use zookeeper_client::Error;

use super::{
    name_list::{NameList, NameRange, NameSink, Selection},
    relay,
    session::Session,
};

pub use cache::{MAX_CHILD_LIST_BYTES, NamesCache};
pub use compare::{TreeComparison, compare_trees};
pub use multi_read::ReadOutcome;
pub use sequence::Counter;
pub use walk::{Step, Walk, WalkEntry};
pub use watch::Watches;
pub use write::{
    Created, MAX_TRANSACTION_BYTES, MAX_TRANSACTION_WRITES, SkippedDelete, Write, WriteError,
};

const READ_TIMEOUT: Duration = Duration::from_secs(3);
/// The timeout for listing children, of which there can be millions.
const LIST_TIMEOUT: Duration = Duration::from_secs(15);
/// The memory limit for one parent's names during a walk. A longer list is requested again for each
/// page of this size.
const MAX_LIST_BYTES: usize = 8 << 20;
const STAT_BATCH_SIZE: usize = 500;

/// A failure to read a znode.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    #[error("no such znode")]
    NoNode,
    #[error("the ACL denies access")]
    NoAuth,
    /// The session failed or the request timed out. A new session may succeed.
    #[error("no response")]
    NoResponse(#[source] Option<Error>),
    #[error("could not read the znode")]
    Other(#[source] Error),
}

/// The result of requesting a znode's stat.
#[derive(Clone, Debug, PartialEq)]
pub enum StatResult {
    Stat(Stat),
    /// The ACL denies access.
    Denied,
    NotFound,
}

impl StatResult {
    /// Returns the stat, if it could be read.
    pub fn ok(self) -> Option<Stat> {
        if let Self::Stat(stat) = self { Some(stat) } else { None }
    }
}

impl Session {
    /// Reads a znode's stat. ZooKeeper 3.9.4 requires READ permission for this; older servers
    /// require none.
    pub async fn stat(&self, path: &ZnodePath) -> Result<Stat, ReadError> {
        with_timeout(self.client.check_stat(path.as_str()))
            .await?
            .map(|stat| convert::stat(&stat))
            .ok_or(ReadError::NoNode)
    }

    /// Reads the stats of several znodes with pipelined requests. Each has its own result, and only
    /// a session failure fails them all.
    pub async fn stats(&self, paths: &[ZnodePath]) -> Result<Vec<StatResult>, ReadError> {
        let mut stats = Vec::with_capacity(paths.len());
        for paths in paths.chunks(STAT_BATCH_SIZE) {
            // Each request is sent when its future is created, so all are in flight before the
            // first response is awaited.
            let requests: Vec<_> =
                paths.iter().map(|path| self.client.check_stat(path.as_str())).collect();
            for response in timeout(READ_TIMEOUT, join_all(requests))
                .await
                .map_err(|_| ReadError::NoResponse(None))?
            {
                stats.push(to_stat_result(response)?);
            }
        }
        Ok(stats)
    }

    /// Returns the names of a znode's children in a range, as many as fit into 8 MiB.
    pub async fn names(&self, path: &ZnodePath, range: NameRange) -> Result<NameList, ReadError> {
        Ok(self.list_into(path, Selection::new(range, MAX_LIST_BYTES)).await?.0.finish())
    }

    /// Feeds the names of a znode's children to a sink, without holding them. Returns it with the
    /// znode's stat.
    pub async fn list_into<S: NameSink>(
        &self,
        path: &ZnodePath,
        sink: S,
    ) -> Result<(S, Stat), ReadError> {
        let absolute =
            self.chroot.as_ref().and_then(|chroot| path.rebase(&ZnodePath::root(), chroot));
        let ticket = self.relay.listings.register(absolute.as_ref().unwrap_or(path).as_str(), sink);
        let response = timeout(LIST_TIMEOUT, self.root_client.get_children(&ticket.path)).await;
        let (_, stat) = response.map_err(|_| ReadError::NoResponse(None))?.map_err(map_error)?;
        Ok((ticket.into_sink().ok_or(ReadError::NoResponse(None))?, convert::stat(&stat)))
    }

    /// Returns the named children, each with its child count and ephemeral flag.
    pub async fn children(
        &self,
        parent: &ZnodePath,
        names: &[String],
    ) -> Result<Vec<Child>, ReadError> {
        let paths: Vec<ZnodePath> = names.iter().map(|name| parent.child(name)).collect();
        let stats = self.stats(&paths).await?;
        Ok(names
            .iter()
            .zip(stats)
            .map(|(name, result)| Child::new(name.clone(), result.ok().as_ref()))
            .collect())
    }

    /// Counts a znode and its descendants. Returns `None` if the server doesn't support this, or
    /// the request fails.
    pub async fn count(&self, path: &ZnodePath) -> Option<u64> {
        if !self.supports_multi_read {
            return None;
        }
        with_timeout(self.client.count_descendants_number(path.as_str()))
            .await
            .ok_or_debug("could not count a znode's descendants")
            .map(|descendants| descendants as u64 + 1)
    }

    /// Reads a znode's data. Null data is returned as empty.
    pub async fn data(&self, path: &ZnodePath) -> Result<Vec<u8>, ReadError> {
        with_timeout(self.client.get_data(path.as_str())).await.map(|(data, _)| data)
    }

    /// Reads a znode's data (`None` if null) and the matching stat.
    pub async fn data_and_stat(
        &self,
        path: &ZnodePath,
    ) -> Result<(Option<Vec<u8>>, Stat), ReadError> {
        with_timeout(self.client.get_data(path.as_str()))
            .await
            .map(|(data, stat)| (relay::from_wire(data, &stat), convert::stat(&stat)))
    }

    /// Reads a znode's ACL, including any digests that the server reveals. Never show the result to
    /// a user or log it.
    pub async fn acl(&self, path: &ZnodePath) -> Result<Vec<Acl>, ReadError> {
        Ok(self.acl_and_stat(path).await?.0)
    }

    /// Reads a znode's ACL, like [`Self::acl`], and its stat.
    pub async fn acl_and_stat(&self, path: &ZnodePath) -> Result<(Vec<Acl>, Stat), ReadError> {
        self.read_acl(path.as_str()).await
    }

    /// Like [`Self::acl_and_stat`], for one of many reads that are sent together. They take turns,
    /// so that few large ACLs are in flight.
    pub async fn acl_in_bulk(&self, path: &ZnodePath) -> Result<(Vec<Acl>, Stat), ReadError> {
        if path.as_str() != "/" {
            let _turn = self.acl_reads.acquire().await.map_err(|_| ReadError::NoResponse(None))?;
            let (acl, stat) = self.read_acl(&relay::mark_if_small(path.as_str())).await?;
            if !acl.is_empty() {
                return Ok((acl, stat));
            }
        }
        let turn = self.large_acl_reads.acquire().await;
        let _turn = turn.map_err(|_| ReadError::NoResponse(None))?;
        self.acl_and_stat(path).await
    }

    async fn read_acl(&self, path: &str) -> Result<(Vec<Acl>, Stat), ReadError> {
        with_timeout(self.client.get_acl(path))
            .await
            .map(|(acl, stat)| (acl.iter().map(convert::acl).collect(), convert::stat(&stat)))
    }
}

fn to_stat_result(
    response: Result<Option<zookeeper_client::Stat>, Error>,
) -> Result<StatResult, ReadError> {
    match response.map_err(map_error) {
        Ok(Some(stat)) => Ok(StatResult::Stat(convert::stat(&stat))),
        Ok(None) | Err(ReadError::NoNode) => Ok(StatResult::NotFound),
        Err(ReadError::NoAuth) => Ok(StatResult::Denied),
        Err(error) => Err(error),
    }
}

async fn with_timeout<T>(request: impl Future<Output = Result<T, Error>>) -> Result<T, ReadError> {
    timeout(READ_TIMEOUT, request)
        .await
        .map_err(|_| ReadError::NoResponse(None))?
        .map_err(map_error)
}

fn map_error(error: Error) -> ReadError {
    match error {
        Error::NoNode => ReadError::NoNode,
        Error::NoAuth => ReadError::NoAuth,
        Error::ConnectionLoss
        | Error::SessionExpired
        | Error::SessionMoved
        | Error::ClientClosed
        | Error::NoHosts
        | Error::Timeout => ReadError::NoResponse(Some(error)),
        // A busy server throttles requests, and a session that ends mid-response leaves the library
        // with partial data (seen under load). A new session may succeed in both cases.
        Error::Throttled
        | Error::RuntimeInconsistent
        | Error::UnexpectedError(_)
        | Error::UnmarshalError { .. }
        | Error::Custom(_) => ReadError::NoResponse(Some(error)),
        other => ReadError::Other(other),
    }
}
