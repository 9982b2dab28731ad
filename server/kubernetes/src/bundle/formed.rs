//! Marks an ensemble as having served.
//!
//! From then on, a member with an empty volume joins the others, and never forms a new ensemble with members that also lost their data.
//! Members read the marker from the ConfigMap, and Menagerie from the cached StatefulSet.

use k8s_openapi::{
    api::{apps::v1::StatefulSet, core::v1::ConfigMap},
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{
    Api, Resource,
    api::{ApiResource, DynamicObject, Patch, PatchParams},
};
use menagerie_model::EnsembleName;
use serde_json::{Value, json};

use super::config_map;
use crate::{Cluster, WriteError, mark, write::within};

impl Cluster {
    /// Sets the marker on the ensemble whose StatefulSet has this UID, and upgrades the start script for members that join later.
    ///
    /// Idempotent. Objects that Menagerie didn't create are left unchanged.
    pub async fn mark_formed(&self, name: &EnsembleName, uid: &str) -> Result<(), WriteError> {
        let (set, map) = (name.name.clone(), format!("{}-start", name.name));
        self.own::<StatefulSet>(name, &set, uid).await?;
        let (maps, title): (Api<ConfigMap>, _) = (Api::namespaced(self.client.clone(), &name.namespace), format!("ConfigMap {map}"));
        let ConfigMap { data, metadata, .. } = within(title.clone(), maps.get_opt(&map)).await?.unwrap_or_default();
        let (data, seen) = (data.unwrap_or_default(), meant(title, Some(metadata), None)?);
        let mut noted = json!({"data": {config_map::FORMED: "yes"}});
        if let Some(mended) = data.get(config_map::SCRIPT).and_then(|script| config_map::mended(script)) {
            noted["data"][config_map::SCRIPT] = mended.into();
        }
        self.note::<ConfigMap>(name, &map, &seen, noted).await?;
        // Last, so that the StatefulSet is never marked while the ConfigMap isn't.
        let seen = self.own::<StatefulSet>(name, &set, uid).await?;
        self.note::<StatefulSet>(name, &set, &seen, json!({"metadata": {"annotations": {mark::FORMED: "yes"}}})).await
    }

    /// Reads an object's metadata. Fails unless Menagerie created it and it has this UID.
    async fn own<K: Resource<DynamicType = ()>>(&self, name: &EnsembleName, object: &str, uid: &str) -> Result<ObjectMeta, WriteError> {
        let title = format!("{} {object}", K::kind(&()));
        let found = within(title.clone(), self.objects_of::<K>(name).get_metadata_opt(object)).await?;
        meant(title, found.map(|found| found.metadata), Some(uid))
    }

    /// Patches an object. The patch includes the UID, so it fails if the object was recreated.
    async fn note<K: Resource<DynamicType = ()>>(
        &self,
        name: &EnsembleName,
        object: &str,
        seen: &ObjectMeta,
        mut patch: Value,
    ) -> Result<(), WriteError> {
        patch["metadata"]["uid"] = json!(seen.uid);
        let params = PatchParams { field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        let title = format!("{} {object}", K::kind(&()));
        within(title, self.objects_of::<K>(name).patch_metadata(object, &params, &Patch::Merge(&patch))).await.map(drop)
    }

    fn objects_of<K: Resource<DynamicType = ()>>(&self, name: &EnsembleName) -> Api<DynamicObject> {
        Api::namespaced_with(self.client.clone(), &name.namespace, &ApiResource::erase::<K>(&()))
    }
}

fn meant(title: String, found: Option<ObjectMeta>, uid: Option<&str>) -> Result<ObjectMeta, WriteError> {
    let is_meant = |meta: &ObjectMeta| mark::is_ours(meta) && uid.is_none_or(|uid| meta.uid.as_deref() == Some(uid));
    found.filter(is_meant).ok_or(WriteError::Gone { object: title })
}
