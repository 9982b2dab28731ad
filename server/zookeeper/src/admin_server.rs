//! The AdminServer's HTTP commands, an alternative to four-letter commands. Each is one request
//! over a stream that the caller supplies.
//!
//! The status code means nothing: it is 200 without a quorum, and `monitor` returns an HTML page
//! with 500 if no server runs.

mod exchange;
mod response;
pub mod snapshot;

use std::time::Duration;

use menagerie_core::observed::{ProbeOutcome, RunningConfig};
use menagerie_model::{MyId, Timestamp, ensemble::member::Mntr};
use tokio::io::{AsyncRead, AsyncWrite};

pub use self::snapshot::{SnapshotError, snapshot};
use crate::{
    clients::{Connection, Connections, PathsBySession, WatchSummary},
    digest::DigestLog,
};

#[derive(Debug, thiserror::Error)]
pub enum AdminError {
    #[error("no complete answer within {0:?}")]
    Timeout(Duration),
    #[error("could not exchange HTTP with the AdminServer")]
    Http(#[from] hyper::Error),
    /// The body is too large or incomplete.
    #[error("could not read the AdminServer's answer: {0}")]
    Body(String),
    /// The start of a response that can't be parsed.
    #[error("unexpected response from the AdminServer port: {0:?}")]
    UnexpectedResponse(String),
    /// The AdminServer's own error message.
    #[error("the AdminServer returned an error: {0}")]
    Reported(String),
}

/// `voting_view` (3.6 on): the participants of the running configuration; `None` while the server
/// does not serve.
pub async fn voting_view(
    stream: impl Stream,
    timeout: Duration,
) -> Result<Option<Vec<MyId>>, AdminError> {
    response::voting_view(&exchange::get(stream, "voting_view", timeout).await?)
}

/// `monitor` (3.5 on): the keys of `mntr`; `None` while the server does not serve.
pub async fn monitor(stream: impl Stream, timeout: Duration) -> Result<Option<Mntr>, AdminError> {
    response::monitor(&exchange::get(stream, "monitor", timeout).await?)
}

/// `server_stats` (3.5 on): the figures of `srvr`, for servers that don't whitelist that command.
pub async fn server_stats(
    stream: impl Stream,
    timeout: Duration,
) -> Result<ProbeOutcome, AdminError> {
    response::server_stats(&exchange::get(stream, "server_stats", timeout).await?)
}

/// `configuration` (3.5 on): the running settings; `None` while the server does not serve.
pub async fn conf(
    stream: impl Stream,
    timeout: Duration,
) -> Result<Option<RunningConfig>, AdminError> {
    response::conf(&exchange::get(stream, "configuration", timeout).await?)
}

/// `hash` (3.6 on): the recent digests of the tree; `None` while the server does not serve.
pub async fn digests(
    stream: impl Stream,
    timeout: Duration,
) -> Result<Option<DigestLog>, AdminError> {
    response::parse(&exchange::get(stream, "hash", timeout).await?)
}

/// `connections` (3.5 on): the connected clients.
pub async fn connections(
    stream: impl Stream,
    timeout: Duration,
) -> Result<Vec<Connection>, AdminError> {
    Ok(response::parse::<Connections>(&exchange::get(stream, "connections", timeout).await?)?
        .map(Connections::into_sessions)
        .unwrap_or_default())
}

/// `dump` (3.5 on): the ephemeral znodes of each session; `None` while the server does not serve.
pub async fn ephemerals(
    stream: impl Stream,
    timeout: Duration,
) -> Result<Option<PathsBySession>, AdminError> {
    exchange::get_parsed(stream, "dump", timeout, PathsBySession::from_json).await
}

/// `watch_summary` (3.5 on): the number of data watches.
pub async fn watch_count(
    stream: impl Stream,
    timeout: Duration,
) -> Result<Option<u64>, AdminError> {
    Ok(response::parse::<WatchSummary>(&exchange::get(stream, "watch_summary", timeout).await?)?
        .map(|summary| summary.num_total_watches))
}

/// `watches` (3.5 on): the paths whose data each session watches.
pub async fn watches(
    stream: impl Stream,
    timeout: Duration,
) -> Result<Option<PathsBySession>, AdminError> {
    exchange::get_parsed(stream, "watches", timeout, PathsBySession::from_json).await
}

/// `configuration` (3.5 on): `maxClientCnxns`, the connection limit per address; 0 is unlimited.
pub async fn max_client_connections(
    stream: impl Stream,
    timeout: Duration,
) -> Result<u32, AdminError> {
    response::max_client_connections(&exchange::get(stream, "configuration", timeout).await?)
}

/// `system_properties` (3.5 on): the server's `jute.maxbuffer`. The other properties, which may
/// hold passwords, aren't kept.
pub async fn max_buffer(stream: impl Stream, timeout: Duration) -> Result<u64, AdminError> {
    response::max_buffer(&exchange::get(stream, "system_properties", timeout).await?)
}

/// Whether a server is configured to check ACLs, and to reject writes beyond a hard quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EnforcedRules {
    pub acls: bool,
    pub quotas: bool,
}

/// `system_properties` (3.5 on): `skipACL` and `enforceQuota`. Releases before 3.7 ignore the
/// latter.
pub async fn enforced_rules(
    stream: impl Stream,
    timeout: Duration,
) -> Result<EnforcedRules, AdminError> {
    response::enforced_rules(&exchange::get(stream, "system_properties", timeout).await?)
}

/// Returns `maxClientCnxns` and the time on the server's clock.
pub async fn max_client_connections_and_time(
    stream: impl Stream,
    timeout: Duration,
) -> Result<(u32, Option<Timestamp>), AdminError> {
    let (body, server_time) = exchange::get_with_date(stream, "configuration", timeout).await?;
    Ok((response::max_client_connections(&body)?, server_time))
}

/// A stream to the AdminServer's port.
pub trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send> Stream for T {}
