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
    title: "申请",
    note: "等待审批或等待开始时间的变更",
    filter: "筛选申请",
    request_role: "申请角色",
    clear_filter: "清除筛选",
    no_match: ["没有符合条件的申请", "清除筛选即可查看其他申请。"],
    newest: "返回最新的申请",
    status: "状态",
    change: "变更",
    scope: "范围",
    reason: "原因",
    requested_by: "申请人",
    requested_at: "申请时间",
    details: "申请信息",
    start: "开始时间",
    expires: "过期时间",
    ended: "结束时间",
    approved_by: "批准人",
    declined_by: "拒绝人",
    withdrawn_by: "撤回人",
    overridden_by: "紧急放行",
    id: "编号",
    values: "申请的值",
    unset: "默认值",
    open_operation: "查看操作",
    unavailable: "目前无法为此变更生成计划。",
    new_warning: "申请之后出现的新警告：",
    accepts_warnings: "批准即表示同时接受上方的新警告。",
    role_note: "角色在批准时授予，时长从那时起计算。",
    decide: "处理",
    comment: "意见",
    policy: "策略",
    needs_approval: ["需要审批。", "在另一个人批准你的申请之前，不会有任何变更。"],
    submit: "提交审批",
    schedule: "定时开始",
    start_at: "日期和时间",
    start_at_hint: "留空则尽快开始。Menagerie 会在开始时重新执行所有检查。",
    time_zone: "时区",
    emergency: "紧急放行",
    emergency_reason: "无法等待的原因",
    emergency_hint: "填写原因后，变更将跳过维护窗口和冻结期，但不会跳过审批。放行会记入审计并通知负责人。",
    view: |view| match view {
        RequestView::Inbox => "待我审批",
        RequestView::Open => "未结束",
        RequestView::Mine => "我的申请",
        RequestView::All => "全部",
    },
    empty: |view| match view {
        RequestView::Inbox => ["没有待你审批的申请", "你可以批准的申请会显示在此列表中。"],
        RequestView::Open => ["没有未结束的申请", ORIGIN],
        RequestView::Mine => ["你还没有提交过申请", ORIGIN],
        RequestView::All => ["还没有申请", ORIGIN],
    },
    count: |n| count(n, "个申请"),
    subject,
    target: |request| match (&request.scope, &request.subject) {
        (Scope::Everything, Subject::Bulk(_)) => "多个 Kubernetes 集群".into(),
        (Scope::Everything, _) => "所有 Kubernetes 集群".into(),
        (scope, _) => scope.to_string(),
    },
    state: |state| match state {
        RequestState::Pending => "待审批",
        RequestState::Approved => "等待开始",
        RequestState::Started => "已开始",
        RequestState::Done => "已完成",
        RequestState::Failed => "失败",
        RequestState::Declined => "已拒绝",
        RequestState::Withdrawn => "已撤回",
        RequestState::Expired => "已过期",
        RequestState::Outdated => "已失效",
    },
    outlook,
    cause,
    start_time: |start| match start {
        StartTime::Now => "尽快".into(),
        StartTime::At(at) => at.format_utc(),
        StartTime::NextWindow => "下一个维护窗口".into(),
    },
    waits: |opening| match opening {
        Some(at) => [format!("将等待至 {}。", at.format_utc()), "确认后变更将排期，开始之前可以撤回。".into()],
        None => [NO_OPENING.into(), "请联系策略的联系人，或使用紧急放行。".into()],
    },
    action: |action| match action {
        RequestAction::Approve => "批准",
        RequestAction::Decline => "拒绝",
        RequestAction::Withdraw => "撤回",
        RequestAction::Override => "紧急放行并立即开始",
    },
    action_hint: |action| match action {
        RequestAction::Approve => "批准后，变更无需再次确认即会开始。",
        RequestAction::Decline => "拒绝时必须填写意见。",
        RequestAction::Withdraw => "撤回的申请无法重新打开。",
        RequestAction::Override => "紧急放行必须填写意见，会跳过维护窗口和冻结期，并通知负责人。",
    },
};

