//! Bulk changes: their input, their plan and their progress.

use std::collections::BTreeMap;

use menagerie_model::{
    EnsembleName,
    actions::ActionKind,
    requests::bulk::{self as model, ItemPlan, ItemState},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Plan, RequestCause, SettingValue, actions::plan::PolicyDecision};

/// A request to restart, upgrade or configure many ensembles.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "ensembles": ["alpha/orders/zk-orders", "alpha/search/zk-search"],
        "action": "upgrade",
        "version": "3.9.4",
        "concurrency": 2,
        "reason": "CHG-1050: security patch",
        "plan": "3f1c9a"
    })
)]
pub struct NewBulkChange {
    /// 1 to 100 ensembles as `cluster/namespace/name`, in the order in which they start.
    pub ensembles: Vec<String>,
    /// `restart`, `upgrade` or `configure`.
    pub action: String,
    /// Only for `upgrade`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    /// Only for `configure`: new values by `zoo.cfg` key. `null` restores the default.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, Option<String>>)]
    pub settings: BTreeMap<String, SettingValue>,
    /// The ensemble that must succeed before the others start. Defaults to the first that needs the
    /// change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub canary: Option<String>,
    /// How many ensembles change at once after the canary, 1 to 10. Defaults to 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub concurrency: Option<u16>,
    #[serde(default)]
    #[schema(example = "CHG-1050: security patch", nullable = false)]
    pub reason: String,
    /// The fingerprint from a dry run, to apply only that exact plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plan: Option<String>,
}

/// A preview of a bulk change.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "action": "upgrade",
        "concurrency": 2,
        "isBlocked": true,
        "aboutS": 0,
        "policy": null,
        "fingerprint": "3f1c9a",
        "items": [{
            "ensemble": "alpha/orders/zk-orders",
            "isUnchanged": true,
            "blocker": null,
            "plan": null
        }]
    })
)]
pub struct BulkPlan {
    #[schema(value_type = String)]
    pub action: ActionKind,
    pub concurrency: u16,
    /// Whether an ensemble is blocked, or none would change.
    pub is_blocked: bool,
    /// The estimated duration in seconds, if no ensemble has to wait.
    pub about_s: u32,
    /// The checks of all ensembles that don't pass, with the canary's timing.
    pub policy: Option<PolicyDecision>,
    /// Send it back as `plan` to apply only this exact plan.
    pub fingerprint: String,
    pub items: Vec<BulkPlanItem>,
}

impl From<model::BulkPlan> for BulkPlan {
    fn from(plan: model::BulkPlan) -> Self {
        Self {
            action: plan.action,
            concurrency: plan.concurrency,
            is_blocked: plan.blocker().is_some(),
            about_s: plan.estimate_s(),
            policy: plan.policy().map(Into::into),
            fingerprint: plan.fingerprint,
            items: plan.items.into_iter().map(Into::into).collect(),
        }
    }
}

/// What a bulk change would do to one ensemble.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "ensemble": "alpha/orders/zk-orders",
        "isUnchanged": true,
        "blocker": null,
        "plan": null
    })
)]
pub struct BulkPlanItem {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// Whether it has the version or the settings already, and is left out.
    pub is_unchanged: bool,
    pub blocker: Option<RequestCause>,
    pub plan: Option<Plan>,
}

impl From<(EnsembleName, ItemPlan)> for BulkPlanItem {
    fn from((name, item): (EnsembleName, ItemPlan)) -> Self {
        Self {
            ensemble: name.to_string(),
            is_unchanged: item == ItemPlan::Unchanged,
            blocker: item.blocker().map(Into::into),
            plan: if let ItemPlan::Planned(plan) = item { Some((*plan).into()) } else { None },
        }
    }
}

/// The progress of a bulk change.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "concurrency": 2,
        "pausedBy": null,
        "items": [{
            "ensemble": "alpha/orders/zk-orders",
            "state": "waiting",
            "cause": null,
            "operation": null
        }]
    })
)]
pub struct BulkChange {
    pub concurrency: u16,
    /// Who paused it, while it is paused.
    pub paused_by: Option<String>,
    /// The canary first.
    pub items: Vec<BulkItem>,
}

impl From<model::BulkChange> for BulkChange {
    fn from(bulk: model::BulkChange) -> Self {
        Self {
            concurrency: bulk.concurrency,
            paused_by: bulk.paused.map(|pause| pause.by),
            items: bulk.items.into_iter().map(Into::into).collect(),
        }
    }
}

/// One ensemble of a bulk change.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"ensemble": "alpha/orders/zk-orders", "state": "running", "cause": null,
    "operation": "0199c0de-0000-7000-8000-000000000001"}))]
pub struct BulkItem {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// `waiting`, `running`, `paused`, `succeeded`, `unchanged`, `failed`, `outdated` or
    /// `cancelled`.
    #[schema(value_type = String)]
    pub state: ItemState,
    /// Why it still waits, or why it is outdated.
    pub cause: Option<RequestCause>,
    /// The ID of its operation, once that has started.
    pub operation: Option<String>,
}

impl From<model::BulkItem> for BulkItem {
    fn from(item: model::BulkItem) -> Self {
        Self {
            ensemble: item.ensemble.to_string(),
            state: item.state,
            cause: item.cause.map(Into::into),
            operation: item.operation.map(|id| id.0),
        }
    }
}
