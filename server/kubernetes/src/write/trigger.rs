//! Triggers that make an ensemble's owner restart its members.
//!
//! A trigger is written once and identifies its operation, so an engine that takes over can tell what has been done. It can be withdrawn if
//! no operator reacts.
//!
//! # Invariants
//!
//! - Only an operation's own, unchanged trigger is withdrawn.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::{
    Api,
    api::{ApiResource, DynamicObject, Patch, PatchParams, PostParams},
};
use menagerie_model::{
    Timestamp,
    actions::restart::{RestartTrigger, is_shell_safe},
    ensemble::driver::DriverKind,
};
use serde_json::{Value, json};

use super::{WriteError, with_timeout};
use crate::{
    Cluster,
    custom::{Custom, MiddlewareAction},
    mark,
};

/// The annotation that `kubectl rollout restart` writes.
const RESTARTED_AT: &str = "kubectl.kubernetes.io/restartedAt";
/// Annotations that OpenSaola's action leaves on the `ZookeeperCluster`.
const LOCK: &str = "middleware.maintenance.lock";
const STEP: &str = "middleware.maintenance.step";
const GRACEFUL: &str = "graceful-restart";
/// The baseline of the package's restart action.
const BASELINE: &str = "zookeeper-restart";

/// The operation that requested a restart, and the time of the request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestartRequest {
    pub id: String,
    pub at: Timestamp,
}

/// The state of a trigger's target, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveTrigger {
    pub uid: String,
    pub resource_version: String,
    /// Whether this operation has already written the trigger.
    pub is_written: bool,
    /// Labels that an action needs. Without them it does nothing but still reports success.
    labels: Value,
}

impl Cluster {
    /// Fetches the trigger's state. Returns `None` if the object doesn't exist.
    pub async fn fetch_trigger(
        &self,
        namespace: &str,
        trigger: &RestartTrigger,
        request: &RestartRequest,
    ) -> Result<Option<LiveTrigger>, WriteError> {
        let object = trigger.object();
        let name = target_name(trigger);
        if let RestartTrigger::Template { .. } = trigger {
            let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
            let set = with_timeout(object, sets.get_opt(name)).await?;
            return Ok(set.map(|set| {
                let template = set.spec.as_ref().and_then(|spec| spec.template.metadata.as_ref()?.annotations.as_ref());
                let is_written = template.and_then(|current| current.get(RESTARTED_AT)).is_some_and(|at| *at == request.at.rfc3339());
                live_trigger(set.metadata, is_written)
            }));
        }
        let Some(current) = with_timeout(object, self.owners_api(namespace, driver(trigger)).get_opt(name)).await? else { return Ok(None) };
        let is_written = match trigger {
            RestartTrigger::Action { middleware, .. } => {
                let action = action_name(middleware, request);
                with_timeout(format!("MiddlewareAction {action}"), self.actions_api(namespace).get_metadata_opt(&action)).await?.is_some()
            }
            RestartTrigger::Parameter { .. } => restart_parameter(&current.data) == Some(&request.id),
            _ => current.metadata.annotations.as_ref().and_then(|annotations| annotations.get(mark::RESTART)) == Some(&request.id),
        };
        Ok(Some(live_trigger(current.metadata, is_written)))
    }

