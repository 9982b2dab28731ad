//! Recent Kubernetes events about StatefulSets and their pods and claims.
//!
//! Keeps the newest twenty per stem, which is the object's name without its ordinal. The log is bounded because any workload in the cluster
//! can produce events.

use std::{
    collections::{BTreeMap, HashMap},
    sync::{Mutex, PoisonError},
};

use k8s_openapi::api::core::v1::Event as CoreEvent;
use kube::runtime::watcher::Event;
use menagerie_core::observed::EVENTS;
use menagerie_model::{Timestamp, ensemble::status::KubeEvent};

/// The limit on stems. Beyond it, the stem whose latest event is oldest is evicted.
const MOST_STEMS: usize = 4_000;

/// The key that groups events. `name` is the object's name without its ordinal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Stem {
    pub namespace: String,
    pub claim: bool,
    pub name: String,
}

/// One stem's events by UID. A repeated event arrives as an update of the same object.
type Row = BTreeMap<String, KubeEvent>;

#[derive(Default)]
pub(super) struct EventLog {
    rows: Mutex<HashMap<Stem, Row>>,
    reading: Mutex<HashMap<Stem, Row>>,
}

impl EventLog {
    /// Applies a watch event and returns the affected stem. Returns `None` during the initial list.
    pub(super) fn take(&self, event: Event<CoreEvent>) -> Option<Stem> {
        match event {
            Event::Init => lock(&self.reading).clear(),
            Event::InitApply(event) => drop(insert(&mut lock(&self.reading), &event)),
            Event::InitDone => *lock(&self.rows) = std::mem::take(&mut *lock(&self.reading)),
            Event::Apply(event) => return insert(&mut lock(&self.rows), &event),
            Event::Delete(event) => return remove(&mut lock(&self.rows), &event),
        }
        None
    }

    /// Returns the latest events across these stems, newest first.
    pub(super) fn newest(&self, stems: &[Stem]) -> Vec<KubeEvent> {
        let rows = lock(&self.rows);
        let mut found: Vec<KubeEvent> = stems.iter().filter_map(|stem| rows.get(stem)).flat_map(Row::values).cloned().collect();
        found.sort_by(|a, b| b.at.cmp(&a.at).then_with(|| a.object.cmp(&b.object)));
        found.truncate(EVENTS);
        found
    }
}

fn insert(rows: &mut HashMap<Stem, Row>, event: &CoreEvent) -> Option<Stem> {
    let stem = stem_of(event)?;
    if !rows.contains_key(&stem) && rows.len() >= MOST_STEMS {
        let oldest = rows.iter().min_by_key(|(_, row)| row.values().map(|e| e.at).max()).map(|(stem, _)| stem.clone());
        oldest.and_then(|stem| rows.remove(&stem));
    }
    let row = rows.entry(stem.clone()).or_default();
    row.insert(event.metadata.uid.clone()?, told(event)?);
    if row.len() > EVENTS {
        let oldest = row.iter().min_by_key(|(_, e)| e.at).map(|(uid, _)| uid.clone());
        oldest.and_then(|uid| row.remove(&uid));
    }
    Some(stem)
}

fn remove(rows: &mut HashMap<Stem, Row>, event: &CoreEvent) -> Option<Stem> {
    let stem = stem_of(event)?;
    let row = rows.get_mut(&stem)?;
    row.remove(event.metadata.uid.as_deref()?)?;
    if row.is_empty() {
        rows.remove(&stem);
    }
    Some(stem)
}

/// Returns `None` for objects that can't belong to a StatefulSet.
fn stem_of(event: &CoreEvent) -> Option<Stem> {
    let object = &event.involved_object;
    let name = object.name.as_deref()?;
    let (claim, name) = match object.kind.as_deref()? {
        "StatefulSet" => (false, name),
        "Pod" => (false, without_ordinal(name)?),
        "PersistentVolumeClaim" => (true, without_ordinal(name)?),
        _ => return None,
    };
    Some(Stem { namespace: object.namespace.clone()?, claim, name: name.to_owned() })
}

/// Turns `zk-0` into `zk`.
pub(super) fn without_ordinal(name: &str) -> Option<&str> {
    let (stem, ordinal) = name.rsplit_once('-')?;
    (!ordinal.is_empty() && ordinal.bytes().all(|b| b.is_ascii_digit())).then_some(stem)
}

/// Converts an event. The two versions of the events API store the time and count in different fields.
fn told(event: &CoreEvent) -> Option<KubeEvent> {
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
        object: format!("{} {}", object.kind.as_deref().unwrap_or_default(), object.name.as_deref().unwrap_or_default()),
        count: series.and_then(|series| series.count).or(event.count).and_then(|count| u32::try_from(count).ok()).unwrap_or(1).max(1),
        at: Timestamp::from_ms(at),
    })
}

fn lock<T>(mutex: &Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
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

    fn stem(claim: bool, name: &str) -> Stem {
        Stem { namespace: "prod".into(), claim, name: name.into() }
    }

    #[test]
    fn events_are_merged_newest_first() {
        let log = EventLog::default();
        assert_eq!(log.take(Event::Apply(event("a", "Pod", "zk-2", 1, 1))), Some(stem(false, "zk")));
        assert_eq!(log.take(Event::Apply(event("b", "PersistentVolumeClaim", "data-zk-0", 3, 1))), Some(stem(true, "data-zk")));
        assert_eq!(log.take(Event::Apply(event("c", "StatefulSet", "zk", 2, 1))), Some(stem(false, "zk")));
        let told = log.newest(&[stem(false, "zk"), stem(true, "data-zk")]);
        let objects: Vec<_> = told.iter().map(|e| e.object.as_str()).collect();
        assert_eq!(objects, ["PersistentVolumeClaim data-zk-0", "StatefulSet zk", "Pod zk-2"]);
        assert_eq!(told[0].message, "no volume");
    }

    #[test]
    fn repeated_event_is_one_entry_until_deleted() {
        let log = EventLog::default();
        log.take(Event::Apply(event("a", "Pod", "zk-2", 1, 1)));
        log.take(Event::Apply(event("a", "Pod", "zk-2", 5, 7)));
        assert_eq!(log.newest(&[stem(false, "zk")]).iter().map(|e| e.count).collect::<Vec<_>>(), [7]);
        log.take(Event::Delete(event("a", "Pod", "zk-2", 5, 7)));
        assert!(log.newest(&[stem(false, "zk")]).is_empty());
    }

    #[test]
    fn log_is_capped_and_skips_deployment_pods() {
        let log = EventLog::default();
        for i in 0..30 {
            log.take(Event::Apply(event(&format!("e{i}"), "Pod", "zk-0", i, 1)));
        }
        let told = log.newest(&[stem(false, "zk")]);
        assert_eq!(told.len(), EVENTS);
        assert_eq!(told[EVENTS - 1].at.clock(), "14:00:10");
        assert_eq!(log.take(Event::Apply(event("d", "Pod", "web-7d4b9c6f5-x2x2x", 1, 1))), None);
    }

    #[test]
    fn relist_replaces_previous_events() {
        let log = EventLog::default();
        log.take(Event::Apply(event("old", "Pod", "zk-0", 1, 1)));
        log.take(Event::Init);
        log.take(Event::InitApply(event("new", "Pod", "zk-1", 2, 1)));
        log.take(Event::InitDone);
        assert_eq!(log.newest(&[stem(false, "zk")]).iter().map(|e| e.object.clone()).collect::<Vec<_>>(), ["Pod zk-1"]);
    }
}
