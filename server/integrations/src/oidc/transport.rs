//! The HTTP client for the provider. It doesn't follow redirects, because a response from another host can't be trusted.

use std::{
    sync::{
        Arc,
        atomic::{AtomicU16, Ordering},
    },
    time::Duration,
};

use futures::future::BoxFuture;
use openidconnect::{AsyncHttpClient, HttpRequest, HttpResponse};
use reqwest::{Client, Error, redirect::Policy};

/// Timeout of one request. A user is waiting in the browser.
const TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Debug)]
pub(super) struct Transport {
    pub client: Client,
    /// Recorded because the library's errors omit the status.
    last_status: Arc<AtomicU16>,
}

impl Transport {
    /// Returns a copy that tracks `last_status` separately.
    pub fn fork(&self) -> Self {
        Self { client: self.client.clone(), last_status: Arc::default() }
    }

    pub fn last_status(&self) -> u16 {
        self.last_status.load(Ordering::Relaxed)
    }
}

impl Default for Transport {
    /// Uses the environment's proxies and certificates.
    fn default() -> Self {
        let client = Client::builder().redirect(Policy::none()).timeout(TIMEOUT).build();
        Self { client: client.unwrap_or_default(), last_status: Arc::default() }
    }
}

impl<'a> AsyncHttpClient<'a> for Transport {
    type Error = Error;
    type Future = BoxFuture<'static, Result<HttpResponse, Error>>;

    fn call(&'a self, request: HttpRequest) -> Self::Future {
        let client = self.client.clone();
        let last_status = self.last_status.clone();
        Box::pin(async move {
            let upstream = client.execute(request.try_into()?).await?;
            let status = upstream.status();
            let headers = upstream.headers().clone();
            last_status.store(status.as_u16(), Ordering::Relaxed);
            let mut response = HttpResponse::new(upstream.bytes().await?.to_vec());
            *response.status_mut() = status;
            *response.headers_mut() = headers;
            Ok(response)
        })
    }
}
