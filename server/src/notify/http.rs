//! One POST. Redirects are not followed and answers are not read: the status says all.

use std::{error::Error, sync::LazyLock};

use app::model::alert::DeliveryFault;
use reqwest::{Client, RequestBuilder, Url, header::CONTENT_TYPE, redirect::Policy};

/// Proxies and certificates are those of the environment. Messages are too rare for connections to be worth keeping.
static CLIENT: LazyLock<Client> =
    LazyLock::new(|| Client::builder().redirect(Policy::none()).pool_max_idle_per_host(0).build().unwrap_or_default());

/// JSON for an address.
pub(super) fn post(url: Url, json: String) -> RequestBuilder {
    CLIENT.post(url).header(CONTENT_TYPE, "application/json").body(json)
}

/// Whether it was taken.
pub(super) async fn sent(request: RequestBuilder) -> Result<(), DeliveryFault> {
    let status = request.send().await.map_err(|error| fault(&error))?.status();
    if status.is_success() { Ok(()) } else { Err(DeliveryFault::Refused(status.as_u16())) }
}

fn fault(error: &reqwest::Error) -> DeliveryFault {
    // The error itself names the address; its causes do not.
    let causes: Vec<String> = std::iter::successors(error.source(), |cause| (*cause).source()).map(ToString::to_string).collect();
    tracing::debug!("could not send a message: {}", causes.join(": "));
    match error {
        error if error.is_builder() => DeliveryFault::Misconfigured,
        error if error.is_connect() => DeliveryFault::Unreachable,
        _ => DeliveryFault::Nonsense,
    }
}
