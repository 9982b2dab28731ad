use menagerie_model::{
    EnsembleStatus, Timestamp,
    actions::ActionKind,
    operations::{Condition, ControlRequest, FailureReason, Operation, OperationRow, OperationState, StepState},
    plan::Step,
};

use super::{
    super::operation::{Headline, Margin, OperationColumnMessages, OperationMessages, current_step_number, elapsed_ms},
    count, data_at_risk, exact_backups, expand_volumes,
    fleet::FLEET,
    guard::GUARDS,
    owner,
    plan::PLAN,
    restart,
    time::TIME,
    upgrade::UPGRADE,
};
use crate::number::thousands;

pub const OPERATION: OperationMessages = OperationMessages {
    title: "Operations",
    note: "newest first",
    caption: "Operations, newest first",
    state,
    action: FLEET.running,
    operator_idle: owner::fact_with_advice,
    headline,
    detail,
    failure,
    quorum: "Quorum:",
    quorum_text,
    progress: "Steps done",
    steps: "Steps",
    steps_done: |done, total| format!("{done} of {total} done"),
    condition,
    step_result,
    summary,
    to_remedies: "See what fixes it",
    request_title: "Who and why",
    requested_by: "Asked by",
    reason: "Reason",
    plan: "Plan",
    request: "Request",
    id: "Operation",
    ensemble: "Ensemble",
    started: "Started",
    ended: "Ended",
    client_impact: "Impact on clients",
    leaderless: "Longest time without a leader",
    elections: "Elections",
    none: "none",
    control_label: |request, paused| match (request, paused) {
        (ControlRequest::Pause, _) => "Pause after this step",
        (ControlRequest::Continue, true) => "Continue",
        (ControlRequest::Continue, false) => "Don't pause",
        (ControlRequest::Abort, _) => "Abort",
    },
    control_pending: |request| match request {
        ControlRequest::Pause => "It will pause after this step.",
        ControlRequest::Continue => "It will continue.",
        ControlRequest::Abort => "It will abort as soon as that is safe.",
    },
    audit: "Audit record",
    filter: "Filter by state",
    all: "All",
    open: "Open",
    empty: "No operations yet",
    empty_detail: "Restarts, scaling, upgrades and other changes appear here with their steps.",
    no_match: "None",
    no_match_detail: "No operation matches this filter.",
    column: OperationColumnMessages {
        state: "State",
        action: "What",
        ensemble: "Ensemble",
        cluster: "Cluster",
        steps: "Steps",
        requested_by: "By",
        requested_at: "Asked",
        duration: "Took",
    },
    range: |from, to, total| format!("{}–{} of {}", thousands(from), thousands(to), thousands(total)),
    show_changes: |n| format!("Show {}", count(n, "change", "changes")),
    to_ensemble: "To the ensemble",
    skipped: "not needed",
    step_state: |record| match record.state {
        StepState::Waiting => "waiting",
        StepState::Running => "running",
        StepState::Done => "done",
        StepState::Failed => "failed",
        StepState::Skipped => "skipped",
    },
};

fn summary(row: &OperationRow) -> String {
    let by = &row.requested_by;
    if row.state != OperationState::Succeeded {
        return format!("{}, requested by {by}", (FLEET.running)(row));
    }
    let done = match row.action {
        ActionKind::Create => "Created",
        ActionKind::Scale => "Scaled",
        ActionKind::Restart => "Restarted",
        ActionKind::Delete => "Deleted",
        ActionKind::Upgrade => "Upgraded",
        ActionKind::Configure => "Configured",
        ActionKind::PodTemplate => "Pod template changed",
        ActionKind::Stop => "Stopped",
        ActionKind::Start => "Started",
        ActionKind::Repair => "Repaired",
        ActionKind::Replace => "Member replaced",
        ActionKind::ExpandVolumes => "Volumes expanded",
        ActionKind::Adopt => "Adopted",
        ActionKind::UndoAdoption => "Adoption undone",
        ActionKind::Restore => "Restored",
        ActionKind::Recover => "Recovered",
        ActionKind::Security => "TLS and SASL changed",
    };
    match (row.action, row.sizes) {
        (ActionKind::Scale, Some((from, to))) => format!("{done} from {from} to {to} by {by}"),
        _ => format!("{done} by {by}"),
    }
}

