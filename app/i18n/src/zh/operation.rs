use menagerie_model::{
    EnsembleStatus, Timestamp,
    operations::{Condition, ControlRequest, FailureReason, Operation, OperationState, StepState},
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
    title: "操作",
    note: "最新的在前",
    caption: "操作，最新的在前",
    state,
    action: FLEET.running,
    operator_idle: owner::fact_with_advice,
    headline,
    detail,
    failure,
    quorum: "法定人数：",
    quorum_text,
    progress: "已完成步骤",
    steps: "步骤",
    steps_done: |done, total| format!("已完成 {done}/{total}"),
    condition,
    step_result,
    summary: |row| format!("{}，由 {} 发起", (FLEET.running)(row), row.requested_by),
    to_remedies: "查看处理方法",
    request_title: "请求人与原因",
    requested_by: "请求人",
    reason: "原因",
    plan: "计划",
    request: "请求",
    id: "操作编号",
    ensemble: "集群",
    started: "开始",
    ended: "结束",
    client_impact: "对客户端的影响",
    leaderless: "最长无 Leader 时间",
    elections: "选举次数",
    none: "无",
    control_label: |request, paused| match (request, paused) {
        (ControlRequest::Pause, _) => "本步骤后暂停",
        (ControlRequest::Continue, true) => "继续",
        (ControlRequest::Continue, false) => "不要暂停",
        (ControlRequest::Abort, _) => "中止",
    },
    control_pending: |request| match request {
        ControlRequest::Pause => "本步骤后将暂停。",
        ControlRequest::Continue => "将继续进行。",
        ControlRequest::Abort => "一旦安全即中止。",
    },
    audit: "审计记录",
    filter: "按状态筛选",
    all: "全部",
    open: "进行中",
    empty: "还没有操作",
    empty_detail: "重启、扩缩容、升级和创建会显示在这里，包括其步骤和证据。",
    no_match: "没有",
    no_match_detail: "没有操作符合此筛选。",
    column: OperationColumnMessages {
        state: "状态",
        action: "动作",
        ensemble: "集群",
        cluster: "Kubernetes 集群",
        steps: "步骤",
        requested_by: "请求人",
        requested_at: "请求于",
        duration: "用时",
    },
    range: |from, to, total| format!("{}–{}，共 {}", thousands(from), thousands(to), thousands(total)),
    show_changes: |n| format!("显示 {}", count(n, "处变化")),
    to_ensemble: "前往集群",
    skipped: "无需执行",
    step_state: |record| match record.state {
        StepState::Waiting => "等待",
        StepState::Running => "进行中",
        StepState::Done => "完成",
        StepState::Failed => "失败",
        StepState::Skipped => "跳过",
    },
};

fn step_result(step: &Step, took: &str) -> String {
    match step {
        Step::Recheck => "所有检查均已通过".into(),
        Step::RestartMember { .. } | Step::RecoverMembers { .. } => format!("{took}后恢复服务并完成同步"),
        Step::SaveMemberData { .. } => format!("{took}后完成保存"),
        Step::ReplaceMember { .. } => format!("{took}后完成替换和同步"),
        Step::ExpandClaims { .. } => format!("{took}后完成扩容"),
        Step::RecreateStatefulSet { .. } => format!("{took}后完成重建"),
        Step::Adoption(_) | Step::Security(_) | Step::Restore(_) | Step::AwaitDeployment { .. } | Step::AwaitSettings { .. } => {
            format!("{took}后完成")
        }
        Step::StartMember { .. } => format!("{took}后启动并完成同步"),
        Step::GiveVote { .. } | Step::GrowByOwner { .. } => format!("{took}后参与投票"),
        Step::TakeVote { .. } => format!("{took}后不再参与投票"),
        Step::SetObservers { .. } => format!("{took}后角色已变更"),
        Step::StopMember { .. } | Step::ShrinkByOwner { .. } => format!("{took}后停止"),
        Step::StopAll { .. } => format!("{took}后停止，所有卷均已保留"),
        Step::StartAll { .. } => format!("{took}后启动"),
        Step::DeleteVolume { .. } | Step::DeleteObject { .. } | Step::DeleteAuxiliary { .. } | Step::RemoveFinalizer { .. } => {
            format!("{took}后移除")
        }
        Step::WriteObjects { .. } | Step::WriteSettings { .. } | Step::WritePodTemplate { .. } | Step::WriteImage { .. } => {
            format!("{took}后写入完成")
        }
        Step::RestoreImage { .. } | Step::RestoreTemplate { .. } | Step::RestoreSettings { .. } => format!("{took}后还原完成"),
        Step::ClearUpgrade { .. } => format!("{took}后清除了失败的升级"),
        Step::AwaitServing { .. } => format!("{took}后开始服务"),
        Step::AwaitPods { .. } | Step::AwaitRestart { .. } => format!("{took}后所有成员均已恢复"),
        Step::AwaitRollout { version, .. } => format!("{took}后所有成员均运行 {version}"),
        Step::TryChange { .. } | Step::TrySettings { .. } | Step::TryWhileStopped { .. } => format!("{took}后加载了数据"),
        Step::ReplacePods { .. } => format!("{took}后完成替换"),
        Step::TriggerRestart { .. } => format!("{took}后开始重启"),
        Step::Watch { seconds } => format!("持续 {seconds} 秒保持稳定"),
    }
}

