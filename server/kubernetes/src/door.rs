//! Connects to a member by its pod's address, or through the API server's port-forward if there is no route.
//!
//! The working transport is cached per namespace and port, because network policies apply at that level. This module knows nothing about
//! ZooKeeper.

mod bridge;
mod forward;

use std::{
    collections::HashMap,
    io,
    net::{IpAddr, SocketAddr},
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use menagerie_core::config::Route;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    net::TcpStream,
    time::{Instant, timeout},
};

use self::bridge::Bridge;
pub use self::bridge::Tls;
use super::Cluster;

const DIRECT_LIMIT: Duration = Duration::from_secs(1);
/// Cached transports expire because routes and policies change.
const REMEMBERED: Duration = Duration::from_secs(300);

/// A member's port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    pub namespace: String,
    pub pod: String,
    pub ip: Option<String>,
    pub port: u16,
}

/// A stream to a member. Through a port-forward, EOF arrives a second late (measured), so readers should stop once the response is
/// complete.
pub trait MemberStream: AsyncRead + AsyncWrite + Unpin + Send {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send> MemberStream for T {}

#[derive(Debug, thiserror::Error)]
pub enum DoorError {
    /// The pod is reachable, but nothing listens on the port.
    #[error("the port refused the connection")]
    Refused,
    #[error("no answer to the connection")]
    Silent,
    /// No pod address, no route, or the API server refused the port-forward.
    #[error("no route to the member: {0}")]
    NoWay(String),
}

/// An address that leads to a member until this value is dropped.
pub struct Reached {
    /// The pod's address, or a loopback listener that forwards to it.
    pub address: SocketAddr,
    _bridge: Option<Bridge>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Way {
    Direct,
    Forward,
}

/// The last working transport by namespace and port, and whether the last detection failed for both.
#[derive(Default)]
pub(super) struct Ways {
    working: Mutex<HashMap<(String, u16), (Way, Instant)>>,
    none: AtomicBool,
}

impl Ways {
    fn of(&self, place: &Place) -> Option<Way> {
        let ways = self.working.lock().unwrap_or_else(PoisonError::into_inner);
        ways.get(&(place.namespace.clone(), place.port)).filter(|(_, learnt_at)| learnt_at.elapsed() < REMEMBERED).map(|(way, _)| *way)
    }

    fn remember(&self, place: &Place, way: Way) {
        let door = (place.namespace.clone(), place.port);
        self.working.lock().unwrap_or_else(PoisonError::into_inner).insert(door, (way, Instant::now()));
        self.none.store(false, Ordering::Relaxed);
    }
}

impl Cluster {
    /// Opens a stream to a member.
    pub async fn open(&self, place: &Place) -> Result<Box<dyn MemberStream>, DoorError> {
        match self.way(place) {
            Some(Way::Direct) => direct(place).await,
            Some(Way::Forward) => self.forward(place, Duration::ZERO).await,
            None => self.find_way(place).await,
        }
    }

    /// Returns an endpoint for libraries that only accept a socket address.
    ///
    /// Other local processes can use a loopback listener while it exists, but get no more access than any client of the ensemble.
    pub async fn reach(self: &Arc<Self>, place: Place) -> Result<Reached, DoorError> {
        let way = match self.way(&place) {
            Some(way) => way,
            None => {
                self.open(&place).await?;
                self.way(&place).unwrap_or(Way::Forward)
            }
        };
        if way == Way::Direct {
            return Ok(Reached { address: address(&place)?, _bridge: None });
        }
        self.bridge(place, None).await
    }

    /// Returns a plaintext loopback endpoint that forwards to a TLS port.
    pub async fn reach_by_tls(self: &Arc<Self>, place: Place, tls: Tls) -> Result<Reached, DoorError> {
        self.bridge(place, Some(tls)).await
    }

    async fn bridge(self: &Arc<Self>, place: Place, tls: Option<Tls>) -> Result<Reached, DoorError> {
        let bridge = Bridge::open(self.clone(), place, tls).await.map_err(|error| DoorError::NoWay(error.to_string()))?;
        Ok(Reached { address: bridge.address, _bridge: Some(bridge) })
    }

    fn way(&self, place: &Place) -> Option<Way> {
        match self.route {
            Route::Direct => Some(Way::Direct),
            Route::PortForward => Some(Way::Forward),
            Route::Auto => self.ways.of(place),
        }
    }

    /// Tries a direct connection, then a port-forward, and caches the one that works.
    ///
    /// A refused connection comes from the pod, so it also proves the route. A missing pod proves nothing.
    async fn find_way(&self, place: &Place) -> Result<Box<dyn MemberStream>, DoorError> {
        let found = direct(place).await;
        if matches!(found, Ok(_) | Err(DoorError::Refused)) {
            self.ways.remember(place, Way::Direct);
            return found;
        }
        match self.forward(place, forward::SECOND_THOUGHTS).await {
            Ok(stream) => {
                self.ways.remember(place, Way::Forward);
                Ok(stream)
            }
            Err(DoorError::Refused) => Err(DoorError::Refused),
            Err(_) => {
                self.ways.none.store(true, Ordering::Relaxed);
                found
            }
        }
    }

    /// Returns whether members need a port-forward, according to the configuration and the attempts so far.
    pub(super) fn needs_forward(&self) -> bool {
        self.route == Route::PortForward || (self.route == Route::Auto && self.ways.none.load(Ordering::Relaxed))
    }

    async fn forward(&self, place: &Place, second_thoughts: Duration) -> Result<Box<dyn MemberStream>, DoorError> {
        Ok(Box::new(forward::open(self.client.clone(), place, second_thoughts).await?))
    }
}

fn address(place: &Place) -> Result<SocketAddr, DoorError> {
    let ip = place.ip.as_deref().ok_or_else(|| DoorError::NoWay("the pod has no address".into()))?;
    let ip: IpAddr = ip.parse().map_err(|_| DoorError::NoWay(format!("`{ip}` is not an IP address")))?;
    Ok(SocketAddr::new(ip, place.port))
}

async fn direct(place: &Place) -> Result<Box<dyn MemberStream>, DoorError> {
    match timeout(DIRECT_LIMIT, TcpStream::connect(address(place)?)).await {
        Ok(Ok(stream)) => {
            // Requests are small, so Nagle's algorithm could delay the second one until an ACK.
            drop(stream.set_nodelay(true));
            Ok(Box::new(stream))
        }
        Ok(Err(error)) if error.kind() == io::ErrorKind::ConnectionRefused => Err(DoorError::Refused),
        Ok(Err(error)) if error.kind() == io::ErrorKind::TimedOut => Err(DoorError::Silent),
        Ok(Err(error)) => Err(DoorError::NoWay(error.to_string())),
        Err(_) => Err(DoorError::Silent),
    }
}
