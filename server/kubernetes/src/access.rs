//! Maintains the client for one API server.
//!
//! The client is built in the background, and rebuilt when its files change or its credentials are rejected. An inaccessible cluster
//! reports the reason and doesn't affect the others.

mod connection;
mod errors;
mod exec_auth;
mod files;
mod load;
mod reload;

use std::sync::Arc;

use http::{Request, Response, StatusCode};
use kube::{Client, client::Body};
use menagerie_core::config::ClusterConfig;
use menagerie_model::kubernetes::no_access::NoAccess;
use tokio::sync::watch;
use tokio_util::task::AbortOnDropHandle;
use tower::BoxError;
use tracing::{info, warn};

use self::connection::Connection;
pub(crate) use self::load::apply_client_defaults;
use crate::added::TokenAccess;

/// Access to a configured cluster, with whichever credentials are current.
pub(super) struct Access {
    /// A stable client that forwards to the current connection. Requests wait for the first connection attempt.
    pub client: Client,
    shared: Arc<Shared>,
    _reloader: AbortOnDropHandle<()>,
}

/// State shared between the client and the reload task.
struct Shared {
    cluster: String,
    state: watch::Sender<State>,
}

#[derive(Default)]
struct State {
    /// `None` until the first attempt.
    connection: Option<Result<Connection, NoAccess>>,
    /// The latest authentication failure, from the API server or the exec plugin.
    auth_error: Option<NoAccess>,
}

/// The error for a request while the cluster is inaccessible.
#[derive(Debug, thiserror::Error)]
#[error("no access to the cluster: {0}")]
pub(super) struct AccessError(NoAccess);

impl Access {
    /// Starts connecting in the background. Must be called within a Tokio runtime.
    pub(super) fn new(config: ClusterConfig) -> Self {
        Self::start(config.name.clone(), |shared| reload::run(config, shared))
    }

    /// Like [`Self::new`], with credentials from memory instead of files.
    pub(super) fn with_token(cluster: String, access: watch::Receiver<TokenAccess>) -> Self {
        Self::start(cluster, |shared| reload::follow_token(access, shared))
    }

    fn start<F: Future<Output = ()> + Send + 'static>(cluster: String, reload: impl FnOnce(Arc<Shared>) -> F) -> Self {
        // This fails if a provider is already installed, which is fine.
        drop(rustls::crypto::ring::default_provider().install_default());
        let shared = Arc::new(Shared { cluster, state: watch::Sender::default() });
        let service = tower::service_fn({
            let shared = shared.clone();
            move |request| shared.clone().send(request)
        });
        let reloader = tokio::spawn(reload(shared.clone()));
        Self { client: Client::new(service, "default"), shared, _reloader: AbortOnDropHandle::new(reloader) }
    }

    /// Returns the reason if the cluster is known to be inaccessible.
    pub(super) fn failure(&self) -> Option<NoAccess> {
        self.shared.failure()
    }

    /// Returns the default namespace: that of the kubeconfig context, or of Menagerie's pod.
    pub(super) fn namespace(&self) -> Option<String> {
        self.shared.state.borrow().connection.as_ref()?.as_ref().ok().map(|connection| connection.namespace().to_owned())
    }
}

impl Shared {
    async fn send(self: Arc<Self>, request: Request<Body>) -> Result<Response<Body>, BoxError> {
        let connection = self.state.subscribe().wait_for(|state| state.connection.is_some()).await?.connection.clone();
        let Some(Ok(connection)) = connection else { return Err(AccessError(self.failure().unwrap_or(NoAccess::Refused)).into()) };
        match connection.send(request).await? {
            Ok(response) => {
                self.set_auth_error((response.status() == StatusCode::UNAUTHORIZED).then_some(NoAccess::Refused));
                Ok(response)
            }
            // kube's error contains the plugin's entire output, so it isn't passed on.
            Err(kube::Error::Auth(error)) => {
                let failure = errors::from_auth(&error, connection.program());
                self.set_auth_error(Some(failure.clone()));
                Err(AccessError(failure).into())
            }
            Err(error) => Err(error.into()),
        }
    }

    fn failure(&self) -> Option<NoAccess> {
        let state = self.state.borrow();
        state.auth_error.clone().or_else(|| state.connection.as_ref()?.as_ref().err().cloned())
    }

    fn set_auth_error(&self, error: Option<NoAccess>) {
        let has_changed = self.state.send_if_modified(|state| {
            let has_changed = state.auth_error != error;
            state.auth_error = error;
            has_changed
        });
        if has_changed {
            self.log_status();
        }
    }

    /// Stores the result of a connection attempt. On failure, an existing connection is kept, because the files may be half written.
    fn set_connection(&self, connection: Result<Connection, NoAccess>) {
        let previous = self.failure();
        if let (Err(failure), Some(Ok(_))) = (&connection, &self.state.borrow().connection) {
            warn!(cluster.name = self.cluster, error = %failure, "the changed cluster credentials are unusable; keeping the previous ones");
            return;
        }
        self.state.send_modify(|state| state.connection = Some(connection));
        if self.failure() != previous {
            self.log_status();
        }
    }

    fn log_status(&self) {
        match self.failure() {
            Some(failure) => warn!(cluster.name = self.cluster, error = %failure, "no access to the cluster"),
            None => info!(cluster.name = self.cluster, "access to the cluster restored"),
        }
    }
}
