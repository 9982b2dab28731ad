use menagerie_model::{
    EnsembleStatus, Timestamp,
    operation::{Condition, Operation, OperationState, OperationWish, StepRecord, StepState, Trouble},
    plan::Step,
};

use super::{
    super::operation::{Columns, OperationWords},
    copies, count,
    fleet::FLEET,
    guard::GUARDS,
    owner,
    plan::PLAN,
    restart,
    time::TIME,
    upgrade::UPGRADE,
};
use crate::number::thousands;

pub const OPERATION: OperationWords = OperationWords {
    title: "Operations",
    note: "newest first",
    caption: "Operations, newest first",
    state,
    deed: FLEET.running,
    idle: owner::idle,
    headline,
    meaning,
    trouble,
    quorum: "Quorum:",
    quorum_is,
    progress: "Steps done",
    steps: "Steps",
    steps_done: |done, of| format!("{done} of {of} done"),
    condition,
    held: |n| format!("All {} met", count(n, "condition", "conditions")),
    who: "Who and why",
    asked_by: "Asked by",
    reason: "Reason",
    plan: "Plan",
    request: "Request",
    id: "Operation",
    ensemble: "Ensemble",
    started: "Started",
    ended: "Ended",
    felt: "Impact on clients",
    leaderless: "Longest time without a leader",
    elections: "Elections",
    none: "none",
    wish: |wish, paused| match (wish, paused) {
        (OperationWish::Pause, _) => "Pause after this step",
        (OperationWish::Continue, true) => "Continue",
        (OperationWish::Continue, false) => "Don't pause",
        (OperationWish::Abort, _) => "Abort",
    },
    wished: |wish| match wish {
        OperationWish::Pause => "It will pause after this step.",
        OperationWish::Continue => "It will continue.",
        OperationWish::Abort => "It will abort as soon as that is safe.",
    },
    audit: "Audit record",
    filter: "Filter by state",
    all: "All",
    open: "Open",
    empty: "No operations yet",
    empty_why: "Restarts, scaling, upgrades and other changes appear here with their steps.",
    nothing: "None",
    nothing_why: "No operation matches this filter.",
    column: Columns {
        state: "State",
        what: "What",
        ensemble: "Ensemble",
        cluster: "Cluster",
        steps: "Steps",
        by: "By",
        asked: "Asked",
        took: "Took",
    },
    shown: |from, to, all| format!("{}–{} of {}", thousands(from), thousands(to), thousands(all)),
    fresh: |n| format!("Show {}", count(n, "change", "changes")),
    ensemble_is: "The ensemble now",
    to_ensemble: "To the ensemble",
    not_there: "The ensemble no longer exists.",
    refreshes: "This page reloads every 5 seconds while the operation is open.",
    skipped: "not needed",
    record_state: |record| match record.state {
        StepState::Waiting => "waiting",
        StepState::Running => "running",
        StepState::Done => "done",
        StepState::Failed => "failed",
        StepState::Skipped => "skipped",
    },
};

fn quorum_is(status: &EnsembleStatus, open: bool) -> String {
    let q = status.quorum;
    let pauses = if open { " If too few are left, the operation pauses." } else { "" };
    match status.survives() {
        Some(_) if q.voters == 1 => format!("single voter, no redundancy.{pauses}"),
        Some(0) => format!("{} of {} voters up; can't lose another.{pauses}", q.serving, q.voters),
        Some(n) => format!("{} of {} voters up; survives the loss of {n} more.{pauses}", q.serving, q.voters),
        None => format!("{} of {} voters up; {} needed.", q.serving, q.voters, q.needed()),
    }
}

const fn state(state: OperationState) -> &'static str {
    match state {
        OperationState::Queued => "Queued",
        OperationState::Running => "Running",
        OperationState::Paused => "Paused",
        OperationState::Succeeded => "Done",
        OperationState::Failed => "Failed",
        OperationState::Aborted => "Aborted",
    }
}

const fn condition(condition: Condition) -> &'static str {
    match condition {
        Condition::GuardsPass => "Checks passed",
        Condition::BudgetAllows => "Disruption budget allows it",
        Condition::NewPodReady => "New pod, Ready",
        Condition::AnswersSrvr => "Answers srvr as leader or follower",
        Condition::SyncedWithLeader => "Synced with the leader",
        Condition::ZxidReached => "Caught up with the leader",
        Condition::DataKept => "No less data than before",
        Condition::OneLeader => "One leader, same voters",
        Condition::ZnodeCountEqual => "Same znode count",
        Condition::Steady => "Steady",
        Condition::ObjectsWritten => "Objects written",
        Condition::PodsStarted => "Pods started",
        Condition::VotersServe => "Voters up, one leader",
        Condition::VotingView => "Expected voters",
        Condition::PodGone => "Pod gone",
        Condition::VolumeGone => "Volume gone",
        Condition::NumberWritten => "Replicas set",
        Condition::OwnerCaughtUp => "The operator has caught up",
        Condition::ObjectGone => "Object gone",
        Condition::PodsGone => "All pods gone",
        Condition::ImageWritten => "Image set in the template",
        Condition::PodsRenewed => "Pods run the new image",
        Condition::VersionAnswered => "Reports the new version",
        Condition::OwnerActs => "Operator reacts",
        Condition::OrderWritten => "Object updated",
        Condition::VolumesStay => "All volumes kept",
        Condition::TemplateWritten => "Template updated",
        Condition::PodAsWritten => "The pod has the new values",
        Condition::SettingsWritten => "Settings written",
        Condition::FinalizerRemoved => "Finalizer removed",
        Condition::StatusCleared => "Status fixed",
        Condition::TriggerWritten => "Restart requested",
        Condition::RestartBegun => "Restart has begun",
        Condition::PodsReplaced => "Pods replaced and healthy",
        Condition::TriggerTakenBack => "Trigger removed",
    }
}

