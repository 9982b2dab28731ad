//! Namespaces for tests of a `MiddlewareOperator`, with objects that it does and doesn't manage.

use k8s_openapi::api::{apps::v1::Deployment, core::v1::Namespace};
use kube::{
    Api,
    api::{
        ApiResource, DeleteParams, DynamicObject, GroupVersionKind, Patch, PatchParams, PostParams,
    },
};
use serde_json::{Value, json};

use super::{members, test_server::TestServer};

const CRD_NAME: &str = "zookeeperclusters.zookeeper.pravega.io";

/// A namespace for one test.
pub struct OperatorNamespace {
    pub namespace: String,
    suffix: u32,
}

/// Returns the API for an OpenSaola kind.
pub async fn opensaola_api(kind: &str, namespace: &str) -> Api<DynamicObject> {
    dynamic_api("middleware.cn", "v1", kind, namespace).await
}

async fn dynamic_api(
    group: &str,
    version: &str,
    kind: &str,
    namespace: &str,
) -> Api<DynamicObject> {
    let resource = ApiResource::from_gvk(&GroupVersionKind::gvk(group, version, kind));
    Api::namespaced_with(members::kube_client().await, namespace, &resource)
}

impl OperatorNamespace {
    pub async fn new() -> Self {
        let suffix = rand::random::<u32>();
        let namespace = format!("operator-{suffix:08x}");
        let object = serde_json::from_value(json!({"metadata": {"name": namespace}})).unwrap();
        Api::<Namespace>::all(members::kube_client().await)
            .create(&PostParams::default(), &object)
            .await
            .unwrap();
        Self { namespace, suffix }
    }

    /// Returns a name that is unique to this test.
    pub fn name(&self, purpose: &str) -> String {
        format!("zk-{purpose}-{:08x}", self.suffix)
    }

    /// Returns whether the server has discovered the namespace.
    pub async fn is_known(&self, server: &TestServer) -> bool {
        server.get("/packages/test/operator").await.text().await.unwrap().contains(&self.namespace)
    }

    /// Creates a `Middleware` that names no package, so OpenSaola creates nothing for it.
    pub async fn create_middleware(&self) {
        let labels = json!({"middleware.cn/component": "ZooKeeper"});
        let object = json!({
            "apiVersion": "middleware.cn/v1",
            "kind": "Middleware",
            "metadata": {"name": "zk", "labels": labels},
            "spec": {},
        });
        let object: DynamicObject = serde_json::from_value(object).unwrap();
        opensaola_api("Middleware", &self.namespace)
            .await
            .create(&PostParams::default(), &object)
            .await
            .unwrap();
    }

    pub async fn delete_middleware(&self) {
        opensaola_api("Middleware", &self.namespace)
            .await
            .delete("zk", &DeleteParams::default())
            .await
            .unwrap();
    }

    /// Creates a `ZookeeperCluster` without a `Middleware`. Its image doesn't exist.
    pub async fn create_unmanaged_cluster(&self) {
        let spec = json!({
            "replicas": 1,
            "image": {"repository": "docker.io/local/nobody", "tag": "0"},
            "storageType": "ephemeral",
        });
        let object = json!({
            "apiVersion": "zookeeper.pravega.io/v1beta1",
            "kind": "ZookeeperCluster",
            "metadata": {"name": "zk"},
            "spec": spec,
        });
        let object: DynamicObject = serde_json::from_value(object).unwrap();
        self.clusters().await.create(&PostParams::default(), &object).await.unwrap();
    }

    pub async fn delete_unmanaged_cluster(&self) {
        self.clusters().await.delete("zk", &DeleteParams::default()).await.unwrap();
    }

    async fn clusters(&self) -> Api<DynamicObject> {
        dynamic_api("zookeeper.pravega.io", "v1beta1", "ZookeeperCluster", &self.namespace).await
    }

    /// Returns the `WATCH_NAMESPACE` of the operator's Deployment.
    pub async fn watch_namespace(&self, operator: &str) -> Option<String> {
        let deployment =
            Api::<Deployment>::namespaced(members::kube_client().await, &self.namespace)
                .get(operator)
                .await
                .unwrap();
        let containers = deployment.spec?.template.spec?.containers;
        let mut variables =
            containers.into_iter().flat_map(|container| container.env.unwrap_or_default());
        variables.find(|variable| variable.name == "WATCH_NAMESPACE")?.value
    }

    pub async fn remove(self) {
        Api::<Namespace>::all(members::kube_client().await)
            .delete(&self.namespace, &DeleteParams::default())
            .await
            .unwrap();
    }
}

/// Labels the CRD with this package again, because an operator upgrade elsewhere overwrites the
/// label.
pub async fn relabel_crd(package: &str) {
    let resource = ApiResource::from_gvk(&GroupVersionKind::gvk(
        "apiextensions.k8s.io",
        "v1",
        "CustomResourceDefinition",
    ));
    let api: Api<DynamicObject> = Api::all_with(members::kube_client().await, &resource);
    let labels: Value = json!({"metadata": {"labels": {"middleware.cn/packagename": package}}});
    api.patch_metadata(CRD_NAME, &PatchParams::default(), &Patch::Merge(labels)).await.unwrap();
}
