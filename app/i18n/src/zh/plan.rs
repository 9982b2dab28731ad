use menagerie_model::{
    Timestamp,
    actions::{
        ActionKind, expand_volumes::VolumePurpose, intent::Intent, pod_template::PodTemplateSource, restart::RestartBy,
        settings::SettingsSource,
    },
    plan::{Guard, GuardOutcome, LastRun, Plan, PlanVerdict, Step},
};

use super::{
    adoption, count, exact_backups, expand_volumes, guard::GUARDS, outage, quorum_bar::QUORUM_BAR, repair, replace, restart, scale,
    security, time::TIME,
};
use crate::plan::{Impact, PlanMessages, can_pause, count_guards, estimate_ms, has_form, has_form_input, is_stateful_set, leaderless_ms};

pub const PLAN: PlanMessages = PlanMessages {
    title: |plan| match &plan.intent {
        Intent::Restart { .. } => ("重启".into(), String::new()),
        Intent::RestartMember { myid } => ("重启".into(), format!("的成员 {myid}")),
        Intent::Upgrade { version, .. } => ("升级".into(), format!("到 {version}")),
        Intent::Scale { to } => ("扩缩容".into(), format!("从 {} 到 {}", plan.now.voters.len(), count(*to, "个投票成员"))),
        Intent::ScaleWithObservers { to, observers } => {
            ("扩缩容".into(), format!("到 {}和 {}", count(*to, "个投票成员"), count(*observers, "个 Observer")))
        }
        Intent::Delete { volumes: false } => ("删除".into(), String::new()),
        Intent::Delete { volumes: true } => ("删除".into(), "及其卷".into()),
        Intent::Configure { changes, .. } if changes.is_empty() => ("修改配置".into(), String::new()),
        Intent::Configure { changes, .. } => ("修改".into(), format!("的 {}", count(changes.len() as u64, "项配置"))),
        Intent::PodTemplate { changes } if changes.is_empty() => ("修改 Pod 模板".into(), String::new()),
        Intent::PodTemplate { changes } => ("修改".into(), format!("的 {}", count(changes.len() as u64, "个 Pod 模板字段"))),
        Intent::Stop => ("停止".into(), String::new()),
        Intent::Repair => ("修复".into(), String::new()),
        Intent::Adopt => ("接管".into(), String::new()),
        Intent::UndoAdoption => ("撤销接管".into(), String::new()),
        Intent::Restore { zxid: Some(zxid), .. } => ("恢复".into(), format!("到 zxid {zxid}")),
        Intent::Restore { at, .. } => ("恢复".into(), format!("到 {}", at.format_utc())),
        Intent::Recover { .. } => ("重建".into(), String::new()),
        Intent::Security(_) => ("修改".into(), "的 TLS 和 SASL".into()),
        Intent::Replace { myid } => ("替换".into(), format!("的成员 {myid}")),
        Intent::ExpandVolumes { volume: VolumePurpose::Data, storage } => ("扩容".into(), format!("的数据卷到 {storage}")),
        Intent::ExpandVolumes { volume: VolumePurpose::Log, storage } => ("扩容".into(), format!("的日志卷到 {storage}")),
        Intent::Start => ("启动".into(), String::new()),
        Intent::Create(spec) => ("创建".into(), format!("并配置 {}", count(spec.members, "个投票成员"))),
    },
    action_title: action_noun,
    verdict,
    detail,
    planned: "计划于",
    refresh: "重新计划",
    now: "现在",
    after: "之后",
    during: "期间",
    steps: "步骤",
    steps_note: "每一步期间的法定人数",
    step,
    step_note,
    values: "需要提交的值",
    values_note: "请保留其他值和列表中的已有条目。env 下的条目是服务器容器的环境变量，它们在 chart 中可能另有名称。",
    await_settings: "等待配置部署",
    writes: "将写入的内容",
    writes_note: "他人在此期间所做的修改不会被覆盖。操作会保留这些修改，或者停止。",
    writes_count: |n| count(n, "个对象"),
    lines: |n| count(n, "行"),
    in_step: |object, step, total| format!("{object}，第 {step} 步，共 {total} 步"),
    secrets: "密钥由 Menagerie 生成，从不显示。",
    guards: "检查",
    guards_note,
    guard: GUARDS.fact,
    guard_note: GUARDS.note,
    confirm: "确认执行",
    reason: "原因，将保存在审计中",
    reason_hint: "必填。最多 500 个字符。",
    submit: |intent| match intent {
        Intent::Create(_) => "创建集群".into(),
        Intent::Scale { to } => format!("调整到 {}", count(*to, "个投票成员")),
        Intent::ScaleWithObservers { to, observers } => {
            format!("调整到 {}和 {}", count(*to, "个投票成员"), count(*observers, "个 Observer"))
        }
        Intent::Restart { by: RestartBy::Menagerie } => "重启所有成员".into(),
        Intent::Restart { .. } => "让其重启所有成员".into(),
        Intent::RestartMember { myid } => format!("重启成员 {myid}"),
        Intent::Delete { volumes: false } => "删除集群".into(),
        Intent::Delete { volumes: true } => "删除集群及其数据".into(),
        Intent::Upgrade { version, .. } => format!("升级到 {version}"),
        Intent::Stop => "停止所有成员".into(),
        Intent::Repair => "修复".into(),
        Intent::Adopt => "接管集群".into(),
        Intent::UndoAdoption => "撤销接管".into(),
        Intent::Restore { .. } => "替换所有数据".into(),
        Intent::Recover { .. } => "重建所有成员".into(),
        Intent::Security(_) => "修改 TLS 和 SASL".into(),
        Intent::Replace { myid } => format!("替换成员 {myid}"),
        Intent::ExpandVolumes { storage, .. } => format!("扩容到 {storage}"),
        Intent::Start => "启动所有成员".into(),
        Intent::PodTemplate { .. } => "修改 Pod 模板".into(),
        Intent::Configure { later: false, .. } => "写入配置并重启".into(),
        Intent::Configure { later: true, .. } => "写入配置".into(),
    },
    command: "等价命令",
    command_note: "它只执行这个计划；如果关键之处已变化则什么都不做。令牌在“访问权限”中创建。",
    command_reason: "原因",
    cancel: "取消",
    leave: |intent| if has_form(intent) { "返回" } else { "取消" },
    blocked: |action, name| format!("被阻止：{} {}/{}", action_noun(action), name.namespace, name.name),
    blocked_note: "检查未通过，无法执行。此页仅显示计划内容。",
    blocked_empty: "检查未通过，无法执行。",
    changed: "计划之后集群已变化",
    changed_note: |now| match now {
        Some(now) => format!("现在：{now}。请重新生成计划后再确认。"),
        None => "请重新生成计划后再确认。".into(),
    },
    back: |intent| if has_form_input(intent) { "返回表单" } else { "返回集群" },
    running: "查看正在进行的操作",
    choose_size: "需要几个投票成员",
    choose_size_note: "按可承受的故障数选择",
    observers_hint: "它们为客户端提供服务但不参与投票，因此能提升读能力，但不提高容错能力。",
    change_observers: "更改 Observer",
    voters: |n| count(n, "个投票成员"),
    size_note: |size, now| match size {
        n if n == now => "与现在相同",
        1 => "承受不了任何故障",
        3 => "可失去 1 个。适合多数服务",
        5 => "可失去 2 个。允许一个节点维修",
        7 => "可失去 3 个。每次写入要等 4 个确认",
        _ => "可失去 4 个。每次写入要等 5 个确认",
    },
    review: "生成计划",
    survives: QUORUM_BAR.survives,
};

