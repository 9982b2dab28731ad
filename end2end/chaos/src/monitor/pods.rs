//! Records the creation and deletion of pods.

use futures::{StreamExt, pin_mut};
use k8s_openapi::api::core::v1::Pod;
use kube::{
    Api, Client,
    runtime::{WatchStreamExt, watcher, watcher::Event},
};

use super::{Monitor, NAMESPACE_PREFIX};
use crate::clock::Timestamp;

/// Watches until the program ends.
pub async fn watch(monitor: Monitor, client: Client) {
    let events = watcher(Api::<Pod>::all(client), watcher::Config::default()).default_backoff();
    pin_mut!(events);
    while let Some(event) = events.next().await {
        match event {
            Ok(Event::Apply(pod) | Event::InitApply(pod)) => record(&monitor, pod, false),
            Ok(Event::Delete(pod)) => record(&monitor, pod, true),
            // The test itself may interrupt the API server. The watcher restarts automatically.
            Ok(Event::Init | Event::InitDone) | Err(_) => {}
        }
    }
}

fn record(monitor: &Monitor, pod: Pod, is_deleted: bool) {
    let (Some(namespace), Some(name), Some(uid)) = (pod.metadata.namespace, pod.metadata.name, pod.metadata.uid) else { return };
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
