use menagerie_model::{
    EnsembleStatus, Timestamp,
    actions::ActionKind,
    error::AppError,
    operations::{
        Condition, ControlRequest, FailureReason, Operation, OperationRow, OperationState, Stall,
        StepCount, StepState,
    },
    plan::Step,
};

use super::{
    COMMA,
    actions::{data_at_risk, expand_volumes, guard::GUARDS, names, plan::PLAN, restart, restore},
    ensemble::owner,
    fleet::FLEET,
    problem::PROBLEMS,
    time::TIME,
};
use crate::{
    number::thousands,
    operations::{
        Headline, Margin, OperationColumnMessages, OperationMessages, current_step_number,
        elapsed_ms,
    },
};

pub const OPERATION: OperationMessages = OperationMessages {
    title: text!("Operations", "操作"),
    caption: text!("Operations, newest first", "操作，最新的在前"),
    state,
    action: FLEET.running,
    operator_idle: owner::fact_with_advice,
    headline,
    detail,
    failure,
    count: znodes_done,
    stall,
    znodes_done: text!("Znodes done", "已处理的 znode"),
    as_planned: text!("As planned", "计划内容"),
    to_znode: text!("Open the znode", "打开该 znode"),
    undone: text!("This change has been undone.", "此变更已撤销。"),
    no_undo: text!(
        "This change can't be undone: no undo was kept, or it has expired.",
        "此变更无法撤销：未保留撤销数据，或撤销数据已过期。"
    ),
    quorum: text!("Quorum:", "法定人数："),
    quorum_text,
    progress: text!("Steps done", "已完成步骤"),
    steps: text!("Steps", "步骤"),
    steps_done: |done, total| message!("{done} of {total} done", "已完成 {done}/{total}"),
    condition,
    step_result,
    summary,
    to_remedies: text!("See what fixes it", "查看处理方法"),
    request_title: text!("Who and why", "请求人与原因"),
    requested_by: text!("Asked by", "请求人"),
    reason: text!("Reason", "原因"),
    plan: text!("Plan", "计划"),
    request: text!("Request", "请求"),
    id: text!("Operation", "操作编号"),
    ensemble: text!("Ensemble", "集群"),
    started: text!("Started", "开始"),
    ended: text!("Ended", "结束"),
    client_impact: text!("Impact on clients", "对客户端的影响"),
    leaderless: text!("Longest time without a leader", "最长无 Leader 时间"),
    elections: text!("Elections", "选举次数"),
    none: text!("none", "无"),
    control_label: |action, request, paused| match (request, paused) {
        (ControlRequest::Pause, _) if action.is_data() => text!("Pause", "暂停"),
        (ControlRequest::Pause, _) => text!("Pause after this step", "本步骤后暂停"),
        (ControlRequest::Continue, true) => text!("Continue", "继续"),
        (ControlRequest::Continue, false) => text!("Don't pause", "不要暂停"),
        (ControlRequest::Abort, _) => text!("Abort", "中止"),
    },
    control_pending: |action, request| match request {
        ControlRequest::Pause if action.is_data() => {
            text!("It will pause in a moment.", "即将暂停。")
        }
        ControlRequest::Pause => text!("It will pause after this step.", "本步骤后将暂停。"),
        ControlRequest::Continue => text!("It will continue.", "将继续进行。"),
        ControlRequest::Abort => {
            text!("It will abort as soon as that is safe.", "一旦安全即中止。")
        }
    },
    audit: text!("Audit record", "审计记录"),
    filter: text!("Filter by state", "按状态筛选"),
    all: text!("All", "全部"),
    open: text!("Open", "进行中"),
    empty: text!("No operations yet", "还没有操作"),
    empty_detail: text!(
        "Restarts, scaling, upgrades and other changes appear here with their steps.",
        "重启、扩缩容、升级和创建会显示在这里，包括其步骤和证据。"
    ),
    no_match: text!("None", "没有"),
    no_match_detail: text!("No operation matches this filter.", "没有操作符合此筛选。"),
    column: OperationColumnMessages {
        state: text!("State", "状态"),
        action: text!("What", "动作"),
        ensemble: text!("Ensemble", "集群"),
        cluster: text!("Cluster", "Kubernetes 集群"),
        steps: text!("Steps", "步骤"),
        requested_by: text!("By", "请求人"),
        requested_at: text!("Asked", "请求于"),
        duration: text!("Took", "用时"),
    },
    range: |from, to, total| {
        message!("{}–{} of {}", "{}–{}，共 {}", thousands(from), thousands(to), thousands(total))
    },
    show_changes: |n| message!("Show {}", "显示 {}", count!(n, ["change", "changes"], ["处变化"])),
    to_ensemble: text!("To the ensemble", "前往集群"),
    skipped: text!("not needed", "无需执行"),
    step_state: |record| match record.state {
        StepState::Waiting => text!("waiting", "等待"),
        StepState::Running => text!("running", "进行中"),
        StepState::Done => text!("done", "完成"),
        StepState::Failed => text!("failed", "失败"),
        StepState::Skipped => text!("skipped", "跳过"),
    },
};

