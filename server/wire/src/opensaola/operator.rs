//! Changes to MiddlewareOperators.

use menagerie_model::{
    error::AppError,
    opensaola::operator::{self, OperatorAction},
};
use menagerie_view::opensaola::operator::check::OperatorForm;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{ChangeState, Problem, language::messages};

/// A request to create a MiddlewareOperator.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({
        "namespace": "middleware-operator",
        "name": "zk-operator",
        "topology": "highly-available",
        "repository": "registry.example:443",
        "project": "middleware",
        "watch": "orders",
        "reason": "CHG-1060: the operator of orders",
        "plan": null
    })
)]
pub struct NewOperator {
    /// An existing namespace.
    pub namespace: String,
    /// The name. It must be unique in the cluster, because the operator's cluster-wide permissions
    /// are bound under it.
    pub name: String,
    /// `standard` (one operator pod) or `highly-available` (three). It does not affect the size of
    /// ensembles.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = "standard")]
    pub topology: Option<String>,
    /// The registry of the operator's image, optionally with a port.
    pub repository: String,
    /// The project in the registry. Defaults to `middleware`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub project: Option<String>,
    /// The namespaces to watch, separated by commas. Defaults to all namespaces.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub watch: Option<String>,
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[schema(nullable = false)]
    pub reason: String,
    /// The `plan` value from a dry run. If set, the request fails if the plan has changed.
    pub plan: Option<String>,
}

impl NewOperator {
    /// Splits the request into the form, the reason and the plan's fingerprint.
    pub fn into_parts(self, cluster: &str) -> (OperatorForm, String, Option<String>) {
        let default = OperatorForm::default();
        let form = OperatorForm {
            cluster: cluster.to_owned(),
            namespace: self.namespace,
            name: self.name,
            topology: self.topology.unwrap_or(default.topology),
            repository: self.repository,
            project: self.project.unwrap_or(default.project),
            watch: self.watch.unwrap_or_default(),
            review: false,
        };
        (form, self.reason, self.plan)
    }
}

/// A planned or applied change to a MiddlewareOperator.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "namespace": "middleware-operator",
        "name": "zk-operator",
        "deed": "upgrade",
        "state": "planned",
        "baseline": "zookeeper-operator-standard",
        "from": "zookeeper-1.3.1-1.0.0",
        "to": "zookeeper-1.3.1-1.0.1",
        "writes": [
            "MiddlewareOperator middleware-operator/zk-operator: annotation \
             middleware.cn/update=1.3.1-1.0.1"
        ],
        "own": [{"path": "spec.replicas", "value": "2"}],
        "warnings": [],
        "blockedBy": null,
        "plan": "84213"
    })
)]
pub struct OperatorChange {
    pub cluster: String,
    pub namespace: String,
    pub name: String,
    /// `create`, `upgrade`, `restore` or `remove`.
    #[schema(value_type = String)]
    pub deed: OperatorAction,
    /// `planned` (nothing was written), `done` (applied by OpenSaola) or `waiting` (written, but
    /// OpenSaola has not responded yet).
    #[schema(value_type = String)]
    pub state: ChangeState,
    pub baseline: Option<String>,
    /// The current package.
    pub from: Option<String>,
    /// The target package.
    pub to: Option<String>,
    /// Descriptions of the planned writes, in order.
    pub writes: Vec<String>,
    /// The fields that override the baseline. An upgrade drops them, so Menagerie reapplies them.
    pub own: Vec<FieldOverride>,
    /// Human-readable warnings about operators that already watch the same namespaces.
    pub warnings: Vec<String>,
    /// A human-readable reason why the change is blocked.
    pub blocked_by: Option<String>,
    /// The plan's fingerprint. Send it back as `plan` to apply only this exact plan.
    pub plan: Option<String>,
}

/// A field in which an operator overrides its baseline.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"path": "spec.replicas", "value": "2"}))]
#[schema(as = OwnField)]
pub struct FieldOverride {
    pub path: String,
    /// The value. Environment variables other than `WATCH_NAMESPACE` are redacted.
    pub value: String,
}

impl OperatorChange {
    /// Describes a change that has been written.
    pub fn new(
        cluster: &str,
        namespace: &str,
        name: &str,
        action: OperatorAction,
        is_done: bool,
    ) -> Self {
        Self {
            cluster: cluster.to_owned(),
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            deed: action,
            state: if is_done { ChangeState::Done } else { ChangeState::Waiting },
            baseline: None,
            from: None,
            to: None,
            writes: Vec::new(),
            own: Vec::new(),
            warnings: Vec::new(),
            blocked_by: None,
            plan: None,
        }
    }
}

impl From<operator::OperatorPlan> for OperatorChange {
    fn from(plan: operator::OperatorPlan) -> Self {
        Self {
            state: ChangeState::Planned,
            baseline: non_empty(plan.baseline),
            from: non_empty(plan.from),
            to: non_empty(plan.to),
            writes: plan.writes.iter().map(messages().operator.write).collect(),
            own: plan
                .overrides
                .into_iter()
                .map(|field| FieldOverride { path: field.path, value: field.value })
                .collect(),
            warnings: plan
                .overlaps
                .iter()
                .map(|other| {
                    format!(
                        "{} {}",
                        (messages().operator.overlap)(other),
                        (messages().operator.overlap_advice)(other)
                    )
                })
                .collect(),
            blocked_by: plan
                .blocker
                .map(|blocker| Problem::new(&AppError::OperatorBlocked { blocker }).detail),
            plan: Some(plan.observed_version),
            ..Self::new(&plan.cluster, &plan.namespace, &plan.name, plan.action, false)
        }
    }
}

fn non_empty(text: String) -> Option<String> {
    if text.is_empty() { None } else { Some(text) }
}
