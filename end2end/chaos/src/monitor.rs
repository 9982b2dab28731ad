//! Independent observation of pods, member responses and the API server's audit log. None of it
//! comes from Menagerie.

mod audit_log;
mod timeline;

use std::{path::PathBuf, sync::Arc, time::Duration};

pub use audit_log::{Actor, ApiWrite};
use futures::{StreamExt, future::join_all, pin_mut};
use k8s_openapi::api::core::v1::Pod;
use kube::{
    Api, Client,
    runtime::{WatchStreamExt, watcher, watcher::Event},
};
use parking_lot::Mutex;
pub use timeline::{PodState, Timeline};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpStream,
    sync::mpsc,
    time::{sleep, timeout},
};

use crate::clock::Timestamp;

/// The prefix of this test's namespaces. All others are ignored.
pub const NAMESPACE_PREFIX: &str = "chaos-";

const POLL_INTERVAL: Duration = Duration::from_millis(500);
const POLL_TIMEOUT: Duration = Duration::from_secs(1);

#[derive(Clone, Default)]
pub struct Monitor(Arc<Mutex<Timeline>>);

impl Monitor {
    /// Starts monitoring for the life of the process. The receiver gets every write as soon as the
    /// API server has logged it.
    pub fn start(client: Client, log: PathBuf) -> (Self, mpsc::UnboundedReceiver<ApiWrite>) {
        let monitor = Self::default();
        tokio::spawn(watch_pods(monitor.clone(), client));
        tokio::spawn(poll_members(monitor.clone()));
        let (sender, receiver) = mpsc::unbounded_channel();
        tokio::spawn(audit_log::follow(log, sender));
        (monitor, receiver)
    }

    /// Calls `f` with the timeline locked.
    pub fn with<T>(&self, f: impl FnOnce(&mut Timeline) -> T) -> T {
        f(&mut self.0.lock())
    }
}

/// Records the creation and deletion of pods until the program ends.
async fn watch_pods(monitor: Monitor, client: Client) {
    let events = watcher(Api::<Pod>::all(client), watcher::Config::default()).default_backoff();
    pin_mut!(events);
    while let Some(event) = events.next().await {
        match event {
            Ok(Event::Apply(pod) | Event::InitApply(pod)) => record_pod_event(&monitor, pod, false),
            Ok(Event::Delete(pod)) => record_pod_event(&monitor, pod, true),
            // The test itself may interrupt the API server. The watcher restarts automatically.
            Ok(Event::Init | Event::InitDone) | Err(_) => {}
        }
    }
}

fn record_pod_event(monitor: &Monitor, pod: Pod, is_deleted: bool) {
    let (Some(namespace), Some(name), Some(uid)) =
        (pod.metadata.namespace, pod.metadata.name, pod.metadata.uid)
    else {
        return;
    };
    // An operator may run its own pods next to the members.
    if !namespace.starts_with(NAMESPACE_PREFIX) || !name.starts_with("zk-") {
        return;
    }
    let at = Timestamp::now();
    let is_terminating = pod.metadata.deletion_timestamp.is_some();
    let ip = pod.status.and_then(|status| status.pod_ip).unwrap_or_default();
    monitor.with(|timeline| {
        if is_deleted {
            timeline.record_deletion(at, &namespace, &name, &uid)
        } else {
            timeline.record_pod(at, (&namespace, &name), &uid, &ip, is_terminating)
        }
    });
}

/// Polls every member with `srvr` twice a second, at its pod IP.
async fn poll_members(monitor: Monitor) {
    loop {
        let members = monitor.with(|timeline| timeline.addresses());
        // Record each response as it arrives, so that a frozen member doesn't make the others
        // stale.
        join_all(members.iter().map(async |(namespace, name, uid, ip)| {
            let is_serving = matches!(
                timeout(POLL_TIMEOUT, srvr(ip)).await,
                Ok(Ok(text)) if text.contains("Mode: ")
            );
            monitor.with(|timeline| {
                timeline.record_poll(Timestamp::now(), namespace, name, uid, is_serving)
            });
        }))
        .await;
        sleep(POLL_INTERVAL).await;
    }
}

async fn srvr(ip: &str) -> std::io::Result<String> {
    let mut stream = TcpStream::connect((ip, 2_181)).await?;
    stream.write_all(b"srvr").await?;
    let mut response = String::new();
    stream.read_to_string(&mut response).await?;
    Ok(response)
}