fn summary(row: &OperationRow) -> String {
    let by = &row.requested_by;
    if row.state != OperationState::Succeeded {
        return message!("{}, requested by {by}", "{}，由 {by} 发起", (FLEET.running)(row));
    }
    let done = names::done(row.action);
    match (row.action, row.sizes) {
        (ActionKind::Scale, Some((from, to))) => {
            message!(
                "{done} from {from} to {to} by {by}",
                "{done}（从 {from} 到 {to}），由 {by} 发起"
            )
        }
        _ => message!("{done} by {by}", "{done}，由 {by} 发起"),
    }
}

fn step_result(step: &Step, took: &str) -> String {
    match step {
        Step::Recheck => message!("All checks passed", "所有检查均已通过"),
        Step::RestartMember { .. } | Step::RecoverMembers { .. } => {
            message!("Back and in sync after {took}", "{took}后恢复服务并完成同步")
        }
        Step::SaveMemberData { .. } | Step::SaveTenants { .. } => {
            message!("Saved after {took}", "{took}后完成保存")
        }
        Step::ReplaceMember { .. } => {
            message!("Replaced and in sync after {took}", "{took}后完成替换和同步")
        }
        Step::ExpandClaims { .. } => message!("Expanded after {took}", "{took}后完成扩容"),
        Step::RecreateStatefulSet { .. } => message!("Recreated after {took}", "{took}后完成重建"),
        Step::Adoption(_)
        | Step::Security(_)
        | Step::Restore(_)
        | Step::Data(_)
        | Step::AwaitDeployment { .. }
        | Step::AwaitSettings { .. } => {
            message!("Done after {took}", "{took}后完成")
        }
        Step::StartMember { .. } => {
            message!("Started and in sync after {took}", "{took}后启动并完成同步")
        }
        Step::GiveVote { .. } | Step::GrowByOwner { .. } => {
            message!("Voting after {took}", "{took}后参与投票")
        }
        Step::TakeVote { .. } => message!("No longer voting after {took}", "{took}后不再参与投票"),
        Step::SetObservers { .. } => message!("Roles changed after {took}", "{took}后角色已变更"),
        Step::StopMember { .. } | Step::ShrinkByOwner { .. } => {
            message!("Stopped after {took}", "{took}后停止")
        }
        Step::StopAll { .. } => {
            message!("Stopped after {took}, with all volumes kept", "{took}后停止，所有卷均已保留")
        }
        Step::StartAll { .. } => message!("Started after {took}", "{took}后启动"),
        Step::DeleteVolume { .. }
        | Step::DeleteObject { .. }
        | Step::DeleteAuxiliary { .. }
        | Step::RemoveFinalizer { .. } => {
            message!("Removed after {took}", "{took}后移除")
        }
        Step::WriteObjects { .. }
        | Step::WriteSettings { .. }
        | Step::WritePodTemplate { .. }
        | Step::WriteImage { .. } => {
            message!("Written after {took}", "{took}后写入完成")
        }
        Step::RestoreImage { .. } | Step::RestoreTemplate { .. } | Step::RestoreSettings { .. } => {
            message!("Restored after {took}", "{took}后还原完成")
        }
        Step::ClearUpgrade { .. } => {
            message!("Failed upgrade cleared after {took}", "{took}后清除了失败的升级")
        }
        Step::AwaitServing { .. } => message!("Serving after {took}", "{took}后开始服务"),
        Step::AwaitPods { .. } | Step::AwaitRestart { .. } => {
            message!("Every member was back after {took}", "{took}后所有成员均已恢复")
        }
        Step::AwaitRollout { version, .. } => {
            message!("Every member ran {version} after {took}", "{took}后所有成员均运行 {version}")
        }
        Step::TryChange { .. } | Step::TrySettings { .. } | Step::TryWhileStopped { .. } => {
            message!("Loaded its data after {took}", "{took}后加载了数据")
        }
        Step::ReplacePods { .. } => message!("Replaced after {took}", "{took}后完成替换"),
        Step::TriggerRestart { .. } => {
            message!("The restart began after {took}", "{took}后开始重启")
        }
        Step::Watch { seconds } => {
            message!("Stayed steady for {seconds} s", "持续 {seconds} 秒保持稳定")
        }
    }
}

