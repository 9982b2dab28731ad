//! Sends one GET request, limited in size and time. A borrowed stream can be reused; no buffer is kept between requests.

use std::time::Duration;

use http_body_util::{BodyExt, Empty, Limited};
use hyper::{Request, body::Bytes, client::conn::http1, header};
use hyper_util::rt::TokioIo;
use menagerie_model::Timestamp;
use time::OffsetDateTime;
use tokio::time::timeout;

use super::{AdminError, Stream};

/// `monitor` has about 23 KiB; `connections` and `dump` have some 500 bytes for each client, and more for each of its znodes.
const MAX_RESPONSE_BYTES: usize = 16 * 1024 * 1024;

pub fn request(command: &str) -> http::request::Builder {
    Request::get(format!("/commands/{command}")).header(header::HOST, "localhost")
}

/// Returns the body of `/commands/<command>`, whatever the status.
pub async fn get(stream: impl Stream, command: &str, time_limit: Duration) -> Result<Bytes, AdminError> {
    Ok(get_with_date(stream, command, time_limit).await?.0)
}

/// Like [`get`], and also returns the `Date` header, which is accurate to a second.
pub async fn get_with_date(stream: impl Stream, command: &str, time_limit: Duration) -> Result<(Bytes, Option<Timestamp>), AdminError> {
    let exchange = async {
        let (mut sender, connection) = http1::handshake(TokioIo::new(stream)).await?;
        let request = request(command).body(Empty::<Bytes>::new()).map_err(|error| AdminError::Body(error.to_string()))?;
        let result = async {
            let response = sender.send_request(request).await?;
            let date = response.headers().get(header::DATE).and_then(|date| httpdate::parse_http_date(date.to_str().ok()?).ok());
            let body = Limited::new(response.into_body(), MAX_RESPONSE_BYTES).collect().await;
            body.map(|body| (body.to_bytes(), date.map(|date| OffsetDateTime::from(date).into())))
                .map_err(|error| AdminError::Body(error.to_string()))
        };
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
        for body in ["content-length: 2\r\n\r\n{}", "transfer-encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n", "content-length: 2\r\n\r\n{}"]
        {
            let server = async {
                let mut request = vec![0; 512];
                let read = server_end.read(&mut request).await.unwrap();
                server_end.write_all(format!("HTTP/1.1 200 OK\r\n{body}").as_bytes()).await.unwrap();
                String::from_utf8(request[..read].to_vec()).unwrap()
            };
            let (result, request) = tokio::join!(get(&mut client_end, "voting_view", Duration::from_secs(20)), server);
            assert_eq!(result.unwrap(), "{}");
            assert!(request.starts_with("GET /commands/voting_view HTTP/1.1\r\n"), "{request}");
        }
    }

    #[tokio::test]
    async fn unresponsive_port_times_out() {
        let (client_end, _server_end) = duplex(256);
        assert!(matches!(get(client_end, "monitor", Duration::from_millis(50)).await, Err(AdminError::Timeout(_))));
    }
}
