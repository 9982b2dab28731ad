pub(super) mod bulk;
pub(super) mod direct_change;
use menagerie_model::{
    access::Scope,
    actions::{intent::Intent, restart::RestartBy},
    error::AppError,
    plan::GuardFact,
    requests::{Cause, ChangeRequest, StartTime, Subject},
    self_service::request_state::RequestState,
};
use menagerie_view::requests::{page::RequestView, permissions::RequestAction};

use super::{PAGES, count, shell::SHELL, with_note};
use crate::{Explained, requests::RequestMessages};

pub const REQUEST: RequestMessages = RequestMessages {
    title: text!("Requests", "申请"),
    kinds: text!("Kind of change", "变更类型"),
    no_changes: Explained {
        title: text!("No changes yet", "还没有变更"),
        detail: text!(
            "Restarts, scaling and other actions on an ensemble appear here.",
            "对集群的重启、扩缩容等操作会显示在这里。"
        ),
    },
    other_changes: text!("Other changes", "其他变更"),
    whole_inbox: text!("Show all waiting requests", "查看全部待处理的申请"),
    change_count: |n| count!(n, ["change", "changes"], ["项变更"]),
    filter: text!("Filter requests", "筛选申请"),
    request_role: text!("Request a role", "申请角色"),
    clear_filter: text!("Clear the filter", "清除筛选"),
    no_match: Explained {
        title: text!("No requests match", "没有符合条件的申请"),
        detail: text!("Clear the filter to see the others.", "清除筛选即可查看其他申请。"),
    },
    newest: text!("Back to the newest", "返回最新记录"),
    status: text!("State", "状态"),
    change: text!("Change", "变更"),
    scope: text!("Scope", "范围"),
    reason: text!("Reason", "原因"),
    requested_by: text!("Requested by", "申请人"),
    requested_at: text!("Requested", "申请时间"),
    details: text!("Request", "申请信息"),
    start: text!("Start", "开始时间"),
    expires: text!("Expires", "过期时间"),
    ended: text!("Ended", "结束时间"),
    approved_by: text!("Approved by", "批准人"),
    declined_by: text!("Declined by", "拒绝人"),
    withdrawn_by: text!("Withdrawn by", "撤回人"),
    overridden_by: text!("Emergency override", "紧急放行"),
    id: text!("ID", "编号"),
    values: text!("Requested values", "申请的值"),
    unset: text!("default", "默认值"),
    open_operation: text!("Open the operation", "查看操作"),
    unavailable: text!("The change can't be planned now.", "目前无法为此变更生成计划。"),
    new_warning: text!("New warning since the request:", "申请之后出现的新警告："),
    accepts_warnings: text!(
        "Approving also accepts the new warnings above.",
        "批准即表示同时接受上方的新警告。"
    ),
    role_note: text!(
        "The role is granted on approval, and its time runs from then.",
        "角色在批准时授予，时长从那时起计算。"
    ),
    decide: text!("Decision", "处理"),
    comment: text!("Comment", "意见"),
    policy: text!("Policy", "策略"),
    needs_approval: Explained {
        title: text!("Needs approval.", "需要审批。"),
        detail: text!(
            "Nothing changes until another person approves your request.",
            "在另一个人批准你的申请之前，不会有任何变更。"
        ),
    },
    submit: text!("Request approval", "提交审批"),
    schedule: text!("Start at a set time", "定时开始"),
    start_at: text!("Date and time", "日期和时间"),
    start_at_hint: text!(
        "Leave empty to start as soon as possible. Menagerie runs all checks again at the start.",
        "留空则尽快开始。Menagerie 会在开始时重新执行所有检查。"
    ),
    time_zone: text!("Time zone", "时区"),
    emergency: text!("Emergency override", "紧急放行"),
    emergency_reason: text!("Why this can't wait", "无法等待的原因"),
    emergency_hint: text!(
        "With a reason, the change skips maintenance windows and freezes, but not approval. The \
         override is audited, and the owners are notified.",
        "填写原因后，变更将跳过维护窗口和冻结期，但不会跳过审批。放行会记入审计并通知负责人。"
    ),
    view: |view| match view {
        RequestView::Inbox => text!("Inbox", "待我审批"),
        RequestView::Open => text!("Open", "未结束"),
        RequestView::Mine => text!("My requests", "我的申请"),
        RequestView::All => text!("All", "全部"),
    },
    empty: |view| match view {
        RequestView::Inbox => Explained {
            title: text!("Your inbox is empty", "没有待你审批的申请"),
            detail: text!(
                "Requests that you can approve appear in this list.",
                "你可以批准的申请会显示在此列表中。"
            ),
        },
        RequestView::Open => Explained {
            title: text!("No open requests", "没有未结束的申请"),
            detail: ORIGIN,
        },
        RequestView::Mine => Explained {
            title: text!("You have no requests", "你还没有提交过申请"),
            detail: ORIGIN,
        },
        RequestView::All => {
            Explained { title: text!("No requests yet", "还没有申请"), detail: ORIGIN }
        }
    },
    count: |n| count!(n, ["request", "requests"], ["个申请"]),
    subject,
    target: |request| match (&request.scope, &request.subject) {
        (Scope::Everything, Subject::Bulk(_)) => {
            message!("in several clusters", "多个 Kubernetes 集群")
        }
        (Scope::Everything, _) => message!("in all clusters", "所有 Kubernetes 集群"),
        (scope, _) => scope.to_string(),
    },
    state: |state| match state {
        RequestState::Pending => text!("Needs approval", "待审批"),
        RequestState::Approved => text!("Waiting to start", "等待开始"),
        RequestState::Started => text!("Started", "已开始"),
        RequestState::Done => text!("Done", "已完成"),
        RequestState::Failed => text!("Failed", "失败"),
        RequestState::Declined => text!("Declined", "已拒绝"),
        RequestState::Withdrawn => text!("Withdrawn", "已撤回"),
        RequestState::Expired => text!("Expired", "已过期"),
        RequestState::Outdated => text!("Outdated", "已失效"),
    },
    outlook,
    cause,
    start_time: |start| match start {
        StartTime::Now => message!("As soon as possible", "尽快"),
        StartTime::At(at) => at.format_utc(),
        StartTime::NextWindow => message!("In the next maintenance window", "下一个维护窗口"),
    },
    waits: |opening| match opening {
        Some(at) => Explained {
            title: message!("Waits until {}.", "将等待至 {}。", at.format_utc()),
            detail: message!(
                "Confirming schedules the change. You can withdraw it until it starts.",
                "确认后变更将排期，开始之前可以撤回。"
            ),
        },
        None => Explained {
            title: NO_OPENING.into(),
            detail: message!(
                "Ask the policy's contact, or use the emergency override.",
                "请联系策略的联系人，或使用紧急放行。"
            ),
        },
    },
    action: |action| match action {
        RequestAction::Approve => text!("Approve", "批准"),
        RequestAction::Decline => text!("Decline", "拒绝"),
        RequestAction::Withdraw => text!("Withdraw", "撤回"),
        RequestAction::Override => text!("Start now as an emergency", "紧急放行并立即开始"),
    },
    action_hint: |action| match action {
        RequestAction::Approve => {
            text!(
                "Once approved, the change starts without another confirmation.",
                "批准后，变更无需再次确认即会开始。"
            )
        }
        RequestAction::Decline => text!("Declining needs a comment.", "拒绝时必须填写意见。"),
        RequestAction::Withdraw => {
            text!("A withdrawn request can't be reopened.", "撤回的申请无法重新打开。")
        }
        RequestAction::Override => text!(
            "An emergency start needs a comment, skips windows and freezes, and notifies the \
             owners.",
            "紧急放行必须填写意见，会跳过维护窗口和冻结期，并通知负责人。"
        ),
    },
};

