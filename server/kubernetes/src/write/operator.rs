//! Creates, updates and deletes OpenSaola's MiddlewareOperators, and restores their overrides after
//! an update. Every patch has the resource version as a precondition.

use std::collections::BTreeMap;

use kube::{
    Api,
    api::{ApiResource, DynamicObject, Patch},
};
use menagerie_model::{
    Uid,
    opensaola::operator::{EnabledPackage, OperatorSpec},
};
use serde_json::{Value, json};

use super::{DeleteOutcome, WriteError, delete_by_uid, patch_params, post_params, with_timeout};
use crate::{
    Cluster,
    custom::{Custom, CustomKind, MiddlewareOperator, WATCH_NAMESPACE_VAR},
    mark::{self, SAVED_DEPLOYMENT},
    opensaola::{COMPONENT, PACKAGE_NAME, PACKAGE_VERSION, UPDATE},
};

/// The container's unrendered name in the baseline. OpenSaola merges lists by name before it
/// renders templates.
const CONTAINER: &str = "{{ .Globe.Name }}";

/// An operator just fetched from the API server. Its overrides aren't redacted, so don't store or
/// display them as they are.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LiveOperator {
    pub uid: Uid,
    pub resource_version: String,
    /// `spec.deployment`, unless it is empty.
    pub deployment: Option<Value>,
    /// A copy of `spec.deployment` from before an upgrade, if it hasn't been restored yet.
    pub saved_deployment: Option<Value>,
    /// A version that has been requested but not applied.
    pub requested_version: Option<String>,
}

impl Cluster {
    pub async fn find_operator(
        &self,
        namespace: &str,
        name: &str,
    ) -> Result<Option<LiveOperator>, WriteError> {
        let operator =
            with_timeout(title(name), self.operators_api(namespace).get_opt(name)).await?;
        Ok(operator.map(|operator| {
            let mut annotations: BTreeMap<String, String> =
                operator.metadata.annotations.unwrap_or_default();
            LiveOperator {
                uid: operator.metadata.uid.unwrap_or_default().into(),
                resource_version: operator.metadata.resource_version.unwrap_or_default(),
                deployment: operator
                    .data
                    .pointer("/spec/deployment")
                    .filter(|deployment| !is_empty(deployment))
                    .cloned(),
                saved_deployment: annotations
                    .remove(SAVED_DEPLOYMENT)
                    .and_then(|saved| serde_json::from_str(&saved).ok())
                    .filter(Value::is_object),
                requested_version: annotations.remove(UPDATE),
            }
        }))
    }

    /// Creates an operator from the enabled package.
    pub async fn create_operator(
        &self,
        spec: &OperatorSpec,
        package: &EnabledPackage,
    ) -> Result<(), WriteError> {
        let object: DynamicObject =
            serde_json::from_value(build_manifest(spec, package)).map_err(|error| {
                WriteError::from_kube(title(&spec.name), kube::Error::SerdeError(error))
            })?;
        let params = post_params(false);
        with_timeout(
            title(&spec.name),
            self.operators_api(&spec.namespace).create(&params, &object),
        )
        .await
        .map(drop)
    }

    /// Requests another package version. Saves `spec.deployment` in an annotation, because
    /// OpenSaola drops it during the update.
    pub async fn request_operator_update(
        &self,
        namespace: &str,
        name: &str,
        version: &str,
        live: &LiveOperator,
    ) -> Result<(), WriteError> {
        let saved = live.deployment.as_ref().map(Value::to_string);
        let annotations = json!({UPDATE: version, SAVED_DEPLOYMENT: saved});
        self.patch_operator(
            namespace,
            name,
            json!({
                "metadata": {"resourceVersion": live.resource_version, "annotations": annotations},
            }),
        )
        .await
    }

    /// Removes the update request, if it is still present, and restores the saved
    /// `spec.deployment`.
    pub async fn finish_operator_update(
        &self,
        namespace: &str,
        name: &str,
        live: &LiveOperator,
    ) -> Result<(), WriteError> {
        let meta = json!({
            "resourceVersion": live.resource_version,
            "annotations": {UPDATE: null, SAVED_DEPLOYMENT: null},
        });
        let patch = match &live.saved_deployment {
            Some(saved) => json!({"metadata": meta, "spec": {"deployment": saved}}),
            None => json!({"metadata": meta}),
        };
        self.patch_operator(namespace, name, patch).await
    }