    /// Writes the trigger if the resource version still matches. An action is a new object, so it has no precondition.
    pub async fn set_trigger(
        &self,
        namespace: &str,
        trigger: &RestartTrigger,
        request: &RestartRequest,
        live: &LiveTrigger,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let params = PatchParams { dry_run, field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        if let RestartTrigger::Action { middleware, .. } = trigger {
            return self.create_restart_action(namespace, middleware, request, live, dry_run).await;
        }
        let mut patch = trigger_patch(trigger, request);
        patch["metadata"]["resourceVersion"] = json!(live.resource_version);
        let object = trigger.object();
        let name = target_name(trigger);
        let patch = Patch::Merge(&patch);
        if let RestartTrigger::Template { .. } = trigger {
            let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
            return with_timeout(object, sets.patch_metadata(name, &params, &patch)).await.map(|_| ());
        }
        with_timeout(object, self.owners_api(namespace, driver(trigger)).patch_metadata(name, &params, &patch)).await.map(|_| ())
    }

    /// Fetches OpenSaola's message if this operation's action has failed.
    pub async fn restart_action_error(
        &self,
        namespace: &str,
        trigger: &RestartTrigger,
        request: &RestartRequest,
    ) -> Result<Option<String>, WriteError> {
        let RestartTrigger::Action { middleware, .. } = trigger else { return Ok(None) };
        let name = action_name(middleware, request);
        let action = with_timeout(format!("MiddlewareAction {name}"), self.actions_api(namespace).get_opt(&name)).await?;
        Ok(action.and_then(|action| action_error(&action.data["status"])))
    }

    /// Removes a trigger that had no effect, and returns the removed fields. Returns none if it is already gone.
    pub async fn withdraw_trigger(
        &self,
        namespace: &str,
        trigger: &RestartTrigger,
        request: &RestartRequest,
    ) -> Result<Vec<String>, WriteError> {
        let (object, name) = match trigger {
            // The StatefulSet controller acts on this as soon as it can, so the trigger never lingers.
            RestartTrigger::Template { .. } => return Ok(Vec::new()),
            RestartTrigger::Action { cluster, .. } => (format!("ZookeeperCluster {cluster}"), cluster.as_str()),
            other => (other.object(), target_name(other)),
        };
        let marks_cluster = !matches!(trigger, RestartTrigger::Parameter { .. });
        let api = self.owners_api(namespace, if marks_cluster { DriverKind::Pravega } else { DriverKind::OpenSaola });
        let Some(owner) = with_timeout(object.clone(), api.get_opt(name)).await? else { return Ok(Vec::new()) };
        let Some((mut patch, removed)) = withdrawal_patch(trigger, request, &owner) else { return Ok(Vec::new()) };
        patch["metadata"]["resourceVersion"] = json!(owner.metadata.resource_version);
        let params = PatchParams { field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        with_timeout(object.clone(), api.patch_metadata(name, &params, &Patch::Merge(&patch))).await?;
        Ok(removed.iter().map(|field| format!("{field} of {object}")).collect())
    }

    async fn create_restart_action(
        &self,
        namespace: &str,
        middleware: &str,
        request: &RestartRequest,
        live: &LiveTrigger,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let name = action_name(middleware, request);
        let object = format!("MiddlewareAction {name}");
        // OpenSaola passes the name to a shell.
        if !is_shell_safe(middleware) {
            let message = format!("“{middleware}” is not a safe name to pass to OpenSaola");
            return Err(WriteError::Refused { object, message });
        }
        let resource = ApiResource::erase::<Custom<MiddlewareAction>>(&());
        let action: DynamicObject = serde_json::from_value(json!({
            "apiVersion": resource.api_version,
            "kind": resource.kind,
            "metadata": {"name": name, "namespace": namespace, "labels": live.labels},
            "spec": {"baseline": BASELINE, "middlewareName": middleware},
        }))
        .map_err(|error| WriteError::Refused { object: object.clone(), message: error.to_string() })?;
        let params = PostParams { dry_run, field_manager: Some(mark::MANAGER.into()) };
        match with_timeout(object, self.actions_api(namespace).create(&params, &action)).await {
            // Only this operation creates an action with this name.
            Ok(_) | Err(WriteError::Conflict { .. }) => Ok(()),
            Err(error) => Err(error),
        }
    }

    fn actions_api(&self, namespace: &str) -> Api<DynamicObject> {
        Api::namespaced_with(self.client.clone(), namespace, &ApiResource::erase::<Custom<MiddlewareAction>>(&()))
    }
}

fn live_trigger(meta: kube::core::ObjectMeta, is_written: bool) -> LiveTrigger {
    let platform_label = |(key, value): (String, String)| key.starts_with("middleware.cn/").then_some((key, Value::String(value)));
    LiveTrigger {
        uid: meta.uid.unwrap_or_default(),
        resource_version: meta.resource_version.unwrap_or_default(),
        is_written,
        labels: Value::Object(meta.labels.unwrap_or_default().into_iter().filter_map(platform_label).collect()),
    }
}

fn target_name(trigger: &RestartTrigger) -> &str {
    match trigger {
        RestartTrigger::Flag { cluster } => cluster,
        RestartTrigger::Action { middleware, .. } | RestartTrigger::Parameter { middleware } => middleware,
        RestartTrigger::Template { stateful_set } => stateful_set,
    }
}

const fn driver(trigger: &RestartTrigger) -> DriverKind {
    match trigger {
        RestartTrigger::Action { .. } | RestartTrigger::Parameter { .. } => DriverKind::OpenSaola,
        RestartTrigger::Flag { .. } | RestartTrigger::Template { .. } => DriverKind::Pravega,
    }
}

fn action_name(middleware: &str, request: &RestartRequest) -> String {
    format!("{middleware}-restart-{}", request.id)
}

fn restart_parameter(object: &Value) -> Option<&String> {
    match object["spec"]["parameters"]["pod"]["annotations"].get(mark::RESTART) {
        Some(Value::String(id)) => Some(id),
        _ => None,
    }
}

/// Builds the patch that sets a trigger.
///
/// The flag and the annotation are written together. The operator clears the flag immediately, so the annotation tells an engine not to
/// write it again.
fn trigger_patch(trigger: &RestartTrigger, request: &RestartRequest) -> Value {
    match trigger {
        RestartTrigger::Parameter { .. } => json!({"spec": {"parameters": {"pod": {"annotations": {mark::RESTART: request.id}}}}}),
        RestartTrigger::Template { .. } => {
            json!({"spec": {"template": {"metadata": {"annotations": {RESTARTED_AT: request.at.rfc3339()}}}}})
        }
        _ => json!({"metadata": {"annotations": {mark::RESTART: request.id}}, "spec": {"triggerRollingRestart": true}}),
    }
}

/// Builds the patch that removes a pending trigger, with the names of the removed fields.
fn withdrawal_patch(trigger: &RestartTrigger, request: &RestartRequest, owner: &DynamicObject) -> Option<(Value, Vec<&'static str>)> {
    let annotation = |key: &str| owner.metadata.annotations.as_ref().and_then(|annotations| annotations.get(key));
    match trigger {
        RestartTrigger::Flag { .. } => {
            let is_pending = owner.data["spec"]["triggerRollingRestart"] == true && annotation(mark::RESTART) == Some(&request.id);
            let patch = json!({"metadata": {"annotations": {mark::RESTART: null}}, "spec": {"triggerRollingRestart": null}});
            is_pending.then_some((patch, vec!["spec.triggerRollingRestart"]))
        }
        RestartTrigger::Action { .. } => {
            let is_pending = annotation(LOCK).is_some_and(|lock| lock == GRACEFUL);
            let keys: Vec<&'static str> = [LOCK, STEP].into_iter().filter(|key| annotation(key).is_some()).collect();
            let removals: serde_json::Map<String, Value> = keys.iter().map(|key| ((*key).to_owned(), Value::Null)).collect();
            is_pending.then(|| (json!({"metadata": {"annotations": removals}}), keys))
        }
        RestartTrigger::Parameter { .. } => {
            let patch = json!({"spec": {"parameters": {"pod": {"annotations": {mark::RESTART: null}}}}});
            (restart_parameter(&owner.data) == Some(&request.id)).then_some((patch, vec!["spec.parameters.pod.annotations"]))
        }
        RestartTrigger::Template { .. } => None,
    }
}

/// Returns the message of the failed restart step. The action's own state is `Available` even if nothing was done.
fn action_error(status: &Value) -> Option<String> {
    let mut conditions = status["conditions"].as_array().into_iter().flatten();
    let failed = conditions.find(|condition| condition["type"] == "STEP-restart" && condition["status"] == "False")?;
    Some(failed["message"].as_str().unwrap_or_default().to_owned())
}

#[cfg(test)]
mod tests;
