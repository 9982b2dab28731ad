//! The HTTP client for the REST API. It adds the token, exchanges JSON and converts problem responses to failures.

use std::{
    fs,
    path::PathBuf,
    time::{Duration, Instant},
};

use reqwest::{Client, Method, RequestBuilder, Response, Url};
use serde_json::Value;

use super::{Failure, Panel, wait::Patience};

/// Timeouts for connecting and for each chunk of a response. Event streams send keep-alives more often than the read timeout.
const CONNECT: Duration = Duration::from_secs(10);
const READ: Duration = Duration::from_secs(120);
/// The delay between attempts while the server is unavailable.
const PAUSE: Duration = Duration::from_secs(1);

/// A client for one Menagerie server.
pub struct Remote {
    client: Client,
    server: Url,
    token: Option<String>,
    pub patience: Patience,
}

impl Remote {
    pub fn new(panel: &Panel) -> Result<Self, Failure> {
        let server =
            Url::parse(&panel.server).map_err(|error| Failure::Usage(format!("could not read --server `{}`: {error}", panel.server)))?;
        let token = token(panel)?;
        let client = Client::builder()
            .connect_timeout(CONNECT)
            .read_timeout(READ)
            .build()
            .map_err(|error| Failure::Failed(format!("could not prepare HTTPS: {error}")))?;
        let patience = Patience { panel: Duration::from_secs(panel.reconnect), end: panel.timeout.map(Duration::from_secs) };
        Ok(Self { client, server, token, patience })
    }

    pub async fn get(&self, path: &[&str], query: &[(&str, &str)]) -> Result<Value, Failure> {
        read(self.request(Method::GET, path)?.query(query)).await
    }

    /// Retries while the server is unreachable or not ready, up to the reconnect timeout, because it may be restarting.
    pub async fn patiently<T>(&self, attempt: impl AsyncFn() -> Result<T, Failure>) -> Result<T, Failure> {
        let began = Instant::now();
        loop {
            match attempt().await {
                Err(failure) if failure.is_passing() && began.elapsed() < self.patience.panel => tokio::time::sleep(PAUSE).await,
                answer => return answer,
            }
        }
    }

    pub async fn post(&self, path: &[&str], query: &[(&str, &str)], body: &Value) -> Result<Value, Failure> {
        read(self.request(Method::POST, path)?.query(query).json(body)).await
    }

    pub async fn send(&self, path: &[&str], query: &[(&str, &str)], bytes: Vec<u8>) -> Result<Value, Failure> {
        let request = self.request(Method::POST, path)?.query(query);
        read(request.header("content-type", "application/octet-stream").body(bytes)).await
    }

    /// Opens an event stream, resuming after `last_event_id` if it is given.
    pub async fn stream(&self, path: &[&str], last_event_id: Option<&str>) -> Result<Lines, Failure> {
        let request = self.request(Method::GET, path)?;
        lines(match last_event_id {
            Some(id) => request.header("last-event-id", id),
            None => request,
        })
        .await
    }

    pub async fn lines(&self, path: &[&str], query: &[(&str, &str)]) -> Result<Lines, Failure> {
        lines(self.request(Method::GET, path)?.query(query)).await
    }

    fn request(&self, method: Method, path: &[&str]) -> Result<RequestBuilder, Failure> {
        let mut url = self.server.clone();
        let not_a_base = |()| Failure::Usage(format!("--server `{}` is not a valid base URL", self.server));
        url.path_segments_mut().map_err(not_a_base)?.pop_if_empty().extend(["api", "v1"]).extend(path);
        let request = self.client.request(method, url);
        Ok(match &self.token {
            Some(token) => request.bearer_auth(token),
            None => request,
        })
    }
}

/// A response body that is read line by line.
pub struct Lines {
    answer: Response,
    read: Vec<u8>,
    is_over: bool,
}

impl Lines {
    /// Returns the next line, or `None` at the end.
    pub async fn next(&mut self) -> Result<Option<String>, Failure> {
        loop {
            if let Some(end) = self.read.iter().position(|byte| *byte == b'\n') {
                let line: Vec<u8> = self.read.drain(..=end).collect();
                return Ok(Some(String::from_utf8_lossy(&line[..end]).into_owned()));
            }
            if self.is_over {
                return Ok(None);
            }
            let piece =
                self.answer.chunk().await.map_err(|error| Failure::Unreachable(format!("the response was interrupted: {error}")))?;
            match piece {
                Some(piece) => self.read.extend_from_slice(&piece),
                None => self.is_over = true,
            }
        }
    }
}

/// Reads the token from `MENAGERIE_TOKEN`, or else from the token file.
#[expect(clippy::disallowed_methods, reason = "other users can see arguments, and the client doesn't load the configuration")]
fn token(panel: &Panel) -> Result<Option<String>, Failure> {
    let read = |file: &PathBuf| {
        let failed = |error| Failure::Usage(format!("could not read --token-file {}: {error}", file.display()));
        fs::read_to_string(file).map_err(failed)
    };
    let token = match std::env::var("MENAGERIE_TOKEN") {
        Ok(token) => Some(token),
        Err(_) => panel.token_file.as_ref().map(read).transpose()?,
    };
    Ok(token.map(|token| token.trim().to_owned()).filter(|token| !token.is_empty()))
}

async fn lines(request: RequestBuilder) -> Result<Lines, Failure> {
    Ok(Lines { answer: answered(request).await?, read: Vec::new(), is_over: false })
}

async fn read(request: RequestBuilder) -> Result<Value, Failure> {
    let answer = answered(request).await?;
    answer.json().await.map_err(|error| Failure::Failed(format!("could not read the server's response: {error}")))
}

async fn answered(request: RequestBuilder) -> Result<Response, Failure> {
    let answer = request.send().await.map_err(|error| Failure::Unreachable(format!("could not reach the server: {error}")))?;
    if answer.status().is_success() {
        return Ok(answer);
    }
    let status = answer.status();
    match answer.json::<Value>().await {
        Ok(problem) => Err(Failure::Refused(Box::new(problem))),
        Err(_) => Err(Failure::Failed(format!("the server returned {status} and doesn't appear to be Menagerie: check --server"))),
    }
}
