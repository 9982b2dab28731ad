//! Lists OpenSaola's operators, and the actions that it hasn't garbage-collected yet.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use menagerie_model::{
    EnsembleName,
    opensaola::{ActionRow, OperatorRow, operator::parse_watch_namespaces},
};
use serde_json::Value;

use super::{PACKAGE_NAME, UPDATE, label, packages::namespace_and_name};
use crate::{
    Cluster,
    custom::{Body, Custom, MiddlewareAction, MiddlewareOperator, WATCH_NAMESPACE_VAR},
    driver::created_at,
    mark::SAVED_DEPLOYMENT,
};

impl Cluster {
    /// Returns the ZooKeeper operators, sorted by namespace and name.
    pub(super) fn operators(&self) -> Vec<OperatorRow> {
        let all = self.objects.owners.platform.operators.all();
        let mut rows: Vec<_> = all.iter().map(|operator| operator_row(operator)).collect();
        rows.sort_by(|a, b| (&a.namespace, &a.name).cmp(&(&b.namespace, &b.name)));
        rows
    }

    /// Returns the actions that OpenSaola hasn't garbage-collected yet, in no particular order.
    pub fn actions(&self) -> Vec<ActionRow> {
        self.objects
            .owners
            .platform
            .actions
            .all()
            .iter()
            .map(|action| action_row(self.name(), action))
            .collect()
    }

    /// Returns whether `actions` is complete, so that an absent action must have been
    /// garbage-collected.
    pub fn are_actions_synced(&self) -> bool {
        self.objects.owners.platform.actions.status().ready
    }
}

fn operator_row(operator: &Custom<MiddlewareOperator>) -> OperatorRow {
    let (namespace, name) = namespace_and_name(&operator.metadata);
    let Body { spec, status } = &*operator.body;
    let is_deleting = operator.metadata.deletion_timestamp.is_some();
    let observed = status["observedGeneration"].as_i64();
    OperatorRow {
        namespace,
        name,
        package: label(&operator.metadata, PACKAGE_NAME).unwrap_or_default(),
        baseline: text(spec, "baseline"),
        watches: watched_namespaces(spec),
        // `state` is `Available` before any pod exists, so use `ready`.
        is_ready: status["ready"] == true && !is_deleting,
        is_current: observed.is_none_or(|observed| Some(observed) >= operator.metadata.generation),
        is_deleting,
        waits_for: None,
        is_unfinished: annotation(&operator.metadata, SAVED_DEPLOYMENT).is_some(),
        available: text(status, "operatorAvailable"),
        runtime: text(status, "runtime"),
        failure: failure_message(&operator.body),
        pending_version: annotation(&operator.metadata, UPDATE),
        actions: Vec::new(),
    }
}

/// Returns the namespaces that the operator is configured to watch. Empty means the baseline's
/// default, which is all of them.
fn watched_namespaces(spec: &Value) -> Vec<String> {
    let containers =
        spec.pointer("/deployment/spec/template/spec/containers").and_then(Value::as_array);
    let variables = containers
        .into_iter()
        .flatten()
        .filter_map(|container| container.get("env")?.as_array())
        .flatten();
    let mut values = variables
        .filter(|variable| variable["name"] == WATCH_NAMESPACE_VAR)
        .filter_map(|variable| variable.get("value")?.as_str());
    values.next().map(parse_watch_namespaces).unwrap_or_default()
}

/// Returns the failing condition's message if OpenSaola reports that it can't apply the spec.
fn failure_message(body: &Body) -> String {
    if text(&body.status, "state") != "Unavailable" {
        return String::new();
    }
    let conditions = body.status["conditions"].as_array();
    let failed = conditions.into_iter().flatten().find(|condition| condition["status"] == "False");
    failed
        .map(|condition| text(condition, "message"))
        .filter(|message| !message.is_empty())
        .unwrap_or_else(|| text(&body.status, "reason"))
}

fn annotation(meta: &ObjectMeta, key: &str) -> Option<String> {
    meta.annotations.as_ref()?.get(key).cloned()
}

fn action_row(cluster: &str, action: &Custom<MiddlewareAction>) -> ActionRow {
    let (namespace, name) = namespace_and_name(&action.metadata);
    let Body { spec, status } = &*action.body;
    // The first condition is the check; each of the others is a step.
    let steps = status["conditions"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(|condition| condition["type"] != "Checked" || condition["status"] == "False");
    ActionRow {
        uid: action.metadata.uid.clone().unwrap_or_default().into(),
        ensemble: EnsembleName::new(cluster, namespace, text(spec, "middlewareName")),
        name,
        baseline: text(spec, "baseline"),
        at: created_at(&action.metadata),
        state: text(status, "state"),
        messages: steps
            .map(|step| format!("{}: {}", text(step, "type"), text(step, "message")))
            .collect(),
        is_collected: false,
    }
}

fn text(value: &Value, key: &str) -> String {
    value.get(key).and_then(Value::as_str).unwrap_or_default().to_owned()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn watched_namespaces_come_from_env() {
        let parse = |env: Value| {
            watched_namespaces(&json!({
                "deployment": {
                    "spec": {"template": {"spec": {"containers": [{"name": "x", "env": env}]}}},
                },
            }))
        };
        assert_eq!(
            parse(json!([
                {"name": "TZ", "value": "UTC"},
                {"name": "WATCH_NAMESPACE", "value": "orders, shop"},
            ])),
            ["orders", "shop"]
        );
        assert!(
            parse(json!([{"name": "WATCH_NAMESPACE", "value": "orders,"}])).is_empty(),
            "operators read an empty entry as all namespaces"
        );
        assert!(
            parse(json!([{"name": "WATCH_NAMESPACE", "value": ""}])).is_empty()
                && watched_namespaces(&json!({})).is_empty(),
            "all namespaces"
        );
    }

    #[test]
    fn failure_is_reported_only_while_unavailable() {
        let body = |state: &str| Body {
            spec: Value::Null,
            status: json!({
                "state": state,
                "conditions": [
                    {"type": "Checked", "status": "True"},
                    {"type": "ApplyRBAC", "status": "False", "message": "no"},
                ],
            }),
        };
        assert_eq!(
            (
                failure_message(&body("Unavailable")).as_str(),
                failure_message(&body("Available")).as_str()
            ),
            ("no", "")
        );
    }
}
