//! The AdminServer's HTTP commands, the second source: `voting_view`, `monitor`, `server_stats`, `configuration`. One short HTTP exchange over a stream that is
//! handed in. Its status code says nothing: it answers 200 without a quorum, and an HTML page with 500 where `monitor` finds no server.

mod answer;
mod exchange;
mod pairs;
mod snapshot;

use std::time::Duration;

use menagerie_core::observed::{Answer, Conf};
use menagerie_model::{MyId, Timestamp, ensemble::member::Mntr};
use tokio::io::{AsyncRead, AsyncWrite};

pub use self::snapshot::{SnapshotError, snapshot};
use crate::clients::{Connection, Connections, Dump, PathsBySession, WatchSummary};

/// Why there is no answer.
#[derive(Debug, thiserror::Error)]
pub enum AdminError {
    /// No complete answer within the limit.
    #[error("no complete answer within {0:?}")]
    Silent(Duration),
    /// The HTTP exchange failed.
    #[error("could not exchange HTTP with the AdminServer")]
    Http(#[from] hyper::Error),
    /// More bytes than any answer has, or the body broke off.
    #[error("could not read the AdminServer's answer: {0}")]
    Body(String),
    /// Not an answer that we can read; its beginning.
    #[error("an answer that is not the AdminServer's: {0:?}")]
    Foreign(String),
    /// Its own words.
    #[error("the AdminServer said: {0}")]
    Said(String),
}

/// `voting_view` (3.6 on): the participants of the running configuration; `None` while the server does not serve.
pub async fn voting_view(stream: impl Stream, limit: Duration) -> Result<Option<Vec<MyId>>, AdminError> {
    answer::voting_view(&exchange::get(stream, "voting_view", limit).await?)
}

/// `monitor` (3.5 on): the keys of `mntr`; `None` while the server does not serve.
pub async fn monitor(stream: impl Stream, limit: Duration) -> Result<Option<Mntr>, AdminError> {
    answer::monitor(&exchange::get(stream, "monitor", limit).await?)
}

/// `server_stats` (3.5 on): what `srvr` tells, for servers that have it off their whitelist.
pub async fn server_stats(stream: impl Stream, limit: Duration) -> Result<Answer, AdminError> {
    answer::server_stats(&exchange::get(stream, "server_stats", limit).await?)
}

/// `configuration` (3.5 on): what the server runs with; `None` while it does not serve.
pub async fn conf(stream: impl Stream, limit: Duration) -> Result<Option<Conf>, AdminError> {
    answer::conf(&exchange::get(stream, "configuration", limit).await?)
}

/// `connections` (3.5 on): who is connected.
pub async fn connections(stream: impl Stream, limit: Duration) -> Result<Vec<Connection>, AdminError> {
    Ok(answer::read::<Connections>(&exchange::get(stream, "connections", limit).await?)?.map(Connections::all).unwrap_or_default())
}

/// `dump` (3.5 on): the ephemeral znodes of each session.
pub async fn ephemerals(stream: impl Stream, limit: Duration) -> Result<PathsBySession, AdminError> {
    Ok(answer::read::<Dump>(&exchange::get(stream, "dump", limit).await?)?.map(Dump::all).unwrap_or_default())
}

/// `watch_summary` (3.5 on): how many watches on data there are.
pub async fn watch_count(stream: impl Stream, limit: Duration) -> Result<Option<u64>, AdminError> {
    Ok(answer::read::<WatchSummary>(&exchange::get(stream, "watch_summary", limit).await?)?.map(|summary| summary.num_total_watches))
}

/// `watches` (3.5 on): the paths whose data each session watches.
pub async fn watches(stream: impl Stream, limit: Duration) -> Result<Option<PathsBySession>, AdminError> {
    Ok(answer::read::<Dump>(&exchange::get(stream, "watches", limit).await?)?.map(Dump::all))
}

/// `configuration` (3.5 on): how many connections the server takes from one address; 0 is no limit.
pub async fn most_per_address(stream: impl Stream, limit: Duration) -> Result<u32, AdminError> {
    answer::most_per_address(&exchange::get(stream, "configuration", limit).await?)
}

/// The same, with the time by the server's clock.
pub async fn limit_and_time(stream: impl Stream, limit: Duration) -> Result<(u32, Option<Timestamp>), AdminError> {
    let (body, at) = exchange::dated(stream, "configuration", limit).await?;
    Ok((answer::most_per_address(&body)?, at))
}

/// A stream to the AdminServer's port.
pub trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send> Stream for T {}
