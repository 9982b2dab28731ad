//! Opens streams to members. The function is injected, so that tests can put a faulty proxy in
//! front of a real member.

use std::sync::Arc;

use futures::{FutureExt, future::BoxFuture};
use menagerie_core::observed::ProbeOutcome;
use menagerie_kubernetes::{Clusters, ConnectError, MemberStream, PodPort};
use menagerie_model::EnsembleName;
use rustls::ClientConfig;

pub type Stream = Box<dyn MemberStream>;

/// Opens a stream to a pod's port in the named cluster.
pub type Connector =
    Arc<dyn Fn(String, PodPort) -> BoxFuture<'static, Result<Stream, ConnectError>> + Send + Sync>;

/// Returns the stored TLS certificates for an ensemble.
pub type Certificates = Arc<dyn Fn(&EnsembleName) -> Option<Arc<ClientConfig>> + Send + Sync>;

/// Returns a connector that uses each cluster's own transport.
pub fn via_clusters(clusters: Clusters) -> Connector {
    Arc::new(move |cluster, target| {
        let found = clusters.route(&cluster);
        async move {
            match found {
                Some(route) => route.open_stream(&target).await,
                None => Err(ConnectError::NoRoute(format!("there is no cluster `{cluster}`"))),
            }
        }
        .boxed()
    })
}

/// Converts a connection error into a poll result.
pub fn map_error(error: ConnectError) -> ProbeOutcome {
    match error {
        ConnectError::Refused => ProbeOutcome::Refused,
        ConnectError::TimedOut => ProbeOutcome::TimedOut,
        ConnectError::NoRoute(cause) => ProbeOutcome::NoRoute(cause),
    }
}