fn quorum_text(status: &EnsembleStatus, is_open: bool) -> String {
    let quorum = status.quorum;
    let pause_note = if is_open {
        text!(" If too few are left, the operation pauses.", "如果剩余太少，会自动暂停。")
    } else {
        ""
    };
    match Margin::choose(status) {
        Margin::SingleVoter => message!(
            "single voter, no redundancy.{pause_note}",
            "唯一的投票成员在服务；按设计没有余量。{pause_note}"
        ),
        Margin::NoSpareVoter => message!(
            "{} of {} voters up; can't lose another.{pause_note}",
            "{1} 个中有 {0} 个在服务；再失去一个投票成员将停止服务。{pause_note}",
            quorum.serving,
            quorum.voters
        ),
        Margin::SpareVoters(n) => {
            message!(
                "{} of {} voters up; tolerates {}.{pause_note}",
                "{1} 个中有 {0} 个在服务；还能再失去 {2}。{pause_note}",
                quorum.serving,
                quorum.voters,
                count!(n, ["failure", "failures"], ["个"])
            )
        }
        Margin::Unknown => {
            message!("unknown, because too few members answer.", "未知，因为应答的成员太少。")
        }
        Margin::NoQuorum => message!(
            "{} of {} voters up; {} needed.",
            "{1} 个中有 {0} 个在服务；需要 {2} 个。",
            quorum.serving,
            quorum.voters,
            quorum.needed()
        ),
    }
}

const fn state(state: OperationState) -> &'static str {
    match state {
        OperationState::Queued => text!("Queued", "排队中"),
        OperationState::Running => text!("Running", "进行中"),
        OperationState::Paused => text!("Paused", "已暂停"),
        OperationState::Succeeded => text!("Done", "完成"),
        OperationState::Failed => text!("Failed", "失败"),
        OperationState::Aborted => text!("Aborted", "已中止"),
    }
}