    /// Deletes the operator if it has this UID. OpenSaola removes everything created for it except
    /// the CRD.
    pub async fn delete_operator(
        &self,
        namespace: &str,
        name: &str,
        uid: &Uid,
    ) -> Result<DeleteOutcome, WriteError> {
        delete_by_uid(&self.operators_api(namespace), title(name), name, uid, false, None).await
    }

    async fn patch_operator(
        &self,
        namespace: &str,
        name: &str,
        patch: Value,
    ) -> Result<(), WriteError> {
        let params = patch_params(false);
        with_timeout(
            title(name),
            self.operators_api(namespace).patch_metadata(name, &params, &Patch::Merge(&patch)),
        )
        .await
        .map(drop)
    }

    fn operators_api(&self, namespace: &str) -> Api<DynamicObject> {
        let resource = ApiResource::erase::<Custom<MiddlewareOperator>>(&());
        Api::namespaced_with(self.client.clone(), namespace, &resource)
    }
}

/// Builds the resource. OpenSaola finds the package by the labels. Fields whose defaults are known
/// to be bad are set explicitly.
fn build_manifest(spec: &OperatorSpec, package: &EnabledPackage) -> Value {
    let baseline = spec.topology.baseline();
    let mut object = json!({
        "apiVersion": format!("{}/{}", MiddlewareOperator::GROUP, MiddlewareOperator::VERSION),
        "kind": MiddlewareOperator::KIND,
        "metadata": {
            "name": spec.name,
            "namespace": spec.namespace,
            "labels": {
                COMPONENT: "ZooKeeper",
                PACKAGE_NAME: package.name,
                PACKAGE_VERSION: package.version,
                "middleware.cn/definition": baseline,
                mark::MANAGED_BY: mark::MANAGER,
            },
        },
        "spec": {
            "baseline": baseline,
            "globe": {"repository": spec.repository, "project": spec.project},
        },
    });
    if let Some(watch) = &spec.watch {
        let containers =
            json!([{"name": CONTAINER, "env": [{"name": WATCH_NAMESPACE_VAR, "value": watch}]}]);
        object["spec"]["deployment"] =
            json!({"spec": {"template": {"spec": {"containers": containers}}}});
    }
    object
}

fn is_empty(value: &Value) -> bool {
    value.is_null() || value.as_object().is_some_and(serde_json::Map::is_empty)
}

fn title(name: &str) -> String {
    format!("MiddlewareOperator {name}")
}

#[cfg(test)]
mod tests {
    use menagerie_model::opensaola::operator::Topology;

    use super::*;

    fn object(watch: Option<&str>) -> Value {
        let spec = OperatorSpec {
            namespace: "middleware-operator".into(),
            name: "zk-operator".into(),
            topology: Topology::HighlyAvailable,
            repository: "saola.local".into(),
            project: "middleware".into(),
            watch: watch.map(str::to_owned),
        };
        build_manifest(&spec, &EnabledPackage { name: "zookeeper-1".into(), version: "1".into() })
    }

    #[test]
    fn new_operator_names_package_and_registry() {
        let manifest = object(None);
        assert_eq!(manifest["metadata"]["labels"]["middleware.cn/packagename"], "zookeeper-1");
        assert_eq!(
            manifest["metadata"]["labels"]["middleware.cn/definition"],
            manifest["spec"]["baseline"]
        );
        let globe = json!({"repository": "saola.local", "project": "middleware"});
        assert_eq!(
            manifest["spec"],
            json!({"baseline": "zookeeper-operator-highly-available", "globe": globe})
        );
    }

    #[test]
    fn watch_namespace_is_set_on_baseline_container() {
        let container =
            object(Some("orders"))["spec"]["deployment"]["spec"]["template"]["spec"]["containers"]
                [0]
            .clone();
        assert_eq!(
            container,
            json!({
                "name": "{{ .Globe.Name }}",
                "env": [{"name": "WATCH_NAMESPACE", "value": "orders"}],
            })
        );
    }
}
