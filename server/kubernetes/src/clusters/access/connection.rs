//! A client built from one version of a cluster's credentials.

use std::sync::Arc;

use http::{Request, Response};
use kube::{Client, client::Body};
use tokio::task::JoinError;

use super::exec_auth::ExecAuthRuntime;

#[derive(Clone)]
pub(super) struct Connection {
    pub client: Client,
    /// Set if the cluster uses an exec plugin.
    pub exec_runtime: Option<Arc<ExecAuthRuntime>>,
}

impl Connection {
    /// Sends a request. The outer error means that the exec runtime was shut down meanwhile.
    pub(super) async fn send(
        &self,
        request: Request<Body>,
    ) -> Result<kube::Result<Response<Body>>, JoinError> {
        let Some(exec_runtime) = &self.exec_runtime else {
            return Ok(self.client.send(request).await);
        };
        let client = self.client.clone();
        exec_runtime.run(async move { client.send(request).await }).await
    }

    pub(super) fn namespace(&self) -> &str {
        self.client.default_namespace()
    }

    pub(super) fn program(&self) -> Option<&str> {
        self.exec_runtime.as_ref().map(|exec_runtime| exec_runtime.program())
    }
}
