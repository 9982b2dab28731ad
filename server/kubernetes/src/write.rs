//! The writes that operations perform, each with a precondition: the UID of a pod or claim, or the resource version of a StatefulSet.
//!
//! With `dry_run`, the API server validates the request and changes nothing. Nothing is retried; conflicts are returned to the caller.

mod delete;
mod error;
mod evict;
mod hold;
mod image;
mod operator;
mod owner;
mod package;
mod pod_template;
mod repair;
mod replace;
mod settings;
mod stop;
mod template;
mod trigger;

use std::time::Duration;

pub use error::WriteError;
pub use evict::Evicted;
pub use hold::{Hand, Holder, lease_of};
pub use image::{ImagePlace, SeenImage};
use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{PersistentVolumeClaim, Pod},
};
use kube::{
    Api, Resource,
    api::{DeleteParams, Patch, PatchParams, Preconditions, PropagationPolicy},
};
pub use operator::SeenOperator;
pub use owner::SeenSize;
pub use package::SeenPackage;
pub use pod_template::SeenPodTemplate;
pub(crate) use pod_template::{kept as kept_of_pods, laid_upon, made as made_of_pods};
use serde::de::DeserializeOwned;
use serde_json::json;
pub use settings::SeenSettings;
pub use stop::{SeenStop, StopOrder, StopPlace};
pub use template::EarlierTemplate;
pub use trigger::{RestartOrder, SeenTrigger};

use super::{Cluster, mark};

/// The timeout for one request. An admission webhook may take ten seconds of it.
const LIMIT: Duration = Duration::from_secs(15);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deleted {
    /// The object is now marked for deletion.
    Marked,
    /// No object has this name.
    Absent,
    /// The object is gone, and another one has its name.
    Another,
}

impl Cluster {
    /// Deletes the pod if it has this UID. The StatefulSet recreates it.
    pub async fn delete_pod(&self, namespace: &str, pod: &str, uid: &str, dry_run: bool) -> Result<Deleted, WriteError> {
        let pods: Api<Pod> = Api::namespaced(self.client.clone(), namespace);
        delete_seen(&pods, format!("Pod {pod}"), pod, uid, dry_run, None).await
    }

    /// Deletes the claim if it has this UID. With most storage classes, this also deletes the data.
    pub async fn delete_claim(&self, namespace: &str, claim: &str, uid: &str) -> Result<Deleted, WriteError> {
        let claims: Api<PersistentVolumeClaim> = Api::namespaced(self.client.clone(), namespace);
        delete_seen(&claims, format!("PersistentVolumeClaim {claim}"), claim, uid, false, None).await
    }

    /// Fetches a claim's UID, or `None` if it doesn't exist. Bypasses the cache, so that a recreated claim is never deleted in place of the
    /// old one.
    pub async fn claim_uid(&self, namespace: &str, claim: &str) -> Result<Option<String>, WriteError> {
        let claims: Api<PersistentVolumeClaim> = Api::namespaced(self.client.clone(), namespace);
        let found = within(format!("PersistentVolumeClaim {claim}"), claims.get_metadata_opt(claim)).await?;
        Ok(found.and_then(|claim| claim.metadata.uid))
    }

    /// Fetches a StatefulSet's UID, resource version and `spec.replicas`.
    pub async fn replicas_of(&self, namespace: &str, name: &str) -> Result<Option<SeenReplicas>, WriteError> {
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        let found = within(format!("StatefulSet {name}"), sets.get_opt(name)).await?;
        Ok(found.map(|set| SeenReplicas {
            uid: set.metadata.uid.unwrap_or_default(),
            resource_version: set.metadata.resource_version.unwrap_or_default(),
            replicas: set.spec.and_then(|spec| spec.replicas).and_then(|replicas| u16::try_from(replicas).ok()).unwrap_or(1),
        }))
    }

    /// Sets `spec.replicas` if the resource version still matches.
    pub async fn set_replicas(&self, namespace: &str, name: &str, replicas: u16, seen: &str, dry_run: bool) -> Result<(), WriteError> {
        let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
        let patch = json!({"metadata": {"resourceVersion": seen}, "spec": {"replicas": replicas}});
        let params = PatchParams { dry_run, field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        within(format!("StatefulSet {name}"), sets.patch_metadata(name, &params, &Patch::Merge(&patch))).await.map(|_| ())
    }
}

/// A StatefulSet's replica count, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeenReplicas {
    pub uid: String,
    pub resource_version: String,
    pub replicas: u16,
}

/// Deletes the object if it has this UID. Without `propagation`, the kind's default policy applies.
async fn delete_seen<K>(
    api: &Api<K>,
    object: String,
    name: &str,
    uid: &str,
    dry_run: bool,
    propagation: Option<PropagationPolicy>,
) -> Result<Deleted, WriteError>
where
    K: Resource + Clone + DeserializeOwned + std::fmt::Debug,
{
    let preconditions = Preconditions { uid: Some(uid.into()), resource_version: None };
    let params = DeleteParams { dry_run, preconditions: Some(preconditions), propagation_policy: propagation, ..DeleteParams::default() };
    match within(object, api.delete(name, &params)).await {
        Ok(_) => Ok(Deleted::Marked),
        Err(WriteError::Gone { .. }) => Ok(Deleted::Absent),
        // The UID is the only precondition, so a conflict means that another object has this name.
        Err(WriteError::Conflict { .. }) => Ok(Deleted::Another),
        Err(error) => Err(error),
    }
}

/// Awaits a request for up to `REQUEST_TIMEOUT`. `object` names its target in errors.
pub(crate) async fn within<T>(object: String, asked: impl Future<Output = kube::Result<T>>) -> Result<T, WriteError> {
    match tokio::time::timeout(LIMIT, asked).await {
        Ok(answer) => answer.map_err(|source| WriteError::of(object, source)),
        Err(_) => Err(WriteError::Silent { object, source: None }),
    }
}
