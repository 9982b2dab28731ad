//! Requests to the provider. Redirects are not followed: an answer from elsewhere is not the provider's.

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

/// For so long one answer is waited for. Somebody sits in front of the browser meanwhile.
const PATIENCE: Duration = Duration::from_secs(10);

#[derive(Debug)]
pub(super) struct Wire {
    pub client: Client,
    /// The library's errors lack it.
    last_status: Arc<AtomicU16>,
}

impl Wire {
    /// Returns a copy with a status of its own.
    pub fn fork(&self) -> Self {
        Self { client: self.client.clone(), last_status: Arc::default() }
    }

    pub fn last_status(&self) -> u16 {
        self.last_status.load(Ordering::Relaxed)
    }
}

impl Default for Wire {
    /// Proxies and certificates are those of the environment.
    fn default() -> Self {
        let client = Client::builder().redirect(Policy::none()).timeout(PATIENCE).build();
        Self { client: client.unwrap_or_default(), last_status: Arc::default() }
    }
}

impl<'a> AsyncHttpClient<'a> for Wire {
    type Error = Error;
    type Future = BoxFuture<'static, Result<HttpResponse, Error>>;

    fn call(&'a self, request: HttpRequest) -> Self::Future {
        let client = self.client.clone();
        let last_status = self.last_status.clone();
        Box::pin(async move {
            let answer = client.execute(request.try_into()?).await?;
            let (status, headers) = (answer.status(), answer.headers().clone());
            last_status.store(status.as_u16(), Ordering::Relaxed);
            let mut response = HttpResponse::new(answer.bytes().await?.to_vec());
            (*response.status_mut(), *response.headers_mut()) = (status, headers);
            Ok(response)
        })
    }
}
