//! Plans, with their guards, steps and diffs.

use menagerie_model::{
    actions::{ActionKind, intent::Intent},
    plan::{self, DiffLine, Guard, GuardOutcome, PlanVerdict, PlannedStep, Write},
    self_service::policy::{self, CheckResult, PolicyFact, Timing},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Time, language::messages};

/// A preview of a change.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "namespace": "orders",
        "ensemble": "zk-orders",
        "action": "restart",
        "verdict": "allowed",
        "guards": [{"outcome": "passes", "fact": "All 3 voters serve.", "note": ""}],
        "steps": [{
            "says": "Member 1 · zk-orders-0",
            "quorum": "3 voters, 2 serving, 2 needed, 1 down; survives 0",
            "aboutS": 20
        }],
        "writes": [],
        "fingerprint": "3f1c9a",
        "plannedAt": "2026-11-25T14:02:17Z",
        "lastTime": null
    })
)]
pub struct Plan {
    pub cluster: String,
    pub namespace: String,
    pub ensemble: String,
    /// `create`, `scale`, `restart`, `configure`, `pod_template`, `security`, `upgrade`, `repair`,
    /// `replace`, `expand_volumes`, `adopt`, `undo_adoption`, `restore`, `recover`, `stop`, `start`
    /// or `delete`. A data operation has `delete_znode`, `clear_znode`, `copy_znode`, `move_znode`,
    /// `set_znode_acl`, `import_znodes` or `undo_znode_change`. The list is open: expect others.
    #[schema(value_type = String)]
    pub action: ActionKind,
    /// `allowed`, `warned` or `blocked`.
    #[schema(value_type = String)]
    pub verdict: PlanVerdict,
    pub guards: Vec<GuardResult>,
    /// The warnings that name a loss. If there is one, the change starts only with `fingerprint`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub losses: Vec<GuardResult>,
    pub steps: Vec<PlanStep>,
    pub writes: Vec<ObjectDiff>,
    /// The lines to commit, if Helm or GitOps must deploy the change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub values_to_deploy: Option<String>,
    /// For a restore to a time: that time as it was understood, in UTC.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, nullable = false, format = DateTime)]
    pub restores_to: Option<Time>,
    /// Send it back as `plan` to apply only this exact plan.
    pub fingerprint: String,
    #[schema(value_type = String, format = DateTime)]
    pub planned_at: Time,
    /// The last successful run of the same action on this ensemble.
    pub last_time: Option<LastRun>,
    /// Absent if no policy covers the ensemble. A refusal is also among the guards.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub policy: Option<PolicyDecision>,
}

/// The timings of an action's last successful run.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({"endedAt": "2026-07-01T09:12:44Z", "tookS": 48, "longestLeaderlessMs": 1240})
)]
#[schema(as = LastTime)]
pub struct LastRun {
    #[schema(value_type = String, format = DateTime)]
    pub ended_at: Time,
    /// The duration in seconds.
    pub took_s: u32,
    /// The longest time without a leader, if measured. No clients are served during that time.
    pub longest_leaderless_ms: Option<u64>,
}

impl From<plan::LastRun> for LastRun {
    fn from(last: plan::LastRun) -> Self {
        Self {
            ended_at: last.ended_at.into(),
            took_s: last.took_s,
            longest_leaderless_ms: last.longest_leaderless_ms,
        }
    }
}

impl From<plan::Plan> for Plan {
    fn from(plan: plan::Plan) -> Self {
        Self {
            action: plan.intent.action(),
            verdict: plan.verdict,
            values_to_deploy: plan.values_to_deploy(),
            restores_to: if let Intent::Restore { at, zxid: None, .. } = plan.intent {
                Some(at.into())
            } else {
                None
            },
            losses: plan.losses().cloned().map(Guard::warns).map(GuardResult::from).collect(),
            guards: plan.guards.into_iter().map(GuardResult::from).collect(),
            steps: plan.steps.into_iter().map(PlanStep::from).collect(),
            writes: plan.writes.into_iter().map(ObjectDiff::from).collect(),
            fingerprint: plan.fingerprint,
            planned_at: plan.planned_at.into(),
            last_time: plan.last.map(LastRun::from),
            policy: plan.policy.map(PolicyDecision::from),
            cluster: plan.ensemble.cluster,
            namespace: plan.ensemble.namespace,
            ensemble: plan.ensemble.name,
        }
    }
}

/// The result of a safety check.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"outcome": "passes", "fact": "All 3 voters serve.", "note": ""}))]
#[schema(as = GuardSaid)]
pub struct GuardResult {
    /// `blocks`, `warns` or `passes`.
    #[schema(value_type = String)]
    pub outcome: GuardOutcome,
    pub fact: String,
    /// Why the result matters; empty if it is self-explanatory.
    pub note: String,
}

impl From<Guard> for GuardResult {
    fn from(guard: Guard) -> Self {
        Self {
            outcome: guard.outcome,
            fact: (messages().plan.guard)(&guard.fact),
            note: (messages().plan.guard_note)(&guard.fact).unwrap_or_default(),
        }
    }
}

/// What the policies that cover an ensemble say about a change.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "needsApproval": true,
        "timing": "open",
        "opensAt": null,
        "checks": [{
            "scope": "alpha/orders",
            "contact": "#platform",
            "rule": "action",
            "result": "needs_approval",
            "fact": "The policy of alpha/orders requires approval for restarts.",
            "note": "Ask #platform about this rule."
        }]
    })
)]
pub struct PolicyDecision {
    pub needs_approval: bool,
    /// `open` if windows and freezes allow a start now, `waits` if they do at `opensAt`, or
    /// `no_opening` if not within a year.
    #[schema(value_type = String)]
    pub timing: PolicyTiming,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub opens_at: Option<Time>,
    /// Strictest first.
    pub checks: Vec<PolicyCheck>,
}

