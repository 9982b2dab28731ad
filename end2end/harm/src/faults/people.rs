//! Changes that users make with kubectl, bypassing Menagerie.

use std::time::Duration;

use serde_json::json;
use tokio::time::sleep;

use super::until_steady;
use crate::{Outcome, eyes::State, site::Site};

const PATIENCE: Duration = Duration::from_secs(30);

/// Evicts the pods one at a time.
///
/// Disruption budgets count Ready pods, which may not be serving. So, like a careful administrator, this also waits for the members.
pub async fn drain(site: &Site, namespace: &str, members: &[(String, String, String, State)]) -> Outcome {
    for (name, ..) in members {
        if !until_steady(site, namespace, PATIENCE).await {
            return Ok(());
        }
        let eviction = json!({ "apiVersion": "policy/v1", "kind": "Eviction", "metadata": { "name": name, "namespace": namespace } });
        let path = format!("create --raw /api/v1/namespaces/{namespace}/pods/{name}/eviction -f -");
        if let Err(refused) = site.node.kubectl_with(&path, &eviction.to_string()) {
            site.story.tell(site.stage(namespace).ensemble, format!("eviction refused: {refused}"));
        }
        sleep(Duration::from_secs(1)).await;
    }
    Ok(())
}

/// Scales the StatefulSet down by one. Scales it back up if it is one that Menagerie can't scale.
pub async fn scale(site: &Site, namespace: &str, ensemble: &str, members: usize) -> Outcome {
    let to = |members: usize| site.node.kubectl(&format!("scale -n {namespace} statefulset/zk --replicas={members}"));
    to(members - 1)?;
    if ensemble == "others" {
        sleep(Duration::from_secs(10)).await;
        to(members)?;
    }
    Ok(())
}

/// Deletes a member's volume and pod, so that it comes back empty and must sync from the others.
///
/// Skips operator-managed ensembles, because operators identify members by the files on the volume.
pub fn lose_volume(site: &Site, namespace: &str, ensemble: &str, pod: &str) -> Outcome {
    if !matches!(ensemble, "own" | "others") {
        return Ok(());
    }
    site.node.kubectl(&format!("delete pvc -n {namespace} data-{pod} --wait=false"))?;
    site.node.kubectl(&format!("delete pod -n {namespace} {pod} --wait=false")).map(drop)
}
