//! A REST client that alternates between the replicas. Retries reuse the idempotency key, so a request takes effect only once.

use std::{
    sync::atomic::{AtomicUsize, Ordering},
    time::Duration,
};

use reqwest::{Client, RequestBuilder};
use serde_json::Value;
use tokio::time::{Instant, sleep};

use crate::Outcome;

/// Both replicas may be down for a while.
const PATIENCE: Duration = Duration::from_secs(120);
const ONE_ANSWER: Duration = Duration::from_secs(20);
/// Error kinds that may clear up on the other replica or after a few seconds.
const PASSING: [&str; 7] = ["not_now", "cannot_record", "cluster_silent", "token_refused", "signed_out", "too_fast", "internal"];

pub struct Rest {
    client: Client,
    urls: Vec<String>,
    token: String,
    turn: AtomicUsize,
}

/// An error response or a transport error.
#[derive(Clone, Debug)]
pub struct Refusal {
    pub kind: String,
    pub detail: String,
}

impl Rest {
    pub fn new(urls: Vec<String>, token: String) -> Outcome<Self> {
        let client = Client::builder().timeout(ONE_ANSWER).build()?;
        Ok(Self { client, urls, token, turn: AtomicUsize::new(0) })
    }

    pub async fn get(&self, path: &str) -> Result<Value, Refusal> {
        self.until_answered(|url| self.client.get(format!("{url}/api/v1{path}"))).await
    }

    /// Sends a POST. `key` is the idempotency key, unique for each logical request, or empty for none.
    pub async fn post(&self, path: &str, body: &Value, key: &str) -> Result<Value, Refusal> {
        let request = |url: &str| {
            let request = self.client.post(format!("{url}/api/v1{path}")).json(body);
            if key.is_empty() { request } else { request.header("idempotency-key", key) }
        };
        self.until_answered(request).await
    }

    async fn until_answered(&self, request: impl Fn(&str) -> RequestBuilder) -> Result<Value, Refusal> {
        let end = Instant::now() + PATIENCE;
        loop {
            let turn = self.turn.fetch_add(1, Ordering::Relaxed) % self.urls.len();
            // Like a Service, skip a replica that is still loading its clusters.
            if !self.is_ready(&self.urls[turn]).await && Instant::now() < end {
                sleep(Duration::from_millis(100)).await;
                continue;
            }
            let refusal = match once(request(&self.urls[turn]).bearer_auth(&self.token)).await {
                Ok(answer) => return Ok(answer),
                Err(refusal) => refusal,
            };
            let passes = refusal.kind == "unreachable" || PASSING.contains(&refusal.kind.as_str());
            if !passes || Instant::now() > end {
                return Err(refusal);
            }
            sleep(Duration::from_millis(300)).await;
        }
    }

    async fn is_ready(&self, url: &str) -> bool {
        self.client.get(format!("{url}/readyz")).send().await.is_ok_and(|answer| answer.status().is_success())
    }
}

async fn once(request: RequestBuilder) -> Result<Value, Refusal> {
    let unreachable = |error: reqwest::Error| Refusal { kind: "unreachable".into(), detail: error.to_string() };
    let answer = request.send().await.map_err(unreachable)?;
    let refused = answer.status().as_u16() >= 400;
    let body: Value = answer.json().await.map_err(unreachable)?;
    let text = |key: &str| body[key].as_str().unwrap_or_default().to_owned();
    if refused { Err(Refusal { kind: text("kind"), detail: text("detail") }) } else { Ok(body) }
}
