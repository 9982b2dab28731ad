use menagerie_model::{
    EnsembleStatus, Health, Member,
    action::ActionKind,
    ensemble::{
        driver::{Layer, Layout},
        finding::Finding,
        member::{PodFacts, Source, SpareVolume, Volume},
        storage::Place,
    },
};

use super::{
    super::{
        ensemble::{Columns, Ensemble, SpareVolumes},
        number::thousands,
    },
    count, list,
    plan::PLAN,
    znodes::bytes,
};

pub const ENSEMBLE: Ensemble = Ensemble {
    sections: "栏目",
    overview: "概览",
    members: "成员",
    members_of: |name| format!("{name} 的成员"),
    members_note: "每两秒询问一次",
    stalls: "按 myid 排列的成员",
    myid: "编号 myid",
    behind: "落后",
    latency: "平均毫秒",
    latency_means: "成员启动以来请求的平均延迟，单位毫秒",
    node: "节点",
    pod: "Pod 状态",
    since: "自",
    lagging: |role| format!("{role}，落后"),
    phase,
    no_pod: "无",
    volume_is,
    kept_on,
    source,
    learnt: |from, at| format!("来源：{}，{}", source(from), at.exact()),
    operations: "操作",
    no_operations: "还没有。",
    all_operations: "全部操作",
    events: "事件",
    events_note: "来自 Kubernetes，最新的在前",
    no_events: "Kubernetes 最近没有关于其对象的事件。",
    event_times: |event| if event.count > 1 { format!("{} 次", event.count) } else { String::new() },
    about: "关于",
    managed: "管理者",
    managed_by: |status| {
        // The lowest layer can have several workloads, which are listed as siblings.
        let lowest = status.chain.last().map_or("", |layer| &layer.kind);
        let layer = |layer: &Layer| format!("{} {}", layer.kind, layer.name);
        let (beside, above): (Vec<&Layer>, Vec<&Layer>) = status.chain.iter().partition(|layer| layer.kind == lowest);
        let beside = list(&beside.into_iter().map(layer).collect::<Vec<_>>());
        std::iter::once(beside).chain(above.into_iter().rev().map(layer)).collect::<Vec<_>>().join("，上层为 ")
    },
    endpoint: "客户端地址",
    replaced: "下次重启",
    replaced_for: "由 Stackable 执行：每个成员大约每天重启一次以更新证书",
    data: "数据",
    data_is: |znodes, size| match (znodes, size) {
        (Some(n), Some(size)) => format!("{}，{}", count(n, "个 znode"), bytes(size)),
        (Some(n), None) => count(n, "个 znode"),
        (None, _) => "未知".into(),
    },
    backup: "最近备份",
    no_backup: "尚无",
    backup_is: |backup| {
        let denied = if backup.denied == 0 { String::new() } else { format!("；ACL 阻止读取 {}", count(backup.denied, "个分支")) };
        let hidden = if backup.hidden_digests == 0 {
            String::new()
        } else {
            format!("；{}的摘要被隐藏", count(backup.hidden_digests, "个节点"))
        };
        format!("{}，{}{denied}{hidden}", count(backup.znodes, "个 znode"), bytes(backup.bytes))
    },
    backup_failed: |why| format!("最近一次尝试失败：{why}"),
    download: "下载",
    image: "镜像",
    layout: "扩缩容方式",
    layout_is: |layout| match layout {
        Layout::Menagerie => "通过 reconfig，所有投票权一次变更",
        Layout::Operator => "由其 Operator 执行，一次一个成员",
        Layout::Other => "此 StatefulSet 不支持",
    },
    polling: "轮询开销",
    polling_is: |polling| {
        let (requests, size) = (polling.used.requests, bytes(polling.used.bytes));
        let (connections, budget) = (polling.used.connections, polling.budget);
        let [at_rest, ever] = [budget.at_rest, budget.ever].map(|requests| thousands(requests.into()));
        format!("最近一分钟 {requests} 个请求、{connections} 个新连接、{size}。预算：空闲时 {at_rest} 个请求，上限 {ever} 个。")
    },
    seen: "Kubernetes 更新于",
    configuration: "配置状态",
    configuration_is,
    recognised: "识别依据",
    recognised_by: |evidence| evidence.iter().map(|e| e.fact.as_str()).collect::<Vec<_>>().join("；"),
    blocked: |actions, fact| format!("{}被阻止：{fact}", named(actions)),
    unsupported: |actions| format!("此集群不支持：{}。", named(actions)),
    not_granted: |actions| format!("你没有权限执行：{}。", named(actions)),
    see_plan: "查看计划",
    column: Columns {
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
        asked: "询问于",
    },
    spare_volumes: SpareVolumes {
        title: "无成员的卷",
        note: "由以前的成员留下",
        claim: "卷声明",
        size: "大小",
        storage_class: "存储类",
        made: "创建于",
        of_earlier: "由同名的早先集群创建",
        again: "再次使用",
        used_again,
        remove: "它们不会自行消失。若要连同数据一起删除：",
    },
    more: |n| format!("更早的 {n} 个"),
};

