//! A debounced work queue with a single worker. Each key is queued at most once.

use std::{collections::BTreeMap, fmt::Debug, future::pending, time::Duration};

use futures::{StreamExt, pin_mut};
use kube::{
    Api,
    runtime::{WatchStreamExt, watcher},
};
use serde::de::DeserializeOwned;
use tokio::{
    sync::mpsc::{UnboundedReceiver, UnboundedSender},
    time::{Instant, sleep, sleep_until},
};

use crate::platform::OperatorError;

/// Changes come in bursts, and a short delay lets one reconciliation handle a whole burst.
const DEBOUNCE: Duration = Duration::from_millis(150);
/// The delay before a failed watch is retried, such as when its CRD isn't installed yet.
const WATCH_RETRY_DELAY: Duration = Duration::from_secs(1);
const ERROR_RETRY_DELAY: Duration = Duration::from_secs(2);

/// Watches a kind forever and queues the key of every changed or deleted object.
pub async fn watch<K>(
    api: Api<K>,
    config: watcher::Config,
    keys: &UnboundedSender<String>,
    key: impl Fn(&K) -> Option<String>,
) where
    K: kube::Resource + Clone + DeserializeOwned + Debug + Send + 'static,
{
    let changes = watcher(api, config).touched_objects();
    pin_mut!(changes);
    while let Some(change) = changes.next().await {
        match change.map(|object| key(&object)) {
            Ok(Some(key)) => drop(keys.send(key)),
            Ok(None) => {}
            Err(_) => sleep(WATCH_RETRY_DELAY).await,
        }
    }
}

/// Processes keys one at a time, forever. Requeues a key if `handle` fails or returns a delay.
pub async fn process(
    mut keys: UnboundedReceiver<String>,
    handle: impl AsyncFn(&str, &str) -> Result<Option<Duration>, OperatorError>,
) {
    let mut due: BTreeMap<String, Instant> = BTreeMap::new();
    loop {
        let next = due.iter().min_by_key(|(_, at)| **at).map(|(key, at)| (key.clone(), *at));
        let timer = async {
            match &next {
                Some((_, at)) => sleep_until(*at).await,
                None => pending().await,
            }
        };
        tokio::select! {
            changed = keys.recv() => {
                let Some(key) = changed else { return };
                let deadline = Instant::now() + DEBOUNCE;
                due.entry(key).and_modify(|at| *at = deadline.min(*at)).or_insert(deadline);
                continue;
            }
            () = timer => {}
        }
        let Some((key, _)) = next else { continue };
        due.remove(&key);
        let (namespace, name) = key.split_once('/').unwrap_or_default();
        let requeue_after = handle(namespace, name).await.unwrap_or_else(|error| {
            eprintln!("{key}: {error}");
            Some(ERROR_RETRY_DELAY)
        });
        if let Some(delay) = requeue_after {
            due.insert(key, Instant::now() + delay);
        }
    }
}
