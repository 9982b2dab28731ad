//! Facts for planning a change to an operator. The CRD and the baseline are fetched on demand; the
//! rest comes from the cache.

use k8s_openapi::{
    apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition,
    apimachinery::pkg::apis::meta::v1::{ManagedFieldsEntry, ObjectMeta},
};
use kube::Api;
use menagerie_model::opensaola::operator::{EnabledPackage, InstalledCrd, OperatorFacts};

use super::{PACKAGE_NAME, label, packages::namespace_and_name};
use crate::{
    Cluster, WriteError,
    custom::{Custom, CustomKind, MiddlewareOperatorBaseline, Pravega},
    write::with_timeout,
};

impl Cluster {
    /// Collects the facts for planning a change to an operator with this baseline.
    pub async fn operator_facts(&self, baseline: &str) -> Result<OperatorFacts, WriteError> {
        let owners = &self.objects.owners;
        let enabled =
            self.enabled_package().map(|(name, version)| EnabledPackage { name, version });
        let has_baseline = match &enabled {
            Some(enabled) => {
                self.operator_baseline_package(baseline).await?.as_ref() == Some(&enabled.name)
            }
            None => false,
        };
        let mut operators = self.operators();
        self.read_locks(&mut operators).await;
        Ok(OperatorFacts {
            cluster: self.name().to_owned(),
            has_baseline,
            operators,
            definition: self.fetch_crd_ownership().await?,
            foreign_ensembles: owners
                .pravega
                .all()
                .iter()
                .filter(|cluster| owners.ancestors(&cluster.metadata).is_empty())
                .map(|cluster| namespace_and_name(&cluster.metadata))
                .collect(),
            middlewares: owners
                .middlewares
                .all()
                .iter()
                .map(|middleware| namespace_and_name(&middleware.metadata))
                .collect(),
            enabled,
        })
    }

    /// Fetches the package of an operator baseline. Returns `None` if the baseline doesn't exist.
    async fn operator_baseline_package(
        &self,
        baseline: &str,
    ) -> Result<Option<String>, WriteError> {
        // The Rust type is namespaced, like all custom kinds here, but `Api::all` gives the right
        // URL for a cluster-scoped object.
        let api: Api<Custom<MiddlewareOperatorBaseline>> = Api::all(self.client.clone());
        let object = with_timeout(
            format!("MiddlewareOperatorBaseline {baseline}"),
            api.get_metadata_opt(baseline),
        )
        .await?;
        Ok(object.and_then(|object| label(&object.metadata, PACKAGE_NAME)))
    }

    /// Fetches the package and field managers of pravega's CRD, without its schema.
    async fn fetch_crd_ownership(&self) -> Result<Option<InstalledCrd>, WriteError> {
        let api: Api<CustomResourceDefinition> = Api::all(self.client.clone());
        let name = format!("{}.{}", Pravega::PLURAL, Pravega::GROUP);
        let crd =
            with_timeout(format!("CustomResourceDefinition {name}"), api.get_metadata_opt(&name))
                .await?;
        Ok(crd.map(|crd| crd_ownership(&crd.metadata)))
    }
}

/// Finds the managers of `spec.versions`. The field is atomic, so the last manager to change it
/// becomes its only owner.
fn crd_ownership(meta: &ObjectMeta) -> InstalledCrd {
    let managers = meta
        .managed_fields
        .iter()
        .flatten()
        .filter(|entry| has_versions(entry))
        .filter_map(|entry| entry.manager.clone());
    let mut managers: Vec<String> = managers.collect();
    managers.sort();
    managers.dedup();
    InstalledCrd { package: label(meta, PACKAGE_NAME), writers: managers }
}

fn has_versions(entry: &ManagedFieldsEntry) -> bool {
    let fields = entry.fields_v1.as_ref().map(|fields| &fields.0);
    fields.and_then(|fields| fields.get("f:spec")?.get("f:versions")).is_some()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn crd_belongs_to_manager_of_versions() {
        let meta: ObjectMeta = serde_json::from_value(json!({
            "labels": {"middleware.cn/packagename": "zookeeper-1"},
            "managedFields": [
                {
                    "manager": "kubectl",
                    "operation": "Update",
                    "fieldsV1": {"f:spec": {"f:group": {}, "f:names": {}}},
                },
                {
                    "manager": "opensaola",
                    "operation": "Apply",
                    "fieldsV1": {"f:spec": {"f:group": {}, "f:versions": {}}},
                },
                {"manager": "kube-apiserver", "operation": "Update", "fieldsV1": {"f:status": {}}},
            ],
        }))
        .unwrap();
        assert_eq!(
            crd_ownership(&meta),
            InstalledCrd { package: Some("zookeeper-1".into()), writers: vec!["opensaola".into()] }
        );
        assert_eq!(
            crd_ownership(&ObjectMeta::default()),
            InstalledCrd { package: None, writers: vec![] }
        );
    }
}
