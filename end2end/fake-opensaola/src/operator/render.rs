//! Renders the Deployment, RBAC objects and dashboard of a `MiddlewareOperator` from its baseline.

use kube::{
    ResourceExt,
    core::{ApiResource, DynamicObject, GroupVersionKind},
};
use serde_json::{Value, json};

use crate::{api, merge::deep_merge, template};

pub struct Rendered {
    pub rbac: [Value; 3],
    pub dashboard: Value,
    pub deployment: Value,
}

pub fn deployments() -> ApiResource {
    ApiResource::from_gvk(&GroupVersionKind::gvk("apps", "v1", "Deployment"))
}

pub fn operator(operator: &DynamicObject, baseline: &Value) -> Result<Rendered, String> {
    let name = operator.name_any();
    let namespace = operator.namespace().unwrap_or_default();
    let mut globe = baseline["spec"]["globe"].clone();
    deep_merge(&mut globe, operator.data.pointer("/spec/globe").unwrap_or(&json!({})));
    deep_merge(&mut globe, &json!({"Name": name, "Namespace": namespace}));

    // Overrides are merged before templates are executed, so a container is matched by its
    // unrendered name.
    let mut deployment = baseline["spec"]["deployment"].clone();
    deep_merge(&mut deployment, operator.data.pointer("/spec/deployment").unwrap_or(&json!({})));
    let mut deployment = template::render(&deployment, &json!({"Globe": globe}))?;

    let labels = Value::Object(api::inherited_labels(operator));
    let owners = json!([api::owner_reference(operator, &api::kind("MiddlewareOperator"))]);
    let account = format!("{name}-zookeeper-operator");
    deep_merge(
        &mut deployment,
        &json!({
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": {
                "name": name,
                "namespace": namespace,
                "labels": labels,
                "ownerReferences": owners,
            },
        }),
    );

    let group = "rbac.authorization.k8s.io";
    let rbac = [
        json!({
            "apiVersion": "v1",
            "kind": "ServiceAccount",
            "metadata": {"name": account, "namespace": namespace, "labels": labels},
        }),
        json!({
            "apiVersion": format!("{group}/v1"),
            "kind": "ClusterRole",
            "metadata": {"name": account, "labels": labels},
            "rules": baseline["spec"]["permissions"],
        }),
        json!({
            "apiVersion": format!("{group}/v1"),
            "kind": "ClusterRoleBinding",
            "metadata": {"name": account, "labels": labels},
            "roleRef": {"apiGroup": group, "kind": "ClusterRole", "name": account},
            "subjects": [{"kind": "ServiceAccount", "name": account, "namespace": namespace}],
        }),
    ];
    let mut dashboard_labels = labels.clone();
    deep_merge(
        &mut dashboard_labels,
        &json!({"grafana_dashboard": "1", "middleware.cn/app": name}),
    );
    let dashboard = json!({
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {
            "name": format!("{name}-dashboard"),
            "namespace": namespace,
            "labels": dashboard_labels,
            "ownerReferences": owners,
            "annotations": {"middleware.cn/configurations": "zookeeper-operator-dashboard"},
        },
        "data": {"zookeeper.json": "{\"title\": \"zookeeper\", \"panels\": []}"},
    });
    Ok(Rendered { rbac, dashboard, deployment })
}
