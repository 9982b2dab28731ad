use menagerie_model::{
    EnsembleStatus, Health, Member,
    actions::ActionKind,
    ensemble::{
        driver::ScalingMethod,
        member::{PodFacts, Source, SpareVolume, Volume},
    },
};

use super::{
    super::{
        ensemble::{DataLocation, Drift, EnsembleMessages, MemberColumnMessages, PodPhase, SpareVolumeMessages, is_bound, owner_chain},
        number::thousands,
    },
    OVERVIEW, count, list,
    znodes::bytes,
};

pub const ENSEMBLE: EnsembleMessages = EnsembleMessages {
    sections: "栏目",
    overview: "概览",
    members: "成员",
    members_caption: |name| format!("{name} 的成员"),
    members_note: "每两秒询问一次",
    member_cards: "按 myid 排列的成员",
    behind: "落后",
    latency: "平均毫秒",
    latency_hint: "成员启动以来请求的平均延迟，单位毫秒",
    node: "节点",
    pod: "Pod 状态",
    since: "自",
    lagging: |role| format!("{role}，落后"),
    phase,
    no_pod: "无",
    volume_text,
    storage_text,
    source,
    source_note: |from, at| format!("来源：{}，{}", source(from), at.format_utc()),
    operations: "操作",
    no_operations: "还没有。",
    all_operations: "全部操作",
    events: "事件",
    events_note: "来自 Kubernetes，最新的在前",
    no_events: "Kubernetes 最近没有关于其对象的事件。",
    event_count: |event| if event.count > 1 { format!("{} 次", event.count) } else { String::new() },
    about: "关于",
    managed_by: "管理者",
    managed_by_text: |status| owner_chain(status, list).join("，上层为 "),
    next_restart: "下次重启",
    next_restart_note: "由 Stackable 执行：每个成员大约每天重启一次以更新证书",
    data: "数据",
    data_text: |znodes, size| match (znodes, size) {
        (Some(n), Some(size)) => format!("{}，{}", count(n, "个 znode"), bytes(size)),
        (Some(n), None) => count(n, "个 znode"),
        (None, _) => "未知".into(),
    },
    backup: "最近备份",
    no_backup: "尚无",
    backup_text: |backup| {
        let denied = if backup.denied == 0 { String::new() } else { format!("；ACL 阻止读取 {}", count(backup.denied, "个分支")) };
        let hidden = if backup.hidden_digests == 0 {
            String::new()
        } else {
            format!("；{}的摘要被隐藏", count(backup.hidden_digests, "个节点"))
        };
        format!("{}，{}{denied}{hidden}", count(backup.znodes, "个 znode"), bytes(backup.bytes))
    },
    backup_failed: |reason| format!("最近一次尝试失败：{reason}"),
    download: "下载",
    image: "镜像",
    scaling: "扩缩容方式",
    scaling_text: |method| match method {
        ScalingMethod::Menagerie => "通过 reconfig，所有投票权一次变更",
        ScalingMethod::Operator => "由其 Operator 执行，一次一个成员",
        ScalingMethod::Other => "此 StatefulSet 不支持",
    },
    polling: "轮询开销",
    polling_text: |polling| {
        let requests = polling.used.requests;
        let size = bytes(polling.used.bytes);
        let connections = polling.used.connections;
        let budget = polling.budget;
        let [at_rest, max] = [budget.at_rest, budget.max].map(|requests| thousands(requests.into()));
        format!("最近一分钟 {requests} 个请求、{connections} 个新连接、{size}。预算：空闲时 {at_rest} 个请求，上限 {max} 个。")
    },
    observed_at: "Kubernetes 更新于",
    configuration: "配置状态",
    configuration_text,
    recognised_by: "识别依据",
    recognised_by_text: |evidence| evidence.iter().map(|e| e.fact.as_str()).collect::<Vec<_>>().join("；"),
    blocked: |actions, fact| format!("{}被阻止：{fact}", action_names(actions)),
    unsupported: |actions| format!("此集群不支持：{}。", action_names(actions)),
    not_granted: |actions| format!("你没有权限执行：{}。", action_names(actions)),
    column: MemberColumnMessages {
        member: "成员",
        role: "角色",
        pod: "Pod 名",
        zxid: "事务 zxid",
        behind: "落后",
        latency: "平均毫秒",
        waiting: "等待",
        clients: "客户端",
        node: "节点",
        volume: "卷",
        restarts: "重启次数",
        polled: "询问于",
    },
    spare_volumes: SpareVolumeMessages {
        title: "无成员的卷",
        note: "由以前的成员留下",
        claim: "卷声明",
        size: "大小",
        storage_class: "存储类",
        created: "创建于",
        from_earlier_ensemble: "由同名的早先集群创建",
        reuse: "再次使用",
        reuse_text,
        remove: "它们不会自行消失。若要连同数据一起删除：",
    },
    more: |n| format!("更早的 {n} 个"),
};

