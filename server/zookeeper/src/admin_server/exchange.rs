//! Sends one GET request, limited in size and time. A borrowed stream can be reused; no buffer is
//! kept between requests.

use std::{
    io::{self, BufReader, Read},
    time::Duration,
};

use http_body_util::{BodyExt, Empty, Limited};
use hyper::{
    Request, Response,
    body::{Bytes, Incoming},
    client::conn::http1,
    header,
};
use hyper_util::rt::TokioIo;
use menagerie_model::Timestamp;
use time::OffsetDateTime;
use tokio::{sync::mpsc, task::spawn_blocking, time::timeout};

use super::{AdminError, Stream};

/// `monitor` has about 23 KiB; `connections` has some 500 bytes for each client.
const MAX_RESPONSE_BYTES: usize = 16 * 1024 * 1024;
/// The limit for a response that is parsed while it arrives. Ten million watches fit.
const MAX_STREAMED_BYTES: usize = 1 << 30;
/// No string that ZooKeeper sends is that long. The parser would hold it in memory.
const MAX_UNQUOTED_BYTES: usize = MAX_RESPONSE_BYTES;

pub fn request(command: &str) -> http::request::Builder {
    Request::get(format!("/commands/{command}")).header(header::HOST, "localhost")
}

/// Returns the body of `/commands/<command>`, whatever the status.
pub async fn get(
    stream: impl Stream,
    command: &str,
    time_limit: Duration,
) -> Result<Bytes, AdminError> {
    Ok(get_with_date(stream, command, time_limit).await?.0)
}

/// Like [`get`], and also returns the `Date` header, which is accurate to a second.
pub async fn get_with_date(
    stream: impl Stream,
    command: &str,
    time_limit: Duration,
) -> Result<(Bytes, Option<Timestamp>), AdminError> {
    let read = move |response: Response<Incoming>| async move {
        let date = response
            .headers()
            .get(header::DATE)
            .and_then(|date| httpdate::parse_http_date(date.to_str().ok()?).ok());
        let body = Limited::new(response.into_body(), MAX_RESPONSE_BYTES)
            .collect()
            .await
            .map_err(body_error)?;
        Ok((body.to_bytes(), date.map(|date| OffsetDateTime::from(date).into())))
    };
    exchange(stream, command, time_limit, read).await
}

/// Parses the body on a blocking thread while it arrives, so that it is never in memory as a whole.
pub async fn get_parsed<T: Send + 'static>(
    stream: impl Stream,
    command: &str,
    time_limit: Duration,
    parse: fn(BufReader<ChunkReader>) -> serde_json::Result<T>,
) -> Result<T, AdminError> {
    let read = move |response: Response<Incoming>| async move {
        let (sender, chunks) = mpsc::channel(2);
        let parser = spawn_blocking(move || {
            parse(BufReader::new(ChunkReader { chunks, current: Bytes::new() }))
        });
        let mut body = Limited::new(response.into_body(), MAX_STREAMED_BYTES);
        let mut unquoted_bytes = 0;
        while let Some(frame) = body.frame().await {
            let chunk = frame.map_err(body_error)?.into_data().unwrap_or_default();
            unquoted_bytes = if chunk.contains(&b'"') { 0 } else { unquoted_bytes + chunk.len() };
            // The parser reports why it has stopped, or that the body was cut.
            if unquoted_bytes > MAX_UNQUOTED_BYTES || sender.send(chunk).await.is_err() {
                break;
            }
        }
        drop(sender);
        parser.await.map_err(body_error)?.map_err(body_error)
    };
    exchange(stream, command, time_limit, read).await
}

/// A blocking reader of the chunks that a task sends.
pub struct ChunkReader {
    chunks: mpsc::Receiver<Bytes>,
    current: Bytes,
}

impl Read for ChunkReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.current.is_empty() {
            let Some(chunk) = self.chunks.blocking_recv() else { return Ok(0) };
            self.current = chunk;
        }
        let piece = self.current.split_to(buffer.len().min(self.current.len()));
        buffer[..piece.len()].copy_from_slice(&piece);
        Ok(piece.len())
    }
}

fn body_error(error: impl ToString) -> AdminError {
    AdminError::Body(error.to_string())
}

async fn exchange<T, F: Future<Output = Result<T, AdminError>>>(
    stream: impl Stream,
    command: &str,
    time_limit: Duration,
    read: impl FnOnce(Response<Incoming>) -> F,
) -> Result<T, AdminError> {
    let exchange = async {
        let (mut sender, connection) = http1::handshake(TokioIo::new(stream)).await?;
        let request = request(command).body(Empty::<Bytes>::new()).map_err(body_error)?;
        let result = async { read(sender.send_request(request).await?).await };
        tokio::pin!(result);
        // Drive the connection only while waiting for the response, so that no task is left behind.
        tokio::select! {
            result = &mut result => result,
            ended = connection => { ended?; result.await }
        }
    };
    timeout(time_limit, exchange).await.unwrap_or(Err(AdminError::Timeout(time_limit)))
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt, duplex};

    use super::*;

    #[tokio::test]
    async fn stream_can_be_reused() {
        let (mut client_end, mut server_end) = duplex(256);
        for body in [
            "content-length: 2\r\n\r\n{}",
            "transfer-encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n",
            "content-length: 2\r\n\r\n{}",
        ] {
            let server = async {
                let mut request = vec![0; 512];
                let read = server_end.read(&mut request).await.unwrap();
                server_end
                    .write_all(format!("HTTP/1.1 200 OK\r\n{body}").as_bytes())
                    .await
                    .unwrap();
                String::from_utf8(request[..read].to_vec()).unwrap()
            };
            let (result, request) =
                tokio::join!(get(&mut client_end, "voting_view", Duration::from_secs(20)), server);
            assert_eq!(result.unwrap(), "{}");
            assert!(request.starts_with("GET /commands/voting_view HTTP/1.1\r\n"), "{request}");
        }
    }

    #[tokio::test]
    async fn unresponsive_port_times_out() {
        let (client_end, _server_end) = duplex(256);
        assert!(matches!(
            get(client_end, "monitor", Duration::from_millis(50)).await,
            Err(AdminError::Timeout(_))
        ));
    }
}
