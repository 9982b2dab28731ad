//! Messages of the plan pages: guards, steps, writes and the confirmation form.

use menagerie_model::{
    EnsembleName, MyId, Permission, QuorumBar,
    actions::{
        ActionKind,
        intent::Intent,
        restart::{RestartBy, RestartFact},
    },
    ensemble::storage::{DataAtRisk, Termination, VolatileStorage},
    kubernetes::node::{NodeFit, Unschedulable},
    plan::{Guard, GuardFact, GuardOutcome, LastRun, Plan, Step},
};

pub struct PlanMessages {
    /// The text before and after the ensemble's name in
    /// `Scale orders/zk-orders from 3 to 5 voters`. It is split so that the namespace can be
    /// dimmed.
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
    /// The heading of the lines that the user deploys with Helm or through Git.
    pub values: &'static str,
    pub values_note: &'static str,
    /// Replaces the button that would save settings.
    pub await_settings: &'static str,
    pub writes: &'static str,
    pub writes_note: &'static str,
    pub writes_count: fn(u64) -> String,
    pub in_step: fn(&str, u16, u16) -> String,
    pub lines: fn(u64) -> String,
    pub secrets: &'static str,
    pub guards: &'static str,
    pub guards_note: fn(&[Guard]) -> String,
    pub guard: fn(&GuardFact) -> String,
    /// Explains why a guard matters. `None` if that is obvious.
    pub guard_note: fn(&GuardFact) -> Option<String>,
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
    pub blocked_by_policy: &'static str,
    pub deletes_object: fn(&str) -> String,
    pub changed: &'static str,
    /// Takes the ensemble's current verdict, if known.
    pub changed_note: fn(Option<&str>) -> String,
    pub back: fn(&Intent) -> &'static str,
    pub running: &'static str,
    pub choose_size: &'static str,
    pub choose_size_note: &'static str,
    pub observers_hint: &'static str,
    pub change_observers: &'static str,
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
            (VolatileStorage::OnDeletedVolumes { .. }, _) if data.is_replicated => {
                Self::ReplicatedOnDeletedVolumes
            }
            (VolatileStorage::Unknown, Termination::Rolling) if data.is_replicated => {
                Self::ReplicatedUnknownRolling
            }
            (VolatileStorage::Unknown, _) if data.is_replicated => Self::CheckMounts,
            (_, Termination::Shrink) => Self::ShrinkLosesLastCopy,
            (VolatileStorage::OnDeletedVolumes { .. }, Termination::Delete | Termination::Stop)
                if !is_single =>
            {
                Self::RestartForNewVolumes
            }
            (VolatileStorage::OnDeletedVolumes { .. }, Termination::Delete) => {
                Self::DeleteLosesLastVolume
            }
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

pub(crate) const ON_DELETE_COMMAND: &str = r#"kubectl patch statefulset NAME -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'"#;

pub(crate) fn count_guards(guards: &[Guard], outcome: GuardOutcome) -> u64 {
    guards.iter().filter(|guard| guard.outcome == outcome && !guard.fact.is_unchecked()).count()
        as u64
}

pub(crate) fn estimate_ms(plan: &Plan) -> u64 {
    plan.steps.iter().map(|step| u64::from(step.estimate_s) * 1000).sum()
}

pub(crate) fn can_pause(plan: &Plan) -> bool {
    let holds_members = matches!(plan.intent, Intent::Restore { .. } | Intent::Recover { .. });
    !holds_members
        && !matches!(
            plan.intent,
            Intent::Create(_) | Intent::Restart { by: RestartBy::Owner | RestartBy::Annotation }
        )
}

/// Describes the first few reasons that nodes can't run a pod, and only counts the nodes with other
/// reasons.
pub(crate) fn unschedulable_reasons(
    fit: &NodeFit,
    describe: fn(&Unschedulable, u16) -> String,
    describe_others: fn(u16) -> String,
) -> Vec<String> {
    const MAX_REASONS: usize = 4;
    let mut reasons: Vec<String> = fit
        .reasons
        .iter()
        .take(MAX_REASONS)
        .map(|(reason, nodes)| describe(reason, *nodes))
        .collect();
    let others: u16 = fit.reasons.iter().skip(MAX_REASONS).map(|(_, nodes)| *nodes).sum();
    if others > 0 {
        reasons.push(describe_others(others));
    }
    reasons
}

/// How many nodes could run a pod.
pub(crate) enum FitSummary {
    NoNodes,
    OnlyNodeUnfit,
    OnlyNodeFits,
    NoneFit,
    AllFit,
    SomeFit(u16),
}

impl FitSummary {
    pub(crate) fn choose(fit: &NodeFit) -> Self {
        match (fit.nodes, fit.fit) {
            (0, _) => Self::NoNodes,
            (1, 0) => Self::OnlyNodeUnfit,
            (1, _) => Self::OnlyNodeFits,
            (_, 0) => Self::NoneFit,
            (total, fitting) if total == fitting => Self::AllFit,
            (_, fitting) => Self::SomeFit(fitting),
        }
    }
}

/// A plan's effect on members and clients.
pub(crate) enum Impact {
    NoSteps,
    Create,
    Delete,
    Stop,
    Repair,
    Replace,
    ExpandVolumes,
    Restore,
    Start,
    SaveOnly,
    NoneServes,
    BriefOutage { seconds: u16 },
    SingleMemberOutage,
    Grow,
    Shrink,
    NoDowntime,
}

impl Impact {
    pub(crate) fn choose(plan: &Plan) -> Self {
        match &plan.intent {
            _ if plan.steps.is_empty() => Self::NoSteps,
            Intent::Create(_) => Self::Create,
            Intent::Delete { .. } => Self::Delete,
            Intent::Stop => Self::Stop,
            Intent::Repair => Self::Repair,
            Intent::Replace { .. } => Self::Replace,
            Intent::ExpandVolumes { .. } => Self::ExpandVolumes,
            Intent::Restore { .. } | Intent::Recover { .. } => Self::Restore,
            Intent::Start => Self::Start,
            Intent::Configure { later: true, .. } => Self::SaveOnly,
            _ if plan.is_for_outage() => Self::NoneServes,
            _ => plan
                .guards
                .iter()
                .find_map(Self::from_outage)
                .unwrap_or_else(|| Self::without_outage(plan)),
        }
    }

