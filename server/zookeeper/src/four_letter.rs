//! Sends four-letter words over a stream that the caller has opened, and reads the response within size and time limits.

use std::{io, time::Duration};

use menagerie_core::observed::{Answer, Conf};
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

/// A larger response can't be from ZooKeeper: the longest, `mntr`, is about 20 KiB.
const LONGEST_ANSWER: usize = 64 * 1024;
/// The limit for `cons` and `dump`, which take about 200 bytes per client, and more for each of its znodes.
const LONGEST_LIST: usize = 16 * 1024 * 1024;
/// Enough for most responses, so that they need few reads.
const USUAL_ANSWER: usize = 8 * 1024;
/// A response without an end marker, such as `mntr`, counts as complete after this long without data. Through a port-forward, chunks arrive
/// within 7 ms, but EOF comes a second late.
const END_OF_MNTR: Duration = Duration::from_millis(200);

/// The failure of a four-letter word.
#[derive(Debug, thiserror::Error)]
pub enum AskError {
    #[error("no complete response within {0:?}")]
    Silent(Duration),
    /// The stream ended after this many bytes, before the response was complete.
    #[error("the stream ended after {0} bytes of the response")]
    Ended(usize),
    #[error("the response exceeds {LONGEST_ANSWER} bytes")]
    TooLong,
    #[error("could not read the response")]
    Broken(#[from] io::Error),
    /// The response is complete, but not from ZooKeeper.
    #[error("not a ZooKeeper response: {0}")]
    Foreign(String),
    /// The word is not on the server's whitelist.
    #[error("the four-letter word is not in the whitelist")]
    NotWhitelisted,
}

/// Sends `srvr`. After an error the caller can try another source; [`CommandError::to_response`] gives what the error means for the member.
pub async fn srvr(stream: impl AsyncRead + AsyncWrite + Unpin, limit: Duration) -> Result<Answer, AskError> {
    let text = ask(stream, "srvr", limit, srvr::complete, None).await?;
    match srvr::parse(&text) {
        Ok(srvr::Reply::Serving(mode, srvr)) => Ok(Answer::Serving { mode, srvr }),
        Ok(srvr::Reply::NotServing) => Ok(Answer::NotServing),
        Ok(srvr::Reply::NotWhitelisted) => Err(AskError::NotWhitelisted),
        Err(error) => Err(AskError::Foreign(error.to_string())),
    }
}

/// Sends `mntr`. Returns `None` if the server isn't serving.
pub async fn mntr(stream: impl AsyncRead + AsyncWrite + Unpin, limit: Duration) -> Result<Option<Mntr>, AskError> {
    let text = ask(stream, "mntr", limit, mntr::complete, Some(END_OF_MNTR)).await?;
    match mntr::parse(&text) {
        Ok(mntr::Reply::Mntr(mntr)) => Ok(Some(*mntr)),
        Ok(mntr::Reply::NotServing) => Ok(None),
        Ok(mntr::Reply::NotWhitelisted) => Err(AskError::NotWhitelisted),
        Err(error) => Err(AskError::Foreign(error.to_string())),
    }
}

/// Sends `conf` to read the running configuration. Returns `None` if the server isn't serving.
pub async fn conf(stream: impl AsyncRead + AsyncWrite + Unpin, limit: Duration) -> Result<Option<Conf>, AskError> {
    let text = ask(stream, "conf", limit, conf::complete, Some(END_OF_MNTR)).await?;
    match conf::parse(&text) {
        Ok(conf::Reply::Told(conf)) => Ok(Some(conf)),
        Ok(conf::Reply::NotServing) => Ok(None),
        Ok(conf::Reply::NotWhitelisted) => Err(AskError::NotWhitelisted),
        Err(error) => Err(AskError::Foreign(error.to_string())),
    }
}

/// Sends `cons` to list client connections.
pub async fn cons(stream: impl AsyncRead + AsyncWrite + Unpin, limit: Duration) -> Result<Vec<Connection>, AskError> {
    whole(stream, "cons", limit).await.map(|text| clients::cons(&text))
}

/// Sends `dump` to list each session's ephemeral znodes.
pub async fn dump(stream: impl AsyncRead + AsyncWrite + Unpin, limit: Duration) -> Result<PathsBySession, AskError> {
    whole(stream, "dump", limit).await.map(|text| clients::dump(&text))
}

/// Sends a word whose response grows with the number of clients. Reads until EOF, or until the stream is idle.
async fn whole(mut stream: impl AsyncRead + AsyncWrite + Unpin, word: &str, limit: Duration) -> Result<String, AskError> {
    let end = Instant::now() + limit;
    let mut answer = Vec::with_capacity(USUAL_ANSWER);
    let read = async {
        stream.write_all(word.as_bytes()).await?;
        stream.flush().await?;
        let mut silence = None;
        while !is_over(&mut stream, &mut answer, silence).await? {
            if answer.len() > LONGEST_LIST {
                return Err(AskError::TooLong);
            }
            silence = Some(END_OF_MNTR);
        }
        Ok(())
    };
    timeout_at(end, read).await.unwrap_or(Err(AskError::Silent(limit)))?;
    let text = String::from_utf8_lossy(&answer).into_owned();
    match refusal::read(&text) {
        Some(Refusal::NotWhitelisted) => Err(AskError::NotWhitelisted),
        _ => Ok(text),
    }
}

impl AskError {
    /// Converts a failed `srvr` into the member's poll result.
    pub fn answer(&self) -> Answer {
        match self {
            AskError::Silent(_) | AskError::Ended(_) => Answer::Silent,
            AskError::Broken(error) if error.kind() == io::ErrorKind::ConnectionRefused => Answer::Refused,
            AskError::Broken(error) if error.kind() == io::ErrorKind::ConnectionReset => Answer::Silent,
            AskError::Broken(_) | AskError::TooLong | AskError::Foreign(_) | AskError::NotWhitelisted => Answer::NoWay(self.to_string()),
        }
    }
}

/// Sends a word, and reads until `is_complete` returns true, the stream ends, or `idle_timeout` passes after a full line.
async fn ask(
    mut stream: impl AsyncRead + AsyncWrite + Unpin,
    word: &str,
    limit: Duration,
    complete: fn(&str) -> bool,
    silence: Option<Duration>,
) -> Result<String, AskError> {
    let end = Instant::now() + limit;
    let mut answer = Vec::with_capacity(USUAL_ANSWER);
    let asked = async {
        stream.write_all(word.as_bytes()).await?;
        stream.flush().await?;
        loop {
            let silence = silence.filter(|_| answer.ends_with(b"\n"));
            let ended = is_over(&mut stream, &mut answer, silence).await?;
            let text = str::from_utf8(&answer).unwrap_or_default();
            if complete(text) || (ended && text.ends_with('\n')) {
                return Ok(text.to_owned());
            }
            if ended {
                return Err(AskError::Ended(answer.len()));
            }
            if answer.len() > LONGEST_ANSWER {
                return Err(AskError::TooLong);
            }
        }
    };
    timeout_at(end, asked).await.unwrap_or(Err(AskError::Silent(limit)))
}

/// Appends the next chunk to `response`. Returns true if there was none, because the stream ended or `idle_timeout` passed.
async fn is_over(stream: &mut (impl AsyncRead + Unpin), answer: &mut Vec<u8>, silence: Option<Duration>) -> io::Result<bool> {
    let piece = stream.read_buf(answer);
    match silence {
        Some(silence) => timeout(silence, piece).await.map_or(Ok(true), |read| Ok(read? == 0)),
        None => Ok(piece.await? == 0),
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{DuplexStream, duplex};

    use super::*;

    const LIMIT: Duration = Duration::from_secs(2);

    /// Starts a fake server that reads the word, then runs `respond` on the stream.
    fn server<F: Future<Output = ()> + Send + 'static>(part: impl FnOnce(DuplexStream) -> F + Send + 'static) -> DuplexStream {
        let (ours, mut theirs) = duplex(1024);
        tokio::spawn(async move {
            let mut word = [0; 4];
            theirs.read_exact(&mut word).await.unwrap();
            part(theirs).await;
        });
        ours
    }

    #[tokio::test]
    async fn srvr_returns_before_eof() {
        let stream = server(async |mut stream| {
            stream.write_all(include_bytes!("fixtures/3.9.4-leader.srvr.txt")).await.unwrap();
            tokio::time::sleep(Duration::from_secs(60)).await;
        });
        let asked = Instant::now();
        assert!(matches!(srvr(stream, LIMIT).await, Ok(Answer::Serving { .. })));
        assert!(asked.elapsed() < LIMIT / 2);
    }

    #[tokio::test]
    async fn chunked_mntr_ends_when_idle() {
        let stream = server(async |mut stream| {
            for piece in include_bytes!("fixtures/3.8.0-leader.mntr.txt").chunks(700) {
                stream.write_all(piece).await.unwrap();
                tokio::time::sleep(Duration::from_millis(7)).await;
            }
            tokio::time::sleep(Duration::from_secs(60)).await;
        });
        assert_eq!(mntr(stream, LIMIT).await.unwrap().unwrap().quorum_size, Some(3));
    }

    #[tokio::test]
    async fn chunked_cons_ends_when_idle() {
        let stream = server(async |mut stream| {
            for piece in include_bytes!("fixtures/3.8.0-follower.cons.txt").chunks(100).take(2) {
                stream.write_all(piece).await.unwrap();
                tokio::time::sleep(Duration::from_millis(7)).await;
            }
            tokio::time::sleep(Duration::from_secs(60)).await;
        });
        assert_eq!(cons(stream, LIMIT).await.unwrap().len(), 1);
    }

    #[tokio::test]
    async fn unresponsive_server_times_out() {
        let stream = server(async |stream| {
            tokio::time::sleep(Duration::from_secs(60)).await;
            drop(stream);
        });
        let error = srvr(stream, Duration::from_millis(50)).await.unwrap_err();
        assert_eq!(error.answer(), Answer::Silent);
    }

    #[tokio::test]
    async fn truncated_response_is_an_error() {
        let stream = server(async |mut stream| stream.write_all(b"Zookeeper version: 3.9.4\nLatency min").await.unwrap());
        assert!(matches!(srvr(stream, LIMIT).await, Err(AskError::Ended(36))));
    }

    #[tokio::test]
    async fn endless_response_hits_size_limit() {
        let stream = server(async |mut stream| while stream.write_all(&[b'x'; 512]).await.is_ok() {});
        assert!(matches!(srvr(stream, LIMIT).await, Err(AskError::TooLong)));
    }

    #[tokio::test]
    async fn other_protocol_counts_as_no_route() {
        let stream = server(async |mut stream| stream.write_all(b"HTTP/1.1 400 Bad Request\r\n\r\n").await.unwrap());
        assert!(matches!(srvr(stream, LIMIT).await.unwrap_err().answer(), Answer::NoWay(_)));
    }
}
