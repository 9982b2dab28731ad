//! A ZooKeeper client that sends small writes continuously and records the longest gap between two successful ones.

use std::{
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
    time::{Duration, Instant},
};

use tokio::{task::JoinHandle, time::timeout};
use zookeeper_client::{Acls, Client, CreateMode};

/// A write that takes longer counts as failed.
const PATIENCE: Duration = Duration::from_secs(2);
/// The maximum that ZooKeeper grants by default.
const SESSION: Duration = Duration::from_secs(40);
const PAUSE: Duration = Duration::from_millis(50);

/// A client that writes until it is dropped.
pub struct Writer {
    figures: Arc<Figures>,
    task: JoinHandle<()>,
}

#[derive(Default)]
struct Figures {
    accepted: AtomicU64,
    sessions: AtomicU64,
    longest_stall_ms: AtomicU64,
}

impl Writer {
    /// Starts writing, and returns once the first write has succeeded.
    pub async fn start(address: &str) -> Self {
        let figures = Arc::new(Figures::default());
        let task = tokio::spawn(write(address.to_owned(), figures.clone()));
        for _ in 0..300 {
            if figures.accepted.load(Ordering::Relaxed) > 0 {
                return Self { figures, task };
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("no write was accepted by {address}");
    }

    /// Returns the number of successful writes.
    pub fn accepted(&self) -> u64 {
        self.figures.accepted.load(Ordering::Relaxed)
    }

    /// Returns the number of sessions opened: one, unless a session was lost.
    pub fn sessions(&self) -> u64 {
        self.figures.sessions.load(Ordering::Relaxed)
    }

    /// Asserts that no stall reached the session timeout. A tighter limit would depend on how fast the machine completes an election.
    pub fn assert_undisturbed(&self) {
        assert!(self.longest_stall() < SESSION, "writes stalled for {:?}", self.longest_stall());
    }

    /// Returns the longest gap between two successful writes.
    pub fn longest_stall(&self) -> Duration {
        Duration::from_millis(self.figures.longest_stall_ms.load(Ordering::Relaxed))
    }
}

impl Drop for Writer {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn write(address: String, figures: Arc<Figures>) {
    let mut last: Option<Instant> = None;
    loop {
        let connecting = Client::connector().with_session_timeout(SESSION).connect(&address);
        let Ok(Ok(client)) = timeout(PATIENCE, connecting).await else {
            tokio::time::sleep(PAUSE).await;
            continue;
        };
        figures.sessions.fetch_add(1, Ordering::Relaxed);
        let everybody = Acls::anyone_all();
        drop(timeout(PATIENCE, client.create("/written", b"", &CreateMode::Persistent.with_acls(everybody))).await);
        while !client.state().is_terminated() {
            if let Ok(Ok(_)) = timeout(PATIENCE, client.set_data("/written", b"x", None)).await {
                let now = Instant::now();
                let stall = last.map_or(Duration::ZERO, |last| now - last);
                figures.longest_stall_ms.fetch_max(stall.as_millis() as u64, Ordering::Relaxed);
                figures.accepted.fetch_add(1, Ordering::Relaxed);
                last = Some(now);
            }
            tokio::time::sleep(PAUSE).await;
        }
    }
}
