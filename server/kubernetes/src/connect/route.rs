//! The way to the members of an ensemble: through their cluster, or straight to their addresses.

use std::{sync::Arc, time::Duration};

use tokio::time::timeout;

use super::{
    ConnectError, MemberEndpoint, MemberStream, PodPort, Tls, bridge::Bridge, connect_direct,
    socket_addr,
};
use crate::Cluster;

/// Allows for one lost packet on the way to another site. There is no other transport to fall back
/// on.
const DISTANT_CONNECT_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone)]
pub enum MemberRoute {
    Cluster(Arc<Cluster>),
    /// For servers outside Kubernetes. It connects only to IP addresses, which the caller has
    /// checked.
    Direct,
}

impl MemberRoute {
    pub async fn open_stream(
        &self,
        target: &PodPort,
    ) -> Result<Box<dyn MemberStream>, ConnectError> {
        match self {
            Self::Cluster(cluster) => cluster.open_stream(target).await,
            Self::Direct => connect_direct(target, DISTANT_CONNECT_TIMEOUT).await,
        }
    }

    /// Opens a stream to a member, or gives up after `time_limit`.
    pub async fn open_stream_within(
        &self,
        target: &PodPort,
        time_limit: Duration,
    ) -> Result<Box<dyn MemberStream>, ConnectError> {
        timeout(time_limit, self.open_stream(target)).await.unwrap_or(Err(ConnectError::TimedOut))
    }

    /// Returns an endpoint for libraries that only accept a socket address. With `tls`, it is a
    /// plaintext one on loopback.
    pub async fn endpoint(
        &self,
        target: PodPort,
        tls: Option<Tls>,
    ) -> Result<MemberEndpoint, ConnectError> {
        match (self, tls) {
            (_, Some(tls)) => self.bridge(target, Some(tls)).await,
            (Self::Cluster(cluster), None) => cluster.endpoint(target).await,
            (Self::Direct, None) => {
                Ok(MemberEndpoint { address: socket_addr(&target)?, _bridge: None })
            }
        }
    }

    pub(super) async fn bridge(
        &self,
        target: PodPort,
        tls: Option<Tls>,
    ) -> Result<MemberEndpoint, ConnectError> {
        let bridge = Bridge::open(self.clone(), target, tls)
            .await
            .map_err(|error| ConnectError::NoRoute(error.to_string()))?;
        Ok(MemberEndpoint { address: bridge.address, _bridge: Some(bridge) })
    }
}
