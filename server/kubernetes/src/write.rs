//! The writes that operations perform, each with a precondition: the UID of a pod or claim, or the
//! resource version of a StatefulSet.
//!
//! With `dry_run`, the API server validates the request and changes nothing. Nothing is retried;
//! conflicts are returned to the caller.

mod delete;
mod error;
mod evict;
mod expand;
mod image;
mod lease;
mod network_policy;
mod operator;
mod owner;
mod package;
mod password;
mod pod_template;
mod recreate;
mod repair;
mod replace;
mod revisions;
mod settings;
mod stop;
mod target;
mod trigger;

use menagerie_model::{MyId, Uid};
use std::time::Duration;

pub(crate) use delete::is_part_of;
pub use error::WriteError;
pub use evict::EvictOutcome;
pub use expand::Expansion;
pub use image::LiveImage;
use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{PersistentVolume, PersistentVolumeClaim, Pod},
};
use kube::{
    Api, Resource,
    api::{DeleteParams, Patch, PatchParams, PostParams, Preconditions, PropagationPolicy},
};
pub use lease::{LeaseHolder, LeaseState, lease_name};
pub use operator::LiveOperator;
pub use owner::LiveSize;
pub use package::LivePackage;
pub use password::{LiveLogin, Rotation};
pub use pod_template::LivePodTemplate;
pub use recreate::FullStatefulSet;
pub use revisions::EarlierTemplate;
use serde::de::DeserializeOwned;
use serde_json::json;
pub use settings::LiveSettings;
pub use stop::LiveStopState;
pub use target::PatchTarget;
pub use trigger::{LiveTrigger, RestartRequest};

use super::{Cluster, mark};

/// The timeout for one request. An admission webhook may take ten seconds of it.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(15);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeleteOutcome {
    /// The object is now marked for deletion.
    Marked,
    /// No object has this name.
    Absent,
    /// The object is gone, and another one has its name.
    Replaced,
}

impl Cluster {
    /// Deletes the pod if it has this UID. The StatefulSet recreates it.
    pub async fn delete_pod(
        &self,
        namespace: &str,
        pod: &str,
        uid: &Uid,
        dry_run: bool,
    ) -> Result<DeleteOutcome, WriteError> {
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        delete_by_uid(&pods, format!("Pod {pod}"), pod, uid, dry_run, None).await
    }

    /// Deletes the claim if it has this UID. With most storage classes, this also deletes the data.
    pub async fn delete_claim(
        &self,
        namespace: &str,
        claim: &str,
        uid: &Uid,
    ) -> Result<DeleteOutcome, WriteError> {
        let claims: Api<PersistentVolumeClaim> = Api::namespaced(self.client.clone(), namespace);
        delete_by_uid(&claims, format!("PersistentVolumeClaim {claim}"), claim, uid, false, None)
            .await
    }

    /// Fetches a claim's UID, or `None` if it doesn't exist. Bypasses the cache, so that a
    /// recreated claim is never deleted in place of the old one.
    pub async fn claim_uid(&self, namespace: &str, claim: &str) -> Result<Option<Uid>, WriteError> {
        let claims: Api<PersistentVolumeClaim> = Api::namespaced(self.client.clone(), namespace);
        let live =
            with_timeout(format!("PersistentVolumeClaim {claim}"), claims.get_metadata_opt(claim))
                .await?;
        Ok(live.and_then(|claim| claim.metadata.uid).map(Uid::from))
    }

    /// Returns the name of the PersistentVolume that a claim is bound to.
    pub fn volume_name(&self, namespace: &str, claim: &str) -> Option<String> {
        self.objects.claims.find(namespace, claim)?.spec.as_ref()?.volume_name.clone()
    }

    /// Fetches whether a PersistentVolume keeps its data when its claim is deleted.
    pub async fn is_volume_retained(&self, volume: &str) -> Result<bool, WriteError> {
        let volumes: Api<PersistentVolume> = Api::all(self.client.clone());
        let live = with_timeout(format!("PersistentVolume {volume}"), volumes.get(volume)).await?;
        let policy = live.spec.and_then(|spec| spec.persistent_volume_reclaim_policy);
        Ok(policy.as_deref() == Some("Retain") && live.metadata.deletion_timestamp.is_none())
    }

    /// Fetches a whole StatefulSet. The cache has only parts of it, and may be behind.
    pub(crate) async fn fetch_set(
        &self,
        namespace: &str,
        name: &str,
    ) -> Result<Option<StatefulSet>, WriteError> {
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        with_timeout(format!("StatefulSet {name}"), sets.get_opt(name)).await
    }