const fn action_noun(action: ActionKind) -> &'static str {
    match action {
        ActionKind::Create => "创建",
        ActionKind::Scale => "扩缩容",
        ActionKind::Restart => "重启",
        ActionKind::Delete => "删除",
        ActionKind::Stop => "停止",
        ActionKind::Repair => "修复",
        ActionKind::Adopt => "接管",
        ActionKind::UndoAdoption => "撤销接管",
        ActionKind::Restore => "恢复",
        ActionKind::Recover => "重建",
        ActionKind::Security => "安全",
        ActionKind::Replace => "替换成员",
        ActionKind::ExpandVolumes => "卷扩容",
        ActionKind::Start => "启动",
        ActionKind::Upgrade => "升级",
        ActionKind::Configure => "修改配置",
        ActionKind::PodTemplate => "修改 Pod 模板",
    }
}

fn verdict(plan: &Plan) -> String {
    match plan.verdict {
        PlanVerdict::Allowed => "允许；全部检查通过".into(),
        PlanVerdict::Warned => {
            format!("允许，有 {}", count(count_guards(&plan.guards, GuardOutcome::Warns), "条警告"))
        }
        PlanVerdict::Blocked => {
            let fact = plan.blocker().map(GUARDS.fact).unwrap_or_default();
            format!("被阻止：{}", fact.trim_end_matches('。'))
        }
    }
}