const ORIGIN: &str = text!(
    "A change becomes a request when it is scheduled, or when a policy requires approval.",
    "定时的变更和策略要求审批的变更会成为申请。"
);
const NO_OPENING: &str = text!(
    "The windows and freezes leave no time for this change.",
    "维护窗口和冻结期没有为此变更留出时间。"
);

fn subject(subject: &Subject) -> String {
    match subject {
        Subject::Operation { intent: Intent::Create(spec), .. } => {
            message!("Create an ensemble of {}", "创建有 {}的集群", count::members(spec.members))
        }
        Subject::Operation {
            intent: Intent::Restart { by: RestartBy::Owner | RestartBy::Annotation },
            ..
        } => {
            message!(
                "Restart through the operator or Kubernetes",
                "通过 operator 或 Kubernetes 重启"
            )
        }
        Subject::Operation { intent, .. } => (PAGES.plan.submit)(intent),
        Subject::Direct(change) => (PAGES.direct_change.title)(change),
        Subject::Bulk(bulk) => (PAGES.bulk.change)(bulk),
        Subject::Role(role) => {
            message!(
                "Grant the {} role for {}",
                "授予{}角色 {}",
                (SHELL.role)(role.role),
                (PAGES.roles.duration)(role.duration)
            )
        }
    }
}

