//! The two ways to make OpenSaola restart the members: its package's action, and a parameter that
//! changes the pod template.

use std::collections::BTreeMap;

use kube::api::{ApiResource, DynamicObject};
use serde_json::{Map, Value, json};

use crate::{
    custom::{Custom, MiddlewareAction},
    driver::Withdrawal,
    mark,
};

/// Annotations that OpenSaola's action leaves on the `ZookeeperCluster`.
const LOCK: &str = "middleware.maintenance.lock";
const STEP: &str = "middleware.maintenance.step";
const GRACEFUL: &str = "graceful-restart";
/// The baseline of the package's restart action.
const BASELINE: &str = "zookeeper-restart";

pub(crate) fn action_resource() -> ApiResource {
    ApiResource::erase::<Custom<MiddlewareAction>>(&())
}

pub(crate) fn action_name(middleware: &str, operation: &str) -> String {
    format!("{middleware}-restart-{operation}")
}

/// Builds the `MiddlewareAction` that restarts a `Middleware` with these labels.
pub(crate) fn action(
    middleware: &str,
    labels: &BTreeMap<String, String>,
    operation: &str,
) -> DynamicObject {
    let body = json!({"spec": {"baseline": BASELINE, "middlewareName": middleware}});
    let mut action =
        DynamicObject::new(&action_name(middleware, operation), &action_resource()).data(body);
    // Without the platform's labels, the action does nothing but still reports success.
    action.metadata.labels = Some(
        labels.clone().into_iter().filter(|(key, _)| key.starts_with("middleware.cn/")).collect(),
    );
    action
}

/// Returns the message of the failed restart step. The action's own state is `Available` even if
/// nothing was done.
pub(crate) fn action_error(status: &Value) -> Option<String> {
    let mut conditions = status["conditions"].as_array().into_iter().flatten();
    let failed = conditions
        .find(|condition| condition["type"] == "STEP-restart" && condition["status"] == "False")?;
    Some(failed["message"].as_str().unwrap_or_default().to_owned())
}

/// Returns `None` unless a restart action has locked the `ZookeeperCluster`.
pub(crate) fn withdraw_action(cluster: &DynamicObject) -> Option<Withdrawal> {
    let annotations = cluster.metadata.annotations.as_ref()?;
    if annotations.get(LOCK)? != GRACEFUL {
        return None;
    }
    let fields: Vec<&str> =
        [LOCK, STEP].into_iter().filter(|key| annotations.contains_key(*key)).collect();
    let removals: Map<String, Value> =
        fields.iter().map(|key| ((*key).to_owned(), Value::Null)).collect();
    Some(Withdrawal { patch: json!({"metadata": {"annotations": removals}}), fields })
}

/// Builds the patch that annotates the pods with an operation, or removes the annotation.
pub(crate) fn parameter_patch(operation: Option<&str>) -> Value {
    json!({"spec": {"parameters": {"pod": {"annotations": {mark::RESTART: operation}}}}})
}

pub(crate) fn has_parameter_of(middleware: &DynamicObject, operation: &str) -> bool {
    middleware.data["spec"]["parameters"]["pod"]["annotations"][mark::RESTART] == operation
}

/// Returns `None` unless the parameter is this operation's.
pub(crate) fn withdraw_parameter(
    middleware: &DynamicObject,
    operation: &str,
) -> Option<Withdrawal> {
    has_parameter_of(middleware, operation).then(|| Withdrawal {
        patch: parameter_patch(None),
        fields: vec!["spec.parameters.pod.annotations"],
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parameter_trigger_sets_only_a_pod_annotation() {
        // A `triggerRollingRestart` parameter would persist and restart all members on every later
        // change.
        assert_eq!(
            parameter_patch(Some("7")),
            json!({
                "spec": {"parameters": {"pod": {"annotations": {"menagerie.dev/restart": "7"}}}},
            })
        );
    }

    #[test]
    fn only_the_lock_of_a_restart_is_withdrawn() {
        let cluster = |annotations: Value| {
            serde_json::from_value(json!({"metadata": {"annotations": annotations}})).unwrap()
        };
        let withdrawal =
            withdraw_action(&cluster(json!({LOCK: GRACEFUL, STEP: "0", "other": "stays"})))
                .unwrap();
        assert_eq!(
            withdrawal.patch,
            json!({"metadata": {"annotations": {LOCK: null, STEP: null}}})
        );
        assert_eq!(withdrawal.fields, [LOCK, STEP]);
        assert_eq!(withdraw_action(&cluster(json!({LOCK: "backup"}))), None);
    }

    #[test]
    fn action_outcome_comes_from_step_condition_not_state() {
        let error_in = |file: &str| -> Option<String> {
            let object: DynamicObject = serde_saphyr::from_str(file).unwrap();
            action_error(&object.data["status"])
        };
        assert_eq!(error_in(include_str!("../../fixtures/opensaola/action_done.yaml")), None);
        assert_eq!(
            error_in(include_str!("../../fixtures/opensaola/action_failed.yaml")).unwrap(),
            "command failed: exit status 1; outputBytes=87"
        );
    }

    #[test]
    fn action_has_operation_id_and_only_platform_labels() {
        let labels = [("middleware.cn/component", "ZooKeeper"), ("team", "orders")]
            .map(|(key, value)| (key.to_owned(), value.to_owned()));
        let metadata = action("zk", &labels.into(), "7").metadata;
        assert_eq!(
            json!(metadata),
            json!({"name": "zk-restart-7", "labels": {"middleware.cn/component": "ZooKeeper"}})
        );
    }
}