fn quorum_text(status: &EnsembleStatus, is_open: bool) -> String {
    let quorum = status.quorum;
    let pause_note = if is_open { "如果剩余太少，会自动暂停。" } else { "" };
    match Margin::choose(status) {
        Margin::SingleVoter => format!("唯一的投票成员在服务；按设计没有余量。{pause_note}"),
        Margin::NoSpareVoter => format!("{} 个中有 {} 个在服务；再失去一个投票成员将停止服务。{pause_note}", quorum.voters, quorum.serving),
        Margin::SpareVoters(n) => format!("{} 个中有 {} 个在服务；还能再失去 {n} 个。{pause_note}", quorum.voters, quorum.serving),
        Margin::NoQuorum => format!("{} 个中有 {} 个在服务；需要 {} 个。", quorum.voters, quorum.serving, quorum.needed()),
    }
}

const fn state(state: OperationState) -> &'static str {
    match state {
        OperationState::Queued => "排队中",
        OperationState::Running => "进行中",
        OperationState::Paused => "已暂停",
        OperationState::Succeeded => "完成",
        OperationState::Failed => "失败",
        OperationState::Aborted => "已中止",
    }
}

const fn condition(condition: Condition) -> &'static str {
    match condition {
        Condition::GuardsPass => "检查通过",
        Condition::BudgetAllows => "中断预算（PodDisruptionBudget）允许",
        Condition::NewPodReady => "新 Pod 就绪",
        Condition::RespondsToSrvr => "以 Leader 或 Follower 应答 srvr",
        Condition::SyncedWithLeader => "与 Leader 同步",
        Condition::ZxidReached => "zxid 已达到 Leader 的",
        Condition::DataRetained => "数据不少于之前",
        Condition::OneLeader => "一个 Leader，投票成员不变",
        Condition::ZnodeCountEqual => "znode 数相等",
        Condition::Steady => "稳定",
        Condition::ObjectsWritten => "对象已写入",
        Condition::PodsStarted => "Pod 已启动",
        Condition::VotersServe => "投票成员在一个 Leader 下服务",
        Condition::VotingView => "投票视图符合要求",
        Condition::PodGone => "Pod 已消失",
        Condition::VolumeGone => "卷已消失",
        Condition::VolumesExpanded => "卷已扩容",
        Condition::PodsAdopted => "新的 StatefulSet 已接管 Pod",
        Condition::BackedUp => "完整的备份",
        Condition::AccessVerified => "按配置接受和拒绝客户端",
        Condition::CertificateReady => "证书可用",
        Condition::BackupVerified => "备份完整",
        Condition::MembersHeld => "所有 Pod 都在等待",
        Condition::DataSaved => "当前数据已保存",
        Condition::FilesStaged => "文件已写入每个卷",
        Condition::FilesSwitched => "已切换到恢复的文件",
        Condition::TreeEqual => "与备份一致",
        Condition::SizeWritten => "数量已写入",
        Condition::OwnerCaughtUp => "Operator 已跟上",
        Condition::ObjectGone => "对象已消失",
        Condition::PodsGone => "所有 Pod 已消失",
        Condition::ImageWritten => "模板已有该镜像",
        Condition::PodsUpgraded => "Pod 已运行新镜像",
        Condition::VersionReported => "应答新版本",
        Condition::OwnerActs => "其 Operator 在处理",
        Condition::RunStateWritten => "对象已写明",
        Condition::DataLoaded => "已在变更后加载数据",
        Condition::VolumesRetained => "每个卷都还在",
        Condition::TemplateWritten => "模板已有新值",
        Condition::PodAsWritten => "Pod 已有新值",
        Condition::SettingsWritten => "配置已写入成员读取之处",
        Condition::FinalizerRemoved => "finalizer 已移除",
        Condition::StatusCleared => "状态已更正",
        Condition::TriggerWritten => "已请求重启",
        Condition::RestartBegun => "Pod 或修订版本已变化",
        Condition::PodsReplaced => "Pod 已更换并在服务",
        Condition::TriggerRemoved => "已移除",
    }
}