const fn condition(condition: Condition) -> &'static str {
    match condition {
        Condition::GuardsPass => text!("Checks passed", "检查通过"),
        Condition::BudgetAllows => {
            text!("Disruption budget allows it", "中断预算（PodDisruptionBudget）允许")
        }
        Condition::NewPodReady => text!("New pod, Ready", "新 Pod 就绪"),
        Condition::RespondsToSrvr => {
            text!("Answers srvr as leader or follower", "以 Leader 或 Follower 应答 srvr")
        }
        Condition::SyncedWithLeader => text!("Synced with the leader", "与 Leader 同步"),
        Condition::ZxidReached => text!("Caught up with the leader", "zxid 已达到 Leader 的"),
        Condition::DataRetained => text!("No less data than before", "数据不少于之前"),
        Condition::OneLeader => text!("One leader, same voters", "一个 Leader，投票成员不变"),
        Condition::ZnodeCountEqual => text!("Same znode count", "znode 数相等"),
        Condition::Steady => text!("Steady", "稳定"),
        Condition::ObjectsWritten => text!("Objects written", "对象已写入"),
        Condition::PodsStarted => text!("Pods started", "Pod 已启动"),
        Condition::VotersServe => text!("Voters up, one leader", "投票成员在一个 Leader 下服务"),
        Condition::VotingView => text!("Expected voters", "投票视图符合要求"),
        Condition::PodGone => text!("Pod gone", "Pod 已消失"),
        Condition::VolumeGone => text!("Volume gone", "卷已消失"),
        Condition::VolumesExpanded => text!("Volumes expanded", "卷已扩容"),
        Condition::PodsAdopted => {
            text!("New StatefulSet owns the pods", "新的 StatefulSet 已接管 Pod")
        }
        Condition::BackedUp => text!("Complete backup", "完整的备份"),
        Condition::AccessVerified => {
            text!("Accepts and refuses clients as configured", "按配置接受和拒绝客户端")
        }
        Condition::CertificateReady => text!("Usable certificate", "证书可用"),
        Condition::BackupVerified => text!("The backup is whole", "备份完整"),
        Condition::MembersHeld => text!("Every pod waits", "所有 Pod 都在等待"),
        Condition::DataSaved => text!("The present data is saved", "当前数据已保存"),
        Condition::FilesStaged => text!("The files are on every volume", "文件已写入每个卷"),
        Condition::FilesSwitched => text!("Switched to the restored files", "已切换到恢复的文件"),
        Condition::TreeEqual => text!("Equal to the backup", "与备份一致"),
        Condition::SizeWritten => text!("Replicas set", "数量已写入"),
        Condition::OwnerCaughtUp => text!("The operator has caught up", "Operator 已跟上"),
        Condition::ObjectGone => text!("Object gone", "对象已消失"),
        Condition::PodsGone => text!("All pods gone", "所有 Pod 已消失"),
        Condition::ImageWritten => text!("Image set in the template", "模板已有该镜像"),
        Condition::PodsUpgraded => text!("Pods run the new image", "Pod 已运行新镜像"),
        Condition::VersionReported => text!("Reports the new version", "应答新版本"),
        Condition::OwnerActs => text!("Operator reacts", "其 Operator 在处理"),
        Condition::RunStateWritten => text!("Object updated", "对象已写明"),
        Condition::DataLoaded => text!("Data loaded with the change", "已在变更后加载数据"),
        Condition::VolumesRetained => text!("All volumes kept", "每个卷都还在"),
        Condition::TemplateWritten => text!("Template updated", "模板已有新值"),
        Condition::PodAsWritten => text!("The pod has the new values", "Pod 已有新值"),
        Condition::SettingsWritten => text!("Settings written", "配置已写入成员读取之处"),
        Condition::FinalizerRemoved => text!("Finalizer removed", "finalizer 已移除"),
        Condition::StatusCleared => text!("Status fixed", "状态已更正"),
        Condition::TriggerWritten => text!("Restart requested", "已请求重启"),
        Condition::RestartBegun => text!("Restart has begun", "Pod 或修订版本已变化"),
        Condition::PodsReplaced => text!("Pods replaced and healthy", "Pod 已更换并在服务"),
        Condition::TriggerRemoved => text!("Trigger removed", "已移除"),
    }
}

