mod address_problem;
mod advice;
pub(super) mod client_problem;
pub(super) mod clients;
pub(super) mod connect;
mod data_loss;
mod explanation;
pub(super) mod finding;
pub(super) mod health;
pub(super) mod logs;
pub(super) mod manifest;
pub(super) mod member_menu;
pub(super) mod owner;
pub(super) mod quorum_bar;
pub(super) mod release;
mod remedy;
pub(super) mod server_fault;
pub(super) mod settings;
pub(super) mod status;
mod tenant;
pub(super) mod verdict;
pub mod writes;
use menagerie_model::{
    EnsembleStatus, Health, Member,
    actions::ActionKind,
    ensemble::{
        driver::ScalingMethod,
        member::{PodFacts, Source, SpareVolume, Volume},
    },
};

use super::{COMMA, OVERVIEW, SPACE, count, list, list_with};
use crate::{
    ensemble::{
        DataLocation, Drift, EnsembleMessages, MemberColumnMessages, PodPhase, SpareVolumeMessages,
        is_bound, owner_chain,
    },
    number::{bytes, thousands},
};

pub const ENSEMBLE: EnsembleMessages = EnsembleMessages {
    sections: text!("Sections", "栏目"),
    overview: text!("Overview", "概览"),
    monitoring: text!("Monitoring", "监控"),
    adopt_to_change: text!("Adopt it to change it here", "接管后即可在此变更"),
    members: text!("Members", "成员"),
    members_caption: |name| message!("Members of {name}", "{name} 的成员"),
    members_note: text!("polled every 2 s", "每两秒询问一次"),
    member_cards: text!("Members in order of myid", "按 myid 排列的成员"),
    behind: text!("behind", "落后"),
    latency: text!("avg ms", "平均毫秒"),
    latency_hint: text!(
        "Average latency of requests since the member started, in milliseconds",
        "成员启动以来请求的平均延迟，单位毫秒"
    ),
    node: text!("node", "节点"),
    pod: text!("pod", "Pod 状态"),
    since: text!("since", "自"),
    lagging: |role| message!("{role}, lags", "{role}，落后"),
    phase,
    no_pod: text!("none", "无"),
    volume_text,
    storage_text,
    source,
    source_note: |from, at| message!("From {}, {}", "来源：{}，{}", source(from), at.format_utc()),
    operations: text!("Operations", "操作"),
    no_operations: text!("None on members so far.", "还没有针对成员的操作。"),
    all_operations: text!("All operations", "全部操作"),
    pending_request: text!("A change waits for approval.", "有变更等待审批。"),
    scheduled_request: text!("A change waits for its start.", "有变更等待开始。"),
    request: |change, by| message!("{change}, requested by {by}.", "{change}，由 {by} 申请。"),
    decide_request: text!("Approve or decline", "批准或拒绝"),
    open_request: text!("Open the request", "查看申请"),
    more_requests: |n| {
        plural!(n, ["{n} more request waits", "{n} more requests wait"], ["另有 {n} 个申请在等待"])
    },
    events: text!("Events", "事件"),
    events_note: text!("from Kubernetes, newest first", "来自 Kubernetes，最新的在前"),
    no_events: text!(
        "Kubernetes has no recent events about its objects.",
        "Kubernetes 最近没有关于其对象的事件。"
    ),
    event_count: |event| {
        if event.count > 1 { message!("{} times", "{} 次", event.count) } else { String::new() }
    },
    about: text!("About", "关于"),
    managed_by: text!("Managed by", "管理者"),
    managed_by_text: |status| owner_chain(status, list).join(text!(", under ", "，上层为 ")),
    next_restart: text!("Next restart", "下次重启"),
    next_restart_note: text!(
        "by Stackable, which restarts each member about once a day for new certificates",
        "由 Stackable 执行：每个成员大约每天重启一次以更新证书"
    ),
    data: text!("Data", "数据"),
    data_text: |znodes, size| match (znodes, size) {
        (Some(n), Some(size)) => {
            message!("{}, {}", "{}，{}", count::znodes(n), super::znodes::bytes(size))
        }
        (Some(n), None) => count::znodes(n),
        (None, _) => message!("unknown", "未知"),
    },
    backup: text!("Last backup", "最近备份"),
    no_backup: text!("none yet", "尚无"),
    backup_text: |backup| {
        let denied = if backup.denied == 0 {
            String::new()
        } else {
            message!("; ACLs kept back {}", "；ACL 阻止读取 {}", count::branches(backup.denied))
        };
        let hidden = if backup.hidden_digests == 0 {
            String::new()
        } else {
            message!(
                "; digests are hidden in {}",
                "；{}的摘要被隐藏",
                count!(backup.hidden_digests, ["ACL", "ACLs"], ["个节点"])
            )
        };
        message!(
            "{}, {}{denied}{hidden}",
            "{}，{}{denied}{hidden}",
            count::znodes(backup.znodes),
            bytes(backup.bytes)
        )
    },
    backup_failed: |reason| {
        message!("The last attempt failed: {reason}", "最近一次尝试失败：{reason}")
    },
    download: text!("Download", "下载"),
    image: text!("Image", "镜像"),
    scaling: text!("Scaling", "扩缩容方式"),
    scaling_text: |method| match method {
        ScalingMethod::Menagerie => text!("by reconfig", "通过 reconfig，所有投票权一次变更"),
        ScalingMethod::Operator => {
            text!("by its operator, one member at a time", "由其 Operator 执行，一次一个成员")
        }
        ScalingMethod::Other => {
            text!("not supported for this StatefulSet", "此 StatefulSet 不支持")
        }
    },
    polling: text!("Polling", "轮询开销"),
    polling_text: |polling| {
        let requests = count!(polling.used.requests, ["request", "requests"], ["个请求"]);
        let size = bytes(polling.used.bytes);
        let connections =
            count!(polling.used.connections, ["new connection", "new connections"], ["个新连接"]);
        let budget = polling.budget;
        let [at_rest, max] =
            [budget.at_rest, budget.max].map(|requests| thousands(requests.into()));
        message!(
            "{requests}, {connections} and {size} in the last minute. Budget: {at_rest} requests \
             at rest, {max} at most.",
            "最近一分钟 {requests}、{connections}、{size}。预算：空闲时 {at_rest} 个请求，上限 \
             {max} 个。"
        )
    },
    observed_at: text!("Kubernetes data from", "Kubernetes 更新于"),
    configuration: text!("Configuration", "配置状态"),
    configuration_text,
    recognised_by: text!("Recognised by", "识别依据"),
    recognised_by_text: |evidence| {
        evidence.iter().map(|e| e.fact.as_str()).collect::<Vec<_>>().join(text!("; ", "；"))
    },
    blocked: |actions, fact| {
        plural!(
            actions.len(),
            ["{} is blocked: {fact}", "{} are blocked: {fact}"],
            ["{}被阻止：{fact}"],
            action_names(actions)
        )
    },
    tenant: tenant::TENANT,
    by_address: text!(
        "Menagerie knows this ensemble only by its address. Restarts, scaling, settings and logs \
         need Kubernetes.",
        "Menagerie 仅通过地址接入此集群。重启、扩缩容、设置和日志都需要 Kubernetes。"
    ),
    unsupported: |actions| {
        message!(
            "Not supported for this ensemble: {}.",
            "此集群不支持：{}。",
            action_names(actions)
        )
    },
    not_granted: |actions| {
        message!(
            "You don't have permission for: {}.",
            "你没有权限执行：{}。",
            action_names(actions)
        )
    },
    column: MemberColumnMessages {
        member: text!("Member", "成员"),
        role: text!("Role", "角色"),
        address: text!("Address", "地址"),
        pod: text!("Pod", "Pod 名"),
        zxid: text!("zxid", "事务 zxid"),
        behind: text!("Behind", "落后"),
        latency: text!("Avg ms", "平均毫秒"),
        waiting: text!("Waiting", "等待"),
        clients: text!("Clients", "客户端"),
        node: text!("Node", "节点"),
        volume: text!("Volume", "卷"),
        restarts: text!("Restarts", "重启次数"),
        polled: text!("Polled", "询问于"),
    },
    spare_volumes: SpareVolumeMessages {
        title: text!("Volumes without a member", "无成员的卷"),
        note: text!("left by earlier members", "由以前的成员留下"),
        claim: text!("Claim", "卷声明"),
        size: text!("Size", "大小"),
        storage_class: text!("Storage class", "存储类"),
        created: text!("Created", "创建于"),
        from_earlier_ensemble: text!("by an earlier ensemble of this name", "由同名的早先集群创建"),
        reuse: text!("Reused", "再次使用"),
        reuse_text,
        remove: text!(
            "They are never deleted automatically. To delete them with their data:",
            "它们不会自行消失。若要连同数据一起删除："
        ),
    },
    more: |n| message!("{n} older", "更早的 {n} 个"),
};

