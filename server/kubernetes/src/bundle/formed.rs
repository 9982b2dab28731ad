//! Marks an ensemble as having served.
//!
//! From then on, a member with an empty volume joins the others, and never forms a new ensemble
//! with members that also lost their data. Members read the marker from the ConfigMap, and
//! Menagerie from the cached StatefulSet.
//!
//! # Invariants
//!
//! - An object that others recreated under the same name is never marked as Menagerie's own.

use k8s_openapi::{
    api::{apps::v1::StatefulSet, core::v1::ConfigMap},
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{
    Api, Resource,
    api::{ApiResource, DynamicObject, Patch},
};
use menagerie_model::{EnsembleName, Uid, actions::settings::start_config_map};
use serde_json::{Value, json};

use super::config_map;
use crate::{
    Cluster, WriteError, mark,
    write::{patch_params, with_timeout},
};

impl Cluster {
    /// Sets the marker on the ensemble with this UID, and upgrades the start script for members
    /// that join later.
    ///
    /// Idempotent. Objects that Menagerie didn't create are left unchanged.
    pub async fn mark_formed(&self, name: &EnsembleName, uid: &Uid) -> Result<(), WriteError> {
        let set = name.name.clone();
        let map = start_config_map(&name.name);
        self.get_owned_metadata::<StatefulSet>(name, &set, uid).await?;
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &name.namespace);
        let description = format!("ConfigMap {map}");
        let ConfigMap { data, metadata, .. } =
            with_timeout(description.clone(), maps.get_opt(&map)).await?.unwrap_or_default();
        let data = data.unwrap_or_default();
        let current = require_owned(description, Some(metadata))?;
        let mut patch = json!({"data": {config_map::FORMED_KEY: "yes"}});
        if let Some(upgraded) =
            data.get(config_map::SCRIPT_KEY).and_then(|script| config_map::upgrade_script(script))
        {
            patch["data"][config_map::SCRIPT_KEY] = upgraded.into();
        }
        self.patch_same_uid::<ConfigMap>(name, &map, &current, patch).await?;
        // Last, so that the StatefulSet is never marked while the ConfigMap isn't.
        let current = self.get_owned_metadata::<StatefulSet>(name, &set, uid).await?;
        self.patch_same_uid::<StatefulSet>(
            name,
            &set,
            &current,
            json!({"metadata": {"annotations": {mark::FORMED: "yes"}}}),
        )
        .await
    }

    /// Reads an object's metadata. Fails unless Menagerie created it and it has this UID.
    async fn get_owned_metadata<K: Resource<DynamicType = ()>>(
        &self,
        name: &EnsembleName,
        object: &str,
        uid: &Uid,
    ) -> Result<ObjectMeta, WriteError> {
        let description = format!("{} {object}", K::kind(&()));
        let existing = with_timeout(
            description.clone(),
            self.namespaced_api::<K>(name).get_metadata_opt(object),
        )
        .await?;
        require_owned(
            description,
            existing.map(|existing| existing.metadata).filter(|meta| self.is_ensemble(meta, uid)),
        )
    }

    /// Patches an object. The patch includes the UID, so it fails if the object was recreated.
    async fn patch_same_uid<K: Resource<DynamicType = ()>>(
        &self,
        name: &EnsembleName,
        object: &str,
        current: &ObjectMeta,
        mut patch: Value,
    ) -> Result<(), WriteError> {
        patch["metadata"]["uid"] = json!(current.uid);
        let params = patch_params(false);
        let description = format!("{} {object}", K::kind(&()));
        with_timeout(
            description,
            self.namespaced_api::<K>(name).patch_metadata(object, &params, &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }

    pub(crate) fn namespaced_api<K: Resource<DynamicType = ()>>(
        &self,
        name: &EnsembleName,
    ) -> Api<DynamicObject> {
        Api::namespaced_with(self.client.clone(), &name.namespace, &ApiResource::erase::<K>(&()))
    }
}

fn require_owned(
    description: String,
    existing: Option<ObjectMeta>,
) -> Result<ObjectMeta, WriteError> {
    existing.filter(mark::is_managed).ok_or(WriteError::NotFound { object: description })
}
