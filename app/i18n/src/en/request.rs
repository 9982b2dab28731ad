use menagerie_model::{
    access::Scope,
    actions::{intent::Intent, restart::RestartBy},
    error::AppError,
    plan::GuardFact,
    requests::{Cause, ChangeRequest, StartTime, Subject},
    self_service::request_state::RequestState,
};
use menagerie_view::requests::{page::RequestView, permissions::RequestAction};

use super::{PAGES, count, shell::SHELL};
use crate::request::RequestMessages;

pub const REQUEST: RequestMessages = RequestMessages {
    title: "Requests",
    note: "Changes that wait for approval or for their start time",
    filter: "Filter requests",
    request_role: "Request a role",
    clear_filter: "Clear the filter",
    no_match: ["No requests match", "Clear the filter to see the others."],
    newest: "Back to the newest",
    status: "State",
    change: "Change",
    scope: "Scope",
    reason: "Reason",
    requested_by: "Requested by",
    requested_at: "Requested",
    details: "Request",
    start: "Start",
    expires: "Expires",
    ended: "Ended",
    approved_by: "Approved by",
    declined_by: "Declined by",
    withdrawn_by: "Withdrawn by",
    overridden_by: "Emergency override",
    id: "ID",
    values: "Requested values",
    unset: "default",
    open_operation: "Open the operation",
    unavailable: "The change can't be planned now.",
    new_warning: "New warning since the request:",
    accepts_warnings: "Approving also accepts the new warnings above.",
    role_note: "The role is granted on approval, and its time runs from then.",
    decide: "Decision",
    comment: "Comment",
    policy: "Policy",
    needs_approval: ["Needs approval.", "Nothing changes until another person approves your request."],
    submit: "Request approval",
    schedule: "Start at a set time",
    start_at: "Date and time",
    start_at_hint: "Leave empty to start as soon as possible. Menagerie runs all checks again at the start.",
    time_zone: "Time zone",
    emergency: "Emergency override",
    emergency_reason: "Why this can't wait",
    emergency_hint: "With a reason, the change skips maintenance windows and freezes, but not approval. The override is audited, and the owners are notified.",
    view: |view| match view {
        RequestView::Inbox => "Inbox",
        RequestView::Open => "Open",
        RequestView::Mine => "My requests",
        RequestView::All => "All",
    },
    empty: |view| match view {
        RequestView::Inbox => ["Your inbox is empty", "Requests that you can approve appear in this list."],
        RequestView::Open => ["No open requests", ORIGIN],
        RequestView::Mine => ["You have no requests", ORIGIN],
        RequestView::All => ["No requests yet", ORIGIN],
    },
    count: |n| count(n, "request", "requests"),
    subject,
    target: |request| match (&request.scope, &request.subject) {
        (Scope::Everything, Subject::Bulk(_)) => "in several clusters".into(),
        (Scope::Everything, _) => "in all clusters".into(),
        (scope, _) => scope.to_string(),
    },
    state: |state| match state {
        RequestState::Pending => "Needs approval",
        RequestState::Approved => "Waiting to start",
        RequestState::Started => "Started",
        RequestState::Done => "Done",
        RequestState::Failed => "Failed",
        RequestState::Declined => "Declined",
        RequestState::Withdrawn => "Withdrawn",
        RequestState::Expired => "Expired",
        RequestState::Outdated => "Outdated",
    },
    outlook,
    cause,
    start_time: |start| match start {
        StartTime::Now => "As soon as possible".into(),
        StartTime::At(at) => at.format_utc(),
        StartTime::NextWindow => "In the next maintenance window".into(),
    },
    waits: |opening| match opening {
        Some(at) => {
            [format!("Waits until {}.", at.format_utc()), "Confirming schedules the change. You can withdraw it until it starts.".into()]
        }
        None => [NO_OPENING.into(), "Ask the policy's contact, or use the emergency override.".into()],
    },
    action: |action| match action {
        RequestAction::Approve => "Approve",
        RequestAction::Decline => "Decline",
        RequestAction::Withdraw => "Withdraw",
        RequestAction::Override => "Start now as an emergency",
    },
    action_hint: |action| match action {
        RequestAction::Approve => "Once approved, the change starts without another confirmation.",
        RequestAction::Decline => "Declining needs a comment.",
        RequestAction::Withdraw => "A withdrawn request can't be reopened.",
        RequestAction::Override => "An emergency start needs a comment, skips windows and freezes, and notifies the owners.",
    },
};

