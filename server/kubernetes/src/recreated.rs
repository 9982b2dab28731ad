//! Presents a StatefulSet that Menagerie recreates as one continuous ensemble.
//!
//! # Invariants
//!
//! - Only a record from Postgres passes an identity on, and only to the one UID that it names.
//! - During the recreation, the saved manifest stands in for the StatefulSet. So the ensemble stays
//!   listed, its claims aren't offered for removal, and its orphaned pods don't appear as ensembles
//!   of their own.

use std::{collections::HashMap, sync::Arc};

use k8s_openapi::{
    api::apps::v1::StatefulSet,
    apimachinery::pkg::apis::meta::v1::{ObjectMeta, Time},
    jiff,
};
use kube::Resource;
use menagerie_core::recreation::Recreation;
use menagerie_model::{Timestamp, Uid};
use serde::Deserialize;

use crate::{Cluster, event_log::strip_ordinal, pod::Pod, prune::Watched};

#[derive(Default, PartialEq)]
pub(crate) struct Recreated {
    /// The UID and creation time of an ensemble's first StatefulSet, by the UID of a later one.
    origins: HashMap<Uid, (Uid, Timestamp)>,
    stand_ins: Vec<Arc<StatefulSet>>,
}

impl Cluster {
    /// Replaces the known recreations. UIDs are unique across clusters, so origins apply under any
    /// name of this one.
    pub fn set_recreations(&self, recreations: &[Recreation]) {
        let origin = |row: &Recreation| {
            Some((row.new_uid.clone()?, (row.ensemble_uid.clone(), row.created_at)))
        };
        let stand_in = |row: &Recreation| {
            Some(Arc::new(StatefulSet::deserialize(row.manifest.as_ref()?).ok()?.into_cached()))
        };
        let latest = Recreated {
            origins: recreations.iter().filter_map(origin).collect(),
            stand_ins: recreations
                .iter()
                .filter(|row| row.ensemble.cluster == self.name())
                .filter_map(stand_in)
                .collect(),
        };
        if *self.recreated.read() != latest {
            *self.recreated.write() = latest;
            self.changes.touch_everything();
        }
    }

    pub fn is_recreating(&self, namespace: &str, name: &str) -> bool {
        self.stand_in(namespace, name).is_some()
    }

    /// Returns the UID of the ensemble whose topmost object has this UID.
    pub fn ensemble_uid(&self, object_uid: &str) -> Uid {
        self.recreated.read().origins.get(object_uid).map_or(object_uid, |(uid, _)| uid).into()
    }

    /// Returns whether the object is the topmost one of the ensemble with this UID.
    pub(crate) fn is_ensemble(&self, meta: &ObjectMeta, ensemble_uid: &Uid) -> bool {
        meta.uid.as_deref().is_some_and(|uid| self.ensemble_uid(uid) == *ensemble_uid)
    }

    /// Returns a StatefulSet or its stand-in, with the ensemble's creation time.
    pub(crate) fn stateful_set(&self, namespace: &str, name: &str) -> Option<Arc<StatefulSet>> {
        self.stand_in(namespace, name)
            .or_else(|| self.objects.stateful_sets.find(namespace, name))
            .map(|set| self.backdate(set))
    }

    /// Like [`Self::stateful_set`], for all of them.
    pub(crate) fn all_stateful_sets(&self) -> Vec<Arc<StatefulSet>> {
        let stand_ins = self.recreated.read().stand_ins.clone();
        let mut sets = self.objects.stateful_sets.all();
        sets.retain(|set| stand_ins.iter().all(|stand_in| key(stand_in) != key(set)));
        sets.into_iter().chain(stand_ins).map(|set| self.backdate(set)).collect()
    }

    /// Makes a stand-in the owner of the pods that have no controller, or the StatefulSet that it
    /// stands in for.
    pub(crate) fn attach_to_stand_in(&self, set: &StatefulSet, pods: &mut [Arc<Pod>]) {
        let (namespace, name) = key(set);
        if self.is_recreating(namespace, name) {
            for pod in pods.iter_mut().filter(|pod| may_belong_to(pod, name)) {
                Arc::make_mut(pod).metadata.owner_references =
                    Some(Vec::from_iter(set.controller_owner_ref(&())));
            }
        }
    }

    pub(crate) fn awaits_adoption(&self, pod: &Pod) -> bool {
        let set = pod.metadata.name.as_deref().and_then(strip_ordinal);
        pod.metadata.namespace.as_deref().zip(set).is_some_and(|(namespace, set)| {
            may_belong_to(pod, set) && self.is_recreating(namespace, set)
        })
    }

    fn stand_in(&self, namespace: &str, name: &str) -> Option<Arc<StatefulSet>> {
        self.recreated.read().stand_ins.iter().find(|set| key(set) == (namespace, name)).cloned()
    }

    fn backdate(&self, mut set: Arc<StatefulSet>) -> Arc<StatefulSet> {
        let created_at = set
            .metadata
            .uid
            .as_deref()
            .and_then(|uid| self.recreated.read().origins.get(uid).map(|(_, at)| *at));
        if let Some(created_at) = created_at {
            Arc::make_mut(&mut set).metadata.creation_timestamp =
                jiff::Timestamp::from_millisecond(created_at.ms()).ok().map(Time);
        }
        set
    }
}

fn key(set: &StatefulSet) -> (&str, &str) {
    (
        set.metadata.namespace.as_deref().unwrap_or_default(),
        set.metadata.name.as_deref().unwrap_or_default(),
    )
}

/// The UID can't tell, because the pod's reference leads to the old StatefulSet at first, and to
/// the new one in the end.
fn may_belong_to(pod: &Pod, set: &str) -> bool {
    pod.controller().is_none_or(|owner| {
        owner.api_version == "apps/v1" && owner.kind == "StatefulSet" && owner.name == set
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn stand_in_refuses_the_pod_of_another_controller() {
        let owner = |api_version, kind, name| {
            json!([{
                "apiVersion": api_version,
                "kind": kind,
                "name": name,
                "uid": "1",
                "controller": true,
            }])
        };
        for (owners, expected) in [
            (Value::Null, true),
            (owner("apps/v1", "StatefulSet", "zk"), true),
            (owner("apps/v1", "StatefulSet", "other"), false),
            (owner("apps.kruise.io/v1beta1", "StatefulSet", "zk"), false),
            (owner("batch/v1", "Job", "zk"), false),
        ] {
            let pod: Pod = serde_json::from_value(
                json!({"metadata": {"name": "zk-0", "ownerReferences": owners}}),
            )
            .unwrap();
            assert_eq!(may_belong_to(&pod, "zk"), expected, "{owners}");
        }
    }
}
