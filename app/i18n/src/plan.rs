//! Messages of the plan pages: guards, steps, writes and the confirmation form.

use menagerie_model::{
    EnsembleName, QuorumBar,
    action::ActionKind,
    kubernetes::node::{NodeFit, Unschedulable},
    plan::{
        Guard, GuardFact, GuardOutcome, Intent, Plan, RestartBy, Step,
        data_loss::{DataAtRisk, Termination, VolatileStorage},
    },
};

pub struct PlanMessages {
    /// The text before and after the ensemble's name in `Scale orders/zk-orders from 3 to 5 voters`. It is split so that the namespace can
    /// be dimmed.
    pub title: fn(&Plan) -> (String, String),
    pub action_title: fn(ActionKind) -> &'static str,
    pub verdict: fn(&Plan) -> String,
    /// The impact on clients, the expected duration, and whether the operation can be paused.
    pub detail: fn(&Plan) -> String,
    pub planned: &'static str,
    pub refresh: &'static str,
    pub now: &'static str,
    pub after: &'static str,
    pub during: &'static str,
    pub steps: &'static str,
    pub steps_note: &'static str,
    pub step: fn(&Step) -> String,
    /// Explains what a step does and waits for.
    pub step_note: fn(&Step) -> String,
    pub writes: &'static str,
    pub writes_note: &'static str,
    pub writes_count: fn(u64) -> String,
    pub in_step: fn(&str, u16, u16) -> String,
    pub lines: fn(u64) -> String,
    pub secrets: &'static str,
    pub guards: &'static str,
    pub guards_note: fn(&[Guard]) -> String,
    pub guard: fn(&GuardFact) -> String,
    /// Explains why a guard matters. Empty if that is obvious.
    pub guard_note: fn(&GuardFact) -> String,
    pub confirm: &'static str,
    pub reason: &'static str,
    pub reason_hint: &'static str,
    /// The button that runs the plan.
    pub submit: fn(&Intent) -> String,
    pub cancel: &'static str,
    /// The heading of the equivalent shell command.
    pub command: &'static str,
    pub command_note: &'static str,
    /// The placeholder in the command until the user has entered a reason.
    pub command_reason: &'static str,
    /// The link that leaves a plan without running it.
    pub leave: fn(&Intent) -> &'static str,
    pub blocked: fn(ActionKind, &EnsembleName) -> String,
    pub blocked_note: &'static str,
    /// Replaces `blocked_note` when the plan has no steps to preview.
    pub blocked_empty: &'static str,
    pub changed: &'static str,
    /// Takes the ensemble's current verdict, if known.
    pub changed_note: fn(Option<&str>) -> String,
    pub back: fn(&Intent) -> &'static str,
    pub running: &'static str,
    pub choose_size: &'static str,
    pub choose_size_note: &'static str,
    pub voters: fn(u16) -> String,
    pub size_note: fn(u16, u16) -> &'static str,
    pub review: &'static str,
    pub survives: fn(&QuorumBar) -> String,
}

/// The explanation of a guard about data that an action could destroy.
pub(crate) enum DataNote {
    ReplicatedInPods,
    ReplicatedOnNodes,
    ReplicatedOnDeletedVolumes,
    ReplicatedUnknownRolling,
    CheckMounts,
    ShrinkLosesLastCopy,
    RestartForNewVolumes,
    DeleteLosesLastVolume,
    OnlyCopyOnDeletedVolume,
    DeleteUnknownStorage,
    OnlyCopyOnUnknownStorage,
    DeleteWithoutVolume,
    RolloutOutrunsSync,
    DeclaredEphemeral,
    StopLosesAllCopies,
    OnlyCopyOnNode,
    OnlyCopyInPod,
}

impl DataNote {
    pub(crate) fn choose(data: &DataAtRisk) -> Self {
        let is_single = data.pods.len() == 1;
        match (&data.storage, data.termination) {
            (VolatileStorage::InPods, _) if data.is_replicated => Self::ReplicatedInPods,
            (VolatileStorage::OnNodes, _) if data.is_replicated => Self::ReplicatedOnNodes,
            (VolatileStorage::OnDeletedVolumes { .. }, _) if data.is_replicated => Self::ReplicatedOnDeletedVolumes,
            (VolatileStorage::Unknown, Termination::Rolling) if data.is_replicated => Self::ReplicatedUnknownRolling,
            (VolatileStorage::Unknown, _) if data.is_replicated => Self::CheckMounts,
            (_, Termination::Shrink) => Self::ShrinkLosesLastCopy,
            (VolatileStorage::OnDeletedVolumes { .. }, Termination::Delete | Termination::Stop) if !is_single => Self::RestartForNewVolumes,
            (VolatileStorage::OnDeletedVolumes { .. }, Termination::Delete) => Self::DeleteLosesLastVolume,
            (VolatileStorage::OnDeletedVolumes { .. }, _) => Self::OnlyCopyOnDeletedVolume,
            (VolatileStorage::Unknown, Termination::Delete) => Self::DeleteUnknownStorage,
            (VolatileStorage::Unknown, _) => Self::OnlyCopyOnUnknownStorage,
            (_, Termination::Delete) => Self::DeleteWithoutVolume,
            (_, Termination::RollingOnReady) if !is_single => Self::RolloutOutrunsSync,
            (_, Termination::DeleteEphemeral) => Self::DeclaredEphemeral,
            (_, Termination::Stop) => Self::StopLosesAllCopies,
            (VolatileStorage::OnNodes, _) => Self::OnlyCopyOnNode,
            (VolatileStorage::InPods, _) => Self::OnlyCopyInPod,
        }
    }
}

pub(crate) fn count_guards(guards: &[Guard], outcome: GuardOutcome) -> u64 {
    guards.iter().filter(|guard| guard.outcome == outcome).count() as u64
}

pub(crate) fn estimate_ms(plan: &Plan) -> u64 {
    plan.steps.iter().map(|step| u64::from(step.estimate_s) * 1000).sum()
}

pub(crate) fn can_pause(plan: &Plan) -> bool {
    !matches!(plan.intent, Intent::Create(_) | Intent::Restart { by: RestartBy::Owner | RestartBy::Annotation })
}

/// Describes the first few reasons that nodes can't run a pod, and only counts the nodes with other reasons.
pub(crate) fn unschedulable_reasons(
    fit: &NodeFit,
    describe: fn(&Unschedulable, u16) -> String,
    describe_others: fn(u16) -> String,
) -> Vec<String> {
    const MAX_REASONS: usize = 4;
    let mut reasons: Vec<String> = fit.reasons.iter().take(MAX_REASONS).map(|(reason, nodes)| describe(reason, *nodes)).collect();
    let others: u16 = fit.reasons.iter().skip(MAX_REASONS).map(|(_, nodes)| *nodes).sum();
    if others > 0 {
        reasons.push(describe_others(others));
    }
    reasons
}
