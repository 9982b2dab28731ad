//! A panel over HTTP: one token, JSON in and out, problems as failures.

use std::{
    fs,
    path::PathBuf,
    time::{Duration, Instant},
};

use reqwest::{Client, Method, RequestBuilder, Response, Url};
use serde_json::Value;

use super::{Failure, Panel, wait::Patience};

/// For a connection, and for each piece of an answer; a stream says something more often.
const CONNECT: Duration = Duration::from_secs(10);
const READ: Duration = Duration::from_secs(120);
/// Between two tries of a panel that does not answer.
const PAUSE: Duration = Duration::from_secs(1);

/// A panel and a token.
pub struct Remote {
    client: Client,
    server: Url,
    token: Option<String>,
    /// How long is waited.
    pub patience: Patience,
}

impl Remote {
    /// The panel that the arguments name.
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

    /// Reads something.
    pub async fn get(&self, path: &[&str], query: &[(&str, &str)]) -> Result<Value, Failure> {
        read(self.request(Method::GET, path)?.query(query)).await
    }

    /// Asks a panel that may be replaced meanwhile: tries again while nobody is there, or somebody who is not ready.
    pub async fn patiently<T>(&self, attempt: impl AsyncFn() -> Result<T, Failure>) -> Result<T, Failure> {
        let began = Instant::now();
        loop {
            match attempt().await {
                Err(failure) if failure.is_passing() && began.elapsed() < self.patience.panel => tokio::time::sleep(PAUSE).await,
                answer => return answer,
            }
        }
    }

    /// Asks for something.
    pub async fn post(&self, path: &[&str], query: &[(&str, &str)], body: &Value) -> Result<Value, Failure> {
        read(self.request(Method::POST, path)?.query(query).json(body)).await
    }

    /// Sends bytes.
    pub async fn send(&self, path: &[&str], query: &[(&str, &str)], bytes: Vec<u8>) -> Result<Value, Failure> {
        let request = self.request(Method::POST, path)?.query(query);
        read(request.header("content-type", "application/octet-stream").body(bytes)).await
    }

    /// A stream of events, from where the last one ended.
    pub async fn stream(&self, path: &[&str], last_event_id: Option<&str>) -> Result<Lines, Failure> {
        let request = self.request(Method::GET, path)?;
        lines(match last_event_id {
            Some(id) => request.header("last-event-id", id),
            None => request,
        })
        .await
    }

    /// An answer that comes line by line.
    pub async fn lines(&self, path: &[&str], query: &[(&str, &str)]) -> Result<Lines, Failure> {
        lines(self.request(Method::GET, path)?.query(query)).await
    }

    fn request(&self, method: Method, path: &[&str]) -> Result<RequestBuilder, Failure> {
        let mut url = self.server.clone();
        let not_a_base = |()| Failure::Usage(format!("--server `{}` is not a valid address", self.server));
        url.path_segments_mut().map_err(not_a_base)?.pop_if_empty().extend(["api", "v1"]).extend(path);
        let request = self.client.request(method, url);
        Ok(match &self.token {
            Some(token) => request.bearer_auth(token),
            None => request,
        })
    }
}

/// An answer that comes line by line.
pub struct Lines {
    answer: Response,
    read: Vec<u8>,
    is_over: bool,
}

impl Lines {
    /// The next line; nothing at the end.
    pub async fn next(&mut self) -> Result<Option<String>, Failure> {
        loop {
            if let Some(end) = self.read.iter().position(|byte| *byte == b'\n') {
                let line: Vec<u8> = self.read.drain(..=end).collect();
                return Ok(Some(String::from_utf8_lossy(&line[..end]).into_owned()));
            }
            if self.is_over {
                return Ok(None);
            }
            let piece = self.answer.chunk().await.map_err(|error| Failure::Unreachable(format!("the answer broke off: {error}")))?;
            match piece {
                Some(piece) => self.read.extend_from_slice(&piece),
                None => self.is_over = true,
            }
        }
    }
}

/// The token: from the environment, else from the file.
#[expect(clippy::disallowed_methods, reason = "an argument would be seen by everybody on the machine, and no configuration is read here")]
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
    answer.json().await.map_err(|error| Failure::Failed(format!("could not read the server's answer: {error}")))
}

async fn answered(request: RequestBuilder) -> Result<Response, Failure> {
    let answer = request.send().await.map_err(|error| Failure::Unreachable(format!("could not reach the server: {error}")))?;
    if answer.status().is_success() {
        return Ok(answer);
    }
    let status = answer.status();
    match answer.json::<Value>().await {
        Ok(problem) => Err(Failure::Refused(Box::new(problem))),
        Err(_) => Err(Failure::Failed(format!("the server answered {status}, but not like Menagerie: check --server"))),
    }
}
