//! What people do beside the panel, with kubectl.

use std::time::Duration;

use serde_json::json;
use tokio::time::sleep;

use super::until_steady;
use crate::{Outcome, eyes::State, site::Site};

const PATIENCE: Duration = Duration::from_secs(30);

/// Evicts one pod after the other. Budgets count pods that are Ready, which is not serving: whoever drains with care looks at the members, too.
pub async fn drain(site: &Site, namespace: &str, members: &[(String, String, String, State)]) -> Outcome {
    for (name, ..) in members {
        if !until_steady(site, namespace, PATIENCE).await {
            return Ok(());
        }
        let eviction = json!({ "apiVersion": "policy/v1", "kind": "Eviction", "metadata": { "name": name, "namespace": namespace } });
        let path = format!("create --raw /api/v1/namespaces/{namespace}/pods/{name}/eviction -f -");
        if let Err(refused) = site.node.kubectl_with(&path, &eviction.to_string()) {
            site.story.tell(site.stage(namespace).ensemble, format!("the drain waits: {refused}"));
        }
        sleep(Duration::from_secs(1)).await;
    }
    Ok(())
}

/// One member less by number. What the panel cannot change by number itself is put right by whoever did it.
pub async fn scale(site: &Site, namespace: &str, ensemble: &str, members: usize) -> Outcome {
    let to = |members: usize| site.node.kubectl(&format!("scale -n {namespace} statefulset/zk --replicas={members}"));
    to(members - 1)?;
    if ensemble == "others" {
        sleep(Duration::from_secs(10)).await;
        to(members)?;
    }
    Ok(())
}

/// The member comes back empty and has to be filled by the others. Operators know their members by what lies on the volume.
pub fn lose_volume(site: &Site, namespace: &str, ensemble: &str, pod: &str) -> Outcome {
    if !matches!(ensemble, "own" | "others") {
        return Ok(());
    }
    site.node.kubectl(&format!("delete pvc -n {namespace} data-{pod} --wait=false"))?;
    site.node.kubectl(&format!("delete pod -n {namespace} {pod} --wait=false")).map(drop)
}