fn headline(operation: &Operation) -> String {
    let done = count!(operation.row.done, ["step", "steps"], ["个步骤"]);
    match Headline::choose(operation) {
        Headline::Queued => message!("Queued", "等待开始"),
        Headline::AwaitsBudget(myid) => {
            message!(
                "Waiting until the disruption budget allows member {myid} to stop",
                "等待中断预算允许成员 {myid} 离开"
            )
        }
        Headline::AwaitsPod(myid) => {
            message!("Waiting for the new pod of member {myid}", "等待成员 {myid} 的新 Pod")
        }
        Headline::AwaitsRejoin(myid) => {
            message!("Waiting for member {myid} to rejoin", "等待成员 {myid} 开始服务")
        }
        Headline::Watches(myid) => {
            message!("Watching whether member {myid} stays healthy", "观察成员 {myid} 是否稳定")
        }
        Headline::AwaitsSync(myid) => {
            message!("Waiting for member {myid} to catch up", "等待成员 {myid} 追上")
        }
        Headline::Running(step) => (PLAN.step)(step),
        Headline::BetweenSteps => message!("Preparing the next step", "正在查找下一步"),
        Headline::PausedByFailure => {
            message!("Paused automatically; no further changes", "已自动暂停；不再继续执行")
        }
        Headline::Paused => message!("Paused; no further changes", "已暂停；不再继续执行"),
        Headline::Succeeded if operation.row.action.is_data() => {
            names::done(operation.row.action).into()
        }
        Headline::Succeeded => {
            message!("Done: {done}, {}", "完成：{done}，{}", elections(operation.elections))
        }
        Headline::FailedAt { number, step } => {
            message!("Failed at step {}: {}", "在第 {} 步失败：{}", number, (PLAN.step)(step))
        }
        Headline::Failed => message!("Failed", "失败"),
        Headline::Aborted if operation.row.action.is_data() => message!("Aborted", "已中止"),
        Headline::Aborted => message!("Aborted after {done}", "完成 {done}后中止"),
    }
}

fn elections(n: u16) -> String {
    if n == 0 {
        message!("no election", "没有选举")
    } else {
        count!(n, ["election", "elections"], ["次选举"])
    }
}

fn detail(operation: &Operation, now: Timestamp) -> String {
    let row = &operation.row;
    let failure = operation.failure.as_ref().map(failure);
    let ms = elapsed_ms(operation, now);
    let time = if row.state.is_open() {
        (TIME.so_far)(ms)
    } else {
        message!("took {}", "用时 {}", (TIME.duration)(ms))
    };
    let done = message!("Step {} of {}", "第 {} 步，共 {} 步", current_step_number(row), row.steps);
    // A data operation stops within a step, so its count says how far it got.
    let is_data = row.action.is_data();
    let reached = operation.current_count().map(znodes_done);
    let reached = reached.map(|reached| message!(" {reached}.", "{reached}。")).unwrap_or_default();
    match (failure, row.state) {
        (Some(failure), _) if is_data => {
            message!(
                "{failure}{reached} Duration: {}.",
                "{failure}{reached}用时 {}。",
                (TIME.duration)(ms)
            )
        }
        (None, OperationState::Paused) if is_data => message!(
            "{done}.{reached} Continue when you are ready.",
            "{done}。{reached}由你决定何时继续。"
        ),
        (None, OperationState::Failed | OperationState::Aborted) if is_data => {
            message!("It {time}.{reached}", "{time}。{reached}")
        }
        (Some(failure), _) => {
            message!(
                "{failure} Completed steps are kept. Duration: {}.",
                "{failure}已完成的保持不变；{}。",
                (TIME.duration)(ms)
            )
        }
        (None, OperationState::Queued) => message!("Starting…", "引擎会在几秒内接手。"),
        (None, OperationState::Running) => {
            message!("{done}; {time}.{reached}", "{done}；{time}。{reached}")
        }
        (None, OperationState::Paused) => message!(
            "{done} is next. Continue when you are ready.",
            "接下来是{done}。由你决定何时继续。"
        ),
        (None, OperationState::Succeeded) => message!("It {time}.", "{time}。"),
        (None, _) => message!("Completed steps are kept; it {time}.", "已完成的保持不变；{time}。"),
    }
}

fn znodes_done(count: StepCount) -> String {
    let handled = match count.total {
        Some(total) => message!(
            "{} of {} done",
            "已处理 {} 个，共 {}",
            thousands(count.done),
            super::count::znodes(total)
        ),
        None => message!("{} done", "已处理 {}", super::count::znodes(count.done)),
    };
    match count.remaining_s {
        Some(seconds) if seconds > 0 => {
            let left = (TIME.about)(u64::from(seconds) * 1000);
            message!("{handled}, {left} left", "{handled}，还需{left}")
        }
        _ => handled,
    }
}