/// When windows and freezes allow a start.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PolicyTiming {
    Open,
    Waits,
    NoOpening,
}

impl From<policy::PolicyDecision> for PolicyDecision {
    fn from(decision: policy::PolicyDecision) -> Self {
        let (timing, opens_at) = match decision.timing() {
            Timing::Open => (PolicyTiming::Open, None),
            Timing::WaitsUntil(at) => (PolicyTiming::Waits, Some(at.into())),
            Timing::NoOpening => (PolicyTiming::NoOpening, None),
        };
        Self {
            needs_approval: decision.needs_approval(),
            timing,
            opens_at,
            checks: decision.checks.into_iter().map(PolicyCheck::from).collect(),
        }
    }
}

/// The result of one rule of one policy.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "scope": "alpha/orders",
        "contact": "#platform",
        "rule": "version",
        "result": "refuses",
        "fact": "The policy of alpha/orders forbids ZooKeeper 3.8.4.",
        "note": "Allowed: 3.9. Ask #platform about this rule."
    })
)]
pub struct PolicyCheck {
    /// The scope of the policy.
    pub scope: String,
    /// Whom to ask; may be empty.
    pub contact: String,
    /// `action`, `restarts_members`, `preset`, `custom_size`, `version`, `pod_entries`,
    /// `not_granted`, `ceiling`, `hides_usage`, `window` or `freeze`. It is `unreadable` or
    /// `unavailable` if the policy couldn't be loaded.
    #[schema(value_type = String)]
    pub rule: PolicyRule,
    /// `refuses`, `needs_approval`, `waits` or `passes`.
    #[schema(value_type = String)]
    pub result: CheckResult,
    pub fact: String,
    /// What is allowed instead, and whom to ask; empty if the check passes.
    pub note: String,
}

impl From<policy::PolicyCheck> for PolicyCheck {
    fn from(check: policy::PolicyCheck) -> Self {
        Self {
            scope: check.scope.to_string(),
            rule: PolicyRule::from(&check.fact),
            result: check.result,
            fact: (messages().policy.check)(&check),
            note: (messages().policy.check_note)(&check).unwrap_or_default(),
            contact: check.contact,
        }
    }
}

/// The rule of a policy that was checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PolicyRule {
    Action,
    RestartsMembers,
    Preset,
    CustomSize,
    Version,
    PodEntries,
    NotGranted,
    Ceiling,
    HidesUsage,
    Window,
    Freeze,
    Unreadable,
    Unavailable,
}

impl From<&PolicyFact> for PolicyRule {
    fn from(fact: &PolicyFact) -> Self {
        match fact {
            PolicyFact::Action { .. } => Self::Action,
            PolicyFact::RestartsMembers => Self::RestartsMembers,
            PolicyFact::Preset { .. } => Self::Preset,
            PolicyFact::CustomSize { .. } => Self::CustomSize,
            PolicyFact::Version { .. } => Self::Version,
            PolicyFact::PodEntries { .. } => Self::PodEntries,
            PolicyFact::NotGranted { .. } => Self::NotGranted,
            PolicyFact::Ceiling(_) => Self::Ceiling,
            PolicyFact::HidesUsage => Self::HidesUsage,
            PolicyFact::Window { .. } => Self::Window,
            PolicyFact::Freeze { .. } => Self::Freeze,
            PolicyFact::Unreadable => Self::Unreadable,
            PolicyFact::Unavailable => Self::Unavailable,
        }
    }
}

/// A planned step and the quorum while it runs.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "says": "Member 1 · zk-orders-0",
        "quorum": "3 voters, 2 serving, 2 needed, 1 down; survives 0",
        "aboutS": 20
    })
)]
#[schema(as = Planned)]
pub struct PlanStep {
    pub says: String,
    /// A description of the voters during the step. Empty in a data operation.
    pub quorum: String,
    /// The estimated duration in seconds. 0 in a data operation, which has no estimate.
    pub about_s: u16,
}

impl From<PlannedStep> for PlanStep {
    fn from(step: PlannedStep) -> Self {
        let quorum = match step.step {
            plan::Step::Data(_) => String::new(),
            _ => (messages().quorum_bar.describe)(&step.during),
        };
        Self { says: (messages().plan.step)(&step.step), quorum, about_s: step.estimate_s }
    }
}

/// The diff of an object that would be written. It never contains secrets.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "object": "StatefulSet orders/zk-orders",
        "step": 1,
        "diff": ["-  replicas: 3", "+  replicas: 5"]
    })
)]
#[schema(as = Written)]
pub struct ObjectDiff {
    /// The object's kind and name.
    pub object: String,
    /// The zero-based index of the step that writes the object.
    pub step: u16,
    /// Lines that start with `+`, `-` or a space.
    pub diff: Vec<String>,
}

impl From<Write> for ObjectDiff {
    fn from(write: Write) -> Self {
        Self { object: write.object, step: write.step, diff: format_diff(write.lines) }
    }
}

/// Starts each line with `+`, `-` or a space.
pub(crate) fn format_diff(lines: Vec<DiffLine>) -> Vec<String> {
    lines
        .into_iter()
        .map(|line| match line {
            DiffLine::Same(text) => format!(" {text}"),
            DiffLine::Added(text) => format!("+{text}"),
            DiffLine::Removed(text) => format!("-{text}"),
        })
        .collect()
}
