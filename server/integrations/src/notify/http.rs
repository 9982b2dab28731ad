//! HTTP POST for receivers. Redirects are not followed.

use std::{error::Error, sync::LazyLock, time::Duration};

use menagerie_model::alert::DeliveryError;
use reqwest::{Client, RequestBuilder, Url, header::CONTENT_TYPE, redirect::Policy};
use tokio::time::timeout;

const MAX_BODY_BYTES: usize = 16 << 10;
const BODY_TIMEOUT: Duration = Duration::from_secs(2);

/// Uses the environment's proxies and certificates. Messages are too rare to justify pooling connections.
static CLIENT: LazyLock<Client> =
    LazyLock::new(|| Client::builder().redirect(Policy::none()).pool_max_idle_per_host(0).build().unwrap_or_default());

/// Builds a POST request with a JSON body.
pub(super) fn post(url: Url, json: String) -> RequestBuilder {
    CLIENT.post(url).header(CONTENT_TYPE, "application/json").body(json)
}

/// Sends the request and returns the start of the response body. Fails unless the status is 2xx.
pub(super) async fn send(request: RequestBuilder) -> Result<Vec<u8>, DeliveryError> {
    let mut response = request.send().await.map_err(|error| classify(&error))?;
    if !response.status().is_success() {
        return Err(DeliveryError::Refused(response.status().as_u16()));
    }
    let mut body = Vec::new();
    // The status counts even if the body can't be read.
    let read = async {
        while body.len() < MAX_BODY_BYTES
            && let Ok(Some(chunk)) = response.chunk().await
        {
            body.extend_from_slice(&chunk);
        }
    };
    timeout(BODY_TIMEOUT, read).await.ok();
    Ok(body)
}

fn classify(error: &reqwest::Error) -> DeliveryError {
    // The error itself contains the URL, but its sources don't.
    let causes: Vec<String> = std::iter::successors(error.source(), |cause| (*cause).source()).map(ToString::to_string).collect();
    tracing::debug!("could not send a message: {}", causes.join(": "));
    match error {
        error if error.is_builder() => DeliveryError::Misconfigured,
        _ if causes.iter().any(|cause| cause.contains("invalid peer certificate")) => DeliveryError::Certificate,
        error if error.is_connect() => DeliveryError::Unreachable,
        _ => DeliveryError::InvalidResponse,
    }
}
