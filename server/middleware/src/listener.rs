//! Accepts connections, and closes those whose peer has stopped reading. A client could otherwise
//! hold memory, hold a stream or delay shutdown.

use std::{io, net::SocketAddr, sync::Arc, time::Duration};

use axum::{
    Router,
    extract::connect_info::Connected,
    serve::{IncomingStream, Listener},
};
use futures::future::BoxFuture;
use tokio::net::{TcpListener, TcpStream};
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// The IP address of a connection's peer, formatted once for all its requests.
#[derive(Clone)]
pub struct PeerIp(pub Arc<str>);

impl From<SocketAddr> for PeerIp {
    fn from(address: SocketAddr) -> Self {
        Self(address.ip().to_canonical().to_string().into())
    }
}

impl Connected<IncomingStream<'_, Acceptor>> for PeerIp {
    fn connect_info(stream: IncomingStream<'_, Acceptor>) -> Self {
        Self::from(*stream.remote_addr())
    }
}

/// A listener that sets the options of each connection.
struct Acceptor {
    listener: TcpListener,
    stall_timeout: Duration,
}

impl Listener for Acceptor {
    type Io = TcpStream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (TcpStream, SocketAddr) {
        let (connection, peer) = Listener::accept(&mut self.listener).await;
        if let Err(error) = configure_socket(&connection, self.stall_timeout) {
            debug!("could not set the stall timeout of a connection: {error}");
        }
        (connection, peer)
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }
}

/// Serves until `stop` is cancelled and the open requests have finished.
///
/// Closes connections that accept none of their pending data for `stall_timeout`. The kernel
/// enforces this, so no task has to watch them. The future is boxed so that this crate compiles the
/// HTTP server.
pub fn serve(
    listener: TcpListener,
    router: Router,
    stall_timeout: Duration,
    stop: CancellationToken,
) -> BoxFuture<'static, io::Result<()>> {
    let service = router.into_make_service_with_connect_info::<PeerIp>();
    Box::pin(
        axum::serve(Acceptor { listener, stall_timeout }, service)
            .with_graceful_shutdown(stop.cancelled_owned())
            .into_future(),
    )
}

#[cfg(target_os = "linux")]
fn configure_socket(connection: &TcpStream, timeout: Duration) -> io::Result<()> {
    let socket = socket2::SockRef::from(connection);
    socket.set_tcp_nodelay(true)?;
    socket.set_tcp_user_timeout(Some(timeout))
}

/// Relies on the system's default timeouts, because `TCP_USER_TIMEOUT` is specific to Linux.
#[cfg(not(target_os = "linux"))]
fn configure_socket(connection: &TcpStream, _timeout: Duration) -> io::Result<()> {
    connection.set_nodelay(true)
}