fn stall(stall: &Stall) -> String {
    let cause = match &stall.cause {
        // Its advice is left out, because nobody needs to act yet.
        FailureReason::DataRefused { error: Some(error) } => (PROBLEMS.describe)(error).message,
        cause => failure(cause),
    };
    message!("{cause} It will be tried again automatically.", "{cause}操作会自动重试。")
}

fn failure(failure: &FailureReason) -> String {
    match failure {
        FailureReason::KubernetesRefused { message } => {
            message!(
                "Kubernetes rejected the request: “{}”.",
                "Kubernetes 拒绝了：“{}”。",
                message.trim_end_matches('.')
            )
        }
        FailureReason::Conflict { object } => {
            message!(
                "{object} was changed after the plan was made. Refresh the plan.",
                "计划之后 {object} 被别人修改了。请重新计划。"
            )
        }
        FailureReason::ReconfigRefused { error } => {
            message!(
                "ZooKeeper rejected the reconfig: {error}.",
                "ZooKeeper 拒绝了 reconfig：{error}。"
            )
        }
        FailureReason::TimedOut { condition: Condition::VolumesExpanded, after_s } => {
            expand_volumes::timed_out(&(TIME.duration)(u64::from(*after_s) * 1000))
        }
        FailureReason::TimedOut { condition: unmet, after_s } => {
            message!(
                "Timed out: “{}” was not met within {}.",
                "“{}”没有在 {} 内满足。",
                condition(*unmet),
                (TIME.duration)(u64::from(*after_s) * 1000)
            )
        }
        FailureReason::GuardFailed { fact } => {
            message!("A check failed: {}", "有一项检查不再通过：{}", (GUARDS.fact)(fact))
        }
        FailureReason::OwnerIdle { problem } => owner::fact_with_advice(problem),
        FailureReason::DataLost { pod, before, after } => {
            data_at_risk::data_lost(pod, before, after)
        }
        FailureReason::EnsembleGone => message!("The ensemble no longer exists.", "集群已消失。"),
        FailureReason::DeletionHangs { object, finalizers } => {
            message!(
                "{object} is waiting for its finalizer {} to be removed. Is its operator running?",
                "{object} 已标记删除，正在等待 {}。负责者没有响应；它的 Operator 在运行吗？",
                finalizers.join(COMMA)
            )
        }
        FailureReason::TriggerIgnored { object, after_s, removed } => {
            restart::trigger_ignored(object, *after_s, removed)
        }
        FailureReason::PodUnschedulable { pod, message } => {
            message!(
                "{pod} can't be scheduled: “{}”. The other members were not touched. Revert the \
                 pod template.",
                "没有节点接纳 {pod}：“{}”。其他成员未受影响。请把 Pod 模板改回去。",
                message.trim_end_matches('.')
            )
        }
        FailureReason::PodNotAsWritten { pod, actual } => {
            message!("{pod} has unexpected values: {actual}.", "{pod} 的值与写入的不同：{actual}。")
        }
        // Its advice says that nothing was changed, which is false once a step has written.
        FailureReason::DataRefused { error: Some(error) } if **error == AppError::CannotRecord => {
            (PROBLEMS.describe)(error).message
        }
        FailureReason::DataRefused { error: Some(error) } => {
            let text = (PROBLEMS.describe)(error);
            message!("{} {}", "{}{}", text.message, text.advice).trim_end().to_owned()
        }
        FailureReason::DataRefused { error: None } => message!(
            "Only those who may read its znodes see the reason.",
            "只有可以读取其 znode 的人才能看到原因。"
        ),
        FailureReason::Superseded { by } => message!(
            "It was ended by operation {by}, which replaces or removes the same znodes.",
            "已被操作 {by} 终止，该操作会替换或删除相同的 znode。"
        ),
        FailureReason::RestoreFailed { reason, has_switched } => {
            restore::failure(reason, *has_switched)
        }
        FailureReason::ImageNotPulled { pod, image, reason, driver, .. } => {
            message!(
                "{pod} can't pull the image {image}: {reason}. {}",
                "{pod} 无法获得镜像 {image}：{reason}。{}",
                super::actions::upgrade::pull_advice(*driver)
            )
        }
    }
}
