//! The optional objects of Menagerie's own ensembles, such as passwords and further Services.
//!
//! The ensemble's ConfigMap owns them, so Kubernetes deletes them with it. The StatefulSet can't,
//! because it may be recreated.

use std::collections::BTreeMap;

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::ConfigMap};
use kube::{
    Api,
    api::{ApiResource, DynamicObject},
};
use menagerie_core::config::{ClusterConfig, IssuersConfig};
use menagerie_model::{EnsembleName, Timestamp, actions::settings::start_config_map};
use serde_json::{Value, json};

use crate::{
    Cluster, WriteError, mark,
    write::{delete_by_uid, is_part_of, post_params, with_timeout},
};

/// The ensemble that such objects belong to.
pub(crate) struct Parent {
    pub ensemble: EnsembleName,
    pub config_map_uid: String,
    pub is_adopted: bool,
    pub headless_service: String,
    pub selector: BTreeMap<String, String>,
    /// The time from which new certificates are valid.
    pub now: Timestamp,
    pub certificates: CertificateSettings,
}

/// The facts about a cluster that the members' certificates depend on.
#[derive(Clone)]
pub(crate) struct CertificateSettings {
    pub domain: String,
    pub issuers: IssuersConfig,
}

impl From<&ClusterConfig> for CertificateSettings {
    fn from(config: &ClusterConfig) -> Self {
        Self { domain: config.domain.clone(), issuers: config.issuers.clone() }
    }
}

impl Parent {
    pub fn new(
        cluster: &Cluster,
        ensemble: &EnsembleName,
        set: &StatefulSet,
        config_map: &ConfigMap,
        now: Timestamp,
    ) -> Self {
        let spec = set.spec.as_ref();
        Self {
            ensemble: ensemble.clone(),
            config_map_uid: config_map.metadata.uid.clone().unwrap_or_default(),
            is_adopted: mark::is_adopted(&set.metadata),
            headless_service: spec.and_then(|spec| spec.service_name.clone()).unwrap_or_default(),
            selector: spec.and_then(|spec| spec.selector.match_labels.clone()).unwrap_or_default(),
            now,
            certificates: cluster.certificates.clone(),
        }
    }

    pub fn config_map_name(&self) -> String {
        start_config_map(&self.ensemble.name)
    }
}

impl Cluster {
    /// Fetches an ensemble's StatefulSet and ConfigMap. Returns `None` if one is missing or isn't
    /// Menagerie's.
    pub(crate) async fn fetch_own_objects(
        &self,
        name: &EnsembleName,
    ) -> Result<Option<(StatefulSet, ConfigMap)>, WriteError> {
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &name.namespace);
        let map_name = start_config_map(&name.name);
        let set = self.fetch_set(&name.namespace, &name.name).await?;
        let config_map =
            with_timeout(format!("ConfigMap {map_name}"), maps.get_opt(&map_name)).await?;
        Ok(set.zip(config_map).filter(|(set, map)| {
            mark::is_managed(&set.metadata) && mark::is_managed(&map.metadata)
        }))
    }

    /// Creates an object unless the ensemble has it already. One that an earlier ensemble of the
    /// name has left is replaced.
    pub(crate) async fn create_owned(
        &self,
        parent: &Parent,
        resource: &ApiResource,
        name: &str,
        mut body: Value,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let ensemble = &parent.ensemble;
        let api: Api<DynamicObject> =
            Api::namespaced_with(self.client.clone(), &ensemble.namespace, resource);
        let object = format!("{} {name}", resource.kind);
        let refused = |message: String| WriteError::Refused { object: object.clone(), message };
        if let Some(existing) = with_timeout(object.clone(), api.get_metadata_opt(name)).await? {
            if !is_part_of(&existing.metadata, &ensemble.name) {
                return Err(refused(
                    "it exists, and was not created by Menagerie for this ensemble".into(),
                ));
            }
            if dry_run
                || existing
                    .metadata
                    .owner_references
                    .iter()
                    .flatten()
                    .any(|owner| owner.uid == parent.config_map_uid)
            {
                return Ok(());
            }
            self.delete_owned(ensemble, resource, name).await?;
        }
        let owner = json!({
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "name": parent.config_map_name(),
            "uid": parent.config_map_uid,
        });
        let outlives_ensemble =
            resource.kind == "Secret" && name == mark::super_secret(&ensemble.name);
        body["apiVersion"] = json!(resource.api_version);
        body["kind"] = json!(resource.kind);
        body["metadata"] = json!({
            "name": name,
            "labels": {
                "app.kubernetes.io/name": "zookeeper",
                "app.kubernetes.io/instance": ensemble.name,
                mark::MANAGED_BY: mark::MANAGER,
            },
            "annotations": mark::annotations(
                if parent.is_adopted { mark::ADOPTED_BUNDLE } else { mark::BUNDLE_VERSION },
            ),
            "ownerReferences": Vec::from_iter((!outlives_ensemble).then_some(owner)),
        });
        let body: DynamicObject =
            serde_json::from_value(body).map_err(|error| refused(error.to_string()))?;
        let params = post_params(dry_run);
        with_timeout(object, api.create(&params, &body)).await.map(drop)
    }

    /// Deletes an object if Menagerie created it for this ensemble.
    pub(crate) async fn delete_owned(
        &self,
        ensemble: &EnsembleName,
        resource: &ApiResource,
        name: &str,
    ) -> Result<(), WriteError> {
        let api: Api<DynamicObject> =
            Api::namespaced_with(self.client.clone(), &ensemble.namespace, resource);
        let object = format!("{} {name}", resource.kind);
        let existing = with_timeout(object.clone(), api.get_metadata_opt(name)).await?;
        let Some(meta) = existing
            .map(|existing| existing.metadata)
            .filter(|meta| is_part_of(meta, &ensemble.name))
        else {
            return Ok(());
        };
        delete_by_uid(&api, object, name, meta.uid.as_deref().unwrap_or_default(), false, None)
            .await
            .map(drop)
    }

    /// Returns whether the API server serves this kind.
    pub(crate) async fn serves(&self, resource: &ApiResource) -> Result<bool, WriteError> {
        match with_timeout(
            resource.api_version.clone(),
            self.client.list_api_group_resources(&resource.api_version),
        )
        .await
        {
            Ok(list) => Ok(list.resources.iter().any(|served| served.name == resource.plural)),
            Err(WriteError::NotFound { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    }
}
