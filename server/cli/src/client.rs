//! The HTTP client for the REST API. It adds the token, exchanges JSON and converts problem
//! responses to failures.

use std::{
    fs,
    path::PathBuf,
    sync::atomic::{AtomicBool, Ordering},
    time::{Duration, Instant},
};

use backon::{ConstantBuilder, Retryable};
use menagerie_core::tls::http_client;
use menagerie_wire::{Problem, language};
use reqwest::{Body, Client, Method, RequestBuilder, Response, StatusCode, Url};
use serde::{
    Deserialize, Deserializer, Serialize,
    de::{DeserializeOwned, Error as _},
};
use serde_json::Value;

use super::{ClientArgs, Failure, progress, wait::Timeouts};

/// Timeouts for connecting and for each chunk of a response. Event streams send keep-alives more
/// often than the read timeout.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);
const READ_TIMEOUT: Duration = Duration::from_secs(120);
/// The time for the OpenAPI document, which only explains a failure.
const DOCUMENT_TIMEOUT: Duration = Duration::from_secs(5);
/// The delay between attempts while the server is unavailable.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// How often, and for how many seconds each time, to wait for the rate limit.
const MAX_RATE_LIMIT_WAITS: u8 = 5;
const MAX_RETRY_AFTER_S: u64 = 10;

/// A client for one Menagerie server.
pub struct ApiClient {
    client: Client,
    server: Url,
    token: Option<String>,
    language: Option<String>,
    has_responded: AtomicBool,
    pub timeouts: Timeouts,
}

impl ApiClient {
    pub fn new(args: &ClientArgs) -> Result<Self, Failure> {
        let server = Url::parse(&args.server).map_err(|error| {
            Failure::Usage(format!("could not read --server `{}`: {error}", args.server))
        })?;
        let token = load_token(args)?;
        let client = http_client()
            .connect_timeout(CONNECT_TIMEOUT)
            .read_timeout(READ_TIMEOUT)
            .build()
            .map_err(|error| Failure::Failed(format!("could not prepare HTTPS: {error}")))?;
        let timeouts = Timeouts {
            server: Duration::from_secs(args.reconnect),
            completion: args.timeout.map(Duration::from_secs),
        };
        Ok(Self {
            client,
            server,
            token,
            language: args.language.clone(),
            has_responded: AtomicBool::new(false),
            timeouts,
        })
    }

    /// Returns the server's scheme, host and port.
    pub fn origin(&self) -> String {
        self.server.origin().ascii_serialization()
    }

    /// Returns whether any request has had a response, even an error.
    pub fn has_responded(&self) -> bool {
        self.has_responded.load(Ordering::Relaxed)
    }

    /// Fetches the server's OpenAPI document.
    pub async fn get_document(&self) -> Result<Value, Failure> {
        self.fetch_json(self.request(Method::GET, &["openapi.json"])?.timeout(DOCUMENT_TIMEOUT))
            .await
    }

    pub async fn get<T: DeserializeOwned>(
        &self,
        path: &[&str],
        query: &[(&str, &str)],
    ) -> Result<T, Failure> {
        self.fetch_json(self.request(Method::GET, path)?.query(query)).await
    }

    pub async fn get_bytes(
        &self,
        path: &[&str],
        query: &[(&str, &str)],
    ) -> Result<Vec<u8>, Failure> {
        let bytes =
            self.execute(self.request(Method::GET, path)?.query(query)).await?.bytes().await;
        bytes.map(Vec::from).map_err(|error| {
            Failure::Failed(format!("could not read the server's response: {error}"))
        })
    }

    /// Retries while the server is unreachable or not ready, up to the reconnect timeout, because
    /// it may be restarting.
    pub async fn with_retries<T>(
        &self,
        attempt: impl AsyncFn() -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let start = Instant::now();
        (|| async { attempt().await })
            .retry(ConstantBuilder::new().with_delay(RETRY_DELAY).without_max_times())
            .when(|failure| failure.is_transient() && start.elapsed() < self.timeouts.server)
            .notify(|_, _| progress::set("Reconnecting to the server"))
            .await
    }

    pub async fn post<T: DeserializeOwned>(
        &self,
        path: &[&str],
        query: &[(&str, &str)],
        body: &impl Serialize,
    ) -> Result<T, Failure> {
        self.fetch_json(self.request(Method::POST, path)?.query(query).json(body)).await
    }

    pub async fn put<T: DeserializeOwned>(
        &self,
        path: &[&str],
        query: &[(&str, &str)],
        body: &impl Serialize,
    ) -> Result<T, Failure> {
        self.fetch_json(self.request(Method::PUT, path)?.query(query).json(body)).await
    }