/// The warning about requests in flight during an outage. They fail with ConnectionLoss, which doesn't say whether they were applied.
const IN_PROGRESS: &str = "进行中的请求可能已执行，也可能没有执行。";

fn last_run(last: &LastRun, now: Timestamp) -> String {
    let leaderless = leaderless_ms(last).map(|ms| format!("，其中 {}没有 Leader", (TIME.duration)(ms)));
    let took = (TIME.duration)(u64::from(last.took_s) * 1000);
    format!("上次（{}）用时 {took}{}。", (TIME.timestamp)(last.ended_at, now), leaderless.unwrap_or_default())
}

fn detail(plan: &Plan) -> String {
    let impact = match Impact::choose(plan) {
        Impact::NoSteps => return "不写入任何内容。".into(),
        Impact::Create => "不影响现有对象。".to_owned(),
        Impact::Delete => "成员将结束，客户端将永久失去它。".to_owned(),
        Impact::Stop => "所有成员结束，启动之前没有任何服务。不会丢失数据。".to_owned(),
        Impact::Repair => "恢复正常成员所运行的内容，只替换没有服务的 Pod。正常的成员不受影响。".to_owned(),
        Impact::Replace => "正常的成员不受影响，它们会把数据复制给新成员。".to_owned(),
        Impact::ExpandVolumes => "不会重启正在服务的成员。".to_owned(),
        Impact::Restore => "所有成员都会停止，直到其文件被替换。".to_owned(),
        Impact::Start => "选出 Leader 后客户端恢复服务。".to_owned(),
        Impact::NoneServes => "目前没有成员在服务，也不会重启正在服务的成员。".to_owned(),
        Impact::SaveOnly => "不影响任何成员。".to_owned(),
        Impact::BriefOutage { seconds } => format!("所有客户端将断开约 {seconds} 秒。{IN_PROGRESS}"),
        Impact::SingleMemberOutage => format!("唯一的成员恢复之前，所有客户端断开。{IN_PROGRESS}"),
        Impact::Grow => "写入不中断。现有成员继续服务，新成员从 Leader 复制数据。".to_owned(),
        Impact::Shrink => "写入不中断。被移除成员上的客户端会切换到其他成员，会话保持。".to_owned(),
        Impact::NoDowntime => "写入不中断。重启成员上的客户端会切换到其他成员，会话保持。".to_owned(),
    };
    let pause_note = if can_pause(plan) { "步骤之间可以暂停。" } else { "" };
    let last = plan.last.as_ref().map(|last| last_run(last, plan.planned_at)).unwrap_or_default();
    format!("{impact}{}。{last}{pause_note}", (TIME.about)(estimate_ms(plan)))
}

fn guards_note(guards: &[Guard]) -> String {
    let n = |outcome| count_guards(guards, outcome);
    format!("{} 项通过，{} 项警告，{} 项阻止", n(GuardOutcome::Passes), n(GuardOutcome::Warns), n(GuardOutcome::Blocks))
}

