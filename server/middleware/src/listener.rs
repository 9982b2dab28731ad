//! Accepts connections, and closes those whose peer has stopped reading. A client could otherwise hold memory, hold a stream or delay
//! shutdown.

use std::{io, net::SocketAddr, time::Duration};

use axum::{Router, serve::ListenerExt};
use futures::future::BoxFuture;
use tokio::net::{TcpListener, TcpStream};
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// Serves until `stop` is cancelled and the open requests have finished.
///
/// Closes connections that accept none of their pending data for `stall_timeout`. The kernel enforces this, so no task has to watch them.
/// The future is boxed so that this crate compiles the HTTP server.
pub fn serve(
    listener: TcpListener,
    router: Router,
    stall_timeout: Duration,
    stop: CancellationToken,
) -> BoxFuture<'static, io::Result<()>> {
    let listener = listener.tap_io(move |connection| {
        if let Err(error) = configure_socket(connection, stall_timeout) {
            debug!("could not set the stall timeout of a connection: {error}");
        }
    });
    let service = router.into_make_service_with_connect_info::<SocketAddr>();
    Box::pin(axum::serve(listener, service).with_graceful_shutdown(stop.cancelled_owned()).into_future())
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