fn reuse_text(spare: &SpareVolume, method: ScalingMethod) -> String {
    let pod = &spare.pod;
    match (spare.members, method) {
        (None, _) => "不会再被使用".into(),
        (Some(members), ScalingMethod::Other) => format!("StatefulSet 有 {}时由 {pod} 使用", count(members, "个副本")),
        (Some(members), _) => {
            format!("由其他途径扩容到 {}时由 {pod} 使用；由 Menagerie 扩容会先删除它，因为成员不得以旧数据启动", count(members, "个成员"))
        }
    }
}

fn phase(facts: &PodFacts) -> String {
    match PodPhase::choose(facts) {
        PodPhase::Terminating => "正在终止".into(),
        PodPhase::NotReady => "运行中，未就绪".into(),
        PodPhase::Verbatim(phase) => phase.into(),
    }
}

fn volume_text(volume: &Volume) -> String {
    let size = volume.size.as_deref().unwrap_or("大小未知");
    if is_bound(volume) { size.into() } else { format!("{size}，{}", volume.phase) }
}

fn storage_text(member: &Member) -> Option<String> {
    DataLocation::choose(member).map(|location| match location {
        DataLocation::Pod => "在 Pod 内".into(),
        DataLocation::Node => "在节点上".into(),
        DataLocation::Claim(claim) => claim.into(),
        DataLocation::Volume(volume) => volume_text(volume),
    })
}

const fn source(source: Source) -> &'static str {
    match source {
        Source::Srvr => "四字命令 srvr",
        Source::Mntr => "四字命令 mntr",
        Source::AdminServer => "管理端口 AdminServer",
        Source::Kubernetes => "Kubernetes 监听",
    }
}

fn action_names(actions: &[ActionKind]) -> String {
    actions.iter().map(|action| (OVERVIEW.excerpts.action_title)(*action)).collect::<Vec<_>>().join("、")
}

/// Describes how the running configuration differs from the declared one.
fn configuration_text(status: &EnsembleStatus) -> String {
    let outdated = |n: u16, subject: &str| format!("{}仍在使用{subject}。", count(n, "个成员"));
    let differences = status.findings.iter().filter_map(Drift::from_finding).map(|drift| match drift {
        Drift::Template { waiting } => outdated(waiting, "之前的 Pod 模板"),
        Drift::Settings { waiting } => outdated(waiting, "之前的设置"),
        Drift::Versions(versions) => format!("版本：{}。", versions.join("、")),
        Drift::Size { voters, desired } => format!("已配置 {}，声明为 {desired} 个。", count(voters, "个投票成员")),
    });
    let differences: Vec<String> = differences.collect();
    match status.health {
        _ if !differences.is_empty() => differences.concat(),
        Health::Unknown => "未知".into(),
        _ => "运行中的成员与声明一致。".into(),
    }
}
