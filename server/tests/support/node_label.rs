//! A temporary node label for tests of node selectors. Pods of other tests don't select it.

use std::time::Duration;

use k8s_openapi::api::core::v1::Node;
use kube::{
    Api,
    api::{ListParams, Patch, PatchParams},
};
use serde_json::{Value, json};

use super::ensemble::TestEnsemble;

/// Keeps a deleted pod's name in use until the test removes the finalizer.
const FINALIZER: &str = "example.org/hold";

/// Gives a node the label `key=yes`.
pub async fn label_node(ensemble: &TestEnsemble, key: &str) {
    set_label(ensemble, key, json!("yes")).await;
}

/// Removes the label after the first pod is deleted and before its replacement is created.
///
/// Earlier checks have therefore found a matching node, but the new pod can't be scheduled.
pub async fn unlabel_during_rollout(ensemble: &TestEnsemble, key: &str) {
    for pod in ensemble.pods().list(&ListParams::default()).await.unwrap().items {
        set_finalizers(ensemble, &pod.metadata.name.unwrap(), json!([FINALIZER])).await;
    }
    while !ensemble
        .pods()
        .list(&ListParams::default())
        .await
        .unwrap()
        .items
        .iter()
        .any(|pod| pod.metadata.deletion_timestamp.is_some())
    {
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    set_label(ensemble, key, Value::Null).await;
    for pod in ensemble.pods().list(&ListParams::default()).await.unwrap().items {
        set_finalizers(ensemble, &pod.metadata.name.unwrap(), Value::Null).await;
    }
}

async fn set_finalizers(ensemble: &TestEnsemble, pod: &str, finalizers: Value) {
    let patch = Patch::Merge(json!({"metadata": {"finalizers": finalizers}}));
    ensemble
        .pods()
        .patch(pod, &PatchParams::default(), &patch)
        .await
        .expect("the finalizers are patched");
}

async fn set_label(ensemble: &TestEnsemble, key: &str, value: Value) {
    let nodes: Api<Node> = Api::all(ensemble.client.clone());
    let first = nodes.list(&ListParams::default()).await.unwrap().items.remove(0);
    let patch = Patch::Merge(json!({"metadata": {"labels": {key: value}}}));
    nodes
        .patch(&first.metadata.name.unwrap(), &PatchParams::default(), &patch)
        .await
        .expect("the node is labelled");
}
