//! `snapshot` (3.9 on): the server writes its database to disk and sends the file. Unlike for other
//! commands, the status code matters.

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
const TIMEOUT: Duration = Duration::from_secs(120);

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
    Disabled,
    RateLimited,
    Failed(AdminError),
}

/// Requests a snapshot with `digest` credentials.
pub async fn snapshot(
    stream: impl Stream + 'static,
    user: &str,
    password: &SecretString,
) -> Result<Snapshot, SnapshotError> {
    let response = timeout(TIMEOUT, send_request(stream, user, password))
        .await
        .unwrap_or(Err(AdminError::Timeout(TIMEOUT)))
        .map_err(SnapshotError::Failed)?;
    let number = |name, radix| {
        u64::from_str_radix(
            response.headers().get(name)?.to_str().ok()?.trim_start_matches("0x"),
            radix,
        )
        .ok()
    };
    let bytes = number("snapshot_size", 10);
    match (response.status(), number("last_zxid", 16)) {
        (StatusCode::OK, Some(zxid)) => {
            let content = response
                .into_body()
                .into_data_stream()
                .timeout(TIMEOUT)
                .map(|chunk| chunk?.map_err(io::Error::other));
            Ok(Snapshot { zxid, bytes, content: Box::pin(content) })
        }
        (StatusCode::OK, None) => Err(SnapshotError::Failed(AdminError::UnexpectedResponse(
            "200 OK without the header last_zxid".to_owned(),
        ))),
        (StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN, _) => Err(SnapshotError::Denied),
        (StatusCode::SERVICE_UNAVAILABLE, _) => Err(SnapshotError::Disabled),
        (StatusCode::TOO_MANY_REQUESTS, _) => Err(SnapshotError::RateLimited),
        (status, _) => Err(SnapshotError::Failed(AdminError::Reported(status.to_string()))),
    }
}

async fn send_request(
    stream: impl Stream + 'static,
    user: &str,
    password: &SecretString,
) -> Result<Response<Incoming>, AdminError> {
    let request = exchange::request("snapshot?streaming=true")
        .header(header::AUTHORIZATION, format!("digest {user}:{}", password.expose_secret()));
    let request =
        request.body(Empty::<Bytes>::new()).map_err(|error| AdminError::Body(error.to_string()))?;
    let (mut sender, connection) = http1::handshake(TokioIo::new(stream)).await?;
    // The task ends when the response has been read or dropped.
    tokio::spawn(connection);
    Ok(sender.send_request(request).await?)
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt, duplex};

    use super::*;

    #[tokio::test]
    async fn success_without_zxid_is_an_unexpected_response() {
        let (client, mut server) = duplex(4_096);
        tokio::spawn(async move {
            server.read_u8().await.unwrap();
            server.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 0\r\n\r\n").await.unwrap();
            std::future::pending::<()>().await;
        });
        let result = snapshot(client, "root", &SecretString::from("secret")).await;
        assert!(matches!(result, Err(SnapshotError::Failed(AdminError::UnexpectedResponse(_)))));
    }
}
