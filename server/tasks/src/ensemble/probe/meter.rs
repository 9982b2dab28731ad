//! Measures the traffic of a poll.

use std::{
    io,
    pin::Pin,
    sync::atomic::{AtomicU32, AtomicU64, Ordering::Relaxed},
    task::{Context, Poll, ready},
};

use menagerie_model::ensemble::polling::Traffic;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// Counters for requests, connections and bytes.
#[derive(Default)]
pub struct Meter {
    requests: AtomicU32,
    connections: AtomicU32,
    bytes: AtomicU64,
}

impl Meter {
    /// Counts a request on a new connection.
    pub fn track_new<S>(&self, stream: S) -> Metered<'_, S> {
        self.connections.fetch_add(1, Relaxed);
        self.track_reused(stream)
    }

    /// Counts another request on an existing connection.
    pub fn track_reused<S>(&self, stream: S) -> Metered<'_, S> {
        self.requests.fetch_add(1, Relaxed);
        Metered { stream, meter: self }
    }

    /// Returns the totals so far.
    pub fn read(&self) -> Traffic {
        Traffic {
            requests: self.requests.load(Relaxed),
            connections: self.connections.load(Relaxed),
            bytes: self.bytes.load(Relaxed),
        }
    }

    fn add(&self, bytes: usize) {
        self.bytes.fetch_add(bytes as u64, Relaxed);
    }
}

/// A stream whose bytes are counted.
pub struct Metered<'a, S> {
    stream: S,
    meter: &'a Meter,
}

impl<S: AsyncRead + Unpin> AsyncRead for Metered<'_, S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buf: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let before = buf.filled().len();
        ready!(Pin::new(&mut self.stream).poll_read(cx, buf))?;
        self.meter.add(buf.filled().len() - before);
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Metered<'_, S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let written = ready!(Pin::new(&mut self.stream).poll_write(cx, bytes))?;
        self.meter.add(written);
        Poll::Ready(Ok(written))
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
