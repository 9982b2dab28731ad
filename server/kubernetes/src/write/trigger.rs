//! Triggers that make an ensemble's owner restart its members.
//!
//! A trigger is written once and identifies its operation, so an engine that takes over can tell
//! what has been done. It can be withdrawn if no operator reacts.
//!
//! # Invariants
//!
//! - Only an operation's own, unchanged trigger is withdrawn.

use std::collections::BTreeMap;

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::{
    Api,
    api::{DynamicObject, Patch},
};
use menagerie_model::{
    Timestamp, Uid,
    actions::restart::{RestartTrigger, is_shell_safe},
    ensemble::driver::DriverKind,
};
use serde_json::json;

use super::{WriteError, patch_params, post_params, with_timeout};
use crate::{
    Cluster,
    driver::{
        Withdrawal, opensaola::restart as opensaola, pravega::restart as pravega,
        stateful_set::patch as stateful_set,
    },
};

/// The operation that requested a restart, and the time of the request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestartRequest {
    pub id: String,
    pub at: Timestamp,
}

/// The state of a trigger's target, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveTrigger {
    pub uid: Uid,
    pub resource_version: String,
    /// Whether this operation has already written the trigger.
    pub is_written: bool,
    labels: BTreeMap<String, String>,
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
            let set = self.fetch_set(namespace, name).await?;
            return Ok(set.map(|set| {
                let is_written = stateful_set::is_restarted_at(&set, request.at);
                live_trigger(set.metadata, is_written)
            }));
        }
        let Some(current) =
            with_timeout(object, self.owners_api(namespace, driver(trigger)).get_opt(name)).await?
        else {
            return Ok(None);
        };
        let is_written = match trigger {
            RestartTrigger::Action { middleware, .. } => {
                let action = opensaola::action_name(middleware, &request.id);
                with_timeout(
                    format!("MiddlewareAction {action}"),
                    self.actions_api(namespace).get_metadata_opt(&action),
                )
                .await?
                .is_some()
            }
            RestartTrigger::Parameter { .. } => opensaola::has_parameter_of(&current, &request.id),
            _ => pravega::is_flagged_by(&current, &request.id),
        };
        Ok(Some(live_trigger(current.metadata, is_written)))
    }

    /// Writes the trigger if the resource version still matches. An action is a new object, so it
    /// has no precondition.
    pub async fn set_trigger(
        &self,
        namespace: &str,
        trigger: &RestartTrigger,
        request: &RestartRequest,
        live: &LiveTrigger,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let params = patch_params(dry_run);
        let mut patch = match trigger {
            RestartTrigger::Action { middleware, .. } => {
                return self
                    .create_restart_action(namespace, middleware, request, live, dry_run)
                    .await;
            }
            RestartTrigger::Parameter { .. } => opensaola::parameter_patch(Some(&request.id)),
            RestartTrigger::Flag { .. } => pravega::flag_patch(&request.id),
            RestartTrigger::Template { .. } => stateful_set::restart_patch(request.at),
        };
        patch["metadata"]["resourceVersion"] = json!(live.resource_version);
        let object = trigger.object();
        let name = target_name(trigger);
        let patch = Patch::Merge(&patch);
        if let RestartTrigger::Template { .. } = trigger {
            let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
            return with_timeout(object, sets.patch_metadata(name, &params, &patch))
                .await
                .map(|_| ());
        }
        with_timeout(
            object,
            self.owners_api(namespace, driver(trigger)).patch_metadata(name, &params, &patch),
        )
        .await
        .map(|_| ())
    }

    /// Fetches OpenSaola's message if this operation's action has failed.
    pub async fn restart_action_error(
        &self,
        namespace: &str,
        trigger: &RestartTrigger,
        request: &RestartRequest,
    ) -> Result<Option<String>, WriteError> {
        let RestartTrigger::Action { middleware, .. } = trigger else { return Ok(None) };
        let name = opensaola::action_name(middleware, &request.id);
        let action = with_timeout(
            format!("MiddlewareAction {name}"),
            self.actions_api(namespace).get_opt(&name),
        )
        .await?;
        Ok(action.and_then(|action| opensaola::action_error(&action.data["status"])))
    }

    /// Removes a trigger that had no effect, and returns the removed fields. Returns none if it is
    /// already gone.
    pub async fn withdraw_trigger(
        &self,
        namespace: &str,
        trigger: &RestartTrigger,
        request: &RestartRequest,
    ) -> Result<Vec<String>, WriteError> {
        let (object, name) = match trigger {
            // The StatefulSet controller acts on this as soon as it can, so the trigger never
            // lingers.
            RestartTrigger::Template { .. } => return Ok(Vec::new()),
            RestartTrigger::Action { cluster, .. } => {
                (format!("ZookeeperCluster {cluster}"), cluster.as_str())
            }
            other => (other.object(), target_name(other)),
        };
        let marks_cluster = !matches!(trigger, RestartTrigger::Parameter { .. });
        let api = self.owners_api(
            namespace,
            if marks_cluster { DriverKind::Pravega } else { DriverKind::OpenSaola },
        );
        let Some(owner) = with_timeout(object.clone(), api.get_opt(name)).await? else {
            return Ok(Vec::new());
        };
        let withdrawal = match trigger {
            RestartTrigger::Action { .. } => opensaola::withdraw_action(&owner),
            RestartTrigger::Parameter { .. } => opensaola::withdraw_parameter(&owner, &request.id),
            _ => pravega::withdraw_flag(&owner, &request.id),
        };
        let Some(Withdrawal { mut patch, fields }) = withdrawal else { return Ok(Vec::new()) };
        patch["metadata"]["resourceVersion"] = json!(owner.metadata.resource_version);
        let params = patch_params(false);
        with_timeout(object.clone(), api.patch_metadata(name, &params, &Patch::Merge(&patch)))
            .await?;
        Ok(fields.iter().map(|field| format!("{field} of {object}")).collect())
    }

    async fn create_restart_action(
        &self,
        namespace: &str,
        middleware: &str,
        request: &RestartRequest,
        live: &LiveTrigger,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let name = opensaola::action_name(middleware, &request.id);
        let object = format!("MiddlewareAction {name}");
        // OpenSaola passes the name to a shell.
        if !is_shell_safe(middleware) {
            let message = format!("“{middleware}” is not a safe name to pass to OpenSaola");
            return Err(WriteError::Refused { object, message });
        }
        let action = opensaola::action(middleware, &live.labels, &request.id).within(namespace);
        let params = post_params(dry_run);
        match with_timeout(object, self.actions_api(namespace).create(&params, &action)).await {
            // Only this operation creates an action with this name.
            Ok(_) | Err(WriteError::Conflict { .. }) => Ok(()),
            Err(error) => Err(error),
        }
    }

    fn actions_api(&self, namespace: &str) -> Api<DynamicObject> {
        Api::namespaced_with(self.client.clone(), namespace, &opensaola::action_resource())
    }
}

fn live_trigger(meta: kube::core::ObjectMeta, is_written: bool) -> LiveTrigger {
    LiveTrigger {
        uid: meta.uid.unwrap_or_default().into(),
        resource_version: meta.resource_version.unwrap_or_default(),
        is_written,
        labels: meta.labels.unwrap_or_default(),
    }
}

fn target_name(trigger: &RestartTrigger) -> &str {
    match trigger {
        RestartTrigger::Flag { cluster } => cluster,
        RestartTrigger::Action { middleware, .. } | RestartTrigger::Parameter { middleware } => {
            middleware
        }
        RestartTrigger::Template { stateful_set } => stateful_set,
    }
}

const fn driver(trigger: &RestartTrigger) -> DriverKind {
    match trigger {
        RestartTrigger::Action { .. } | RestartTrigger::Parameter { .. } => DriverKind::OpenSaola,
        RestartTrigger::Flag { .. } | RestartTrigger::Template { .. } => DriverKind::Pravega,
    }
}