fn reuse_text(spare: &SpareVolume, method: ScalingMethod) -> String {
    let pod = &spare.pod;
    match (spare.members, method) {
        (None, _) => message!("never", "不会再被使用"),
        (Some(members), ScalingMethod::Other) => message!(
            "by {pod}, once the StatefulSet has {}",
            "StatefulSet 有 {}时由 {pod} 使用",
            count!(members, ["replica", "replicas"], ["个副本"])
        ),
        (Some(members), _) => message!(
            "by {pod}, if scaled to {} outside Menagerie. Menagerie deletes it before scaling, \
             because a new member can't start with old data",
            "由其他途径扩容到 {}时由 {pod} 使用；由 Menagerie 扩容会先删除它，\
             因为成员不得以旧数据启动",
            count::members(members)
        ),
    }
}

fn phase(facts: &PodFacts) -> String {
    match PodPhase::choose(facts) {
        PodPhase::Terminating => message!("Terminating", "正在终止"),
        PodPhase::NotReady => message!("Running, not Ready", "运行中，未就绪"),
        PodPhase::Verbatim(phase) => phase.into(),
    }
}

fn volume_text(volume: &Volume) -> String {
    let size = volume.size.as_deref().unwrap_or(text!("size unknown", "大小未知"));
    if is_bound(volume) { size.into() } else { message!("{size}, {}", "{size}，{}", volume.phase) }
}

