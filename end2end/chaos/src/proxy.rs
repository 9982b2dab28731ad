//! A proxy that can cut, stall or slow a replica's connections: TCP to the API server, or a Unix
//! socket to Postgres.

use std::{future::pending, net::SocketAddr, path::PathBuf, time::Duration};

use tokio::{
    io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, split},
    net::{TcpListener, TcpStream, UnixListener, UnixStream},
    sync::watch,
    time::sleep,
};

use crate::ChaosResult;

/// The way in which the proxy treats traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Forwards everything.
    Normal,
    /// Delays each chunk.
    Slow,
    /// Accepts connections but forwards nothing. The pending data is delivered late, once the proxy
    /// is back to normal.
    Stalled,
    /// Closes existing connections, and new ones as soon as they are accepted.
    Cut,
}

const CHUNK_DELAY: Duration = Duration::from_millis(150);

pub struct Proxy(watch::Sender<Mode>);

trait Connection: AsyncRead + AsyncWrite + Send + 'static {}
impl<T: AsyncRead + AsyncWrite + Send + 'static> Connection for T {}

impl Proxy {
    /// Starts a proxy to the given `HOST:PORT`, and also returns its listen address.
    pub async fn tcp(to: String) -> ChaosResult<(Self, SocketAddr)> {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await?;
        let address = listener.local_addr()?;
        let mode = watch::Sender::new(Mode::Normal);
        let receiver = mode.subscribe();
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let to = to.clone();
                let mode = receiver.clone();
                tokio::spawn(async move {
                    if let Ok(server) = TcpStream::connect(to).await {
                        relay(client, server, mode).await;
                    }
                });
            }
        });
        Ok((Self(mode), address))
    }

    /// Starts a proxy from one Unix socket to another.
    pub fn unix(from: PathBuf, to: PathBuf) -> ChaosResult<Self> {
        let listener = UnixListener::bind(from)?;
        let mode = watch::Sender::new(Mode::Normal);
        let receiver = mode.subscribe();
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let to = to.clone();
                let mode = receiver.clone();
                tokio::spawn(async move {
                    if let Ok(server) = UnixStream::connect(to).await {
                        relay(client, server, mode).await;
                    }
                });
            }
        });
        Ok(Self(mode))
    }

    pub fn set_mode(&self, mode: Mode) {
        self.0.send_replace(mode);
    }
}

async fn relay(client: impl Connection, server: impl Connection, mut mode: watch::Receiver<Mode>) {
    let (client_read, client_write) = split(client);
    let (server_read, server_write) = split(server);
    let request_mode = mode.clone();
    let response_mode = mode.clone();
    tokio::select! {
        () = pump(client_read, server_write, request_mode) => {}
        () = pump(server_read, client_write, response_mode) => {}
        _ = mode.wait_for(|mode| *mode == Mode::Cut) => {}
    }
}

async fn pump(
    mut from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    mut mode: watch::Receiver<Mode>,
) {
    let mut buffer = vec![0; 16_384];
    loop {
        let Ok(read @ 1..) = from.read(&mut buffer).await else { return };
        if mode.wait_for(|mode| *mode != Mode::Stalled).await.is_err() {
            // The sender was dropped, so the run is ending.
            return pending().await;
        }
        let current = *mode.borrow();
        match current {
            Mode::Cut => return,
            Mode::Slow => sleep(CHUNK_DELAY).await,
            Mode::Normal | Mode::Stalled => {}
        }
        if to.write_all(&buffer[..read]).await.is_err() {
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::timeout;

    use super::*;

    #[tokio::test]
    async fn proxy_forwards_stalls_and_cuts() {
        let echo = TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
        let to = echo.local_addr().unwrap().to_string();
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = echo.accept().await {
                tokio::spawn(async move {
                    let (mut read, mut write) = stream.split();
                    tokio::io::copy(&mut read, &mut write).await
                });
            }
        });
        let (proxy, address) = Proxy::tcp(to).await.unwrap();
        let mut stream = TcpStream::connect(address).await.unwrap();
        let mut response = [0; 2];
        stream.write_all(b"hi").await.unwrap();
        stream.read_exact(&mut response).await.unwrap();
        assert_eq!(&response, b"hi");

        proxy.set_mode(Mode::Stalled);
        stream.write_all(b"yo").await.unwrap();
        assert!(
            timeout(Duration::from_millis(50), stream.read_exact(&mut response)).await.is_err()
        );
        proxy.set_mode(Mode::Normal);
        stream.read_exact(&mut response).await.unwrap();
        assert_eq!(&response, b"yo");

        proxy.set_mode(Mode::Cut);
        assert_eq!(stream.read(&mut response).await.unwrap_or(0), 0);
    }
}