const ORIGIN: &str = "A change becomes a request when it is scheduled, or when a policy requires approval.";
const NO_OPENING: &str = "The windows and freezes leave no time for this change.";

fn subject(subject: &Subject) -> String {
    match subject {
        Subject::Operation { intent: Intent::Create(spec), .. } => {
            format!("Create an ensemble of {}", count(spec.members, "member", "members"))
        }
        Subject::Operation { intent: Intent::Restart { by: RestartBy::Owner | RestartBy::Annotation }, .. } => {
            "Restart through the operator or Kubernetes".into()
        }
        Subject::Operation { intent, .. } => (PAGES.plan.submit)(intent),
        Subject::Direct(change) => (PAGES.direct_change.title)(change),
        Subject::Bulk(bulk) => (PAGES.bulk.change)(bulk),
        Subject::Role(role) => format!("Grant the {} role for {}", (SHELL.role)(role.role), (PAGES.roles.duration)(role.duration)),
    }
}

fn outlook(request: &ChangeRequest) -> String {
    if let Some(outlook) = request.subject.bulk().and_then(|bulk| (PAGES.bulk.outlook)(bulk, request.state)) {
        return outlook;
    }
    let is_role = matches!(request.subject, Subject::Role(_));
    match request.state {
        RequestState::Pending if is_role => "An administrator of this scope must approve the request.".into(),
        RequestState::Pending => "An approver or administrator other than the requester must approve the change.".into(),
        RequestState::Approved if request.cause.is_some() => "Menagerie starts the change as soon as it can.".into(),
        RequestState::Approved => match request.start {
            StartTime::At(at) if request.emergency.is_none() => format!("The change starts at {}.", at.format_utc()),
            _ => "Menagerie runs all checks again, then starts the change.".into(),
        },
        RequestState::Started if request.operation.is_some() => "The operation shows the progress and the result.".into(),
        RequestState::Started => "The change is running.".into(),
        RequestState::Done if is_role => "The role was granted.".into(),
        RequestState::Done => "The change was made.".into(),
        RequestState::Failed => "Check the current state before you submit the change again.".into(),
        RequestState::Declined | RequestState::Withdrawn => "Nothing was changed.".into(),
        RequestState::Expired | RequestState::Outdated => "Nothing was changed. Submit the change again if it is still needed.".into(),
    }
}

fn cause(cause: &Cause) -> String {
    match cause {
        Cause::NotDecided => "The request wasn't approved in time.".into(),
        Cause::StartMissed => "The time to start has passed.".into(),
        Cause::OutsideWindow { until: Some(at) } => format!("A maintenance window or freeze delays the start until {}.", at.format_utc()),
        Cause::OutsideWindow { until: None } => NO_OPENING.into(),
        Cause::EnsembleGone => "The ensemble was deleted after the request.".into(),
        Cause::ChangeDiffers => "The change would now differ from what was requested.".into(),
        Cause::NewWarning { fact } => format!("The plan has a new warning: {}", check(fact)),
        Cause::ApprovalRequired => "A policy now requires approval for this change.".into(),
        Cause::RequesterLostRights => "The requester's role, account or token is no longer valid.".into(),
        Cause::ApproverLostRights => "The approver's role, account or token is no longer valid.".into(),
        Cause::Interrupted => "Menagerie stopped during the change, which may have been made in part or in full.".into(),
        Cause::Blocked { fact } => format!("A check failed: {}", check(fact)),
        Cause::PackageBlocked { blocker } => super::publish::blocker(blocker),
        Cause::Refused { error } => problem(error),
    }
}

fn check(fact: &GuardFact) -> String {
    format!("{} {}", (PAGES.plan.guard)(fact), (PAGES.plan.guard_note)(fact)).trim_end().to_owned()
}

fn problem(error: &AppError) -> String {
    let text = (PAGES.problem.describe)(error);
    format!("{} {}", text.message, text.advice)
}