fn storage_text(member: &Member) -> Option<String> {
    DataLocation::choose(member).map(|location| match location {
        DataLocation::Pod => message!("in the pod", "在 Pod 内"),
        DataLocation::Node => message!("on its node", "在节点上"),
        DataLocation::Claim(claim) => claim.into(),
        DataLocation::Volume(volume) => volume_text(volume),
    })
}

const fn source(source: Source) -> &'static str {
    match source {
        Source::Srvr => text!("srvr", "四字命令 srvr"),
        Source::Mntr => text!("mntr", "四字命令 mntr"),
        Source::AdminServer => text!("the AdminServer", "管理端口 AdminServer"),
        Source::Kubernetes => text!("the Kubernetes watch", "Kubernetes 监听"),
    }
}

fn action_names(actions: &[ActionKind]) -> String {
    list_with(
        text!(" and ", "、"),
        &actions.iter().map(|action| (OVERVIEW.excerpts.action_title)(*action)).collect::<Vec<_>>(),
    )
}

/// Describes how the running configuration differs from the declared one.
fn configuration_text(status: &EnsembleStatus) -> String {
    let outdated = |n: u16, subject: &str| {
        message!(
            "{} {subject}.",
            "{}仍在使用{subject}。",
            count!(n, ["member uses", "members use"], ["个成员"])
        )
    };
    let differences =
        status.findings.iter().filter_map(Drift::from_finding).map(|drift| match drift {
            Drift::Template { waiting } => {
                outdated(waiting, text!("the previous pod template", "之前的 Pod 模板"))
            }
            Drift::Settings { waiting } => {
                outdated(waiting, text!("previous settings", "之前的设置"))
            }
            Drift::Versions(versions) => {
                message!("Versions: {}.", "版本：{}。", versions.join(COMMA))
            }
            Drift::Size { voters, desired } => {
                message!(
                    "{} configured, {desired} declared.",
                    "已配置 {}，声明为 {desired} 个。",
                    count::voters(voters)
                )
            }
        });
    let differences: Vec<String> = differences.collect();
    match status.health {
        _ if !differences.is_empty() => differences.join(SPACE),
        Health::Unknown => message!("unknown", "未知"),
        _ => message!("Running members match what is declared.", "运行中的成员与声明一致。"),
    }
}