fn step_result(step: &Step, took: &str) -> String {
    match step {
        Step::Recheck => "All checks passed".into(),
        Step::RestartMember { .. } | Step::RecoverMembers { .. } => format!("Back and in sync after {took}"),
        Step::SaveMemberData { .. } => format!("Saved after {took}"),
        Step::ReplaceMember { .. } => format!("Replaced and in sync after {took}"),
        Step::ExpandClaims { .. } => format!("Expanded after {took}"),
        Step::RecreateStatefulSet { .. } => format!("Recreated after {took}"),
        Step::Adoption(_) | Step::Security(_) | Step::Restore(_) | Step::AwaitDeployment { .. } | Step::AwaitSettings { .. } => {
            format!("Done after {took}")
        }
        Step::StartMember { .. } => format!("Started and in sync after {took}"),
        Step::GiveVote { .. } | Step::GrowByOwner { .. } => format!("Voting after {took}"),
        Step::TakeVote { .. } => format!("No longer voting after {took}"),
        Step::SetObservers { .. } => format!("Roles changed after {took}"),
        Step::StopMember { .. } | Step::ShrinkByOwner { .. } => format!("Stopped after {took}"),
        Step::StopAll { .. } => format!("Stopped after {took}, with all volumes kept"),
        Step::StartAll { .. } => format!("Started after {took}"),
        Step::DeleteVolume { .. } | Step::DeleteObject { .. } | Step::DeleteAuxiliary { .. } | Step::RemoveFinalizer { .. } => {
            format!("Removed after {took}")
        }
        Step::WriteObjects { .. } | Step::WriteSettings { .. } | Step::WritePodTemplate { .. } | Step::WriteImage { .. } => {
            format!("Written after {took}")
        }
        Step::RestoreImage { .. } | Step::RestoreTemplate { .. } | Step::RestoreSettings { .. } => format!("Restored after {took}"),
        Step::ClearUpgrade { .. } => format!("Failed upgrade cleared after {took}"),
        Step::AwaitServing { .. } => format!("Serving after {took}"),
        Step::AwaitPods { .. } | Step::AwaitRestart { .. } => format!("Every member was back after {took}"),
        Step::AwaitRollout { version, .. } => format!("Every member ran {version} after {took}"),
        Step::TryChange { .. } | Step::TrySettings { .. } | Step::TryWhileStopped { .. } => format!("Loaded its data after {took}"),
        Step::ReplacePods { .. } => format!("Replaced after {took}"),
        Step::TriggerRestart { .. } => format!("The restart began after {took}"),
        Step::Watch { seconds } => format!("Stayed steady for {seconds} s"),
    }
}

fn quorum_text(status: &EnsembleStatus, is_open: bool) -> String {
    let quorum = status.quorum;
    let pause_note = if is_open { " If too few are left, the operation pauses." } else { "" };
    match Margin::choose(status) {
        Margin::SingleVoter => format!("single voter, no redundancy.{pause_note}"),
        Margin::NoSpareVoter => format!("{} of {} voters up; can't lose another.{pause_note}", quorum.serving, quorum.voters),
        Margin::SpareVoters(n) => {
            format!("{} of {} voters up; tolerates {}.{pause_note}", quorum.serving, quorum.voters, count(n, "failure", "failures"))
        }
        Margin::NoQuorum => format!("{} of {} voters up; {} needed.", quorum.serving, quorum.voters, quorum.needed()),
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
        Condition::RespondsToSrvr => "Answers srvr as leader or follower",
        Condition::SyncedWithLeader => "Synced with the leader",
        Condition::ZxidReached => "Caught up with the leader",
        Condition::DataRetained => "No less data than before",
        Condition::OneLeader => "One leader, same voters",
        Condition::ZnodeCountEqual => "Same znode count",
        Condition::Steady => "Steady",
        Condition::ObjectsWritten => "Objects written",
        Condition::PodsStarted => "Pods started",
        Condition::VotersServe => "Voters up, one leader",
        Condition::VotingView => "Expected voters",
        Condition::PodGone => "Pod gone",
        Condition::VolumeGone => "Volume gone",
        Condition::VolumesExpanded => "Volumes expanded",
        Condition::PodsAdopted => "New StatefulSet owns the pods",
        Condition::BackedUp => "Complete backup",
        Condition::AccessVerified => "Accepts and refuses clients as configured",
        Condition::CertificateReady => "Usable certificate",
        Condition::BackupVerified => "The backup is whole",
        Condition::MembersHeld => "Every pod waits",
        Condition::DataSaved => "The present data is saved",
        Condition::FilesStaged => "The files are on every volume",
        Condition::FilesSwitched => "Switched to the restored files",
        Condition::TreeEqual => "Equal to the backup",
        Condition::SizeWritten => "Replicas set",
        Condition::OwnerCaughtUp => "The operator has caught up",
        Condition::ObjectGone => "Object gone",
        Condition::PodsGone => "All pods gone",
        Condition::ImageWritten => "Image set in the template",
        Condition::PodsUpgraded => "Pods run the new image",
        Condition::VersionReported => "Reports the new version",
        Condition::OwnerActs => "Operator reacts",
        Condition::RunStateWritten => "Object updated",
        Condition::DataLoaded => "Data loaded with the change",
        Condition::VolumesRetained => "All volumes kept",
        Condition::TemplateWritten => "Template updated",
        Condition::PodAsWritten => "The pod has the new values",
        Condition::SettingsWritten => "Settings written",
        Condition::FinalizerRemoved => "Finalizer removed",
        Condition::StatusCleared => "Status fixed",
        Condition::TriggerWritten => "Restart requested",
        Condition::RestartBegun => "Restart has begun",
        Condition::PodsReplaced => "Pods replaced and healthy",
        Condition::TriggerRemoved => "Trigger removed",
    }
}

