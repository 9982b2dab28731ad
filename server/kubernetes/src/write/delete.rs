//! Deletes an ensemble: its topmost resource with all dependents, and the auxiliary objects that
//! Menagerie created. Every request has a UID precondition, which protects a newer object with the
//! same name.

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
    api::{ApiResource, DynamicObject, Patch, PropagationPolicy},
};
use menagerie_model::{
    EnsembleName, Uid, actions::settings::start_config_map, kubernetes::object::ObjectRef,
};
use serde_json::json;

use super::{DeleteOutcome, WriteError, delete_by_uid, patch_params, with_timeout};
use crate::{Cluster, MANAGE_NETWORK_POLICY, manifest::resource, mark};

/// The number of pod names to look up. Member IDs go up to 255.
const MAX_ORDINALS: u16 = 256;

impl Cluster {
    /// Deletes the topmost object of the ensemble with this UID. Kubernetes garbage-collects its
    /// dependents.
    pub async fn delete_object(
        &self,
        namespace: &str,
        object: &ObjectRef,
        uid: &Uid,
        dry_run: bool,
    ) -> Result<DeleteOutcome, WriteError> {
        let api = self.dynamic_api(namespace, object)?;
        // A recreated StatefulSet has another UID than its ensemble.
        let live = with_timeout(display_name(object), api.get_metadata_opt(&object.name))
            .await?
            .map(|live| live.metadata);
        let uid = live
            .as_ref()
            .filter(|meta| self.is_ensemble(meta, uid))
            .and_then(|meta| meta.uid.as_deref())
            .unwrap_or(uid);
        delete_by_uid(
            &api,
            display_name(object),
            &object.name,
            uid,
            dry_run,
            Some(propagation(object)),
        )
        .await
    }

    /// Removes a finalizer, if present, from the object with this UID.
    pub async fn remove_finalizer(
        &self,
        namespace: &str,
        object: &ObjectRef,
        uid: &Uid,
        finalizer: &str,
    ) -> Result<(), WriteError> {
        let api = self.dynamic_api(namespace, object)?;
        let live = with_timeout(display_name(object), api.get_metadata_opt(&object.name)).await?;
        let Some(meta) = live.map(|live| live.metadata).filter(|meta| self.is_ensemble(meta, uid))
        else {
            return Ok(());
        };
        let finalizers = meta.finalizers.unwrap_or_default();
        let remaining: Vec<&String> = finalizers.iter().filter(|name| *name != finalizer).collect();
        if remaining.len() == finalizers.len() {
            return Ok(());
        }
        let patch = json!({
            "metadata": {"resourceVersion": meta.resource_version, "finalizers": remaining},
        });
        let params = patch_params(false);
        with_timeout(
            display_name(object),
            api.patch_metadata(&object.name, &params, &Patch::Merge(&patch)),
        )
        .await
        .map(|_| ())
    }

    /// Fetches the finalizers of the object with this UID. Returns `None` once the object is gone.
    pub async fn pending_finalizers(
        &self,
        namespace: &str,
        object: &ObjectRef,
        uid: &Uid,
    ) -> Result<Option<Vec<String>>, WriteError> {
        let api = self.dynamic_api(namespace, object)?;
        let live = with_timeout(display_name(object), api.get_metadata_opt(&object.name)).await?;
        let metadata = live.map(|live| live.metadata).filter(|meta| self.is_ensemble(meta, uid));
        Ok(metadata.map(|meta| meta.finalizers.unwrap_or_default()))
    }

    /// Lists the StatefulSet and those of its pods that are still in the cache.
    pub fn remaining_objects(&self, namespace: &str, stateful_set: &str) -> Vec<String> {
        let set = self
            .objects
            .stateful_sets
            .find(namespace, stateful_set)
            .map(|_| format!("StatefulSet {stateful_set}"));
        let pods = (0..MAX_ORDINALS).map(|ordinal| format!("{stateful_set}-{ordinal}"));
        set.into_iter()
            .chain(pods.filter(|pod| self.objects.pods.find(namespace, pod).is_some()))
            .collect()
    }

    /// Deletes the objects that Menagerie created along with the StatefulSet, and returns how many
    /// existed. Skips unmanaged objects with the same names.
    pub async fn delete_auxiliary(
        &self,
        name: &EnsembleName,
        include_secret: bool,
    ) -> Result<u16, WriteError> {
        let base = &name.name;
        let mut deleted = 0;
        deleted += self.delete_if_managed::<ConfigMap>(name, &start_config_map(base)).await?;
        deleted += self.delete_if_managed::<Service>(name, &format!("{base}-headless")).await?;
        deleted += self.delete_if_managed::<Service>(name, &format!("{base}-client")).await?;
        deleted += self.delete_if_managed::<PodDisruptionBudget>(name, base).await?;
        // Without this permission, Menagerie can't have created a NetworkPolicy.
        if self.missing_permissions(MANAGE_NETWORK_POLICY, &name.namespace).is_empty() {
            deleted += self.delete_if_managed::<NetworkPolicy>(name, base).await?;
        }
        if include_secret {
            deleted += self.delete_if_managed::<Secret>(name, &mark::super_secret(base)).await?;
        }
        Ok(deleted)
    }

    async fn delete_if_managed<K: Resource<DynamicType = ()>>(
        &self,
        name: &EnsembleName,
        object: &str,
    ) -> Result<u16, WriteError> {
        let api: Api<DynamicObject> = Api::namespaced_with(
            self.client.clone(),
            &name.namespace,
            &ApiResource::erase::<K>(&()),
        );
        let title = format!("{} {object}", K::kind(&()));
        let live = with_timeout(title.clone(), api.get_metadata_opt(object)).await?;
        let Some(meta) = live.map(|live| live.metadata).filter(|meta| is_part_of(meta, &name.name))
        else {
            return Ok(0);
        };
        let uid = meta.uid.as_deref().unwrap_or_default();
        delete_by_uid(&api, title, object, uid, false, Some(PropagationPolicy::Background))
            .await
            .map(|_| 1)
    }

    fn dynamic_api(
        &self,
        namespace: &str,
        object: &ObjectRef,
    ) -> Result<Api<DynamicObject>, WriteError> {
        let resource = resource(object)
            .ok_or_else(|| WriteError::NotFound { object: display_name(object) })?;
        Ok(Api::namespaced_with(self.client.clone(), namespace, &resource))
    }
}

/// Returns whether Menagerie created the object for this ensemble.
pub(crate) fn is_part_of(meta: &ObjectMeta, ensemble: &str) -> bool {
    let instance = meta.labels.as_ref().and_then(|labels| labels.get("app.kubernetes.io/instance"));
    mark::is_managed(meta) && instance.is_some_and(|instance| instance == ensemble)
}

/// Chooses foreground deletion for a StatefulSet, so that it stays until its pods are gone.
///
/// A custom resource needs background deletion. While it exists, even marked for deletion, the
/// pravega operator (0.2.15) keeps recreating the StatefulSet, so the deletion would never finish.
fn propagation(object: &ObjectRef) -> PropagationPolicy {
    if object.kind == "StatefulSet" {
        PropagationPolicy::Foreground
    } else {
        PropagationPolicy::Background
    }
}

fn display_name(object: &ObjectRef) -> String {
    format!("{} {}", object.kind, object.name)
}