fn outlook(request: &ChangeRequest) -> String {
    if let Some(outlook) =
        request.subject.bulk().and_then(|bulk| (PAGES.bulk.outlook)(bulk, request.state))
    {
        return outlook;
    }
    let is_role = matches!(request.subject, Subject::Role(_));
    match request.state {
        RequestState::Pending if is_role => {
            message!(
                "An administrator of this scope must approve the request.",
                "需要此范围的管理员批准。"
            )
        }
        RequestState::Pending => message!(
            "An approver or administrator other than the requester must approve the change.",
            "需要申请人以外的审批人或管理员批准此变更。"
        ),
        RequestState::Approved if request.cause.is_some() => {
            message!(
                "Menagerie starts the change as soon as it can.",
                "条件满足后，Menagerie 会立即开始变更。"
            )
        }
        RequestState::Approved => match request.start {
            StartTime::At(at) if request.emergency.is_none() => {
                message!("The change starts at {}.", "变更将于 {} 开始。", at.format_utc())
            }
            _ => message!(
                "Menagerie runs all checks again, then starts the change.",
                "Menagerie 会重新执行所有检查，然后开始变更。"
            ),
        },
        RequestState::Started if request.operation.is_some() => {
            message!(
                "The operation shows the progress and the result.",
                "进度和结果请查看对应的操作。"
            )
        }
        RequestState::Started => message!("The change is running.", "变更正在执行。"),
        RequestState::Done if is_role => message!("The role was granted.", "角色已授予。"),
        RequestState::Done => message!("The change was made.", "变更已完成。"),
        RequestState::Failed => {
            message!(
                "Check the current state before you submit the change again.",
                "再次提交变更之前，请先检查当前状态。"
            )
        }
        RequestState::Declined | RequestState::Withdrawn => {
            message!("Nothing was changed.", "未做任何变更。")
        }
        RequestState::Expired | RequestState::Outdated => {
            message!(
                "Nothing was changed. Submit the change again if it is still needed.",
                "未做任何变更。如仍有需要，请重新提交。"
            )
        }
    }
}

fn cause(cause: &Cause) -> String {
    match cause {
        Cause::NotDecided => {
            message!("The request wasn't approved in time.", "申请未能及时获得批准。")
        }
        Cause::StartMissed => message!("The time to start has passed.", "已错过开始时间。"),
        Cause::OutsideWindow { until: Some(at) } => message!(
            "A maintenance window or freeze delays the start until {}.",
            "受维护窗口或冻结期限制，最早于 {} 开始。",
            at.format_utc()
        ),
        Cause::OutsideWindow { until: None } => NO_OPENING.into(),
        Cause::EnsembleGone => {
            message!("The ensemble was deleted after the request.", "集群在申请之后已被删除。")
        }
        Cause::ChangeDiffers => message!(
            "The change would now differ from what was requested.",
            "现在要执行的变更与申请的内容不同。"
        ),
        Cause::NewWarning { fact } => {
            message!("The plan has a new warning: {}", "计划出现了新警告：{}", check(fact))
        }
        Cause::ApprovalRequired => message!(
            "A policy now requires approval for this change.",
            "策略现在要求此变更经过审批。"
        ),
        Cause::RequesterLostRights => {
            message!(
                "The requester's role, account or token is no longer valid.",
                "申请人的角色、账号或令牌已失效。"
            )
        }
        Cause::ApproverLostRights => {
            message!(
                "The approver's role, account or token is no longer valid.",
                "批准人的角色、账号或令牌已失效。"
            )
        }
        Cause::Interrupted => message!(
            "Menagerie stopped during the change, which may have been made in part or in full.",
            "Menagerie 在变更期间停止，变更可能已部分或全部生效。"
        ),
        Cause::Blocked { fact } => message!("A check failed: {}", "检查未通过：{}", check(fact)),
        Cause::PackageBlocked { blocker } => super::opensaola::publish::blocker(blocker),
        Cause::Refused { error } => problem(error),
    }
}

fn check(fact: &GuardFact) -> String {
    with_note((PAGES.plan.guard)(fact), (PAGES.plan.guard_note)(fact))
}

fn problem(error: &AppError) -> String {
    let text = (PAGES.problem.describe)(error);
    message!("{} {}", "{}{}", text.message, text.advice)
}
