//! A ZooKeeper client that sends small writes continuously and records the longest gap between two
//! successful ones.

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
const WRITE_TIMEOUT: Duration = Duration::from_secs(2);
/// The maximum that ZooKeeper grants by default.
const SESSION_TIMEOUT: Duration = Duration::from_secs(40);
const WRITE_INTERVAL: Duration = Duration::from_millis(50);

/// A client that writes until it is dropped.
pub struct Writer {
    stats: Arc<Stats>,
    task: JoinHandle<()>,
}

#[derive(Default)]
struct Stats {
    accepted: AtomicU64,
    sessions: AtomicU64,
    longest_stall_ms: AtomicU64,
}

impl Writer {
    /// Starts writing, and returns once the first write has succeeded.
    pub async fn start(address: &str) -> Self {
        let stats = Arc::new(Stats::default());
        let task = tokio::spawn(write_loop(address.to_owned(), stats.clone()));
        for _ in 0..300 {
            if stats.accepted.load(Ordering::Relaxed) > 0 {
                return Self { stats, task };
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("no write was accepted by {address}");
    }

    /// Returns the number of successful writes.
    pub fn accepted(&self) -> u64 {
        self.stats.accepted.load(Ordering::Relaxed)
    }

    /// Returns the number of sessions opened: one, unless a session was lost.
    pub fn sessions(&self) -> u64 {
        self.stats.sessions.load(Ordering::Relaxed)
    }

    /// Asserts that no stall reached the session timeout. A tighter limit would depend on how fast
    /// the machine completes an election.
    pub fn assert_undisturbed(&self) {
        assert!(
            self.longest_stall() < SESSION_TIMEOUT,
            "writes stalled for {:?}",
            self.longest_stall()
        );
    }

    /// Returns the longest gap between two successful writes.
    pub fn longest_stall(&self) -> Duration {
        Duration::from_millis(self.stats.longest_stall_ms.load(Ordering::Relaxed))
    }
}

impl Drop for Writer {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn write_loop(address: String, stats: Arc<Stats>) {
    let mut last: Option<Instant> = None;
    loop {
        let connecting =
            Client::connector().with_session_timeout(SESSION_TIMEOUT).connect(&address);
        let Ok(Ok(client)) = timeout(WRITE_TIMEOUT, connecting).await else {
            tokio::time::sleep(WRITE_INTERVAL).await;
            continue;
        };
        stats.sessions.fetch_add(1, Ordering::Relaxed);
        let open_acl = Acls::anyone_all();
        drop(
            timeout(
                WRITE_TIMEOUT,
                client.create("/written", b"", &CreateMode::Persistent.with_acls(open_acl)),
            )
            .await,
        );
        while !client.state().is_terminated() {
            if let Ok(Ok(_)) = timeout(WRITE_TIMEOUT, client.set_data("/written", b"x", None)).await
            {
                let now = Instant::now();
                let stall = last.map_or(Duration::ZERO, |last| now - last);
                stats.longest_stall_ms.fetch_max(stall.as_millis() as u64, Ordering::Relaxed);
                stats.accepted.fetch_add(1, Ordering::Relaxed);
                last = Some(now);
            }
            tokio::time::sleep(WRITE_INTERVAL).await;
        }
    }
}
