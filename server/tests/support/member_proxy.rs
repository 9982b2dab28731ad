//! A TCP proxy in front of a real server that injects network faults: it delays traffic, holds it
//! back or closes connections.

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
    Forward,
    /// Forwards a few bytes at a time, each chunk after this delay.
    Slow(Duration),
    /// Accepts connections but forwards nothing.
    Hang,
    /// Forwards requests but holds back responses.
    HoldResponses,
    /// Closes open connections, and new ones as soon as they are accepted.
    Cut,
}

/// A proxy for one server.
pub struct MemberProxy {
    pub address: SocketAddr,
    mode: watch::Sender<Mode>,
    state: Arc<ProxyState>,
    accept_task: JoinHandle<()>,
}

#[derive(Default)]
struct ProxyState {
    open: AtomicUsize,
    peak: AtomicUsize,
    total: AtomicUsize,
    /// Connections with an index below this are blackholed.
    blackholed: AtomicUsize,
    closing: Notify,
}

/// A connection, identified by its index in order of arrival.
struct Connection(Arc<ProxyState>, usize);

impl Connection {
    /// Never returns if the connection is blackholed. Neither side receives anything more, not even
    /// the other's close.
    async fn hang_if_blackholed(&self) {
        if self.1 < self.0.blackholed.load(Ordering::SeqCst) {
            std::future::pending::<()>().await;
        }
    }
}

impl MemberProxy {
    /// Starts a proxy for `server` on the address `listen`. Port 0 picks a free port.
    pub async fn start_at(server: SocketAddr, listen: SocketAddr) -> Self {
        let listener = TcpListener::bind(listen).await.unwrap();
        let address = listener.local_addr().unwrap();
        let mode = watch::Sender::new(Mode::Forward);
        let mode_receiver = mode.subscribe();
        let state = Arc::<ProxyState>::default();
        let shared = state.clone();
        let accept_task = tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let shared = shared.clone();
                let mode_receiver = mode_receiver.clone();
                tokio::spawn(async move {
                    let connection =
                        Connection(shared.clone(), shared.total.fetch_add(1, Ordering::SeqCst));
                    shared.peak.fetch_max(
                        shared.open.fetch_add(1, Ordering::SeqCst) + 1,
                        Ordering::SeqCst,
                    );
                    forward(stream, server, mode_receiver, &connection).await;
                    shared.open.fetch_sub(1, Ordering::SeqCst);
                });
            }
        });
        Self { address, mode, state, accept_task }
    }

    /// Returns the total number of connections, and the peak number of concurrent ones.
    pub fn connections(&self) -> (usize, usize) {
        (self.state.total.load(Ordering::SeqCst), self.state.peak.load(Ordering::SeqCst))
    }

    /// Starts a proxy for `server` on a free loopback port.
    pub async fn start(server: SocketAddr) -> Self {
        Self::start_at(server, SocketAddr::from(([127, 0, 0, 1], 0))).await
    }

    pub fn set_mode(&self, mode: Mode) {
        self.mode.send_replace(mode);
    }

    /// Closes the connections that are open, as a server does with idle ones. New ones work.
    pub fn close_connections(&self) {
        self.state.closing.notify_waiters();
    }

    /// Silently drops all traffic on the open connections, like a gateway that has lost their
    /// state. New ones work.
    pub fn blackhole_connections(&self) {
        self.state.blackholed.store(self.state.total.load(Ordering::SeqCst), Ordering::SeqCst);
    }
}

impl Drop for MemberProxy {
    fn drop(&mut self) {
        self.accept_task.abort();
    }
}

async fn forward(
    client: TcpStream,
    server: SocketAddr,
    mut mode: watch::Receiver<Mode>,
    connection: &Connection,
) {
    if *mode.borrow() == Mode::Cut {
        return;
    }
    let Ok(upstream) = TcpStream::connect(server).await else { return };
    let (client_read, client_write) = client.into_split();
    let (upstream_read, upstream_write) = upstream.into_split();
    tokio::select! {
        () = pump(client_read, upstream_write, mode.clone(), &[Mode::Hang], connection) => {}
        () = pump(upstream_read, client_write, mode.clone(), &[Mode::Hang, Mode::HoldResponses], connection) => {}
        _ = mode.wait_for(|mode| *mode == Mode::Cut) => {}
        () = connection.0.closing.notified() => {}
    }
}

async fn pump(
    mut from: OwnedReadHalf,
    mut to: OwnedWriteHalf,
    mut mode: watch::Receiver<Mode>,
    blocking_modes: &[Mode],
    connection: &Connection,
) {
    let mut buffer = vec![0; 16 << 10];
    loop {
        let max_len = if matches!(*mode.borrow(), Mode::Slow(_)) { 64 } else { buffer.len() };
        let read = from.read(&mut buffer[..max_len]).await;
        connection.hang_if_blackholed().await;
        let Ok(read @ 1..) = read else { return };
        if mode.wait_for(|mode| !blocking_modes.contains(mode)).await.is_err() {
            return;
        }
        let current = *mode.borrow();
        if let Mode::Slow(pause) = current {
            sleep(pause).await;
        }
        if to.write_all(&buffer[..read]).await.is_err() {
            return;
        }
    }
}
