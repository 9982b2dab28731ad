//! Closes connections whose peer has stopped reading, so that a client can't hold memory, hold a stream or delay shutdown that way.

use std::time::Duration;

use axum::serve::{ListenerExt, TapIo};
use tokio::net::{TcpListener, TcpStream};
use tracing::debug;

/// Closes connections that accept none of their pending data for `timeout`. The kernel enforces this, so no task has to watch them.
pub fn with_stall_timeout(listener: TcpListener, timeout: Duration) -> TapIo<TcpListener, impl FnMut(&mut TcpStream) + Send + 'static> {
    listener.tap_io(move |connection| {
        if let Err(error) = configure_socket(connection, timeout) {
            debug!("could not set the stall timeout of a connection: {error}");
        }
    })
}

#[cfg(target_os = "linux")]
fn configure_socket(connection: &TcpStream, timeout: Duration) -> std::io::Result<()> {
    let socket = socket2::SockRef::from(connection);
    socket.set_tcp_nodelay(true)?;
    socket.set_tcp_user_timeout(Some(timeout))
}

/// Relies on the system's default timeouts, because `TCP_USER_TIMEOUT` is specific to Linux.
#[cfg(not(target_os = "linux"))]
fn configure_socket(connection: &TcpStream, _timeout: Duration) -> std::io::Result<()> {
    connection.set_nodelay(true)
}
