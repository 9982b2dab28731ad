//! Deletes an ensemble: its topmost resource with all dependents, and the auxiliary objects that Menagerie created. Every request has a UID
//! precondition, which protects a newer object with the same name.

use k8s_openapi::{
    api::{
        core::v1::{ConfigMap, Secret, Service},
        networking::v1::NetworkPolicy,
        policy::v1::PodDisruptionBudget,
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{
    Api, Resource,
    api::{ApiResource, DynamicObject, Patch, PatchParams, PropagationPolicy},
};
use menagerie_model::{EnsembleName, kubernetes::manifest::ObjectRef};
use serde_json::json;

use super::{Deleted, WriteError, delete_seen, within};
use crate::{Cluster, POLICY, manifest::resource, mark};

/// The number of pod names to look up. Member IDs go up to 255.
const ORDINALS: u16 = 256;

impl Cluster {
    /// Deletes the object if it has this UID. Kubernetes garbage-collects its dependents.
    pub async fn delete_object(&self, namespace: &str, object: &ObjectRef, uid: &str, dry_run: bool) -> Result<Deleted, WriteError> {
        let api = self.api_of(namespace, object)?;
        delete_seen(&api, said(object), &object.name, uid, dry_run, Some(propagation(object))).await
    }

    /// Removes a finalizer, if present, from the object with this UID.
    pub async fn remove_finalizer(&self, namespace: &str, object: &ObjectRef, uid: &str, finalizer: &str) -> Result<(), WriteError> {
        let api = self.api_of(namespace, object)?;
        let found = within(said(object), api.get_metadata_opt(&object.name)).await?;
        let Some(meta) = found.map(|found| found.metadata).filter(|meta| meta.uid.as_deref() == Some(uid)) else { return Ok(()) };
        let before = meta.finalizers.unwrap_or_default();
        let left: Vec<&String> = before.iter().filter(|name| *name != finalizer).collect();
        if left.len() == before.len() {
            return Ok(());
        }
        let patch = json!({"metadata": {"resourceVersion": meta.resource_version, "finalizers": left}});
        let params = PatchParams { field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        within(said(object), api.patch_metadata(&object.name, &params, &Patch::Merge(&patch))).await.map(|_| ())
    }

    /// Fetches the finalizers of the object with this UID. Returns `None` once the object is gone.
    pub async fn remains(&self, namespace: &str, object: &ObjectRef, uid: &str) -> Result<Option<Vec<String>>, WriteError> {
        let api = self.api_of(namespace, object)?;
        let found = within(said(object), api.get_metadata_opt(&object.name)).await?;
        let same = found.map(|found| found.metadata).filter(|meta| meta.uid.as_deref() == Some(uid));
        Ok(same.map(|meta| meta.finalizers.unwrap_or_default()))
    }

    /// Lists the StatefulSet and those of its pods that are still in the cache.
    pub fn left_of(&self, namespace: &str, stateful_set: &str) -> Vec<String> {
        let itself = self.objects.stateful_sets.find(namespace, stateful_set).map(|_| format!("StatefulSet {stateful_set}"));
        let pods = (0..ORDINALS).map(|ordinal| format!("{stateful_set}-{ordinal}"));
        itself.into_iter().chain(pods.filter(|pod| self.objects.pods.find(namespace, pod).is_some())).collect()
    }

    /// Deletes the objects that Menagerie created along with the StatefulSet, and returns how many existed. Skips unmanaged objects with
    /// the same names.
    pub async fn delete_beside(&self, name: &EnsembleName, secret: bool) -> Result<u16, WriteError> {
        let base = &name.name;
        let mut gone = 0;
        gone += self.delete_ours::<ConfigMap>(name, &format!("{base}-start")).await?;
        gone += self.delete_ours::<Service>(name, &format!("{base}-headless")).await?;
        gone += self.delete_ours::<Service>(name, &format!("{base}-client")).await?;
        gone += self.delete_ours::<PodDisruptionBudget>(name, base).await?;
        // Without this permission, Menagerie can't have created a NetworkPolicy.
        if self.lacks(POLICY, &name.namespace).is_empty() {
            gone += self.delete_ours::<NetworkPolicy>(name, base).await?;
        }
        if secret {
            gone += self.delete_ours::<Secret>(name, &mark::super_secret(base)).await?;
        }
        Ok(gone)
    }

    async fn delete_ours<K: Resource<DynamicType = ()>>(&self, name: &EnsembleName, object: &str) -> Result<u16, WriteError> {
        let api: Api<DynamicObject> = Api::namespaced_with(self.client.clone(), &name.namespace, &ApiResource::erase::<K>(&()));
        let title = format!("{} {object}", K::kind(&()));
        let found = within(title.clone(), api.get_metadata_opt(object)).await?;
        let Some(meta) = found.map(|found| found.metadata).filter(|meta| is_part_of(meta, &name.name)) else { return Ok(0) };
        let uid = meta.uid.as_deref().unwrap_or_default();
        delete_seen(&api, title, object, uid, false, Some(PropagationPolicy::Background)).await.map(|_| 1)
    }

    fn api_of(&self, namespace: &str, object: &ObjectRef) -> Result<Api<DynamicObject>, WriteError> {
        let resource = resource(object).ok_or_else(|| WriteError::Gone { object: said(object) })?;
        Ok(Api::namespaced_with(self.client.clone(), namespace, &resource))
    }
}

/// Returns whether Menagerie created the object for this ensemble.
fn is_part_of(meta: &ObjectMeta, ensemble: &str) -> bool {
    let instance = meta.labels.as_ref().and_then(|labels| labels.get("app.kubernetes.io/instance"));
    mark::is_ours(meta) && instance.is_some_and(|instance| instance == ensemble)
}

/// Chooses foreground deletion for a StatefulSet, so that it stays until its pods are gone.
///
/// A custom resource needs background deletion. While it exists, even marked for deletion, the pravega operator (0.2.15) keeps recreating
/// the StatefulSet, so the deletion would never finish.
fn propagation(object: &ObjectRef) -> PropagationPolicy {
    if object.kind == "StatefulSet" { PropagationPolicy::Foreground } else { PropagationPolicy::Background }
}

fn said(object: &ObjectRef) -> String {
    format!("{} {}", object.kind, object.name)
}