fn step(step: &Step) -> String {
    match step {
        Step::Recheck => "开始前再检查一次".into(),
        Step::RestartMember { myid, pod, leads: false, .. } => format!("成员 {myid} · {pod}"),
        Step::RestartMember { myid, pod, leads: true, .. } => format!("成员 {myid} · {pod}，Leader，最后"),
        Step::StartMember { myid, pod } => format!("启动成员 {myid} · {pod}，暂无投票权"),
        Step::GiveVote { .. } | Step::TakeVote { .. } | Step::SetObservers { .. } => scale::step(step),
        Step::StopMember { myid, pod } => format!("停止成员 {myid} · {pod}"),
        Step::GrowByOwner { members, .. } => format!("扩容到 {}", count(*members, "个成员")),
        Step::ShrinkByOwner { pod, members, .. } => format!("缩容到 {} · {pod} 离开", count(*members, "个成员")),
        Step::DeleteVolume { claim } => format!("删除卷 {claim}"),
        Step::DeleteObject { object, .. } => format!("删除 {} {}", object.kind, object.name),
        Step::RemoveFinalizer { finalizer, .. } => format!("移除 finalizer {finalizer}"),
        Step::DeleteAuxiliary { secret: false } => "删除其 ConfigMap、Service 和 PodDisruptionBudget".into(),
        Step::DeleteAuxiliary { secret: true } => "删除其 ConfigMap、Service、PodDisruptionBudget 和 Secret".into(),
        Step::WriteObjects { count: n } => format!("写入 {}", count(*n, "个对象")),
        Step::AwaitServing { voters: 1 } => "等待它开始服务".into(),
        Step::AwaitServing { voters } => format!("等待 {}在一个 Leader 下服务", count(*voters, "个投票成员")),
        Step::WriteSettings { object } => format!("把配置写入 {}", object.title()),
        Step::WritePodTemplate { object } => format!("把 Pod 模板写入 {}", object.title()),
        Step::AwaitPods { .. } => "等待每个 Pod 都有新值".into(),
        Step::StopAll { members, .. } => format!("停止全部 {}", count(*members, "个成员")),
        Step::StartAll { members, .. } => format!("启动 {}", count(*members, "个成员")),
        Step::Watch { seconds } => format!("观察 {seconds} 秒"),
        Step::WriteImage { image, .. } => format!("写入镜像 {image}"),
        Step::AwaitRollout { version, .. } => format!("等待每个成员运行 {version}"),
        Step::RestoreImage { .. }
        | Step::ClearUpgrade { .. }
        | Step::RestoreTemplate { .. }
        | Step::RestoreSettings { .. }
        | Step::ReplacePods { .. } => repair::step(step),
        Step::SaveMemberData { myid, pod } => replace::save_step(*myid, pod),
        Step::ReplaceMember { lost } => replace::step(lost),
        Step::ExpandClaims { claims, storage } => format!("将 {}扩容到 {storage}", count(claims.len() as u64, "个卷")),
        Step::TryChange { pod, .. } | Step::TrySettings { pod, .. } | Step::TryWhileStopped { pod, .. } => outage::step(pod),
        Step::RecoverMembers { pods } => expand_volumes::recover_step(pods),
        Step::RecreateStatefulSet { storage, .. } => format!("重建 StatefulSet，使新成员获得 {storage}"),
        Step::Adoption(step) => adoption::step(step).into(),
        Step::Security(step) => security::step(step),
        Step::Restore(step) => exact_backups::step(step).into(),
        Step::AwaitSettings { .. } => "等待你部署配置".into(),
        Step::AwaitDeployment { version, .. } => format!("等待你部署镜像标签 {version}"),
        Step::TriggerRestart { trigger, .. } => restart::step(trigger),
        Step::AwaitRestart { pods, .. } => format!("等待{}重启完毕", count(pods.len() as u64, "个成员")),
    }
}

