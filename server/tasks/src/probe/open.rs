//! Opens streams to members. The function is injected, so that tests can put a faulty proxy in front of a real member.

use std::sync::Arc;

use futures::{FutureExt, future::BoxFuture};
use menagerie_core::observed::Answer;
use menagerie_kubernetes::{Clusters, DoorError, MemberStream, Place};
use menagerie_model::EnsembleName;
use rustls::ClientConfig;

/// An open stream.
pub type Stream = Box<dyn MemberStream>;

/// Opens a stream to a pod's port in the named cluster.
pub type Open = Arc<dyn Fn(String, Place) -> BoxFuture<'static, Result<Stream, DoorError>> + Send + Sync>;

/// Returns the stored TLS certificates for an ensemble.
pub type Certificates = Arc<dyn Fn(&EnsembleName) -> Option<Arc<ClientConfig>> + Send + Sync>;

/// Returns a connector that uses each cluster's own transport.
pub fn through(clusters: Clusters) -> Open {
    Arc::new(move |cluster, place| {
        let found = clusters.find(&cluster).cloned();
        async move {
            match found {
                Some(cluster) => cluster.open(&place).await,
                None => Err(DoorError::NoWay(format!("there is no cluster `{cluster}`"))),
            }
        }
        .boxed()
    })
}

/// Converts a connection error into a poll result.
pub fn answer(error: DoorError) -> Answer {
    match error {
        DoorError::Refused => Answer::Refused,
        DoorError::Silent => Answer::Silent,
        DoorError::NoWay(cause) => Answer::NoWay(cause),
    }
}
