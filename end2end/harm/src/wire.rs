//! A proxy that can cut, stall or slow a replica's connections: TCP to the API server, or a Unix socket to Postgres.

use std::{future::pending, net::SocketAddr, path::PathBuf, time::Duration};

use tokio::{
    io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, split},
    net::{TcpListener, TcpStream, UnixListener, UnixStream},
    sync::watch,
    time::sleep,
};

use crate::Outcome;

/// The way in which the proxy treats traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Forwards everything.
    Whole,
    /// Delays each chunk.
    Slow,
    /// Accepts connections but forwards nothing. The pending data is delivered late, once the proxy is back to normal.
    Held,
    /// Closes existing connections, and new ones as soon as they are accepted.
    Cut,
}

const PAUSE: Duration = Duration::from_millis(150);

pub struct Wire(watch::Sender<Mode>);

trait Line: AsyncRead + AsyncWrite + Send + 'static {}
impl<T: AsyncRead + AsyncWrite + Send + 'static> Line for T {}

impl Wire {
    /// Starts a proxy to the given `HOST:PORT`, and also returns its listen address.
    pub async fn tcp(to: String) -> Outcome<(Self, SocketAddr)> {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await?;
        let address = listener.local_addr()?;
        let mode = watch::Sender::new(Mode::Whole);
        let watched = mode.subscribe();
        tokio::spawn(async move {
            while let Ok((near, _)) = listener.accept().await {
                let (to, mode) = (to.clone(), watched.clone());
                tokio::spawn(async move {
                    if let Ok(far) = TcpStream::connect(to).await {
                        carry(near, far, mode).await;
                    }
                });
            }
        });
        Ok((Self(mode), address))
    }

    /// Starts a proxy from one Unix socket to another.
    pub fn unix(from: PathBuf, to: PathBuf) -> Outcome<Self> {
        let listener = UnixListener::bind(from)?;
        let mode = watch::Sender::new(Mode::Whole);
        let watched = mode.subscribe();
        tokio::spawn(async move {
            while let Ok((near, _)) = listener.accept().await {
                let (to, mode) = (to.clone(), watched.clone());
                tokio::spawn(async move {
                    if let Ok(far) = UnixStream::connect(to).await {
                        carry(near, far, mode).await;
                    }
                });
            }
        });
        Ok(Self(mode))
    }

    pub fn becomes(&self, mode: Mode) {
        self.0.send_replace(mode);
    }
}

async fn carry(near: impl Line, far: impl Line, mut mode: watch::Receiver<Mode>) {
    let ((near_read, near_write), (far_read, far_write)) = (split(near), split(far));
    let (there, back) = (mode.clone(), mode.clone());
    tokio::select! {
        () = pump(near_read, far_write, there) => {}
        () = pump(far_read, near_write, back) => {}
        _ = mode.wait_for(|mode| *mode == Mode::Cut) => {}
    }
}

async fn pump(mut from: impl AsyncRead + Unpin, mut to: impl AsyncWrite + Unpin, mut mode: watch::Receiver<Mode>) {
    let mut piece = vec![0; 16_384];
    loop {
        let Ok(read @ 1..) = from.read(&mut piece).await else { return };
        if mode.wait_for(|mode| *mode != Mode::Held).await.is_err() {
            // The sender was dropped, so the run is ending.
            return pending().await;
        }
        let now = *mode.borrow();
        match now {
            Mode::Cut => return,
            Mode::Slow => sleep(PAUSE).await,
            Mode::Whole | Mode::Held => {}
        }
        if to.write_all(&piece[..read]).await.is_err() {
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
        let (wire, address) = Wire::tcp(to).await.unwrap();
        let mut stream = TcpStream::connect(address).await.unwrap();
        let mut answer = [0; 2];
        stream.write_all(b"hi").await.unwrap();
        stream.read_exact(&mut answer).await.unwrap();
        assert_eq!(&answer, b"hi");

        wire.becomes(Mode::Held);
        stream.write_all(b"yo").await.unwrap();
        assert!(timeout(Duration::from_millis(50), stream.read_exact(&mut answer)).await.is_err());
        wire.becomes(Mode::Whole);
        stream.read_exact(&mut answer).await.unwrap();
        assert_eq!(&answer, b"yo");

        wire.becomes(Mode::Cut);
        assert_eq!(stream.read(&mut answer).await.unwrap_or(0), 0);
    }
}
