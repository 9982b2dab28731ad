//! Repairs the status of pravega's `ZookeeperCluster` after a failed upgrade, or when existing data is adopted. The operator never recovers
//! by itself: after `UpgradeFailed` it stops reconciling.

use kube::api::{Patch, PatchParams};
use menagerie_model::ensemble::driver::DriverKind;
use serde_json::{Value, json};

use super::{WriteError, within};
use crate::{Cluster, mark};

/// Conditions that block the operator while they are `True`.
const CONDITIONS: [&str; 2] = ["Error", "Upgrading"];

/// A resource's upgrade status, just fetched from the API server.
#[derive(Clone, Debug, PartialEq)]
pub struct SeenUpgrade {
    pub uid: String,
    pub resource_version: String,
    /// Whether an upgrade has failed or is in progress.
    pub hangs: bool,
    conditions: Value,
}

impl Cluster {
    /// Fetches the upgrade status. Returns `None` if the resource doesn't exist.
    pub async fn upgrade_at(&self, namespace: &str, cluster: &str) -> Result<Option<SeenUpgrade>, WriteError> {
        let api = self.owners_api(namespace, DriverKind::Pravega);
        let found = within(title(cluster), api.get_opt(cluster)).await?;
        Ok(found.map(|object| {
            let conditions = object.data["status"]["conditions"].clone();
            SeenUpgrade {
                hangs: hangs(&conditions),
                conditions,
                uid: object.metadata.uid.unwrap_or_default(),
                resource_version: object.metadata.resource_version.unwrap_or_default(),
            }
        }))
    }

    /// Sets `status.metaRootCreated`. Returns `false` if the resource doesn't exist yet.
    ///
    /// Adopted data already contains the operator's metadata znode. Without the flag, the operator would keep failing to create it and
    /// reconcile nothing.
    pub async fn note_root(&self, namespace: &str, cluster: &str) -> Result<bool, WriteError> {
        let params = PatchParams { field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        let api = self.owners_api(namespace, DriverKind::Pravega);
        let patch = Patch::Merge(json!({"status": {"metaRootCreated": true}}));
        match within(title(cluster), api.patch_status(cluster, &params, &patch)).await {
            Ok(_) => Ok(true),
            Err(WriteError::Gone { .. }) => Ok(false),
            Err(error) => Err(error),
        }
    }

    /// Clears the failed or running upgrade from the status if the resource version still matches.
    pub async fn clear_upgrade(&self, namespace: &str, cluster: &str, seen: &SeenUpgrade, dry_run: bool) -> Result<(), WriteError> {
        let params = PatchParams { dry_run, field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        let patch = cleared(seen);
        let api = self.owners_api(namespace, DriverKind::Pravega);
        within(title(cluster), api.patch_status(cluster, &params, &Patch::Merge(&patch))).await.map(|_| ())
    }
}

fn title(cluster: &str) -> String {
    format!("ZookeeperCluster {cluster}")
}

fn is_one(condition: &Value) -> bool {
    condition["type"].as_str().is_some_and(|kind| CONDITIONS.contains(&kind)) && condition["status"] == "True"
}

fn hangs(conditions: &Value) -> bool {
    conditions.as_array().into_iter().flatten().any(is_one)
}

/// Builds the patch that resets the blocking conditions. It repeats the others, because a merge patch replaces the entire list.
fn cleared(seen: &SeenUpgrade) -> Value {
    let mut conditions = seen.conditions.clone();
    for condition in conditions.as_array_mut().into_iter().flatten().filter(|condition| is_one(condition)) {
        if let Some(fields) = condition.as_object_mut() {
            fields.retain(|key, _| !["reason", "message"].contains(&key.as_str()));
            fields.insert("status".into(), json!("False"));
        }
    }
    json!({"metadata": {"resourceVersion": seen.resource_version}, "status": {"conditions": conditions, "targetVersion": null}})
}

#[cfg(test)]
mod tests {
    use kube::core::DynamicObject;

    use super::*;

    #[test]
    fn clear_upgrade_resets_only_blocking_conditions() {
        let object: DynamicObject = serde_saphyr::from_str(include_str!("../fixtures/pravega/upgrade_failed.yaml")).unwrap();
        let conditions = object.data["status"]["conditions"].clone();
        assert!(hangs(&conditions));
        let seen = SeenUpgrade { uid: String::new(), resource_version: "7".into(), hangs: true, conditions: conditions.clone() };
        let patch = cleared(&seen);
        assert_eq!(patch["metadata"], json!({"resourceVersion": "7"}));
        assert_eq!(patch["status"]["targetVersion"], Value::Null);
        let after = &patch["status"]["conditions"];
        assert!(!hangs(after));
        assert_eq!((after[0].clone(), after.as_array().unwrap().len()), (conditions[0].clone(), 3), "PodsReady is left to the operator");
        assert_eq!((&after[2]["type"], &after[2]["status"], after[2].get("reason")), (&json!("Error"), &json!("False"), None));
    }
}
