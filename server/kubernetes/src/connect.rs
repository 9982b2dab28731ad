//! Connects to a member by its pod's address, or through the API server's port-forward if there is
//! no route.
//!
//! The working transport is cached per namespace and port, because network policies apply at that
//! level. This module knows nothing about ZooKeeper.

mod bridge;
mod forward;
mod route;
mod trial;

use std::{
    collections::HashMap,
    io,
    net::{IpAddr, SocketAddr},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use menagerie_core::{config::Route, error::LogError};
use parking_lot::Mutex;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    net::TcpStream,
    time::{Instant, timeout},
};
use tracing::debug;

use self::{bridge::Bridge, trial::TrialStream};
pub use self::{bridge::Tls, route::MemberRoute};
use super::{Cluster, permissions::PORT_FORWARD};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);
/// Cached transports expire because routes and policies change.
const TRANSPORT_TTL: Duration = Duration::from_secs(300);

/// A member's port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodPort {
    pub namespace: String,
    pub pod: String,
    pub ip: Option<String>,
    pub port: u16,
}

/// A stream to a member. Through a port-forward, EOF arrives a second late (measured), so readers
/// should stop once the response is complete.
pub trait MemberStream: AsyncRead + AsyncWrite + Unpin + Send {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send> MemberStream for T {}

#[derive(Debug, thiserror::Error)]
pub enum ConnectError {
    /// The pod is reachable, but nothing listens on the port.
    #[error("the port refused the connection")]
    Refused,
    #[error("no answer to the connection")]
    TimedOut,
    /// No pod address, no route, or the API server refused the port-forward.
    #[error("no route to the member: {0}")]
    NoRoute(String),
}

/// An address that leads to a member until this value is dropped.
pub struct MemberEndpoint {
    /// The pod's address, or a loopback listener that forwards to it.
    pub address: SocketAddr,
    _bridge: Option<Bridge>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Transport {
    Direct,
    PortForward,
}

/// The transport to use for a namespace and port.
#[derive(Clone, Copy)]
struct Choice {
    transport: Transport,
    /// Whether streams must still show that a member responds through it.
    is_on_trial: bool,
    made_at: Instant,
}

/// The last working transport by namespace and port, and whether the last detection failed for
/// both.
#[derive(Default)]
pub(super) struct TransportCache {
    working: Mutex<HashMap<(String, u16), Choice>>,
    both_failed: AtomicBool,
}

impl TransportCache {
    fn get(&self, target: &PodPort) -> Option<Choice> {
        self.working
            .lock()
            .get(&(target.namespace.clone(), target.port))
            .filter(|choice| choice.made_at.elapsed() < TRANSPORT_TTL)
            .copied()
    }

    fn insert(&self, target: &PodPort, transport: Transport, is_on_trial: bool) {
        let key = (target.namespace.clone(), target.port);
        self.working.lock().insert(key, Choice { transport, is_on_trial, made_at: Instant::now() });
        self.both_failed.store(false, Ordering::Relaxed);
    }

