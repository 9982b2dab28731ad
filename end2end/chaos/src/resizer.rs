//! Stands in for a CSI driver that expands volumes. The node's volumes are folders, so it only
//! reports the new capacity.

use std::{sync::Arc, time::Duration};

use serde_json::{Value, json};
use tokio::{task::block_in_place, time::sleep};

use crate::{ALL, ChaosResult, harness::Harness, node::Node};

const INTERVAL: Duration = Duration::from_secs(5);

/// Allows expansion, and completes each one. Runs until dropped.
pub async fn run(harness: Arc<Harness>) -> ChaosResult {
    harness.node.kubectl(r#"patch storageclass standard -p {"allowVolumeExpansion":true}"#)?;
    loop {
        sleep(INTERVAL).await;
        if let Err(error) = block_in_place(|| report_capacities(&harness.node)) {
            harness.log.record(ALL, format!("could not resize the volumes: {error}"));
        }
    }
}

fn report_capacities(node: &Node) -> ChaosResult {
    let claims: Value = serde_json::from_str(&node.kubectl("get pvc -A -o json")?)?;
    for claim in claims["items"].as_array().into_iter().flatten() {
        let requested = &claim["spec"]["resources"]["requests"];
        if claim["status"]["phase"] == "Bound" && claim["status"]["capacity"] != *requested {
            let [namespace, name] = ["namespace", "name"]
                .map(|key| claim["metadata"][key].as_str().unwrap_or_default());
            let patch = json!({"status": {"capacity": requested}});
            node.kubectl(&format!(
                "patch pvc -n {namespace} {name} --subresource status -p {patch}"
            ))?;
        }
    }
    Ok(())
}
