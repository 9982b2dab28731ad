//! Maintains the client for one API server.
//!
//! The client is built in the background, and rebuilt when its files change or its credentials are rejected. An inaccessible cluster
//! reports the reason and doesn't affect the others.

mod apart;
mod fault;
mod files;
mod keeper;
mod read;
mod way;

use std::sync::Arc;

use http::{Request, Response, StatusCode};
use kube::{Client, client::Body};
use menagerie_core::config::ClusterConfig;
use menagerie_model::kubernetes::no_access::NoAccess;
use tokio::sync::watch;
use tokio_util::task::AbortOnDropHandle;
use tower::BoxError;
use tracing::{info, warn};

use self::way::Way;

/// Access to a configured cluster, with whichever credentials are current.
pub(super) struct Access {
    /// A stable client that forwards to the current connection. Requests wait for the first connection attempt.
    pub client: Client,
    known: Arc<Known>,
    _keeper: AbortOnDropHandle<()>,
}

/// State shared between the client and the reload task.
struct Known {
    cluster: String,
    state: watch::Sender<State>,
}

#[derive(Default)]
struct State {
    /// `None` until the first attempt.
    way: Option<Result<Way, NoAccess>>,
    /// The latest authentication failure, from the API server or the exec plugin.
    refused: Option<NoAccess>,
}

/// The error for a request while the cluster is inaccessible.
#[derive(Debug, thiserror::Error)]
#[error("no access to the cluster: {0}")]
pub(super) struct Closed(NoAccess);

impl Access {
    /// Starts connecting in the background. Must be called within a Tokio runtime.
    pub(super) fn new(config: ClusterConfig) -> Self {
        // This fails if a provider is already installed, which is fine.
        drop(rustls::crypto::ring::default_provider().install_default());
        let known = Arc::new(Known { cluster: config.name.clone(), state: watch::Sender::default() });
        let service = tower::service_fn({
            let known = known.clone();
            move |request| known.clone().send(request)
        });
        let keeper = tokio::spawn(keeper::keep(config, known.clone()));
        Self { client: Client::new(service, "default"), known, _keeper: AbortOnDropHandle::new(keeper) }
    }

    /// Returns the reason if the cluster is known to be inaccessible.
    pub(super) fn fault(&self) -> Option<NoAccess> {
        self.known.fault()
    }

    /// Returns the default namespace: that of the kubeconfig context, or of Menagerie's pod.
    pub(super) fn namespace(&self) -> Option<String> {
        self.known.state.borrow().way.as_ref()?.as_ref().ok().map(|way| way.namespace().to_owned())
    }
}

impl Known {
    async fn send(self: Arc<Self>, request: Request<Body>) -> Result<Response<Body>, BoxError> {
        let way = self.state.subscribe().wait_for(|state| state.way.is_some()).await?.way.clone();
        let Some(Ok(way)) = way else { return Err(Closed(self.fault().unwrap_or(NoAccess::Refused)).into()) };
        match way.send(request).await? {
            Ok(answer) => {
                self.is_refused((answer.status() == StatusCode::UNAUTHORIZED).then_some(NoAccess::Refused));
                Ok(answer)
            }
            // kube's error contains the plugin's entire output, so it isn't passed on.
            Err(kube::Error::Auth(error)) => {
                let fault = fault::of_sign_in(&error, way.program());
                self.is_refused(Some(fault.clone()));
                Err(Closed(fault).into())
            }
            Err(error) => Err(error.into()),
        }
    }

    fn fault(&self) -> Option<NoAccess> {
        let state = self.state.borrow();
        state.refused.clone().or_else(|| state.way.as_ref()?.as_ref().err().cloned())
    }

    fn is_refused(&self, now: Option<NoAccess>) {
        let is_new = self.state.send_if_modified(|state| {
            let is_new = state.refused != now;
            state.refused = now;
            is_new
        });
        if is_new {
            self.tell();
        }
    }

    /// Stores the result of a connection attempt. On failure, an existing connection is kept, because the files may be half written.
    fn has_tried(&self, way: Result<Way, NoAccess>) {
        let before = self.fault();
        if let (Err(fault), Some(Ok(_))) = (&way, &self.state.borrow().way) {
            warn!(cluster.name = self.cluster, error = %fault, "the changed cluster credentials are unusable; keeping the previous ones");
            return;
        }
        self.state.send_modify(|state| state.way = Some(way));
        if self.fault() != before {
            self.tell();
        }
    }

    fn tell(&self) {
        match self.fault() {
            Some(fault) => warn!(cluster.name = self.cluster, error = %fault, "no access to the cluster"),
            None => info!(cluster.name = self.cluster, "access to the cluster restored"),
        }
    }
}
