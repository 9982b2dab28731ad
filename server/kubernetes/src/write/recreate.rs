//! Deletes a StatefulSet without its pods and creates it again, which is the only way to change a
//! claim template.

use k8s_openapi::{
    api::apps::v1::{StatefulSet, StatefulSetPersistentVolumeClaimRetentionPolicy},
    apimachinery::pkg::{api::resource::Quantity, apis::meta::v1::ObjectMeta},
};
use kube::{
    Api, ResourceExt,
    api::{DeleteParams, Patch, Preconditions},
};
use menagerie_model::{Uid, actions::adoption::PodManagement};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{WriteError, patch_params, post_params, with_timeout};
use crate::{
    Cluster, adoption, claims, driver::stateful_set::is_generation_unobserved,
    gather::MAX_ORDINALS, mark,
};

/// A StatefulSet with all its fields.
#[derive(Clone, Debug)]
pub struct FullStatefulSet(Box<StatefulSet>);

impl FullStatefulSet {
    pub fn from_json(manifest: &Value) -> Option<Self> {
        Box::deserialize(manifest).ok().map(Self)
    }

    pub fn to_json(&self) -> Value {
        json!(self.0)
    }

    pub fn uid(&self) -> Uid {
        self.0.uid().unwrap_or_default().into()
    }

    pub fn is_terminating(&self) -> bool {
        self.0.metadata.deletion_timestamp.is_some()
    }

    pub fn finalizers(&self) -> &[String] {
        self.0.finalizers()
    }

    /// Returns the value of the annotation that marks a recreation.
    pub fn token(&self) -> Option<&String> {
        self.0.annotations().get(mark::RECREATION)
    }

    #[must_use]
    pub fn with_token(mut self, token: String) -> Self {
        self.0.annotations_mut().insert(mark::RECREATION.into(), token);
        self
    }

    /// Returns whether the controller has seen the latest spec.
    pub fn is_observed(&self) -> bool {
        !is_generation_unobserved(&self.0)
    }

    /// Returns whether the controller makes the StatefulSet the owner of its claims.
    pub fn owns_claims(&self) -> bool {
        self.retention().is_some_and(|policy| policy.when_deleted.as_deref() == Some("Delete"))
    }

    pub fn template_size(&self, template: &str) -> Option<&str> {
        let templates = self.0.spec.as_ref()?.volume_claim_templates.as_ref()?;
        claims::requested(templates.iter().find(|claim| claim.name_any() == template)?)
    }

    #[must_use]
    pub fn with_retention_of(mut self, other: &Self) -> Self {
        self.0.spec.get_or_insert_default().persistent_volume_claim_retention_policy =
            other.retention().cloned();
        self
    }

    #[must_use]
    pub fn with_template_size(mut self, template: &str, storage: &str) -> Self {
        let templates =
            self.0.spec.get_or_insert_default().volume_claim_templates.iter_mut().flatten();
        for claim in templates.filter(|claim| claim.name_any() == template) {
            let resources = claim.spec.get_or_insert_default().resources.get_or_insert_default();
            resources
                .requests
                .get_or_insert_default()
                .insert("storage".into(), Quantity(storage.into()));
        }
        self
    }

    #[must_use]
    pub fn with_pod_management(mut self, to: &PodManagement) -> Self {
        let spec = self.0.spec.get_or_insert_default();
        spec.pod_management_policy = Some(to.policy.clone());
        spec.service_name = Some(to.service.clone());
        // A pod gets its DNS name when it is created, so one from before this change must count as
        // outdated.
        let server = spec
            .template
            .spec
            .iter_mut()
            .flat_map(|pod| &mut pod.containers)
            .filter(|container| adoption::is_converted(container));
        for variable in server
            .flat_map(|container| container.env.iter_mut().flatten())
            .filter(|variable| variable.name == adoption::SERVICE_VAR)
        {
            variable.value = Some(to.service.clone());
        }
        self
    }

