//! Reads an ensemble from objects as `kubectl get --output=json` lists them, so that recordings can
//! be judged without a cluster.

use std::sync::Arc;

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::Event as CoreEvent};
use menagerie_core::observed::MAX_EVENTS;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::{EnsembleObjects, RelatedObjects, StatefulSetObjects};
use crate::{event_log::parse_event, prune::Watched};

impl EnsembleObjects {
    /// Takes the first StatefulSet with all pods, claims and events, pruned as in the caches.
    /// Returns `None` without a StatefulSet.
    pub fn from_items(items: &[&Value]) -> serde_json::Result<Option<Self>> {
        let Some(stateful_set) = parse_pruned::<StatefulSet>(items)?.into_iter().next() else {
            return Ok(None);
        };
        let mut events: Vec<_> = parse::<CoreEvent>(items, "Event")?
            .iter()
            .filter_map(parse_event)
            .map(Arc::new)
            .collect();
        events.sort_by_key(|event| std::cmp::Reverse(event.at));
        events.truncate(MAX_EVENTS);
        let name = stateful_set.metadata.name.clone().unwrap_or_default();
        let set = StatefulSetObjects {
            stateful_set,
            pods: parse_pruned(items)?,
            claims: parse_pruned(items)?,
            services: Vec::new(),
            pod_services: Vec::new(),
            shared_services: Vec::new(),
            events,
        };
        Ok(Some(Self {
            name,
            owners: Vec::new(),
            related: RelatedObjects::default(),
            is_confirmed: true,
            sets: vec![set],
        }))
    }
}

fn parse<K: DeserializeOwned>(items: &[&Value], kind: &str) -> serde_json::Result<Vec<K>> {
    items.iter().filter(|item| item["kind"] == kind).map(|item| K::deserialize(*item)).collect()
}

fn parse_pruned<K: Watched>(items: &[&Value]) -> serde_json::Result<Vec<Arc<K>>> {
    Ok(parse::<K>(items, &K::kind(&()))?
        .into_iter()
        .map(|object| Arc::new(object.pruned()))
        .collect())
}
