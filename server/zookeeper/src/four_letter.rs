//! Sends four-letter words over a stream that the caller has opened, and reads the response within
//! size and time limits.

use std::{io, time::Duration};

use menagerie_core::observed::{ProbeOutcome, RunningConfig};
use menagerie_model::ensemble::member::Mntr;
use tokio::{
    io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt},
    time::{Instant, timeout, timeout_at},
};

use super::{
    clients::{self, Connection, PathsBySession},
    conf, mntr,
    refusal::{self, Refusal},
    srvr,
};

/// The longest response, `mntr`, has about 20 KiB, and 500 bytes more for each top-level znode that
/// clients have used. Beyond this limit, those are left out.
pub const MAX_RESPONSE_BYTES: usize = 1024 * 1024;
/// The limit for `cons` and `dump`, which take about 200 bytes per client, and more for each of its
/// znodes.
const MAX_LIST_BYTES: usize = 16 * 1024 * 1024;
/// Enough for most responses, so that they need few reads.
const INITIAL_BUFFER_BYTES: usize = 8 * 1024;
/// A response without an end marker, such as `mntr`, counts as complete after this long without
/// data. Through a port-forward, chunks arrive within 7 ms, but EOF comes a second late.
const IDLE_TIMEOUT: Duration = Duration::from_millis(200);