    fn without_outage(plan: &Plan) -> Self {
        let has_fewer_observers = match plan.intent {
            Intent::ScaleWithObservers { observers, .. } => {
                usize::from(observers) < plan.now.observers.len()
            }
            _ => false,
        };
        match plan.intent.target_voters() {
            Some(to) if usize::from(to) < plan.now.voters.len() || has_fewer_observers => {
                Self::Shrink
            }
            Some(_) => Self::Grow,
            None => Self::NoDowntime,
        }
    }

    fn from_outage(guard: &Guard) -> Option<Self> {
        match guard.fact {
            GuardFact::Restart(RestartFact::WritesPause { seconds }) => {
                Some(Self::BriefOutage { seconds })
            }
            GuardFact::Restart(RestartFact::SingleMemberOutage)
            | GuardFact::Restart(RestartFact::QuorumStops { .. }) => Some(Self::SingleMemberOutage),
            _ => None,
        }
    }
}

pub(crate) fn has_form(intent: &Intent) -> bool {
    matches!(
        intent,
        Intent::Create(_)
            | Intent::Configure { .. }
            | Intent::PodTemplate { .. }
            | Intent::ExpandVolumes { .. }
            | Intent::Security(_)
            | Intent::Restore { .. }
    )
}

pub(crate) fn has_form_input(intent: &Intent) -> bool {
    match intent {
        Intent::Create(_)
        | Intent::ExpandVolumes { .. }
        | Intent::Security(_)
        | Intent::Restore { .. } => true,
        Intent::Configure { changes, .. } => !changes.is_empty(),
        Intent::PodTemplate { changes } => !changes.is_empty(),
        _ => false,
    }
}

pub(crate) fn leaderless_ms(last: &LastRun) -> Option<u64> {
    last.longest_leaderless_ms.filter(|ms| *ms > 0)
}

/// Checks the kind in a step's object, which has the form `Kind name`.
pub(crate) fn is_stateful_set(object: &str) -> bool {
    object.starts_with("StatefulSet")
}

pub(crate) fn lacks_platform_actions(missing: &[Permission]) -> bool {
    missing.iter().any(|permission| permission.resource == "middlewareactions")
}

pub(crate) fn sorted_ids(first: MyId, others: &[MyId]) -> Vec<MyId> {
    let mut members: Vec<MyId> = others.iter().copied().chain([first]).collect();
    members.sort_unstable();
    members
}
