//! A TCP proxy in front of a real server that injects network faults: it delays traffic, holds it back or closes connections.

use std::{
    net::SocketAddr,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{
        TcpListener, TcpStream,
        tcp::{OwnedReadHalf, OwnedWriteHalf},
    },
    sync::{Notify, watch},
    task::JoinHandle,
    time::sleep,
};

/// The proxy's behaviour.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Mode {
    /// Forwards everything.
    Whole,
    /// Forwards a few bytes at a time, each chunk after this delay.
    Slow(Duration),
    /// Accepts connections but forwards nothing.
    Hang,
    /// Forwards requests but holds back responses.
    Unanswered,
    /// Closes open connections, and new ones as soon as they are accepted.
    Cut,
}

/// A proxy for one server.
pub struct Wire {
    pub address: SocketAddr,
    mode: watch::Sender<Mode>,
    counts: Arc<Counts>,
    accepting: JoinHandle<()>,
}

#[derive(Default)]
struct Counts {
    open: AtomicUsize,
    most: AtomicUsize,
    all: AtomicUsize,
    /// Connections with an index below this are blackholed.
    forgotten: AtomicUsize,
    closing: Notify,
}

/// A connection, identified by its index in order of arrival.
struct Line(Arc<Counts>, usize);

impl Line {
    /// Never returns if the connection is blackholed. Neither side receives anything more, not even the other's close.
    async fn is_known(&self) {
        if self.1 < self.0.forgotten.load(Ordering::SeqCst) {
            std::future::pending::<()>().await;
        }
    }
}

impl Wire {
    /// Starts a proxy for `server` on the address `listen`. Port 0 picks a free port.
    pub async fn to(server: SocketAddr, at: SocketAddr) -> Self {
        let listener = TcpListener::bind(at).await.unwrap();
        let address = listener.local_addr().unwrap();
        let mode = watch::Sender::new(Mode::Whole);
        let watched = mode.subscribe();
        let counts = Arc::<Counts>::default();
        let counted = counts.clone();
        let accepting = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let (counted, watched) = (counted.clone(), watched.clone());
                tokio::spawn(async move {
                    let line = Line(counted.clone(), counted.all.fetch_add(1, Ordering::SeqCst));
                    counted.most.fetch_max(counted.open.fetch_add(1, Ordering::SeqCst) + 1, Ordering::SeqCst);
                    carry(stream, server, watched, &line).await;
                    counted.open.fetch_sub(1, Ordering::SeqCst);
                });
            }
        });
        Self { address, mode, counts, accepting }
    }

    /// Returns the total number of connections, and the peak number of concurrent ones.
    pub fn connections(&self) -> (usize, usize) {
        (self.counts.all.load(Ordering::SeqCst), self.counts.most.load(Ordering::SeqCst))
    }

    /// Starts a proxy for `server` on a free loopback port.
    pub async fn before(server: SocketAddr) -> Self {
        Self::to(server, SocketAddr::from(([127, 0, 0, 1], 0))).await
    }

    pub fn becomes(&self, mode: Mode) {
        self.mode.send_replace(mode);
    }

    /// Closes the connections that are open, as a server does with idle ones. New ones work.
    pub fn closes(&self) {
        self.counts.closing.notify_waiters();
    }

    /// Silently drops all traffic on the open connections, like a gateway that has lost their state. New ones work.
    pub fn forgets(&self) {
        self.counts.forgotten.store(self.counts.all.load(Ordering::SeqCst), Ordering::SeqCst);
    }
}

impl Drop for Wire {
    fn drop(&mut self) {
        self.accepting.abort();
    }
}

async fn carry(near: TcpStream, server: SocketAddr, mut mode: watch::Receiver<Mode>, line: &Line) {
    if *mode.borrow() == Mode::Cut {
        return;
    }
    let Ok(far) = TcpStream::connect(server).await else { return };
    let ((near_read, near_write), (far_read, far_write)) = (near.into_split(), far.into_split());
    tokio::select! {
        () = pump(near_read, far_write, mode.clone(), &[Mode::Hang], line) => {}
        () = pump(far_read, near_write, mode.clone(), &[Mode::Hang, Mode::Unanswered], line) => {}
        _ = mode.wait_for(|mode| *mode == Mode::Cut) => {}
        () = line.0.closing.notified() => {}
    }
}

async fn pump(mut from: OwnedReadHalf, mut to: OwnedWriteHalf, mut mode: watch::Receiver<Mode>, held: &[Mode], line: &Line) {
    let mut piece = vec![0; 16 << 10];
    loop {
        let most = if matches!(*mode.borrow(), Mode::Slow(_)) { 64 } else { piece.len() };
        let read = from.read(&mut piece[..most]).await;
        line.is_known().await;
        let Ok(read @ 1..) = read else { return };
        if mode.wait_for(|mode| !held.contains(mode)).await.is_err() {
            return;
        }
        let now = *mode.borrow();
        if let Mode::Slow(pause) = now {
            sleep(pause).await;
        }
        if to.write_all(&piece[..read]).await.is_err() {
            return;
        }
    }
}
