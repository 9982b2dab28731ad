//! Stops and starts an ensemble, with the resource version as a precondition. A Menagerie-managed StatefulSet is scaled to zero and
//! annotated with its previous size. Stackable's resource has a `stopped` flag.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::{
    Api,
    api::{Patch, PatchParams},
};
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    Timestamp,
    ensemble::driver::{DriverKind, Layout},
};
use serde_json::{Value, json};

use super::{WriteError, within};
use crate::{Cluster, mark};

/// The object to patch in order to stop or start an ensemble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StopPlace {
    /// The StatefulSet with this name.
    StatefulSet(String),
    /// The Stackable `ZookeeperCluster` with this name.
    Stackable(String),
}

/// A command to stop or start an ensemble.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StopOrder {
    /// Scales to zero, and records the member count, the time and the user.
    Stop { members: u16, at: Timestamp, by: String },
    /// Scales back up to `members`.
    Start { members: u16 },
}

/// An object's stopped state, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeenStop {
    pub uid: String,
    pub resource_version: String,
    /// The StatefulSet's replicas, or `None` for a custom resource, which has a flag instead.
    pub replicas: Option<u16>,
    pub is_stopped: bool,
}

impl StopPlace {
    /// Returns `None` if this ensemble can't be stopped.
    pub fn of(observed: &ObservedEnsemble) -> Option<Self> {
        match (observed.driver, observed.layout, &observed.size) {
            (DriverKind::Stackable, _, Some(size)) => Some(StopPlace::Stackable(size.name.clone())),
            (DriverKind::StatefulSet, Layout::Menagerie, _) => observed.stateful_set.clone().map(StopPlace::StatefulSet),
            _ => None,
        }
    }

    /// Formats the kind and name for display.
    pub fn object(&self) -> String {
        match self {
            StopPlace::StatefulSet(name) => format!("StatefulSet {name}"),
            StopPlace::Stackable(name) => format!("ZookeeperCluster {name}"),
        }
    }
}

impl Cluster {
    /// Fetches the stopped state. Returns `None` if the object doesn't exist.
    pub async fn stop_at(&self, namespace: &str, place: &StopPlace) -> Result<Option<SeenStop>, WriteError> {
        match place {
            StopPlace::StatefulSet(name) => Ok(self.replicas_of(namespace, name).await?.map(|seen| SeenStop {
                is_stopped: seen.replicas == 0,
                replicas: Some(seen.replicas),
                uid: seen.uid,
                resource_version: seen.resource_version,
            })),
            StopPlace::Stackable(name) => {
                let found = within(place.object(), self.owners_api(namespace, DriverKind::Stackable).get_opt(name)).await?;
                Ok(found.map(|object| SeenStop {
                    is_stopped: object.data.pointer("/spec/clusterOperation/stopped").and_then(Value::as_bool).unwrap_or_default(),
                    replicas: None,
                    uid: object.metadata.uid.unwrap_or_default(),
                    resource_version: object.metadata.resource_version.unwrap_or_default(),
                }))
            }
        }
    }

    /// Applies the command if the resource version still matches.
    pub async fn set_stop(
        &self,
        namespace: &str,
        place: &StopPlace,
        order: &StopOrder,
        seen: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let params = PatchParams { dry_run, field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        match place {
            StopPlace::StatefulSet(name) => {
                let mut patch = numbered(order);
                patch["metadata"]["resourceVersion"] = json!(seen);
                let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
                within(place.object(), sets.patch_metadata(name, &params, &Patch::Merge(&patch))).await.map(|_| ())
            }
            StopPlace::Stackable(name) => {
                let mut patch = worded(order);
                patch["metadata"] = json!({"resourceVersion": seen});
                let api = self.owners_api(namespace, DriverKind::Stackable);
                within(place.object(), api.patch_metadata(name, &params, &Patch::Merge(&patch))).await.map(|_| ())
            }
        }
    }
}

/// Sets the replicas and annotations in one patch, so that a stopped ensemble always has the member count needed to start it.
fn numbered(order: &StopOrder) -> Value {
    let note = |members: Value, at: Value, by: Value| json!({mark::STOPPED_MEMBERS: members, mark::STOPPED_AT: at, mark::STOPPED_BY: by});
    match order {
        StopOrder::Stop { members, at, by } => {
            let note = note(json!(members.to_string()), json!(at.rfc3339()), json!(by));
            json!({"metadata": {"annotations": note}, "spec": {"replicas": 0}})
        }
        StopOrder::Start { members } => {
            json!({"metadata": {"annotations": note(Value::Null, Value::Null, Value::Null)}, "spec": {"replicas": members}})
        }
    }
}

fn worded(order: &StopOrder) -> Value {
    json!({"spec": {"clusterOperation": {"stopped": matches!(order, StopOrder::Stop { .. })}}})
}

#[cfg(test)]
mod tests;
