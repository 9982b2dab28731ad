//! The way to one API server. It is made in the background, and anew when its files change or the API server refuses who asks: a cluster to which there
//! is none is one cluster with its reason, and stops nobody.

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

/// Whom the configuration names, whatever that means at the moment.
pub(super) struct Access {
    /// Stays the same while ways come and go. Its first requests wait until one was tried.
    pub client: Client,
    known: Arc<Known>,
    _keeper: AbortOnDropHandle<()>,
}

/// What is known of the way to one cluster.
struct Known {
    cluster: String,
    state: watch::Sender<State>,
}

#[derive(Default)]
struct State {
    /// Nothing until one was tried.
    way: Option<Result<Way, NoAccess>>,
    /// What the API server, or the program that signs in, said last of who asks.
    refused: Option<NoAccess>,
}

/// What a request gets that has no way to go.
#[derive(Debug, thiserror::Error)]
#[error("no access to the cluster: {0}")]
pub(super) struct Closed(NoAccess);

impl Access {
    /// Begins to make a way. Has to be called within a runtime.
    pub(super) fn new(config: ClusterConfig) -> Self {
        // A second installation is refused, which is as good.
        drop(rustls::crypto::ring::default_provider().install_default());
        let known = Arc::new(Known { cluster: config.name.clone(), state: watch::Sender::default() });
        let service = tower::service_fn({
            let known = known.clone();
            move |request| known.clone().send(request)
        });
        let keeper = tokio::spawn(keeper::keep(config, known.clone()));
        Self { client: Client::new(service, "default"), known, _keeper: AbortOnDropHandle::new(keeper) }
    }

    /// Why nothing can be asked, as far as that is known.
    pub(super) fn fault(&self) -> Option<NoAccess> {
        self.known.fault()
    }

    /// The namespace that the access names; the panel's own where it is a pod.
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
            // In the library's own words is all that the program printed.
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

    /// One that was made before goes on where a new one cannot be: files may be half written.
    fn has_tried(&self, way: Result<Way, NoAccess>) {
        let before = self.fault();
        if let (Err(fault), Some(Ok(_))) = (&way, &self.state.borrow().way) {
            warn!(cluster.name = self.cluster, error = %fault, "the access has changed and cannot be used: the one of before goes on");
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
            None => info!(cluster.name = self.cluster, "access to the cluster again"),
        }
    }
}