fn headline(operation: &Operation) -> String {
    let done = count(operation.row.done, "个步骤");
    match Headline::choose(operation) {
        Headline::Queued => "等待开始".into(),
        Headline::AwaitsBudget(myid) => format!("等待中断预算允许成员 {myid} 离开"),
        Headline::AwaitsPod(myid) => format!("等待成员 {myid} 的新 Pod"),
        Headline::AwaitsRejoin(myid) => format!("等待成员 {myid} 开始服务"),
        Headline::Watches(myid) => format!("观察成员 {myid} 是否稳定"),
        Headline::AwaitsSync(myid) => format!("等待成员 {myid} 追上"),
        Headline::Running(step) => (PLAN.step)(step),
        Headline::BetweenSteps => "正在查找下一步".into(),
        Headline::PausedByFailure => "已自动暂停；不再继续执行".into(),
        Headline::Paused => "已暂停；不再继续执行".into(),
        Headline::Succeeded => format!("完成：{done}，{}", elections(operation.elections)),
        Headline::FailedAt { number, step } => format!("在第 {} 步失败：{}", number, (PLAN.step)(step)),
        Headline::Failed => "失败".into(),
        Headline::Aborted => format!("完成 {done}后中止"),
    }
}

fn elections(n: u16) -> String {
    if n == 0 { "没有选举".into() } else { format!("{n} 次选举") }
}

fn detail(operation: &Operation, now: Timestamp) -> String {
    let row = &operation.row;
    let failure = operation.failure.as_ref().map(failure);
    let ms = elapsed_ms(operation, now);
    let time = if row.state.is_open() { (TIME.so_far)(ms) } else { format!("用时 {}", (TIME.duration)(ms)) };
    let done = format!("第 {} 步，共 {} 步", current_step_number(row), row.steps);
    match (failure, row.state) {
        (Some(failure), _) => format!("{failure}已完成的保持不变；{}。", (TIME.duration)(ms)),
        (None, OperationState::Queued) => "引擎会在几秒内接手。".into(),
        (None, OperationState::Running) => format!("{done}；{time}。"),
        (None, OperationState::Paused) => format!("接下来是{done}。由你决定何时继续。"),
        (None, OperationState::Succeeded) => format!("{time}。"),
        (None, _) => format!("已完成的保持不变；{time}。"),
    }
}

fn failure(failure: &FailureReason) -> String {
    match failure {
        FailureReason::KubernetesRefused { message } => format!("Kubernetes 拒绝了：“{}”。", message.trim_end_matches('.')),
        FailureReason::Conflict { object } => format!("计划之后 {object} 被别人修改了。请重新计划。"),
        FailureReason::ReconfigRefused { error } => format!("ZooKeeper 拒绝了 reconfig：{error}。"),
        FailureReason::TimedOut { condition: Condition::VolumesExpanded, after_s } => {
            expand_volumes::timed_out(&(TIME.duration)(u64::from(*after_s) * 1000))
        }
        FailureReason::TimedOut { condition: unmet, after_s } => {
            format!("“{}”没有在 {} 内满足。", condition(*unmet), (TIME.duration)(u64::from(*after_s) * 1000))
        }
        FailureReason::GuardFailed { fact } => format!("有一项检查不再通过：{}", (GUARDS.fact)(fact)),
        FailureReason::OwnerIdle { problem } => owner::fact_with_advice(problem),
        FailureReason::DataLost { .. } => data_at_risk::data_lost(failure),
        FailureReason::EnsembleGone => "集群已消失。".into(),
        FailureReason::DeletionHangs { object, finalizers } => {
            format!("{object} 已标记删除，正在等待 {}。负责者没有响应；它的 Operator 在运行吗？", finalizers.join("、"))
        }
        FailureReason::TriggerIgnored { .. } => restart::trigger_ignored(failure),
        FailureReason::PodUnschedulable { pod, message } => {
            format!("没有节点接纳 {pod}：“{}”。其他成员未受影响。请把 Pod 模板改回去。", message.trim_end_matches('.'))
        }
        FailureReason::PodNotAsWritten { pod, actual } => format!("{pod} 的值与写入的不同：{actual}。"),
        FailureReason::RestoreFailed { reason, has_switched } => exact_backups::failure(reason, *has_switched),
        FailureReason::ImageNotPulled { pod, image, reason, .. } => {
            format!("{pod} 无法获得镜像 {image}：{reason}。{}", (UPGRADE.pull_advice)(failure))
        }
    }
}
