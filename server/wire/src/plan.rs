//! Plans, with their guards, steps and diffs.

use menagerie_i18n::ENGLISH;
use menagerie_model::{
    plan,
    plan::{DiffLine, Guard, PlannedStep, Write},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::member::variant_name;

/// A preview of a change.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"cluster": "alpha", "namespace": "orders", "ensemble": "zk-orders", "action": "restart", "verdict": "allowed",
    "guards": [{"outcome": "passes", "fact": "All 3 voters serve.", "note": ""}],
    "steps": [{"says": "Member 1 · zk-orders-0", "quorum": "3 voters, 2 serving, 2 needed, 1 down; survives 0", "aboutS": 20}],
    "writes": [], "fingerprint": "3f1c9a", "plannedAt": "2026-11-25T14:02:17Z", "lastTime": null}))]
pub struct Plan {
    pub cluster: String,
    pub namespace: String,
    pub ensemble: String,
    /// `create`, `scale`, `restart`, `configure`, `pod_template`, `upgrade`, `repair`, `replace`, `stop`, `start` or `delete`.
    pub action: String,
    /// `allowed`, `warned` or `blocked`.
    pub verdict: String,
    pub guards: Vec<GuardResult>,
    pub steps: Vec<PlanStep>,
    pub writes: Vec<ObjectDiff>,
    /// Send it back as `plan` to apply only this exact plan.
    pub fingerprint: String,
    #[schema(format = DateTime)]
    pub planned_at: String,
    /// The last successful run of the same action on this ensemble.
    pub last_time: Option<LastRun>,
}

/// The timings of an action's last successful run.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"endedAt": "2026-07-01T09:12:44Z", "tookS": 48, "longestLeaderlessMs": 1240}))]
#[schema(as = LastTime)]
pub struct LastRun {
    #[schema(format = DateTime)]
    pub ended_at: String,
    /// The duration in seconds.
    pub took_s: u32,
    /// The longest time without a leader, if measured. No clients are served during that time.
    pub longest_leaderless_ms: Option<u64>,
}

impl From<plan::LastRun> for LastRun {
    fn from(last: plan::LastRun) -> Self {
        Self { ended_at: last.ended_at.rfc3339(), took_s: last.took_s, longest_leaderless_ms: last.longest_leaderless_ms }
    }
}

impl From<plan::Plan> for Plan {
    fn from(plan: plan::Plan) -> Self {
        Self {
            action: plan.intent.action().key().into(),
            verdict: variant_name(&plan.verdict),
            guards: plan.guards.into_iter().map(GuardResult::from).collect(),
            steps: plan.steps.into_iter().map(PlanStep::from).collect(),
            writes: plan.writes.into_iter().map(ObjectDiff::from).collect(),
            fingerprint: plan.fingerprint,
            planned_at: plan.planned_at.rfc3339(),
            last_time: plan.last.map(LastRun::from),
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
    pub outcome: String,
    pub fact: String,
    /// Why the result matters; empty if it is self-explanatory.
    pub note: String,
}

impl From<Guard> for GuardResult {
    fn from(guard: Guard) -> Self {
        Self {
            outcome: variant_name(&guard.outcome),
            fact: (ENGLISH.plan.guard)(&guard.fact),
            note: (ENGLISH.plan.guard_note)(&guard.fact),
        }
    }
}

/// A planned step and the quorum while it runs.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"says": "Member 1 · zk-orders-0", "quorum": "3 voters, 2 serving, 2 needed, 1 down; survives 0", "aboutS": 20}))]
#[schema(as = Planned)]
pub struct PlanStep {
    pub says: String,
    /// A description of the voters during the step.
    pub quorum: String,
    /// The estimated duration in seconds.
    pub about_s: u16,
}

impl From<PlannedStep> for PlanStep {
    fn from(step: PlannedStep) -> Self {
        let quorum = (ENGLISH.quorum_bar.describe)(&step.during);
        Self { says: (ENGLISH.plan.step)(&step.step), quorum, about_s: step.estimate_s }
    }
}

/// The diff of an object that would be written. It never contains secrets.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"object": "StatefulSet orders/zk-orders", "step": 1, "diff": ["-  replicas: 3", "+  replicas: 5"]}))]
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
        let line = |line| match line {
            DiffLine::Same(text) => format!(" {text}"),
            DiffLine::Added(text) => format!("+{text}"),
            DiffLine::Removed(text) => format!("-{text}"),
        };
        Self { object: write.object, step: write.step, diff: write.lines.into_iter().map(line).collect() }
    }
}