/// The failure of a four-letter word.
#[derive(Debug, thiserror::Error)]
pub enum CommandError {
    #[error("no complete response within {0:?}")]
    Timeout(Duration),
    /// The stream ended after this many bytes, before the response was complete.
    #[error("the stream ended after {0} bytes of the response")]
    UnexpectedEof(usize),
    #[error("the response exceeds {0} bytes")]
    TooLong(usize),
    #[error("could not read the response")]
    Io(#[from] io::Error),
    /// The response is complete, but not from ZooKeeper.
    #[error("not a ZooKeeper response: {0}")]
    InvalidResponse(String),
    /// The word is not on the server's whitelist.
    #[error("the four-letter word is not in the whitelist")]
    NotWhitelisted,
}

/// Sends `srvr`. After an error the caller can try another source; [`CommandError::to_outcome`]
/// gives what the error means for the member.
pub async fn srvr(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    time_limit: Duration,
) -> Result<ProbeOutcome, CommandError> {
    let text = request(stream, "srvr", time_limit, srvr::is_complete, None, |_| {}).await?;
    match srvr::parse(&text) {
        Ok(srvr::Reply::Serving(mode, srvr)) => Ok(ProbeOutcome::Serving { mode, srvr }),
        Ok(srvr::Reply::NotServing) => Ok(ProbeOutcome::NotServing),
        Ok(srvr::Reply::NotWhitelisted) => Err(CommandError::NotWhitelisted),
        Err(error) => Err(CommandError::InvalidResponse(error.to_string())),
    }
}

/// Sends `mntr`. Returns `None` if the server isn't serving.
pub async fn mntr(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    time_limit: Duration,
) -> Result<Option<Mntr>, CommandError> {
    let mut lacks_paths = false;
    let shorten = |response: &mut Vec<u8>| {
        lacks_paths |= response.len() > MAX_RESPONSE_BYTES;
        if lacks_paths {
            // The buffer keeps its capacity, so that the chunks stay large.
            let kept = mntr::without_path_lines(response);
            response.clear();
            response.extend(kept);
        }
    };
    // A normal response has no final key to wait for, so it ends when the stream goes idle.
    let text =
        request(stream, "mntr", time_limit, refusal::is_complete, Some(IDLE_TIMEOUT), shorten)
            .await?;
    match mntr::parse(&text) {
        Ok(mntr::Reply::Mntr(mut mntr)) => {
            if lacks_paths {
                // The writes are a sum over all paths.
                mntr.load.activity = None;
                mntr.paths = Vec::new();
            }
            Ok(Some(*mntr))
        }
        Ok(mntr::Reply::NotServing) => Ok(None),
        Ok(mntr::Reply::NotWhitelisted) => Err(CommandError::NotWhitelisted),
        Err(error) => Err(CommandError::InvalidResponse(error.to_string())),
    }
}

/// Sends `conf` to read the running configuration. Returns `None` if the server isn't serving.
pub async fn conf(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    time_limit: Duration,
) -> Result<Option<RunningConfig>, CommandError> {
    let text =
        request(stream, "conf", time_limit, conf::is_complete, Some(IDLE_TIMEOUT), |_| {}).await?;
    match conf::parse(&text) {
        Ok(conf::Reply::Serving(conf)) => Ok(Some(conf)),
        Ok(conf::Reply::NotServing) => Ok(None),
        Ok(conf::Reply::NotWhitelisted) => Err(CommandError::NotWhitelisted),
        Err(error) => Err(CommandError::InvalidResponse(error.to_string())),
    }
}

/// Sends `cons` to list client connections.
pub async fn cons(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    time_limit: Duration,
) -> Result<Vec<Connection>, CommandError> {
    request_list(stream, "cons", time_limit, |text| text.ends_with("\n\n"))
        .await
        .map(|text| clients::parse_cons(&text))
}

/// Sends `dump` to list each session's ephemeral znodes. Returns `None` if the server isn't
/// serving.
pub async fn dump(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    time_limit: Duration,
) -> Result<Option<PathsBySession>, CommandError> {
    // The connections follow the ephemeral znodes. A response without that section is read until
    // EOF.
    let text =
        request_list(stream, "dump", time_limit, |text| text.contains("\nConnections dump:"))
            .await?;
    Ok(PathsBySession::from_dump(&text))
}

/// Sends `wchc` to list each session's data watches. Returns `None` if the server isn't serving.
pub async fn wchc(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    time_limit: Duration,
) -> Result<Option<PathsBySession>, CommandError> {
    let text = request_list(stream, "wchc", time_limit, |text| text.ends_with("\n\n")).await?;
    Ok(refusal::parse(&text).is_none().then(|| PathsBySession::from_lines(text.lines())))
}

/// Sends a word whose response grows with the number of clients. Reads until EOF, or until the
/// stream is idle and `is_complete` holds.
async fn request_list(
    mut stream: impl AsyncRead + AsyncWrite + Unpin,
    word: &str,
    time_limit: Duration,
    is_complete: fn(&str) -> bool,
) -> Result<String, CommandError> {
    let deadline = Instant::now() + time_limit;
    let mut response = Vec::with_capacity(INITIAL_BUFFER_BYTES);
    let read = async {
        stream.write_all(word.as_bytes()).await?;
        stream.flush().await?;
        let mut idle_timeout = None;
        while response.len() <= MAX_LIST_BYTES {
            if !read_chunk_or_end(&mut stream, &mut response, idle_timeout).await? {
                idle_timeout = Some(IDLE_TIMEOUT);
                continue;
            }
            let text = String::from_utf8_lossy(&response);
            let is_eof = idle_timeout.is_none();
            if is_eof || is_complete(&text) || refusal::is_complete(&text) {
                return Ok(());
            }
            // The server may only have stalled, so wait for more data or EOF.
            idle_timeout = None;
        }
        Err(CommandError::TooLong(MAX_LIST_BYTES))
    };
    timeout_at(deadline, read).await.unwrap_or(Err(CommandError::Timeout(time_limit)))?;
    let text = String::from_utf8_lossy(&response).into_owned();
    match refusal::parse(&text) {
        Some(Refusal::NotWhitelisted) => Err(CommandError::NotWhitelisted),
        _ => Ok(text),
    }
}

impl CommandError {
    /// Converts a failed `srvr` into the member's poll result.
    pub fn to_outcome(&self) -> ProbeOutcome {
        match self {
            CommandError::Timeout(_) | CommandError::UnexpectedEof(_) => ProbeOutcome::TimedOut,
            CommandError::Io(error) if error.kind() == io::ErrorKind::ConnectionRefused => {
                ProbeOutcome::Refused
            }
            CommandError::Io(error) if error.kind() == io::ErrorKind::ConnectionReset => {
                ProbeOutcome::TimedOut
            }
            CommandError::Io(_)
            | CommandError::TooLong(_)
            | CommandError::InvalidResponse(_)
            | CommandError::NotWhitelisted => ProbeOutcome::NoRoute(self.to_string()),
        }
    }
}

/// Sends a word, and reads until `is_complete` returns true, the stream ends, or `idle_timeout`
/// passes after a full line. `shorten` may remove lines from what has arrived so far.
async fn request(
    mut stream: impl AsyncRead + AsyncWrite + Unpin,
    word: &str,
    time_limit: Duration,
    is_complete: fn(&str) -> bool,
    idle_timeout: Option<Duration>,
    mut shorten: impl FnMut(&mut Vec<u8>),
) -> Result<String, CommandError> {
    let deadline = Instant::now() + time_limit;
    let mut response = Vec::with_capacity(INITIAL_BUFFER_BYTES);
    let exchange = async {
        stream.write_all(word.as_bytes()).await?;
        stream.flush().await?;
        loop {
            let idle_timeout = if response.ends_with(b"\n") { idle_timeout } else { None };
            let ended = read_chunk_or_end(&mut stream, &mut response, idle_timeout).await?;
            shorten(&mut response);
            let text = str::from_utf8(&response).unwrap_or_default();
            if is_complete(text) || (ended && text.ends_with('\n')) {
                return Ok(text.to_owned());
            }
            if ended {
                return Err(CommandError::UnexpectedEof(response.len()));
            }
            if response.len() > MAX_RESPONSE_BYTES {
                return Err(CommandError::TooLong(MAX_RESPONSE_BYTES));
            }
        }
    };
    timeout_at(deadline, exchange).await.unwrap_or(Err(CommandError::Timeout(time_limit)))
}

/// Appends the next chunk to `response`. Returns true if there was none, because the stream ended
/// or `idle_timeout` passed.
async fn read_chunk_or_end(
    stream: &mut (impl AsyncRead + Unpin),
    response: &mut Vec<u8>,
    idle_timeout: Option<Duration>,
) -> io::Result<bool> {
    let chunk = stream.read_buf(response);
    match idle_timeout {
        Some(idle_timeout) => {
            timeout(idle_timeout, chunk).await.map_or(Ok(true), |read| Ok(read? == 0))
        }
        None => Ok(chunk.await? == 0),
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{DuplexStream, duplex};

    use super::*;

    const TIMEOUT: Duration = Duration::from_secs(2);

    /// Starts a fake server that reads the word, then runs `respond` on the stream.
    fn fake_server<F: Future<Output = ()> + Send + 'static>(
        respond: impl FnOnce(DuplexStream) -> F + Send + 'static,
    ) -> DuplexStream {
        let (client_end, mut server_end) = duplex(1024);
        tokio::spawn(async move {
            let mut word = [0; 4];
            server_end.read_exact(&mut word).await.unwrap();
            respond(server_end).await;
        });
        client_end
    }

    #[tokio::test]
    async fn srvr_returns_before_eof() {
        let stream = fake_server(async |mut stream| {
            stream.write_all(include_bytes!("fixtures/3.9.4-leader.srvr.txt")).await.unwrap();
            tokio::time::sleep(Duration::from_secs(60)).await;
        });
        let start = Instant::now();
        assert!(matches!(srvr(stream, TIMEOUT).await, Ok(ProbeOutcome::Serving { .. })));
        assert!(start.elapsed() < TIMEOUT / 2);
    }

    #[tokio::test]
    async fn chunked_mntr_ends_when_idle() {
        let stream = fake_server(async |mut stream| {
            for chunk in include_bytes!("fixtures/3.8.0-leader.mntr.txt").chunks(700) {
                stream.write_all(chunk).await.unwrap();
                tokio::time::sleep(Duration::from_millis(7)).await;
            }
            tokio::time::sleep(Duration::from_secs(60)).await;
        });
        assert_eq!(mntr(stream, TIMEOUT).await.unwrap().unwrap().quorum_size, Some(3));
    }

    #[tokio::test]
    async fn oversized_mntr_keeps_all_but_the_paths() {
        let name = "n".repeat(1_000);
        let paths = format!("zk_cnt_{name}_write_per_namespace\t1\n").repeat(1_500);
        let text = format!(
            "zk_watch_count\t7\nzk_connection_request_count\t1\n{paths}zk_quorum_size\t3\n"
        );
        let stream = tokio::io::join(text.as_bytes(), tokio::io::sink());
        let figures = mntr(stream, Duration::from_secs(60)).await.unwrap().unwrap();
        assert_eq!((figures.watches, figures.quorum_size), (Some(7), Some(3)));
        assert!(figures.paths.is_empty() && figures.load.activity.is_none());
    }

    #[tokio::test]
    async fn chunked_cons_ends_when_idle() {
        let stream = fake_server(async |mut stream| {
            for chunk in include_bytes!("fixtures/3.8.0-follower.cons.txt").chunks(100) {
                stream.write_all(chunk).await.unwrap();
                tokio::time::sleep(Duration::from_millis(7)).await;
            }
            tokio::time::sleep(Duration::from_secs(60)).await;
        });
        assert_eq!(cons(stream, TIMEOUT).await.unwrap().len(), 1);
    }

    #[tokio::test]
    async fn unresponsive_server_times_out() {
        let stream = fake_server(async |stream| {
            tokio::time::sleep(Duration::from_secs(60)).await;
            drop(stream);
        });
        let error = srvr(stream, Duration::from_millis(50)).await.unwrap_err();
        assert_eq!(error.to_outcome(), ProbeOutcome::TimedOut);
    }

    #[tokio::test]
    async fn truncated_response_is_an_error() {
        let stream = fake_server(async |mut stream| {
            stream.write_all(b"Zookeeper version: 3.9.4\nLatency min").await.unwrap()
        });
        assert!(matches!(srvr(stream, TIMEOUT).await, Err(CommandError::UnexpectedEof(36))));
    }

    #[tokio::test]
    async fn endless_response_hits_size_limit() {
        let stream =
            fake_server(async |mut stream| while stream.write_all(&[b'x'; 512]).await.is_ok() {});
        assert!(matches!(
            srvr(stream, TIMEOUT).await,
            Err(CommandError::TooLong(MAX_RESPONSE_BYTES))
        ));
    }

    #[tokio::test]
    async fn other_protocol_counts_as_no_route() {
        let stream = fake_server(async |mut stream| {
            stream.write_all(b"HTTP/1.1 400 Bad Request\r\n\r\n").await.unwrap()
        });
        assert!(matches!(
            srvr(stream, TIMEOUT).await.unwrap_err().to_outcome(),
            ProbeOutcome::NoRoute(_)
        ));
    }

    #[tokio::test]
    async fn endless_list_reports_its_own_limit() {
        let stream = tokio::io::join(tokio::io::repeat(b'x'), tokio::io::sink());
        assert_eq!(
            cons(stream, Duration::from_secs(60)).await.unwrap_err().to_string(),
            "the response exceeds 16777216 bytes"
        );
    }

    #[tokio::test]
    async fn stalled_list_times_out() {
        let stall_after = |start: &'static [u8]| {
            fake_server(move |mut stream| async move {
                stream.write_all(start).await.unwrap();
                std::future::pending::<()>().await;
            })
        };
        let stream = stall_after(&include_bytes!("fixtures/3.8.0-follower.cons.txt")[..200]);
        assert!(matches!(cons(stream, IDLE_TIMEOUT * 2).await, Err(CommandError::Timeout(_))));
        let stream = stall_after(&include_bytes!("fixtures/3.9.4-standalone.dump.txt")[..200]);
        assert!(matches!(dump(stream, IDLE_TIMEOUT * 2).await, Err(CommandError::Timeout(_))));
    }
}
