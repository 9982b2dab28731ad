//! `snapshot` (3.9 on): the server writes its database to disk and sends the file. Unlike for other commands, the status code matters.

use std::{io, time::Duration};

use futures::stream::BoxStream;
use http_body_util::{BodyExt, Empty};
use hyper::{
    Response, StatusCode,
    body::{Bytes, Incoming},
    client::conn::http1,
    header,
};
use hyper_util::rt::TokioIo;
use secrecy::{ExposeSecret, SecretString};
use tokio::time::timeout;
use tokio_stream::StreamExt;

use super::{AdminError, Stream, exchange};

/// The timeout for writing the snapshot, and between two chunks.
const LIMIT: Duration = Duration::from_secs(120);

/// A snapshot that is being downloaded.
pub struct Snapshot {
    /// The last transaction in it.
    pub zxid: u64,
    pub bytes: Option<u64>,
    pub content: BoxStream<'static, io::Result<Bytes>>,
}

#[derive(Debug)]
pub enum SnapshotError {
    /// The root's ACL doesn't grant this user all permissions.
    Denied,
    /// `admin.snapshot.enabled` is false.
    Off,
    TooSoon,
    Failed(AdminError),
}

/// Requests a snapshot with `digest` credentials.
pub async fn snapshot(stream: impl Stream + 'static, user: &str, password: &SecretString) -> Result<Snapshot, SnapshotError> {
    let answer =
        timeout(LIMIT, ask(stream, user, password)).await.unwrap_or(Err(AdminError::Silent(LIMIT))).map_err(SnapshotError::Failed)?;
    let number = |name, radix| u64::from_str_radix(answer.headers().get(name)?.to_str().ok()?.trim_start_matches("0x"), radix).ok();
    let bytes = number("snapshot_size", 10);
    match (answer.status(), number("last_zxid", 16)) {
        (StatusCode::OK, Some(zxid)) => {
            let content = answer.into_body().into_data_stream().timeout(LIMIT).map(|piece| piece?.map_err(io::Error::other));
            Ok(Snapshot { zxid, bytes, content: Box::pin(content) })
        }
        (StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN, _) => Err(SnapshotError::Denied),
        (StatusCode::SERVICE_UNAVAILABLE, _) => Err(SnapshotError::Off),
        (StatusCode::TOO_MANY_REQUESTS, _) => Err(SnapshotError::TooSoon),
        (status, _) => Err(SnapshotError::Failed(AdminError::Said(status.to_string()))),
    }
}

async fn ask(stream: impl Stream + 'static, user: &str, password: &SecretString) -> Result<Response<Incoming>, AdminError> {
    let request =
        exchange::request("snapshot?streaming=true").header(header::AUTHORIZATION, format!("digest {user}:{}", password.expose_secret()));
    let request = request.body(Empty::<Bytes>::new()).map_err(|error| AdminError::Body(error.to_string()))?;
    let (mut sender, connection) = http1::handshake(TokioIo::new(stream)).await?;
    // The task ends when the response has been read or dropped.
    tokio::spawn(connection);
    Ok(sender.send_request(request).await?)
}