fn headline(operation: &Operation) -> String {
    let at = |wanted| operation.steps.iter().position(|s| s.state == wanted);
    match operation.row.state {
        OperationState::Queued => "Queued".into(),
        OperationState::Running => match at(StepState::Running) {
            Some(i) => running(&operation.steps[i]),
            None => "Preparing the next step".into(),
        },
        OperationState::Paused if operation.trouble.is_some() => "Paused automatically; no further changes".into(),
        OperationState::Paused => "Paused; no further changes".into(),
        OperationState::Succeeded => {
            format!("Done: {}, {}", count(u64::from(operation.row.done), "step", "steps"), elections(operation.elections))
        }
        OperationState::Failed => match at(StepState::Failed) {
            Some(i) => format!("Failed at step {}: {}", i + 1, (PLAN.step)(&operation.steps[i].step)),
            None => "Failed".into(),
        },
        OperationState::Aborted => format!("Aborted after {}", count(u64::from(operation.row.done), "step", "steps")),
    }
}

fn elections(n: u16) -> String {
    if n == 0 { "no election".into() } else { count(n, "election", "elections") }
}

fn running(record: &StepRecord) -> String {
    let waits = record.checks.iter().find(|check| !check.met).map(|check| check.condition);
    let member = match &record.step {
        Step::RestartMember { myid, .. } | Step::StartMember { myid, .. } => Some(format!("member {myid}")),
        _ => None,
    };
    match (member, waits) {
        (Some(member), Some(Condition::BudgetAllows)) => format!("Waiting until the disruption budget allows {member} to stop"),
        (Some(member), Some(Condition::NewPodReady)) => format!("Waiting for the new pod of {member}"),
        (Some(member), Some(Condition::AnswersSrvr)) => format!("Waiting for {member} to rejoin"),
        (Some(member), Some(Condition::Steady)) => format!("Watching whether {member} stays healthy"),
        (Some(member), Some(_)) => format!("Waiting for {member} to catch up"),
        _ => (PLAN.step)(&record.step),
    }
}

fn meaning(operation: &Operation, now: Timestamp) -> String {
    let row = &operation.row;
    let trouble = operation.trouble.as_ref().map(trouble);
    let from = operation.started_at.unwrap_or(row.asked_at);
    let ms = (row.ended_at.unwrap_or(now).ms() - from.ms()).max(0) as u64;
    let time = if row.state.open() { (TIME.so_far)(ms) } else { format!("took {}", (TIME.took)(ms)) };
    let done = format!("Step {} of {}", (row.done + 1).min(row.steps), row.steps);
    match (trouble, row.state) {
        (Some(trouble), _) => format!("{trouble} Completed steps are kept. Duration: {}.", (TIME.took)(ms)),
        (None, OperationState::Queued) => "Starting…".into(),
        (None, OperationState::Running) => format!("{done}; {time}."),
        (None, OperationState::Paused) => format!("{done} is next. Continue when you are ready."),
        (None, OperationState::Succeeded) => format!("It {time}."),
        (None, _) => format!("Completed steps are kept; it {time}."),
    }
}

fn trouble(trouble: &Trouble) -> String {
    match trouble {
        Trouble::KubernetesRefused { message } => format!("Kubernetes rejected the request: “{}”.", message.trim_end_matches('.')),
        Trouble::Conflict { object } => format!("{object} was changed after the plan was made. Refresh the plan."),
        Trouble::ReconfigRefused { error } => format!("ZooKeeper rejected the reconfig: {error}."),
        Trouble::TimedOut { condition: c, after_s } => {
            format!("Timed out: “{}” was not met within {}.", condition(*c), (TIME.took)(u64::from(*after_s) * 1000))
        }
        Trouble::GuardFailed { fact } => format!("A check failed: {}", (GUARDS.fact)(fact)),
        Trouble::OwnerIdle { trouble } => owner::idle(trouble),
        Trouble::DataLost { .. } => copies::lost(trouble),
        Trouble::EnsembleGone => "The ensemble no longer exists.".into(),
        Trouble::DeletionHangs { object, finalizers } => {
            format!("{object} is waiting for its finalizer {} to be removed. Is its operator running?", finalizers.join(", "))
        }
        Trouble::TriggerUnheard { .. } => restart::unheard(trouble),
        Trouble::PodNotPlaced { pod, message } => {
            format!(
                "{pod} can't be scheduled: “{}”. The other members were not touched. Revert the pod template.",
                message.trim_end_matches('.')
            )
        }
        Trouble::PodNotAsWritten { pod, has } => format!("{pod} has unexpected values: {has}."),
        Trouble::ImageNotPulled { pod, image, reason, .. } => {
            format!("{pod} can't pull the image {image}: {reason}. {}", (UPGRADE.repair)(trouble))
        }
    }
}