    fn retention(&self) -> Option<&StatefulSetPersistentVolumeClaimRetentionPolicy> {
        self.0.spec.as_ref()?.persistent_volume_claim_retention_policy.as_ref()
    }

    fn title(&self) -> String {
        format!("StatefulSet {}", self.0.name_any())
    }
}

impl Cluster {
    pub async fn fetch_stateful_set(
        &self,
        namespace: &str,
        name: &str,
    ) -> Result<Option<FullStatefulSet>, WriteError> {
        Ok(self.fetch_set(namespace, name).await?.map(|set| FullStatefulSet(Box::new(set))))
    }

    /// Checks that the StatefulSet could be deleted, and then created as `set`.
    pub async fn check_recreation(&self, set: &FullStatefulSet) -> Result<(), WriteError> {
        self.orphan_pods(set, true).await?;
        match self.create_successor(set, true).await {
            // The API server notices that the name is taken only after admission.
            Ok(_) | Err(WriteError::Conflict { .. }) => Ok(()),
            Err(error) => Err(error),
        }
    }

    /// Sets whether the claims are deleted with the StatefulSet.
    pub async fn set_owns_claims(
        &self,
        set: &FullStatefulSet,
        owns_claims: bool,
    ) -> Result<(), WriteError> {
        let policy = json!({"whenDeleted": if owns_claims { "Delete" } else { "Retain" }});
        let patch = json!({
            "metadata": {"uid": set.uid()},
            "spec": {"persistentVolumeClaimRetentionPolicy": policy},
        });
        let params = patch_params(false);
        with_timeout(
            set.title(),
            self.api_of(set).patch_metadata(&set.0.name_any(), &params, &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }

    /// Deletes the StatefulSet, and keeps everything that it owns. Does nothing if it has changed
    /// since it was read.
    pub async fn orphan_pods(
        &self,
        set: &FullStatefulSet,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        // It could keep the StatefulSet terminating for good.
        if let Some(finalizer) = set.finalizers().first() {
            return Err(WriteError::Refused {
                object: set.title(),
                message: format!("finalizer {finalizer}"),
            });
        }
        let preconditions = Preconditions {
            uid: Some(set.uid().into()),
            resource_version: set.0.resource_version(),
        };
        let params =
            DeleteParams { dry_run, preconditions: Some(preconditions), ..DeleteParams::orphan() };
        match with_timeout(set.title(), self.api_of(set).delete(&set.0.name_any(), &params)).await {
            Ok(_) | Err(WriteError::Conflict { .. }) => Ok(()),
            Err(error) => Err(error),
        }
    }

    /// Creates a StatefulSet like `set`, and returns its UID.
    pub async fn create_successor(
        &self,
        set: &FullStatefulSet,
        dry_run: bool,
    ) -> Result<Uid, WriteError> {
        let ObjectMeta { name, labels, annotations, owner_references, .. } = set.0.metadata.clone();
        let metadata =
            ObjectMeta { name, labels, annotations, owner_references, ..ObjectMeta::default() };
        let successor = StatefulSet { metadata, spec: set.0.spec.clone(), status: None };
        let params = post_params(dry_run);
        let created =
            with_timeout(set.title(), self.api_of(set).create(&params, &successor)).await?;
        Ok(created.uid().unwrap_or_default().into())
    }

    /// Returns whether the caches show the StatefulSet with this UID as the owner of all its pods.
    pub fn has_adopted_pods(&self, namespace: &str, name: &str, uid: &Uid) -> bool {
        let pods = self.objects.pods.numbered(namespace, name, MAX_ORDINALS);
        let Some(set) = self.objects.stateful_sets.find(namespace, name) else { return false };
        if set.metadata.uid.as_deref() != Some(uid) || is_generation_unobserved(&set) {
            return false;
        }
        pods.iter().all(|pod| pod.controller().is_some_and(|owner| owner.uid == uid.as_str()))
    }

    fn api_of(&self, set: &FullStatefulSet) -> Api<StatefulSet> {
        Api::namespaced(self.client.clone(), &set.0.namespace().unwrap_or_default())
    }
}
