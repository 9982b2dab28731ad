//! The status that blocks the operator during an upgrade, and the patch that clears it.

use serde_json::{Value, json};

/// Conditions that block the operator while they are `True`.
const BLOCKING_CONDITIONS: [&str; 2] = ["Error", "Upgrading"];

/// Returns whether an upgrade has failed or is in progress.
pub(crate) fn is_blocked(status: &Value) -> bool {
    status[conditions_field(status)].as_array().into_iter().flatten().any(is_blocking)
}

/// Builds the patch that resets the blocking conditions. It repeats the others, because a merge
/// patch replaces the entire list.
pub(crate) fn clear_upgrade_patch(status: &Value) -> Value {
    let field = conditions_field(status);
    let mut conditions = status[field].clone();
    for condition in
        conditions.as_array_mut().into_iter().flatten().filter(|condition| is_blocking(condition))
    {
        if let Some(fields) = condition.as_object_mut() {
            fields.retain(|key, _| !["reason", "message"].contains(&key.as_str()));
            fields.insert("status".into(), json!("False"));
        }
    }
    json!({"status": {field: conditions, "targetVersion": null}})
}

/// HarmonyCloud's fork uses `conditions` for its pods.
fn conditions_field(status: &Value) -> &'static str {
    if status["k8sConditions"].is_array() { "k8sConditions" } else { "conditions" }
}

fn is_blocking(condition: &Value) -> bool {
    condition["type"].as_str().is_some_and(|kind| BLOCKING_CONDITIONS.contains(&kind))
        && condition["status"] == "True"
}

#[cfg(test)]
mod tests {
    use kube::core::DynamicObject;

    use super::*;

    #[test]
    fn clear_upgrade_resets_only_blocking_conditions() {
        let object: DynamicObject =
            serde_saphyr::from_str(include_str!("../../fixtures/pravega/upgrade_failed.yaml"))
                .unwrap();
        let conditions = object.data["status"]["conditions"].clone();
        assert!(is_blocked(&object.data["status"]));
        let patch = clear_upgrade_patch(&object.data["status"]);
        assert_eq!(patch["status"]["targetVersion"], Value::Null);
        let after = &patch["status"]["conditions"];
        assert!(!is_blocked(&patch["status"]));
        assert_eq!(
            (after[0].clone(), after.as_array().unwrap().len()),
            (conditions[0].clone(), 3),
            "PodsReady is left to the operator"
        );
        assert_eq!(
            (&after[2]["type"], &after[2]["status"], after[2].get("reason")),
            (&json!("Error"), &json!("False"), None)
        );
    }
}
