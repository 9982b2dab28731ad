//! A client of one moment, as files and programs gave it.

use std::sync::Arc;

use http::{Request, Response};
use kube::{Client, client::Body};
use tokio::task::JoinError;

use super::apart::Apart;

#[derive(Clone)]
pub(super) struct Way {
    pub client: Client,
    /// Where a program signs in.
    pub apart: Option<Arc<Apart>>,
}

impl Way {
    /// The outer failure is that of a runtime that ended in the meantime.
    pub(super) async fn send(&self, request: Request<Body>) -> Result<kube::Result<Response<Body>>, JoinError> {
        let Some(apart) = &self.apart else { return Ok(self.client.send(request).await) };
        let client = self.client.clone();
        apart.run(async move { client.send(request).await }).await
    }

    pub(super) fn namespace(&self) -> &str {
        self.client.default_namespace()
    }

    pub(super) fn program(&self) -> Option<&str> {
        self.apart.as_ref().map(|apart| apart.program())
    }
}