const ORIGIN: &str = "定时的变更和策略要求审批的变更会成为申请。";
const NO_OPENING: &str = "维护窗口和冻结期没有为此变更留出时间。";

fn subject(subject: &Subject) -> String {
    match subject {
        Subject::Operation { intent: Intent::Create(spec), .. } => format!("创建有 {}的集群", count(spec.members, "个成员")),
        Subject::Operation { intent: Intent::Restart { by: RestartBy::Owner | RestartBy::Annotation }, .. } => {
            "通过 operator 或 Kubernetes 重启".into()
        }
        Subject::Operation { intent, .. } => (PAGES.plan.submit)(intent),
        Subject::Direct(change) => (PAGES.direct_change.title)(change),
        Subject::Bulk(bulk) => (PAGES.bulk.change)(bulk),
        Subject::Role(role) => format!("授予{}角色 {}", (SHELL.role)(role.role), (PAGES.roles.duration)(role.duration)),
    }
}

fn outlook(request: &ChangeRequest) -> String {
    if let Some(outlook) = request.subject.bulk().and_then(|bulk| (PAGES.bulk.outlook)(bulk, request.state)) {
        return outlook;
    }
    let is_role = matches!(request.subject, Subject::Role(_));
    match request.state {
        RequestState::Pending if is_role => "需要此范围的管理员批准。".into(),
        RequestState::Pending => "需要申请人以外的审批人或管理员批准此变更。".into(),
        RequestState::Approved if request.cause.is_some() => "条件满足后，Menagerie 会立即开始变更。".into(),
        RequestState::Approved => match request.start {
            StartTime::At(at) if request.emergency.is_none() => format!("变更将于 {} 开始。", at.format_utc()),
            _ => "Menagerie 会重新执行所有检查，然后开始变更。".into(),
        },
        RequestState::Started if request.operation.is_some() => "进度和结果请查看对应的操作。".into(),
        RequestState::Started => "变更正在执行。".into(),
        RequestState::Done if is_role => "角色已授予。".into(),
        RequestState::Done => "变更已完成。".into(),
        RequestState::Failed => "再次提交变更之前，请先检查当前状态。".into(),
        RequestState::Declined | RequestState::Withdrawn => "未做任何变更。".into(),
        RequestState::Expired | RequestState::Outdated => "未做任何变更。如仍有需要，请重新提交。".into(),
    }
}

fn cause(cause: &Cause) -> String {
    match cause {
        Cause::NotDecided => "申请未能及时获得批准。".into(),
        Cause::StartMissed => "已错过开始时间。".into(),
        Cause::OutsideWindow { until: Some(at) } => format!("受维护窗口或冻结期限制，最早于 {} 开始。", at.format_utc()),
        Cause::OutsideWindow { until: None } => NO_OPENING.into(),
        Cause::EnsembleGone => "集群在申请之后已被删除。".into(),
        Cause::ChangeDiffers => "现在要执行的变更与申请的内容不同。".into(),
        Cause::NewWarning { fact } => format!("计划出现了新警告：{}", check(fact)),
        Cause::ApprovalRequired => "策略现在要求此变更经过审批。".into(),
        Cause::RequesterLostRights => "申请人的角色、账号或令牌已失效。".into(),
        Cause::ApproverLostRights => "批准人的角色、账号或令牌已失效。".into(),
        Cause::Interrupted => "Menagerie 在变更期间停止，变更可能已部分或全部生效。".into(),
        Cause::Blocked { fact } => format!("检查未通过：{}", check(fact)),
        Cause::PackageBlocked { blocker } => super::publish::blocker(blocker),
        Cause::Refused { error } => problem(error),
    }
}

fn check(fact: &GuardFact) -> String {
    format!("{}{}", (PAGES.plan.guard)(fact), (PAGES.plan.guard_note)(fact)).trim_end().to_owned()
}

fn problem(error: &AppError) -> String {
    let text = (PAGES.problem.describe)(error);
    format!("{}{}", text.message, text.advice)
}