fn step_note(step: &Step) -> String {
    match step {
        Step::Recheck => "再次执行相同的检查。".into(),
        Step::RestartMember { leads: false, .. } => "删除它的 Pod；等它恢复服务并同步后才进行下一步。".into(),
        Step::RestartMember { leads: true, .. } => "预计有一次选举：写入暂停，直到另一个成员成为 Leader。".into(),
        Step::StartMember { .. } => "spec.replicas 加一。它复制数据，还没有投票权。".into(),
        Step::GiveVote { .. } => "Leader 认为它们都已同步后，执行一次 reconfig。".into(),
        Step::TakeVote { leads: false, .. } => "执行一次 reconfig。先去掉投票权，再去掉 Pod。".into(),
        Step::TakeVote { leads: true, .. } => "执行一次 reconfig。先由另一个成员担任 Leader。".into(),
        Step::SetObservers { .. } => "执行一次 reconfig。这些成员的客户端会重连，会话保持。".into(),
        Step::StopMember { .. } => "spec.replicas 减一。".into(),
        Step::GrowByOwner { object, .. } => format!("写入 {object}；其 Operator 启动成员并给予投票权。"),
        Step::ShrinkByOwner { object, .. } => format!("写入 {object}；成员先放弃投票权，再停止。"),
        Step::DeleteVolume { .. } => "没有成员使用它。其上的数据也会消失。".into(),
        Step::DeleteObject { .. } => "按计划时的 uid 删除；等到该对象和所有 Pod 都消失。".into(),
        Step::RemoveFinalizer { .. } => "Operator 在卷将随之删除时设置了它，改为保留后不再理会：删除会一直等待。".into(),
        Step::DeleteAuxiliary { secret: false } => "仅限 Menagerie 创建的对象。超级用户的 Secret 随数据保留。".into(),
        Step::DeleteAuxiliary { secret: true } => "仅限 Menagerie 创建的对象。".into(),
        Step::WriteObjects { .. } => "通过 server-side apply，不强制覆盖。".into(),
        Step::AwaitServing { .. } => "Kubernetes 的就绪还不够：会直接询问成员。".into(),
        Step::WriteSettings { object } if object.source == SettingsSource::ConfigMap => {
            "只改 zoo.cfg 中变化的行，且仅当它仍是所见的版本。".into()
        }
        Step::WriteSettings { object } => format!("等到其 Operator 把它们写入 ConfigMap {}。", object.config_map),
        Step::WritePodTemplate { object } if object.source == PodTemplateSource::StatefulSet => {
            "只改变化的字段，且仅当它们仍如所见。Kubernetes 不会自行重启任何成员：由后面的步骤重启。".into()
        }
        Step::WritePodTemplate { .. } => "只改变化的字段，且仅当它们仍如所见。".into(),
        Step::AwaitPods { .. } => "一次替换一个 Pod，从编号最大的开始，不考虑谁是 Leader。Menagerie 读取每个新 Pod，并询问成员。".into(),
        Step::StopAll { object, .. } if is_stateful_set(object) => {
            "spec.replicas 变为 0，并记下原来的数量以便启动。Kubernetes 同时结束所有 Pod，从编号最大的开始。等到所有 Pod 消失，并确认每个卷仍在。".into()
        }
        Step::StopAll { object, .. } => {
            format!("在 {object} 写入 clusterOperation.stopped；其 Operator 结束所有 Pod。其数量不变，每个卷也必须保留。")
        }
        Step::StartAll { object, .. } if is_stateful_set(object) => {
            "spec.replicas 恢复原来的数量。每个成员在自己的卷上找到投票成员列表和数据。".into()
        }
        Step::StartAll { object, .. } => format!("写入 {object}；其 Operator 恢复 Pod。"),
        Step::Watch { .. } => "一个 Leader，所有投票成员同步，并保持如此。".into(),
        Step::WriteImage { object, .. } if is_stateful_set(object) => {
            "Kubernetes 不会自行重启任何成员：由后面的步骤重启。".into()
        }
        Step::WriteImage { object, .. } => format!("把标签写入 {object}。"),
        Step::RestoreImage { .. }
        | Step::ClearUpgrade { .. }
        | Step::RestoreTemplate { .. }
        | Step::RestoreSettings { .. }
        | Step::ReplacePods { .. } => repair::step_note(step).into(),
        Step::SaveMemberData { .. } => replace::SAVE_NOTE.into(),
        Step::ReplaceMember { .. } => replace::STEP_NOTE.into(),
        Step::ExpandClaims { .. } => expand_volumes::EXPAND_NOTE.into(),
        Step::TryChange { .. } | Step::TryWhileStopped { .. } => outage::STEP_NOTE.into(),
        Step::TrySettings { .. } => outage::SETTINGS_NOTE.into(),
        Step::RecoverMembers { .. } => expand_volumes::RECOVER_NOTE.into(),
        Step::RecreateStatefulSet { .. } => expand_volumes::RECREATE_NOTE.into(),
        Step::Adoption(step) => adoption::step_note(step).into(),
        Step::Security(step) => security::step_note(step).into(),
        Step::Restore(step) => exact_backups::step_note(step).into(),
        Step::AwaitSettings { .. } => "通过 Helm 或 Git 部署。如果耗时过长，或改动不止这些配置，操作会暂停。".into(),
        Step::AwaitDeployment { .. } => "通过 Helm 或 Git 部署。如果耗时过长，或改动不止标签，操作会暂停。".into(),
        Step::TriggerRestart { trigger, .. } => restart::step_note(trigger).into(),
        Step::AwaitRestart { .. } => restart::AWAIT_NOTE.into(),
        Step::AwaitRollout { .. } => "其 Operator 一次替换一个 Pod，从编号最大的开始，不考虑谁是 Leader。Menagerie 观察 Pod 和成员。".into(),
    }
}