    pub async fn delete(&self, path: &[&str], query: &[(&str, &str)]) -> Result<(), Failure> {
        self.execute(self.request(Method::DELETE, path)?.query(query)).await.map(drop)
    }

    /// Posts to an endpoint that has no body in either direction.
    pub async fn post_empty(&self, path: &[&str]) -> Result<(), Failure> {
        self.execute(self.request(Method::POST, path)?).await.map(drop)
    }

    pub async fn post_bytes<T: DeserializeOwned>(
        &self,
        path: &[&str],
        query: &[(&str, &str)],
        bytes: Vec<u8>,
    ) -> Result<T, Failure> {
        let request = self.request(Method::POST, path)?.query(query);
        self.fetch_json(request.header("content-type", "application/octet-stream").body(bytes))
            .await
    }

    /// Posts a body that can take long to send. The usual read timeout would already run while it
    /// is sent.
    pub async fn upload<T: DeserializeOwned>(
        &self,
        path: &[&str],
        query: &[(&str, &str)],
        body: Body,
    ) -> Result<T, Failure> {
        let request = self
            .request(Method::POST, path)?
            .query(query)
            .header("content-type", "application/octet-stream")
            .body(body);
        self.fetch_without_timeout(request).await
    }

    /// Posts a request whose response can take long to start.
    pub async fn post_without_timeout<T: DeserializeOwned>(
        &self,
        path: &[&str],
        query: &[(&str, &str)],
        body: &impl Serialize,
    ) -> Result<T, Failure> {
        self.fetch_without_timeout(self.request(Method::POST, path)?.query(query).json(body)).await
    }

    async fn fetch_without_timeout<T: DeserializeOwned>(
        &self,
        request: RequestBuilder,
    ) -> Result<T, Failure> {
        let failed = |error| Failure::Failed(format!("could not prepare the request: {error}"));
        let client = http_client().connect_timeout(CONNECT_TIMEOUT).build().map_err(failed)?;
        self.fetch_json(RequestBuilder::from_parts(client, request.build().map_err(failed)?)).await
    }

    /// Posts to an endpoint that has no body in its response.
    pub async fn post_without_reply(
        &self,
        path: &[&str],
        query: &[(&str, &str)],
        body: &impl Serialize,
    ) -> Result<(), Failure> {
        self.execute(self.request(Method::POST, path)?.query(query).json(body)).await.map(drop)
    }

    /// Opens an event stream, resuming after `last_event_id` if it is given.
    pub async fn stream(
        &self,
        path: &[&str],
        last_event_id: Option<&str>,
    ) -> Result<Lines, Failure> {
        let request = self.request(Method::GET, path)?;
        self.fetch_lines(match last_event_id {
            Some(id) => request.header("last-event-id", id),
            None => request,
        })
        .await
    }

    pub async fn get_lines(&self, path: &[&str], query: &[(&str, &str)]) -> Result<Lines, Failure> {
        self.fetch_lines(self.request(Method::GET, path)?.query(query)).await
    }

    async fn fetch_lines(&self, request: RequestBuilder) -> Result<Lines, Failure> {
        Ok(Lines { response: self.execute(request).await?, buffer: Vec::new(), is_finished: false })
    }

    async fn fetch_json<T: DeserializeOwned>(&self, request: RequestBuilder) -> Result<T, Failure> {
        let response = self.execute(request).await?;
        response.json().await.map_err(|error| {
            Failure::Failed(format!("could not read the server's response: {error}"))
        })
    }

    async fn execute(&self, request: RequestBuilder) -> Result<Response, Failure> {
        let response = send(request).await.map_err(|error| {
            Failure::Unreachable(format!("could not reach the server: {error}"))
        })?;
        self.has_responded.store(true, Ordering::Relaxed);
        if response.status().is_success() {
            return Ok(response);
        }
        let status = response.status();
        Err(map_error(status, &response.bytes().await.unwrap_or_default()))
    }

    fn request(&self, method: Method, path: &[&str]) -> Result<RequestBuilder, Failure> {
        let mut url = self.server.clone();
        let not_a_base =
            |()| Failure::Usage(format!("--server `{}` is not a valid base URL", self.server));
        url.path_segments_mut()
            .map_err(not_a_base)?
            .pop_if_empty()
            .extend(["api", "v1"])
            .extend(path);
        let mut request = self.client.request(method, url);
        if let Some(tag) = &self.language {
            request = request.header(language::HEADER, tag.as_str());
        }
        Ok(match &self.token {
            Some(token) => request.bearer_auth(token),
            None => request,
        })
    }
}

