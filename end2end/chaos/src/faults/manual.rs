//! Changes that users make with kubectl, bypassing Menagerie.

use std::time::Duration;

use serde_json::json;
use tokio::time::sleep;

use super::wait_until_steady;
use crate::{ChaosResult, harness::Harness, monitor::PodState, runner::Kind};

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
    if is_kind(ensemble, Kind::Others) {
        sleep(Duration::from_secs(10)).await;
        scale_to(members)?;
    }
    Ok(())
}

/// Deletes a member's volume and pod, so that it comes back empty and must sync from the others.
///
/// Skips operator-managed ensembles, because operators identify members by the files on the volume.
pub fn lose_volume(harness: &Harness, namespace: &str, ensemble: &str, pod: &str) -> ChaosResult {
    if !is_kind(ensemble, Kind::Own) && !is_kind(ensemble, Kind::Others) {
        return Ok(());
    }
    harness.node.kubectl(&format!("delete pvc -n {namespace} data-{pod} --wait=false"))?;
    harness.node.kubectl(&format!("delete pod -n {namespace} {pod} --wait=false")).map(drop)
}

/// Returns whether a label, such as `own` or `own2`, belongs to an ensemble of this kind.
fn is_kind(label: &str, kind: Kind) -> bool {
    label.trim_end_matches(|c: char| c.is_ascii_digit()) == kind.name()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbered_label_keeps_its_kind() {
        assert_eq!(["own", "own2", "own10", "others2"].map(|label| is_kind(label, Kind::Own)), [true, true, true, false]);
    }
}