fn used_again(spare: &SpareVolume, layout: Layout) -> String {
    let pod = &spare.pod;
    match (spare.members, layout) {
        (None, _) => "不会再被使用".into(),
        (Some(members), Layout::Other) => format!("StatefulSet 有 {}时由 {pod} 使用", count(members, "个副本")),
        (Some(members), _) => {
            format!("由其他途径扩容到 {}时由 {pod} 使用；由 Menagerie 扩容会先删除它，因为成员不得以旧数据启动", count(members, "个成员"))
        }
    }
}

fn phase(facts: &PodFacts) -> String {
    match (&facts.reason, facts.terminating) {
        (_, true) => "正在终止".into(),
        (Some(reason), _) => reason.clone(),
        (None, _) if facts.phase == "Running" && !facts.ready => "运行中，未就绪".into(),
        (None, _) => facts.phase.clone(),
    }
}

fn volume_is(volume: &Volume) -> String {
    let size = volume.size.as_deref().unwrap_or("大小未知");
    if volume.phase == "Bound" { size.into() } else { format!("{size}，{}", volume.phase) }
}

fn kept_on(member: &Member) -> Option<String> {
    match member.storage.weakest() {
        Place::Pod if member.facts.is_some() => Some("在 Pod 内".into()),
        Place::Node => Some("在节点上".into()),
        Place::Claim { claim, .. } if member.volume.is_none() => Some(claim.clone()),
        _ => member.volume.as_ref().map(volume_is),
    }
}

const fn source(source: Source) -> &'static str {
    match source {
        Source::Srvr => "四字命令 srvr",
        Source::Mntr => "四字命令 mntr",
        Source::AdminServer => "管理端口 AdminServer",
        Source::Kubernetes => "Kubernetes 监听",
    }
}

fn named(actions: &[ActionKind]) -> String {
    actions.iter().map(|action| (PLAN.title_of)(*action)).collect::<Vec<_>>().join("、")
}

/// Describes how the running configuration differs from the declared one.
fn configuration_is(status: &EnsembleStatus) -> String {
    let behind = |n: u16, what: &str| format!("{}仍在使用{what}。", count(n, "个成员"));
    let differences = status.findings.iter().filter_map(|finding| match finding {
        Finding::RestartNeeded { waiting } => Some(behind(*waiting, "之前的 Pod 模板")),
        Finding::SettingsWait { waiting, .. } => Some(behind(*waiting, "之前的设置")),
        Finding::MixedVersions { versions } => Some(format!("版本：{}。", versions.join("、"))),
        Finding::VotersUnwanted { voters, wanted, .. } => Some(format!("已配置 {}，声明为 {wanted} 个。", count(*voters, "个投票成员"))),
        _ => None,
    });
    let differences: Vec<String> = differences.collect();
    match status.health {
        _ if !differences.is_empty() => differences.concat(),
        Health::Unknown => "未知".into(),
        _ => "运行中的成员与声明一致。".into(),
    }
}