    /// Records what a stream has shown. A silent direct connection gives the port-forward a trial,
    /// and if that is silent too, the member is.
    fn record_trial(&self, target: &PodPort, transport: Transport, has_responded: bool) {
        let is_open = self
            .get(target)
            .is_some_and(|choice| choice.is_on_trial && choice.transport == transport);
        match (transport, has_responded) {
            (Transport::Direct, true) => self.insert(target, Transport::Direct, false),
            _ if !is_open => {}
            (Transport::PortForward, true) => self.insert(target, Transport::PortForward, false),
            (Transport::Direct, false) => self.insert(target, Transport::PortForward, true),
            (Transport::PortForward, false) => self.insert(target, Transport::Direct, true),
        }
    }
}

impl Cluster {
    /// Opens a stream to a member.
    pub async fn open_stream(
        &self,
        target: &PodPort,
    ) -> Result<Box<dyn MemberStream>, ConnectError> {
        let on_trial = self.transports.get(target).filter(|choice| choice.is_on_trial);
        match (self.transport(target), on_trial) {
            (None, _) => self.detect_transport(target).await,
            (Some(Transport::Direct), None) => connect_direct(target, CONNECT_TIMEOUT).await,
            (Some(Transport::PortForward), None) => self.forward(target, Duration::ZERO).await,
            (Some(Transport::Direct), Some(_)) => Ok(self.on_trial(
                target,
                Transport::Direct,
                connect_direct(target, CONNECT_TIMEOUT).await?,
            )),
            (Some(Transport::PortForward), Some(_)) => self.try_forward(target).await,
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

    /// Opens a port-forward whatever the route, because that is encrypted up to the pod's node.
    pub async fn open_encrypted(
        &self,
        target: &PodPort,
    ) -> Result<Box<dyn MemberStream>, ConnectError> {
        self.forward(target, Duration::ZERO).await
    }

    /// Opens a port-forward in place of direct connections that got no response, or returns to
    /// those if it can't.
    async fn try_forward(&self, target: &PodPort) -> Result<Box<dyn MemberStream>, ConnectError> {
        if self.missing_permissions(&[PORT_FORWARD], &target.namespace).is_empty() {
            match self.forward(target, Duration::ZERO).await {
                Ok(stream) => return Ok(self.on_trial(target, Transport::PortForward, stream)),
                Err(error) => debug!(pod = target.pod, %error, "could not try a port-forward"),
            }
        }
        self.transports.insert(target, Transport::Direct, false);
        connect_direct(target, CONNECT_TIMEOUT).await
    }

    fn on_trial(
        &self,
        target: &PodPort,
        transport: Transport,
        stream: Box<dyn MemberStream>,
    ) -> Box<dyn MemberStream> {
        let (transports, target) = (self.transports.clone(), target.clone());
        Box::new(TrialStream::new(stream, move |has_responded| {
            transports.record_trial(&target, transport, has_responded)
        }))
    }

    /// Returns an endpoint for libraries that only accept a socket address.
    ///
    /// Other local processes can use a loopback listener while it exists, but get no more access
    /// than any client of the ensemble.
    pub async fn endpoint(
        self: &Arc<Self>,
        target: PodPort,
    ) -> Result<MemberEndpoint, ConnectError> {
        let transport = match self.transport(&target) {
            Some(transport) => transport,
            None => {
                self.open_stream(&target).await?;
                self.transport(&target).unwrap_or(Transport::PortForward)
            }
        };
        if transport == Transport::Direct {
            return Ok(MemberEndpoint { address: socket_addr(&target)?, _bridge: None });
        }
        MemberRoute::Cluster(self.clone()).bridge(target, None).await
    }

    /// Connects to the pod's address. Returns `None` if that fails, or if members are only reached
    /// by port-forward.
    pub async fn open_directly(&self, target: &PodPort) -> Option<Box<dyn MemberStream>> {
        if self.transport(target) == Some(Transport::Direct) {
            connect_direct(target, CONNECT_TIMEOUT)
                .await
                .ok_or_debug("could not connect to a member directly")
        } else {
            None
        }
    }

    fn transport(&self, target: &PodPort) -> Option<Transport> {
        match self.route {
            Route::Direct => Some(Transport::Direct),
            Route::PortForward => Some(Transport::PortForward),
            Route::Auto => self.transports.get(target).map(|choice| choice.transport),
        }
    }

    /// Tries a direct connection, then a port-forward, and caches the one that works.
    ///
    /// A refused connection comes from the pod, so it also proves the route. A missing pod proves
    /// nothing.
    async fn detect_transport(
        &self,
        target: &PodPort,
    ) -> Result<Box<dyn MemberStream>, ConnectError> {
        let direct_result = connect_direct(target, CONNECT_TIMEOUT).await;
        if matches!(direct_result, Ok(_) | Err(ConnectError::Refused)) {
            self.transports.insert(target, Transport::Direct, true);
            return direct_result.map(|stream| self.on_trial(target, Transport::Direct, stream));
        }
        match self.forward(target, forward::REFUSAL_TIMEOUT).await {
            Ok(stream) => {
                self.transports.insert(target, Transport::PortForward, false);
                Ok(stream)
            }
            Err(ConnectError::Refused) => Err(ConnectError::Refused),
            Err(_) => {
                self.transports.both_failed.store(true, Ordering::Relaxed);
                direct_result
            }
        }
    }

    /// Returns whether members need a port-forward, according to the configuration and the attempts
    /// so far.
    pub(super) fn needs_forward(&self) -> bool {
        self.route == Route::PortForward
            || (self.route == Route::Auto && self.transports.both_failed.load(Ordering::Relaxed))
    }

    async fn forward(
        &self,
        target: &PodPort,
        refusal_timeout: Duration,
    ) -> Result<Box<dyn MemberStream>, ConnectError> {
        Ok(Box::new(forward::open(self.client.clone(), target, refusal_timeout).await?))
    }
}

fn socket_addr(target: &PodPort) -> Result<SocketAddr, ConnectError> {
    let ip = target
        .ip
        .as_deref()
        .ok_or_else(|| ConnectError::NoRoute("the pod has no address".into()))?;
    let ip: IpAddr =
        ip.parse().map_err(|_| ConnectError::NoRoute(format!("`{ip}` is not an IP address")))?;
    Ok(SocketAddr::new(ip, target.port))
}

async fn connect_direct(
    target: &PodPort,
    time_limit: Duration,
) -> Result<Box<dyn MemberStream>, ConnectError> {
    match timeout(time_limit, TcpStream::connect(socket_addr(target)?)).await {
        Ok(Ok(stream)) => {
            // Requests are small, so Nagle's algorithm could delay the second one until an ACK.
            drop(stream.set_nodelay(true));
            Ok(Box::new(stream))
        }
        Ok(Err(error)) if error.kind() == io::ErrorKind::ConnectionRefused => {
            Err(ConnectError::Refused)
        }
        Ok(Err(error)) if error.kind() == io::ErrorKind::TimedOut => Err(ConnectError::TimedOut),
        Ok(Err(error)) => Err(ConnectError::NoRoute(error.to_string())),
        Err(_) => Err(ConnectError::TimedOut),
    }
}
