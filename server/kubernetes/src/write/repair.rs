//! Repairs the status of pravega's `ZookeeperCluster` after a failed upgrade, or when existing data is adopted. The operator never recovers
//! by itself: after `UpgradeFailed` it stops reconciling.

use kube::api::{Patch, PatchParams};
use menagerie_model::ensemble::driver::DriverKind;
use serde_json::{Value, json};

use super::{WriteError, with_timeout};
use crate::{Cluster, mark};

/// Conditions that block the operator while they are `True`.
const BLOCKING_CONDITIONS: [&str; 2] = ["Error", "Upgrading"];

/// A resource's upgrade status, just fetched from the API server.
#[derive(Clone, Debug, PartialEq)]
pub struct LiveUpgrade {
    /// The UIDs of the resource and of its owners.
    pub uids: Vec<String>,
    pub resource_version: String,
    /// Whether an upgrade has failed or is in progress.
    pub is_blocked: bool,
    conditions: Value,
    /// The status field that holds them.
    field: &'static str,
}

impl Cluster {
    /// Fetches the upgrade status. Returns `None` if the resource doesn't exist.
    pub async fn fetch_upgrade(&self, namespace: &str, cluster: &str) -> Result<Option<LiveUpgrade>, WriteError> {
        let api = self.owners_api(namespace, DriverKind::Pravega);
        let object = with_timeout(title(cluster), api.get_opt(cluster)).await?;
        Ok(object.map(|object| {
            // HarmonyCloud's fork uses `conditions` for its pods.
            let field = if object.data["status"]["k8sConditions"].is_array() { "k8sConditions" } else { "conditions" };
            let conditions = object.data["status"][field].clone();
            LiveUpgrade {
                field,
                is_blocked: is_blocked(&conditions),
                conditions,
                uids: object.metadata.owner_references.into_iter().flatten().map(|owner| owner.uid).chain(object.metadata.uid).collect(),
                resource_version: object.metadata.resource_version.unwrap_or_default(),
            }
        }))
    }

    /// Sets `status.metaRootCreated`. Returns `false` if the resource doesn't exist yet.
    ///
    /// Adopted data already contains the operator's metadata znode. Without the flag, the operator would keep failing to create it and
    /// reconcile nothing.
    pub async fn mark_meta_root_created(&self, namespace: &str, cluster: &str) -> Result<bool, WriteError> {
        let params = PatchParams { field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        let api = self.owners_api(namespace, DriverKind::Pravega);
        let patch = Patch::Merge(json!({"status": {"metaRootCreated": true}}));
        match with_timeout(title(cluster), api.patch_status(cluster, &params, &patch)).await {
            Ok(_) => Ok(true),
            Err(WriteError::NotFound { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Clears the failed or running upgrade from the status if the resource version still matches.
    pub async fn clear_upgrade(&self, namespace: &str, cluster: &str, live: &LiveUpgrade, dry_run: bool) -> Result<(), WriteError> {
        let params = PatchParams { dry_run, field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        let patch = clear_upgrade_patch(live);
        let api = self.owners_api(namespace, DriverKind::Pravega);
        with_timeout(title(cluster), api.patch_status(cluster, &params, &Patch::Merge(&patch))).await.map(|_| ())
    }
}

fn title(cluster: &str) -> String {
    format!("ZookeeperCluster {cluster}")
}

fn is_blocking(condition: &Value) -> bool {
    condition["type"].as_str().is_some_and(|kind| BLOCKING_CONDITIONS.contains(&kind)) && condition["status"] == "True"
}

fn is_blocked(conditions: &Value) -> bool {
    conditions.as_array().into_iter().flatten().any(is_blocking)
}

/// Builds the patch that resets the blocking conditions. It repeats the others, because a merge patch replaces the entire list.
fn clear_upgrade_patch(live: &LiveUpgrade) -> Value {
    let mut conditions = live.conditions.clone();
    for condition in conditions.as_array_mut().into_iter().flatten().filter(|condition| is_blocking(condition)) {
        if let Some(fields) = condition.as_object_mut() {
            fields.retain(|key, _| !["reason", "message"].contains(&key.as_str()));
            fields.insert("status".into(), json!("False"));
        }
    }
    json!({"metadata": {"resourceVersion": live.resource_version}, "status": {live.field: conditions, "targetVersion": null}})
}

#[cfg(test)]
mod tests {
    use kube::core::DynamicObject;

    use super::*;

    #[test]
    fn clear_upgrade_resets_only_blocking_conditions() {
        let object: DynamicObject = serde_saphyr::from_str(include_str!("../fixtures/pravega/upgrade_failed.yaml")).unwrap();
        let conditions = object.data["status"]["conditions"].clone();
        assert!(is_blocked(&conditions));
        let live = LiveUpgrade {
            uids: Vec::new(),
            resource_version: "7".into(),
            is_blocked: true,
            conditions: conditions.clone(),
            field: "conditions",
        };
        let patch = clear_upgrade_patch(&live);
        assert_eq!(patch["metadata"], json!({"resourceVersion": "7"}));
        assert_eq!(patch["status"]["targetVersion"], Value::Null);
        let after = &patch["status"]["conditions"];
        assert!(!is_blocked(after));
        assert_eq!((after[0].clone(), after.as_array().unwrap().len()), (conditions[0].clone(), 3), "PodsReady is left to the operator");
        assert_eq!((&after[2]["type"], &after[2]["status"], after[2].get("reason")), (&json!("Error"), &json!("False"), None));
    }
}
