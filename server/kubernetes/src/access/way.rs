//! A client built from one version of a cluster's credentials.

use std::sync::Arc;

use http::{Request, Response};
use kube::{Client, client::Body};
use tokio::task::JoinError;

use super::apart::Apart;

#[derive(Clone)]
pub(super) struct Way {
    pub client: Client,
    /// Set if the cluster uses an exec plugin.
    pub apart: Option<Arc<Apart>>,
}

impl Way {
    /// Sends a request. The outer error means that the exec runtime was shut down meanwhile.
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