    /// Fetches a StatefulSet's resource version and `spec.replicas`, with its ensemble's UID.
    pub async fn fetch_replicas(
        &self,
        namespace: &str,
        name: &str,
    ) -> Result<Option<LiveReplicas>, WriteError> {
        Ok(self.fetch_set(namespace, name).await?.map(|set| LiveReplicas {
            uid: self.ensemble_uid(&set.metadata.uid.unwrap_or_default()),
            resource_version: set.metadata.resource_version.unwrap_or_default(),
            replicas: set
                .spec
                .and_then(|spec| spec.replicas)
                .and_then(|replicas| u16::try_from(replicas).ok())
                .unwrap_or(1),
        }))
    }

    /// Sets `spec.replicas` if the resource version still matches.
    pub async fn set_replicas(
        &self,
        namespace: &str,
        name: &str,
        replicas: u16,
        resource_version: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let patch = json!({"spec": {"replicas": replicas}});
        self.patch_target(
            namespace,
            &PatchTarget::StatefulSet(name.into()),
            patch,
            resource_version,
            dry_run,
        )
        .await
    }

    /// Records the observers on the StatefulSet with this UID, and how many there are meant to be.
    pub async fn record_observers(
        &self,
        namespace: &str,
        name: &str,
        uid: &Uid,
        observers: &[MyId],
        target: u16,
    ) -> Result<(), WriteError> {
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        let object = format!("StatefulSet {name}");
        let set = with_timeout(object.clone(), sets.get(name)).await?;
        if self.ensemble_uid(set.metadata.uid.as_deref().unwrap_or_default()) != *uid {
            return Err(WriteError::NotFound { object });
        }
        let value = mark::format_observers(observers.iter().copied());
        let target = (usize::from(target) != observers.len()).then(|| target.to_string());
        let patch = json!({
            "metadata": {
                "uid": set.metadata.uid,
                "annotations": {mark::OBSERVERS: value, mark::OBSERVER_TARGET: target},
            },
        });
        with_timeout(object, sets.patch_metadata(name, &patch_params(false), &Patch::Merge(&patch)))
            .await
            .map(drop)
    }
}

/// A StatefulSet's replica count, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveReplicas {
    pub uid: Uid,
    pub resource_version: String,
    pub replicas: u16,
}

/// Deletes the object if it has this UID. Without `propagation`, the kind's default policy applies.
pub(crate) async fn delete_by_uid<K>(
    api: &Api<K>,
    object: String,
    name: &str,
    uid: &str,
    dry_run: bool,
    propagation: Option<PropagationPolicy>,
) -> Result<DeleteOutcome, WriteError>
where
    K: Resource + Clone + DeserializeOwned + std::fmt::Debug,
{
    let preconditions = Preconditions { uid: Some(uid.into()), resource_version: None };
    let params = DeleteParams {
        dry_run,
        preconditions: Some(preconditions),
        propagation_policy: propagation,
        ..DeleteParams::default()
    };
    match with_timeout(object, api.delete(name, &params)).await {
        Ok(_) => Ok(DeleteOutcome::Marked),
        Err(WriteError::NotFound { .. }) => Ok(DeleteOutcome::Absent),
        // The UID is the only precondition, so a conflict means that another object has this name.
        Err(WriteError::Conflict { .. }) => Ok(DeleteOutcome::Replaced),
        Err(error) => Err(error),
    }
}

pub(crate) fn patch_params(dry_run: bool) -> PatchParams {
    PatchParams { dry_run, field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() }
}

/// Returns whether the refusal of a dry run says nothing about the object. It counts against a
/// quota in addition to the one that it replaces.
pub(crate) fn is_inconclusive(message: &str) -> bool {
    ["exceeded quota", "does not support dry run", "status unknown for quota"]
        .iter()
        .any(|text| message.contains(text))
}

pub(crate) fn post_params(dry_run: bool) -> PostParams {
    PostParams { dry_run, field_manager: Some(mark::MANAGER.into()) }
}

/// Awaits a request for up to `REQUEST_TIMEOUT`. `object` names its target in errors.
pub(crate) async fn with_timeout<T>(
    object: String,
    request: impl Future<Output = kube::Result<T>>,
) -> Result<T, WriteError> {
    match tokio::time::timeout(REQUEST_TIMEOUT, request).await {
        Ok(response) => response.map_err(|source| WriteError::from_kube(object, source)),
        Err(_) => Err(WriteError::Unreachable { object, source: None }),
    }
}
