//! Maintains the client for one API server.
//!
//! The client is built in the background, and rebuilt when its files change or its credentials are
//! rejected. An inaccessible cluster reports the reason and doesn't affect the others.

mod connection;
mod errors;
mod exec_auth;
mod files;
mod load;
mod reload;

use std::{sync::Arc, time::Duration};

use http::{Request, Response, StatusCode};
use kube::{Client, client::Body};
use menagerie_core::config::ClusterConfig;
use menagerie_model::kubernetes::no_access::NoAccess;
use tokio::{
    sync::{Notify, watch},
    time::sleep,
};
use tokio_util::task::AbortOnDropHandle;
use tower::BoxError;
use tracing::{info, warn};

use self::connection::Connection;
use crate::clusters::added::TokenAccess;

pub(crate) use self::load::apply_client_defaults;

/// The wait for a response's headers. The API server itself gives up after a minute.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(70);
/// The same for a watch, whose headers come at once. A busy API server queues it for at most this
/// long.
const WATCH_RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);

/// Access to a configured cluster, with whichever credentials are current.
pub(crate) struct Access {
    /// A stable client that forwards to the current connection. Requests wait for the first
    /// connection attempt.
    pub client: Client,
    shared: Arc<Shared>,
    _reloader: AbortOnDropHandle<()>,
}

/// State shared between the client and the reload task.
#[derive(Default)]
struct Shared {
    cluster: String,
    state: watch::Sender<State>,
    /// Notified at every response.
    responded: Notify,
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
pub(crate) struct AccessError(NoAccess);

/// The error for a request that stays unanswered while others are answered.
#[derive(Debug, thiserror::Error)]
#[error("no response on this connection to the API server")]
pub(crate) struct DeadConnection;

impl Access {
    /// Starts connecting in the background. Must be called within a Tokio runtime.
    pub(crate) fn new(config: ClusterConfig) -> Self {
        Self::start(config.name.clone(), |shared| reload::run(config, shared))
    }

    /// Like [`Self::new`], with credentials from memory instead of files.
    pub(crate) fn with_token(cluster: String, access: watch::Receiver<TokenAccess>) -> Self {
        Self::start(cluster, |shared| reload::follow_token(access, shared))
    }

    fn start<F: Future<Output = ()> + Send + 'static>(
        cluster: String,
        reload: impl FnOnce(Arc<Shared>) -> F,
    ) -> Self {
        let shared = Arc::new(Shared { cluster, ..Shared::default() });
        let service = tower::service_fn({
            let shared = shared.clone();
            move |request| shared.clone().send(response_timeout(&request), request)
        });
        let reloader = tokio::spawn(reload(shared.clone()));
        Self {
            client: Client::new(service, "default"),
            shared,
            _reloader: AbortOnDropHandle::new(reloader),
        }
    }

    /// Returns the reason if the cluster is known to be inaccessible.
    pub(crate) fn failure(&self) -> Option<NoAccess> {
        self.shared.failure()
    }

    /// Returns the default namespace: that of the kubeconfig context, or of Menagerie's pod.
    pub(crate) fn namespace(&self) -> Option<String> {
        self.shared
            .state
            .borrow()
            .connection
            .as_ref()?
            .as_ref()
            .ok()
            .map(|connection| connection.namespace().to_owned())
    }
}

impl Shared {
    /// After `time_limit`, the request fails as soon as another one is answered. While none is, it
    /// may be waiting for the exec plugin, and each retry would start another process.
    async fn send(
        self: Arc<Self>,
        time_limit: Duration,
        request: Request<Body>,
    ) -> Result<Response<Body>, BoxError> {
        let connection = self
            .state
            .subscribe()
            .wait_for(|state| state.connection.is_some())
            .await?
            .connection
            .clone();
        let Some(Ok(connection)) = connection else {
            return Err(AccessError(self.failure().unwrap_or(NoAccess::Refused)).into());
        };
        let overtaken = async {
            sleep(time_limit).await;
            self.responded.notified().await;
        };
        let result = tokio::select! {
            biased;
            result = connection.send(request) => result?,
            () = overtaken => return Err(DeadConnection.into()),
        };
        match result {
            Ok(response) => {
                self.responded.notify_waiters();
                self.set_auth_error(
                    (response.status() == StatusCode::UNAUTHORIZED).then_some(NoAccess::Refused),
                );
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

    /// Stores the result of a connection attempt. On failure, an existing connection is kept,
    /// because the files may be half written.
    fn set_connection(&self, connection: Result<Connection, NoAccess>) {
        let previous = self.failure();
        if let (Err(failure), Some(Ok(_))) = (&connection, &self.state.borrow().connection) {
            warn!(
                cluster.name = self.cluster,
                error = %failure,
                "the changed cluster credentials are unusable; keeping the previous ones"
            );
            return;
        }
        self.state.send_modify(|state| state.connection = Some(connection));
        if self.failure() != previous {
            self.log_status();
        }
    }

    fn log_status(&self) {
        match self.failure() {
            Some(failure) => {
                warn!(cluster.name = self.cluster, error = %failure, "no access to the cluster")
            }
            None => info!(cluster.name = self.cluster, "access to the cluster restored"),
        }
    }
}

/// kube's watcher has no timeout for its requests, so on a dead connection it would wait forever.
fn response_timeout<B>(request: &Request<B>) -> Duration {
    let is_watch = request
        .uri()
        .query()
        .is_some_and(|query| query.split('&').any(|parameter| parameter == "watch=true"));
    if is_watch { WATCH_RESPONSE_TIMEOUT } else { RESPONSE_TIMEOUT }
}

#[cfg(test)]
mod tests {
    use std::{future::pending, pin::pin};

    use kube::api::{ListParams, WatchParams};
    use tokio::time::timeout;

    use super::*;

    #[test]
    fn only_watches_get_the_short_timeout() {
        let pods = kube::core::Request::new("/api/v1/pods");
        assert_eq!(
            response_timeout(&pods.watch(&WatchParams::default(), "7").unwrap()),
            WATCH_RESPONSE_TIMEOUT
        );
        assert_eq!(
            response_timeout(&pods.list(&ListParams::default().labels("watch=true")).unwrap()),
            RESPONSE_TIMEOUT
        );
    }

    #[tokio::test]
    async fn late_request_fails_only_when_another_is_answered() {
        let server = tower::service_fn(|request: Request<Body>| async move {
            if request.uri() == "/dead" {
                pending().await
            } else {
                Ok::<_, BoxError>(Response::new(Body::empty()))
            }
        });
        let shared = Arc::<Shared>::default();
        shared.set_connection(Ok(Connection {
            client: Client::new(server, "default"),
            exec_runtime: None,
        }));
        let send = |path, time_limit| {
            shared.clone().send(time_limit, Request::get(path).body(Body::empty()).unwrap())
        };
        let mut late = pin!(send("/dead", Duration::ZERO));
        assert!(timeout(Duration::from_millis(50), &mut late).await.is_err());
        assert!(send("/version", RESPONSE_TIMEOUT).await.is_ok());
        assert!(late.await.is_err_and(|error| error.is::<DeadConnection>()));
    }
}
