//! Changes that users make with kubectl, bypassing Menagerie.

use std::time::Duration;

use serde_json::json;
use tokio::time::sleep;

use super::wait_until_steady;
use crate::{ChaosResult, harness::Harness, monitor::PodState};

const TIMEOUT: Duration = Duration::from_secs(30);

/// Evicts the pods one at a time.
///
/// Disruption budgets count Ready pods, which may not be serving. So, like a careful administrator, this also waits for the members.
pub async fn drain(harness: &Harness, namespace: &str, members: &[(String, String, String, PodState)]) -> ChaosResult {
    for (name, ..) in members {
        if !wait_until_steady(harness, namespace, TIMEOUT).await {
            return Ok(());
        }
        let eviction = json!({ "apiVersion": "policy/v1", "kind": "Eviction", "metadata": { "name": name, "namespace": namespace } });
        let path = format!("create --raw /api/v1/namespaces/{namespace}/pods/{name}/eviction -f -");
        if let Err(error) = harness.node.kubectl_with_input(&path, &eviction.to_string()) {
            harness.log.record(harness.activity(namespace).ensemble, format!("eviction refused: {error}"));
        }
        sleep(Duration::from_secs(1)).await;
    }
    Ok(())
}

/// Scales the StatefulSet down by one. Scales it back up if it is one that Menagerie can't scale.
pub async fn scale(harness: &Harness, namespace: &str, ensemble: &str, members: usize) -> ChaosResult {
    let scale_to = |members: usize| harness.node.kubectl(&format!("scale -n {namespace} statefulset/zk --replicas={members}"));
    scale_to(members - 1)?;
    if ensemble == "others" {
        sleep(Duration::from_secs(10)).await;
        scale_to(members)?;
    }
    Ok(())
}

/// Deletes a member's volume and pod, so that it comes back empty and must sync from the others.
///
/// Skips operator-managed ensembles, because operators identify members by the files on the volume.
pub fn lose_volume(harness: &Harness, namespace: &str, ensemble: &str, pod: &str) -> ChaosResult {
    if !matches!(ensemble, "own" | "others") {
        return Ok(());
    }
    harness.node.kubectl(&format!("delete pvc -n {namespace} data-{pod} --wait=false"))?;
    harness.node.kubectl(&format!("delete pod -n {namespace} {pod} --wait=false")).map(drop)
}