/// A parsed response with its original JSON, so that `--output json` includes fields that `T`
/// doesn't know.
pub struct Reply<T> {
    pub body: T,
    pub json: Value,
}

impl<'de, T: DeserializeOwned> Deserialize<'de> for Reply<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let json = Value::deserialize(deserializer)?;
        let body = T::deserialize(&json).map_err(D::Error::custom)?;
        Ok(Self { body, json })
    }
}

impl<T: DeserializeOwned> Reply<T> {
    pub fn decode(response: Value) -> Result<Self, Failure> {
        serde_json::from_value(response).map_err(|error| {
            Failure::Failed(format!("could not read the server's response: {error}"))
        })
    }
}

/// A response body that is read line by line.
pub struct Lines {
    response: Response,
    buffer: Vec<u8>,
    is_finished: bool,
}

impl Lines {
    /// Returns the next line, or `None` at the end.
    pub async fn next(&mut self) -> Result<Option<String>, Failure> {
        loop {
            if let Some(end) = self.buffer.iter().position(|byte| *byte == b'\n') {
                let line: Vec<u8> = self.buffer.drain(..=end).collect();
                return Ok(Some(String::from_utf8_lossy(&line[..end]).into_owned()));
            }
            if self.is_finished {
                return Ok(None);
            }
            let chunk = self.response.chunk().await.map_err(|error| {
                Failure::Unreachable(format!("the response was interrupted: {error}"))
            })?;
            match chunk {
                Some(chunk) => self.buffer.extend_from_slice(&chunk),
                None => self.is_finished = true,
            }
        }
    }
}

/// Reads the token from `MENAGERIE_TOKEN`, or else from the token file.
#[expect(
    clippy::disallowed_methods,
    reason = "other users can see arguments, and the client doesn't load the configuration"
)]
fn load_token(args: &ClientArgs) -> Result<Option<String>, Failure> {
    let read = |file: &PathBuf| {
        let to_failure = |error| {
            Failure::Usage(format!("could not read --token-file {}: {error}", file.display()))
        };
        fs::read_to_string(file).map_err(to_failure)
    };
    let token = match std::env::var("MENAGERIE_TOKEN") {
        Ok(token) => Some(token),
        Err(_) => args.token_file.as_ref().map(read).transpose()?,
    };
    Ok(token.map(|token| token.trim().to_owned()).filter(|token| !token.is_empty()))
}

/// Sends a request, and again after a short `Retry-After`. That is safe for changes too, because a
/// 429 means that nothing was done.
async fn send(request: RequestBuilder) -> reqwest::Result<Response> {
    for _ in 0..MAX_RATE_LIMIT_WAITS {
        let Some(attempt) = request.try_clone() else { break };
        let response = attempt.send().await?;
        let retry_after = response
            .headers()
            .get("retry-after")
            .and_then(|value| value.to_str().ok()?.parse().ok());
        match (response.status(), retry_after) {
            (StatusCode::TOO_MANY_REQUESTS, Some(seconds @ 0..=MAX_RETRY_AFTER_S)) => {
                tokio::time::sleep(Duration::from_secs(seconds)).await
            }
            _ => return Ok(response),
        }
    }
    request.send().await
}

fn map_error(status: StatusCode, body: &[u8]) -> Failure {
    if let Ok(problem) = serde_json::from_slice::<Problem>(body) {
        return Failure::Refused(Box::new(problem));
    }
    let message =
        format!("the server returned {status} and doesn't appear to be Menagerie: check --server");
    match status.as_u16() {
        502..=504 => Failure::Gateway(message),
        _ => Failure::Failed(message),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_wire::{Child, Page};
    use serde_json::json;

    use super::*;

    #[test]
    fn proxy_error_page_is_transient_for_gateway_statuses() {
        for (status, is_transient) in
            [(404, false), (500, false), (502, true), (503, true), (504, true), (505, false)]
        {
            let failure = map_error(StatusCode::from_u16(status).unwrap(), b"<html>nginx</html>");
            assert_eq!(failure.is_transient(), is_transient, "{status}");
            assert_eq!(failure.exit_code(), std::process::ExitCode::from(1), "{status}");
        }
    }

    #[test]
    fn reply_keeps_unknown_fields() {
        let child = json!({"name": "a", "ephemeral": false, "addedLater": 1});
        let page: Page<Reply<Child>> =
            serde_json::from_value(json!({"items": [child], "next": null})).unwrap();
        assert_eq!(page.items[0].body.name, "a");
        assert_eq!(page.items[0].json, child);
    }
}
