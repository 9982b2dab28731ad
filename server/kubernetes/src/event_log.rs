//! Recent Kubernetes events about StatefulSets and their pods and claims.
//!
//! Keeps the newest twenty per stem, which is the object's name without its ordinal. The log is
//! bounded because any workload in the cluster can produce events.

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use k8s_openapi::api::core::v1::Event as CoreEvent;
use kube::runtime::watcher::Event;
use menagerie_core::observed::MAX_EVENTS;
use menagerie_model::{Timestamp, ensemble::status::KubeEvent};
use parking_lot::Mutex;

/// The limit on stems. Beyond it, the stem whose latest event is oldest is evicted.
const MAX_STEMS: usize = 4_000;

/// The key that groups events. `name` is the object's name without its ordinal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Stem {
    pub namespace: String,
    pub is_claim: bool,
    pub name: String,
}

/// One stem's events by UID. A repeated event arrives as an update of the same object. The fleet
/// state shares them.
type Bucket = BTreeMap<String, Arc<KubeEvent>>;

#[derive(Default)]
pub(super) struct EventLog {
    buckets: Mutex<HashMap<Stem, Bucket>>,
    init_buffer: Mutex<HashMap<Stem, Bucket>>,
}

impl EventLog {
    /// Applies a watch event and returns the affected stem. Returns `None` during the initial list.
    pub(super) fn apply(&self, event: Event<CoreEvent>) -> Option<Stem> {
        match event {
            Event::Init => self.init_buffer.lock().clear(),
            Event::InitApply(event) => drop(insert(&mut self.init_buffer.lock(), &event)),
            Event::InitDone => *self.buckets.lock() = std::mem::take(&mut *self.init_buffer.lock()),
            Event::Apply(event) => return insert(&mut self.buckets.lock(), &event),
            Event::Delete(event) => return remove(&mut self.buckets.lock(), &event),
        }
        None
    }

    /// Returns the latest events across these stems, newest first.
    pub(super) fn newest(&self, stems: &[Stem]) -> Vec<Arc<KubeEvent>> {
        let buckets = self.buckets.lock();
        let mut events: Vec<Arc<KubeEvent>> = stems
            .iter()
            .filter_map(|stem| buckets.get(stem))
            .flat_map(Bucket::values)
            .cloned()
            .collect();
        events.sort_by(|a, b| b.at.cmp(&a.at).then_with(|| a.object.cmp(&b.object)));
        events.truncate(MAX_EVENTS);
        events
    }
}

fn insert(buckets: &mut HashMap<Stem, Bucket>, event: &CoreEvent) -> Option<Stem> {
    let stem = event_stem(event)?;
    if !buckets.contains_key(&stem) && buckets.len() >= MAX_STEMS {
        let oldest = buckets
            .iter()
            .min_by_key(|(_, bucket)| bucket.values().map(|e| e.at).max())
            .map(|(stem, _)| stem.clone());
        if let Some(stem) = oldest {
            buckets.remove(&stem);
        }
    }
    let bucket = buckets.entry(stem.clone()).or_default();
    bucket.insert(event.metadata.uid.clone()?, Arc::new(parse_event(event)?));
    if bucket.len() > MAX_EVENTS {
        let oldest = bucket.iter().min_by_key(|(_, e)| e.at).map(|(uid, _)| uid.clone());
        if let Some(uid) = oldest {
            bucket.remove(&uid);
        }
    }
    Some(stem)
}

fn remove(buckets: &mut HashMap<Stem, Bucket>, event: &CoreEvent) -> Option<Stem> {
    let stem = event_stem(event)?;
    let bucket = buckets.get_mut(&stem)?;
    bucket.remove(event.metadata.uid.as_deref()?)?;
    if bucket.is_empty() {
        buckets.remove(&stem);
    }
    Some(stem)
}

/// Returns `None` for objects that can't belong to a StatefulSet.
fn event_stem(event: &CoreEvent) -> Option<Stem> {
    let object = &event.involved_object;
    let name = object.name.as_deref()?;
    let (is_claim, name) = match object.kind.as_deref()? {
        "StatefulSet" => (false, name),
        "Pod" => (false, strip_ordinal(name)?),
        "PersistentVolumeClaim" => (true, strip_ordinal(name)?),
        _ => return None,
    };
    Some(Stem { namespace: object.namespace.clone()?, is_claim, name: name.to_owned() })
}

/// Turns `zk-0` into `zk`.
pub(super) fn strip_ordinal(name: &str) -> Option<&str> {
    let (stem, ordinal) = name.rsplit_once('-')?;
    if ordinal.is_empty() || !ordinal.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    Some(stem)
}

