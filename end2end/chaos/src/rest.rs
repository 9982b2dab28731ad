//! A REST client that alternates between the replicas. Retries reuse the idempotency key, so a
//! request takes effect only once.

use std::{
    fs,
    path::Path,
    sync::atomic::{AtomicUsize, Ordering},
    time::Duration,
};

use reqwest::{Client, RequestBuilder, Response, header, redirect::Policy};
use rustls::{ClientConfig, RootCertStore};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use crate::{BoxError, ChaosResult};

/// Both replicas may be down for a while.
const RETRY_TIMEOUT: Duration = Duration::from_secs(120);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);
/// Error kinds that may clear up on the other replica or after a few seconds.
const TRANSIENT_ERRORS: [&str; 7] = [
    "not_now",
    "cannot_record",
    "cluster_silent",
    "token_refused",
    "signed_out",
    "too_fast",
    "internal",
];

/// Long enough for a new server to create its tables.
const SIGN_IN_TIMEOUT: Duration = Duration::from_secs(90);

pub struct RestClient {
    client: Client,
    urls: Vec<String>,
    token: String,
    next_replica: AtomicUsize,
}

/// An error response or a transport error.
#[derive(Clone, Debug)]
pub struct ApiError {
    pub kind: String,
    pub detail: String,
}

impl RestClient {
    pub fn new(urls: Vec<String>, token: String) -> ChaosResult<Self> {
        let client = http_client().timeout(REQUEST_TIMEOUT).build()?;
        Ok(Self { client, urls, token, next_replica: AtomicUsize::new(0) })
    }

    pub async fn get(&self, path: &str) -> Result<Value, ApiError> {
        self.send_with_retry(|url| self.client.get(format!("{url}/api/v1{path}"))).await
    }

    /// Sends a POST. `key` is the idempotency key, unique for each logical request, or empty for
    /// none.
    pub async fn post(&self, path: &str, body: &Value, key: &str) -> Result<Value, ApiError> {
        let request = |url: &str| {
            let request = self.client.post(format!("{url}/api/v1{path}")).json(body);
            if key.is_empty() { request } else { request.header("idempotency-key", key) }
        };
        self.send_with_retry(request).await
    }

    async fn send_with_retry(
        &self,
        request: impl Fn(&str) -> RequestBuilder,
    ) -> Result<Value, ApiError> {
        let deadline = Instant::now() + RETRY_TIMEOUT;
        loop {
            let next_replica = self.next_replica.fetch_add(1, Ordering::Relaxed) % self.urls.len();
            // Like a Service, skip a replica that is still loading its clusters.
            if !self.is_ready(&self.urls[next_replica]).await && Instant::now() < deadline {
                sleep(Duration::from_millis(100)).await;
                continue;
            }
            let error =
                match send_once(request(&self.urls[next_replica]).bearer_auth(&self.token)).await {
                    Ok(response) => return Ok(response),
                    Err(error) => error,
                };
            let is_transient =
                error.kind == "unreachable" || TRANSIENT_ERRORS.contains(&error.kind.as_str());
            if !is_transient || Instant::now() > deadline {
                return Err(error);
            }
            sleep(Duration::from_millis(300)).await;
        }
    }

    async fn is_ready(&self, url: &str) -> bool {
        self.client
            .get(format!("{url}/readyz"))
            .send()
            .await
            .is_ok_and(|response| response.status().is_success())
    }
}

async fn send_once(request: RequestBuilder) -> Result<Value, ApiError> {
    let unreachable =
        |error: reqwest::Error| ApiError { kind: "unreachable".into(), detail: error.to_string() };
    let response = request.send().await.map_err(unreachable)?;
    let is_error = response.status().as_u16() >= 400;
    let body: Value = response.json().await.map_err(unreachable)?;
    let text = |key: &str| body[key].as_str().unwrap_or_default().to_owned();
    if is_error { Err(ApiError { kind: text("kind"), detail: text("detail") }) } else { Ok(body) }
}

/// Creates a token with full permissions as a user would: signs in through the form, then requests
/// it through REST.
pub async fn create_token(url: &str, password: &Path) -> ChaosResult<String> {
    let client = http_client().redirect(Policy::none()).timeout(Duration::from_secs(20)).build()?;
    let password = fs::read_to_string(password)?;
    let form = [("name", "admin"), ("password", password.trim()), ("next", "/")];
    let deadline = Instant::now() + SIGN_IN_TIMEOUT;
    let cookie = loop {
        let result = client
            .post(format!("{url}/login"))
            .header("sec-fetch-site", "same-origin")
            .form(&form)
            .send()
            .await;
        if let Some(cookie) = result.ok().as_ref().and_then(session_cookie) {
            break cookie;
        }
        if Instant::now() > deadline {
            return Err(BoxError::from("could not sign in: see the replica's log"));
        }
        sleep(Duration::from_millis(300)).await;
    };
    let body = json!({
        "name": format!("chaos-{}", std::process::id()),
        "role": "admin",
        "scope": "*",
        "days": 2,
    });
    let request = client
        .post(format!("{url}/api/v1/tokens"))
        .header(header::COOKIE, cookie)
        .header("sec-fetch-site", "same-origin");
    let response: Value = request.json(&body).send().await?.error_for_status()?.json().await?;
    Ok(response["secret"].as_str().ok_or("no secret in the response")?.to_owned())
}

/// Returns the session cookie of a sign-in response, or `None` if the sign-in was rejected.
fn session_cookie(response: &Response) -> Option<String> {
    let redirects_home = response.headers().get(header::LOCATION).is_some_and(|to| to == "/");
    let cookie =
        response.headers().get(header::SET_COOKIE)?.to_str().ok()?.split(';').next()?.to_owned();
    redirects_home.then_some(cookie)
}

/// Returns a builder that trusts no certificate, because the replicas serve plain HTTP.
#[expect(
    clippy::disallowed_methods,
    deprecated,
    reason = "the checker shares no code with the server"
)]
fn http_client() -> reqwest::ClientBuilder {
    let tls = ClientConfig::builder()
        .with_root_certificates(RootCertStore::empty())
        .with_no_client_auth();
    Client::builder().tls_backend_preconfigured(tls)
}