fn headline(operation: &Operation) -> String {
    match Headline::choose(operation) {
        Headline::Queued => "Queued".into(),
        Headline::AwaitsBudget(myid) => format!("Waiting until the disruption budget allows member {myid} to stop"),
        Headline::AwaitsPod(myid) => format!("Waiting for the new pod of member {myid}"),
        Headline::AwaitsRejoin(myid) => format!("Waiting for member {myid} to rejoin"),
        Headline::Watches(myid) => format!("Watching whether member {myid} stays healthy"),
        Headline::AwaitsSync(myid) => format!("Waiting for member {myid} to catch up"),
        Headline::Running(step) => (PLAN.step)(step),
        Headline::BetweenSteps => "Preparing the next step".into(),
        Headline::PausedByFailure => "Paused automatically; no further changes".into(),
        Headline::Paused => "Paused; no further changes".into(),
        Headline::Succeeded => {
            format!("Done: {}, {}", count(u64::from(operation.row.done), "step", "steps"), elections(operation.elections))
        }
        Headline::FailedAt { number, step } => format!("Failed at step {}: {}", number, (PLAN.step)(step)),
        Headline::Failed => "Failed".into(),
        Headline::Aborted => format!("Aborted after {}", count(u64::from(operation.row.done), "step", "steps")),
    }
}

fn elections(n: u16) -> String {
    if n == 0 { "no election".into() } else { count(n, "election", "elections") }
}

fn detail(operation: &Operation, now: Timestamp) -> String {
    let row = &operation.row;
    let failure = operation.failure.as_ref().map(failure);
    let ms = elapsed_ms(operation, now);
    let time = if row.state.is_open() { (TIME.so_far)(ms) } else { format!("took {}", (TIME.duration)(ms)) };
    let done = format!("Step {} of {}", current_step_number(row), row.steps);
    match (failure, row.state) {
        (Some(failure), _) => format!("{failure} Completed steps are kept. Duration: {}.", (TIME.duration)(ms)),
        (None, OperationState::Queued) => "Starting…".into(),
        (None, OperationState::Running) => format!("{done}; {time}."),
        (None, OperationState::Paused) => format!("{done} is next. Continue when you are ready."),
        (None, OperationState::Succeeded) => format!("It {time}."),
        (None, _) => format!("Completed steps are kept; it {time}."),
    }
}

fn failure(failure: &FailureReason) -> String {
    match failure {
        FailureReason::KubernetesRefused { message } => format!("Kubernetes rejected the request: “{}”.", message.trim_end_matches('.')),
        FailureReason::Conflict { object } => format!("{object} was changed after the plan was made. Refresh the plan."),
        FailureReason::ReconfigRefused { error } => format!("ZooKeeper rejected the reconfig: {error}."),
        FailureReason::TimedOut { condition: Condition::VolumesExpanded, after_s } => {
            expand_volumes::timed_out(&(TIME.duration)(u64::from(*after_s) * 1000))
        }
        FailureReason::TimedOut { condition: unmet, after_s } => {
            format!("Timed out: “{}” was not met within {}.", condition(*unmet), (TIME.duration)(u64::from(*after_s) * 1000))
        }
        FailureReason::GuardFailed { fact } => format!("A check failed: {}", (GUARDS.fact)(fact)),
        FailureReason::OwnerIdle { problem } => owner::fact_with_advice(problem),
        FailureReason::DataLost { .. } => data_at_risk::data_lost(failure),
        FailureReason::EnsembleGone => "The ensemble no longer exists.".into(),
        FailureReason::DeletionHangs { object, finalizers } => {
            format!("{object} is waiting for its finalizer {} to be removed. Is its operator running?", finalizers.join(", "))
        }
        FailureReason::TriggerIgnored { .. } => restart::trigger_ignored(failure),
        FailureReason::PodUnschedulable { pod, message } => {
            format!(
                "{pod} can't be scheduled: “{}”. The other members were not touched. Revert the pod template.",
                message.trim_end_matches('.')
            )
        }
        FailureReason::PodNotAsWritten { pod, actual } => format!("{pod} has unexpected values: {actual}."),
        FailureReason::RestoreFailed { reason, has_switched } => exact_backups::failure(reason, *has_switched),
        FailureReason::ImageNotPulled { pod, image, reason, .. } => {
            format!("{pod} can't pull the image {image}: {reason}. {}", (UPGRADE.pull_advice)(failure))
        }
    }
}