/// Converts an event. The two versions of the events API store the time and count in different
/// fields.
pub(super) fn parse_event(event: &CoreEvent) -> Option<KubeEvent> {
    let series = event.series.as_ref();
    let at = series
        .and_then(|series| series.last_observed_time.as_ref().map(|t| t.0.as_millisecond()))
        .or_else(|| event.last_timestamp.as_ref().map(|t| t.0.as_millisecond()))
        .or_else(|| event.event_time.as_ref().map(|t| t.0.as_millisecond()))
        .or_else(|| event.metadata.creation_timestamp.as_ref().map(|t| t.0.as_millisecond()))?;
    let object = &event.involved_object;
    Some(KubeEvent {
        warning: event.type_.as_deref() == Some("Warning"),
        reason: event.reason.clone().unwrap_or_default(),
        message: event.message.clone().unwrap_or_default().trim().to_owned(),
        object: format!(
            "{} {}",
            object.kind.as_deref().unwrap_or_default(),
            object.name.as_deref().unwrap_or_default()
        ),
        count: series
            .and_then(|series| series.count)
            .or(event.count)
            .and_then(|count| u32::try_from(count).ok())
            .unwrap_or(1)
            .max(1),
        at: Timestamp::from_ms(at),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn event(uid: &str, kind: &str, name: &str, second: u32, count: u32) -> CoreEvent {
        serde_json::from_value(json!({
            "metadata": {"name": uid, "uid": uid, "namespace": "prod"},
            "involvedObject": {"kind": kind, "name": name, "namespace": "prod"},
            "type": "Warning", "reason": "FailedMount", "message": "no volume\n", "count": count,
            "lastTimestamp": format!("2026-11-23T14:00:{second:02}Z"),
        }))
        .unwrap()
    }

    fn stem(is_claim: bool, name: &str) -> Stem {
        Stem { namespace: "prod".into(), is_claim, name: name.into() }
    }

    #[test]
    fn events_are_merged_newest_first() {
        let log = EventLog::default();
        assert_eq!(
            log.apply(Event::Apply(event("a", "Pod", "zk-2", 1, 1))),
            Some(stem(false, "zk"))
        );
        assert_eq!(
            log.apply(Event::Apply(event("b", "PersistentVolumeClaim", "data-zk-0", 3, 1))),
            Some(stem(true, "data-zk"))
        );
        assert_eq!(
            log.apply(Event::Apply(event("c", "StatefulSet", "zk", 2, 1))),
            Some(stem(false, "zk"))
        );
        let events = log.newest(&[stem(false, "zk"), stem(true, "data-zk")]);
        let objects: Vec<_> = events.iter().map(|e| e.object.as_str()).collect();
        assert_eq!(objects, ["PersistentVolumeClaim data-zk-0", "StatefulSet zk", "Pod zk-2"]);
        assert_eq!(events[0].message, "no volume");
    }

    #[test]
    fn repeated_event_is_one_entry_until_deleted() {
        let log = EventLog::default();
        log.apply(Event::Apply(event("a", "Pod", "zk-2", 1, 1)));
        log.apply(Event::Apply(event("a", "Pod", "zk-2", 5, 7)));
        assert_eq!(
            log.newest(&[stem(false, "zk")]).iter().map(|e| e.count).collect::<Vec<_>>(),
            [7]
        );
        log.apply(Event::Delete(event("a", "Pod", "zk-2", 5, 7)));
        assert!(log.newest(&[stem(false, "zk")]).is_empty());
    }

    #[test]
    fn log_is_capped_and_skips_deployment_pods() {
        let log = EventLog::default();
        for i in 0..30 {
            log.apply(Event::Apply(event(&format!("e{i}"), "Pod", "zk-0", i, 1)));
        }
        let events = log.newest(&[stem(false, "zk")]);
        assert_eq!(events.len(), MAX_EVENTS);
        assert_eq!(events[MAX_EVENTS - 1].at.format_time(), "14:00:10");
        assert_eq!(log.apply(Event::Apply(event("d", "Pod", "web-7d4b9c6f5-x2x2x", 1, 1))), None);
    }

    #[test]
    fn relist_replaces_previous_events() {
        let log = EventLog::default();
        log.apply(Event::Apply(event("old", "Pod", "zk-0", 1, 1)));
        log.apply(Event::Init);
        log.apply(Event::InitApply(event("new", "Pod", "zk-1", 2, 1)));
        log.apply(Event::InitDone);
        assert_eq!(
            log.newest(&[stem(false, "zk")]).iter().map(|e| e.object.clone()).collect::<Vec<_>>(),
            ["Pod zk-1"]
        );
    }
}
