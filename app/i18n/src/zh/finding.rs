use menagerie_model::{
    MyId, Timestamp,
    ensemble::finding::{DownCause, Finding},
};

use super::{
    super::finding::{FindingMessages, FleetFindingMessages, end_date, quotable},
    count,
    explanation::EXPLANATION,
    list,
    owner::OWNER,
    release, remedy, replace, risk, server_fault, stop,
    time::TIME,
};
use crate::{number::thousands, punctuation::Punctuation};

pub const FINDINGS: FindingMessages = FindingMessages {
    title: "问题",
    open: |n| match n {
        0 => "没有未解决的问题".into(),
        1 => "1 个未解决".into(),
        n => format!("{n} 个未解决，最严重的在前"),
    },
    none: "一切正常。",
    unknown: "在无法联系成员期间未知。",
    expected: "部分成员未在服务，这在此次变更期间是预期的。",
    fact,
    punctuation: Punctuation::CHINESE,
    advice,
    advice_label: "处理：",
    repair_advice: "恢复正常成员所运行的内容；重启它们会让失败的变更扩散。",
    upgrade_advice: |version| format!("升级到 {version}。"),
    add_version_advice: |version| format!("请管理员把 {version} 加入 Menagerie 配置中的 versions，然后升级。"),
    blocked_advice: |advice| format!("你现在无法在 Menagerie 中进行此变更，请先查看是什么阻止了它。然后{advice}"),
    expand_advice: "扩大卷。",
    replace_diverged_advice: "不要重启任何成员，以免它的数据扩散。请替换该成员。",
    replace_advice: "替换该成员；它会得到空卷并复制其他成员的数据。",
    recover_advice: "恢复集群；计划会显示哪份数据最新。在此之前请保留所有卷。",
    explanation: EXPLANATION,
    remedy: remedy::label,
    command_note: remedy::command_note,
    firing_alerts: |n| format!("查看 {n} 条正在触发的告警"),
    accepted: |n| format!("已接受 {n} 个"),
    fleet: FleetFindingMessages {
        note: |n| format!("共 {}", count(n, "个集群")),
        count: |n| count(n, "个集群"),
        kind,
        and_more: |n| format!("另有 {} 个", thousands(n)),
        accept: "接受",
        accept_detail: "被接受的问题在到期前不再列出；健康状态与告警不受影响。",
        ensembles: "集群",
        reason: "原因",
        days: "天数",
        accepted: "已接受",
        accepted_note: "到期前不再列出",
        acceptance: |acceptance| {
            let until = end_date(acceptance);
            format!("{} 接受，有效至 {until}：{}", acceptance.by, acceptance.reason)
        },
        reopen: "重新打开",
        none: "没有未解决的问题",
        none_detail: "在你可见的集群中没有发现问题。",
    },
};

/// Returns the title for a kind of finding.
fn kind(key: &str) -> &'static str {
    match key {
        "member_down" => "成员宕机",
        "member_not_serving" => "成员未提供服务",
        "member_stays_out" => "成员无法重新加入",
        "image_gone" => "无法拉取镜像",
        "object_missing" => "缺少 Kubernetes 对象",
        "server_fault" => "服务器故障",
        "members_isolated" => "成员之间无法连通",
        "data_lost" => "多数成员丢失数据",
        "separate_servers" => "各自为政的单机服务器",
        "member_slow" => "成员缓慢",
        "server_list_too_long" => "服务器列表与副本数不符",
        "tls_only" => "客户端端口仅支持 TLS",
        "members_elsewhere" => "成员在命名空间之外",
        "server_lists_differ" => "服务器列表不一致",
        "foreign_server_list" => "使用了其他集群的服务器列表",
        "member_unreachable" => "无法连接成员",
        "member_lags" => "成员落后",
        "member_without_vote" => "成员没有投票权",
        "no_leader" => "没有 Leader",
        "leader_unreachable" => "无法连接 Leader",
        "voters_scaled_away" => "投票成员被缩容",
        "two_leaders" => "出现两个 Leader",
        "data_differs" => "成员数据不一致",
        "single_member" => "单成员",
        "even_voters" => "投票成员为偶数",
        "mixed_versions" => "版本不一致",
        "rollout" => "正在滚动更新",
        "restart_needed" => "需要重启",
        "volume_deleted" => "卷正在删除",
        "data_in_pods" => "数据保存在 Pod 中",
        "release_flawed" => "版本有已知缺陷",
        "release_unsupported" => "版本已停止维护",
        "release_vulnerable" => "版本存在已知漏洞",
        "heap_above_limit" => "堆内存超过内存限制",
        "oom_killed" => "因内存不足被终止",
        "heap_fills" => "堆内存相对数据过小",
        "epoch_ends" => "事务 ID 即将用尽",
        "volume_fills" => "存储卷即将写满",
        "connections_near_limit" => "连接数接近上限",
        "certificate_ends" => "证书即将过期",
        "clock_differs" => "时钟不一致",
        "acls_not_enforced" => "ACL 未生效",
        "snapshots_open" => "快照与恢复接口对所有人开放",
        "unprotected" => "未防范卷丢失",
        "service_shared" => "两个集群共用一个 Service",
        "kubernetes_silent" => "无法访问 Kubernetes API",
        "stopped" => "已停止",
        "operator" => "Operator 异常",
        _ => "问题",
    }
}

fn fact(finding: &Finding, now: Timestamp) -> String {
    let since = |at: &Option<Timestamp>| at.map_or(String::new(), |at| format!("自 {} 起", (TIME.timestamp)(at, now)));
    match finding {
        Finding::MemberDown { myid, pod, votes, since: at, cause } => {
            format!("{} {myid} {}宕机：{}。", member_kind(*votes), since(at), down_cause(cause, pod))
        }
        Finding::MemberNotServing { myid, votes, since: at, .. } => {
            format!("{} {myid} 有应答，但{}没有服务。", member_kind(*votes), since(at))
        }
        Finding::MemberCannotJoin { myid, votes, since: at, ready, .. } => {
            let kubernetes = if *ready { "Kubernetes 却仍认为它就绪。" } else { "" };
            format!("{} {myid} {}没有服务：它一再尝试加入法定人数。{kubernetes}", member_kind(*votes), since(at))
        }
        Finding::ImagePullFailed { members, image, reason } => {
            let reason = reason.as_ref().map_or(String::new(), |reason| format!("（{reason}）"));
            format!("{}未运行：无法拉取镜像 {image}{reason}。", member_list(members))
        }
        Finding::ObjectMissing { members, object } => format!("{}未运行：命名空间中缺少 {object}。", member_list(members)),
        Finding::Faulty { members, fault } => server_fault::fact(members, fault),
        Finding::MembersIsolated { members, since: at } => {
            format!("{}在运行，但{}一直没有选出 Leader。", member_list(members), since(at))
        }
        Finding::ServerListTooLong { myid, object } => {
            format!("成员 {myid} 在运行并寻找其他投票成员：它的配置中的服务器多于 {object} 的副本数。")
        }
        Finding::TlsOnly { members } => {
            format!("{}的客户端端口只接受 TLS；通过 TLS 轮询失败，AdminServer 也没有应答。", member_list(members))
        }
        Finding::ExternalMembers { members, hosts, in_sync } => {
            let hosts = if hosts.is_empty() { String::new() } else { format!("（{}）", list(hosts)) };
            let in_sync = if *in_sync { "Leader 报告它们已同步" } else { "状态未知" };
            format!("{}{hosts}运行在此命名空间之外；{in_sync}。", member_list(members))
        }
        Finding::ListsDiffer { counts } => {
            let describe = |(count, members): &(u16, Vec<MyId>)| format!("{}认为有 {count} 个", member_list(members));
            format!("成员对投票成员的数量说法不一：{}。", counts.iter().map(describe).collect::<Vec<_>>().join("，"))
        }
        Finding::ForeignServerList { ensemble } => format!("它的成员使用的是 {ensemble} 的服务器列表，其中没有它们自己。"),
        Finding::MemberUnreachable { myid, pod, since: at } => format!("成员 {myid}（{pod}）{}无法联系。", since(at)),
        Finding::MemberLags { myid, behind } => format!("成员 {myid} 落后 Leader {}。", count(*behind, "个事务")),
        Finding::NotInVotingView { myid, pod } => format!("成员 {myid}（{pod}）在运行，但不在投票视图中。"),
        Finding::NoLeader => "没有成员是 Leader。".into(),
        Finding::LeaderUnreachable => "成员正在跟随一个 Menagerie 看不到的 Leader：它运行在别处，或者没有应答。".into(),
        Finding::VotersScaledAway { voters, desired, object } => {
            format!("配置中有 {}，但 {object} 的副本数是 {desired}。", count(*voters, "个投票成员"))
        }
        Finding::TwoLeaders { members } => {
            format!("成员 {} 都声称自己是 Leader。", list(members))
        }
        Finding::MemberDiverged { myid } => format!("成员 {myid} 的数据与多数成员不一致。"),
        Finding::DataDisputed { members } => replace::dispute(members),
        Finding::ZnodeCountDiffers { myid, znodes, leader_znodes } => {
            let member_count = count(*znodes, "个 znode");
            let leader_count = thousands(*leader_znodes);
            format!("在同一 zxid 上，成员 {myid} 有 {member_count}，Leader 有 {leader_count} 个：它们的数据不一致。")
        }
        Finding::DigestDiffers { myid, transactions } => {
            format!("成员 {myid} 的数据与 Leader 不一致：ZooKeeper 自身的摘要校验有 {} 不匹配。", count(*transactions, "个事务"))
        }
        Finding::SingleMember => "只有一个成员：承受不了任何故障。".into(),
        Finding::EvenVoters { voters } => format!("{voters} 个投票成员能承受的故障并不比 {} 个多。", voters.saturating_sub(1)),
        Finding::MixedVersions { versions } => format!("成员运行着不同的版本：{}。", versions.join("、")),
        Finding::ReleaseFlawed { version, .. } => release::known_issue(version),
        Finding::ReleaseUnsupported { version, .. } => release::end_of_life(version),
        Finding::ReleaseVulnerable { version, .. } => release::vulnerable(version),
        Finding::HeapPressure { .. }
        | Finding::HeapAboveLimit { .. }
        | Finding::OomKilled { .. }
        | Finding::ZxidRollover { .. }
        | Finding::VolumeFills { .. }
        | Finding::ConnectionsNearLimit { .. }
        | Finding::CertificateExpiry { .. }
        | Finding::ClockDiffers { .. }
        | Finding::AclsSkipped { .. }
        | Finding::SnapshotsOpen { .. } => risk::fact(finding),
        Finding::Unprotected => "尚未防范卷丢失：若大多数卷同时丢失，一个新的空集群可能取而代之。".into(),
        Finding::RolloutRunning { updated, replicas } => {
            format!("Kubernetes 正在滚动发布新版本：{replicas} 个 Pod 中已更新 {updated} 个。")
        }
        Finding::SettingsPending { waiting, since } => {
            format!("设置已于 {} 变更，还有 {} 使用旧值；重启后才会生效。", (TIME.timestamp)(*since, now), count(*waiting, "个成员"))
        }
        Finding::RestartNeeded { waiting } => format!("模板已变更，还有 {} 运行旧模板；重启后才会生效。", count(*waiting, "个成员")),
        Finding::VolumeDeleted { myid, claim, .. } => format!("成员 {myid} 的卷 {claim} 正在删除：其 Pod 一停止，卷和数据就会消失。"),
        Finding::DataInPods { members, .. } => match members.as_slice() {
            [one] => format!("成员 {one} 的数据会随其 Pod 一起消失。"),
            many => {
                format!("成员 {} 的数据会随其 Pod 一起消失：所有 Pod 同时停止时，数据会丢失。", list(many))
            }
        },
        Finding::ServiceShared { service, with } => {
            format!("Service {service} 也选中了 StatefulSet {with} 的 Pod：客户端可能连到任一集群，看到不同的数据。")
        }
        Finding::Stopped { members, since: at, by } => stop::finding(*members, *at, by.as_deref(), now),
        Finding::Owner { problem, .. } => (OWNER.fact)(problem),
        Finding::KubernetesUnreachable { since: at } => {
            format!("Kubernetes 集群的 API 自 {} 起没有应答；所显示的是那时的状态。", (TIME.timestamp)(*at, now))
        }
    }
}

pub fn member_list(members: &[MyId]) -> String {
    format!("成员 {} ", list(members))
}

fn member_kind(votes: bool) -> &'static str {
    if votes { "投票成员" } else { "观察者" }
}

/// Describes why a member is down, as a clause. Kubernetes' message is quoted verbatim, without its final full stop.
pub fn down_cause(cause: &DownCause, pod: &str) -> String {
    let with_message = |state: String, message: &Option<String>| match message.as_deref().and_then(quotable) {
        Some(message) => format!("{state}，“{message}”"),
        None => state,
    };
    let reason = |reason: &Option<String>| reason.as_ref().map_or(String::new(), |r| format!("（{r}）"));
    match cause {
        DownCause::PodMissing => format!("没有 Pod {pod}"),
        DownCause::PodPending { reason: code, message } => with_message(format!("{pod} 处于 Pending{}", reason(code)), message),
        DownCause::Crashing { reason, message, restarts } => {
            with_message(format!("{pod} 反复退出（{reason}，重启 {restarts} 次）"), message)
        }
        DownCause::Terminating => format!("{pod} 正在被删除"),
        DownCause::ConnectionRefused => format!("{pod} 在运行，但客户端端口没有监听"),
        DownCause::PodFailed { reason: code, message } => with_message(format!("{pod} 已退出{}", reason(code)), message),
    }
}

/// Returns advice that can be shown without its finding, because it names the affected object itself.
pub fn standalone_advice(cause: &Finding) -> String {
    match cause {
        Finding::ObjectMissing { object, .. } => format!("创建 {object}；之后 Pod 会自行启动。"),
        Finding::ServerListTooLong { object, .. } => format!("把 {object} 的副本数改回其配置中的服务器数量。"),
        cause => advice(cause).into(),
    }
}

fn advice(finding: &Finding) -> &'static str {
    match finding {
        Finding::ImagePullFailed { .. } => "换用镜像仓库中存在的镜像，或让节点能访问该仓库。",
        Finding::ObjectMissing { .. } => "创建它；之后 Pod 会自行启动。",
        Finding::MembersIsolated { .. } => "查看它们的日志。",
        Finding::ServerListTooLong { .. } => "把副本数改回配置中的服务器数量。",
        Finding::Faulty { fault, .. } => server_fault::advice(fault),
        Finding::ExternalMembers { .. } => "请在它们的运行环境中检查。",
        Finding::ListsDiffer { .. } => "让所有成员使用同一份服务器列表，再重启使用旧列表的成员。",
        Finding::ForeignServerList { .. } => "修正这些成员的服务器列表。",
        Finding::TlsOnly { .. } => "添加带客户端证书的 TLS 凭据并允许 srvr，或让 Menagerie 能访问 AdminServer 的端口。",
        Finding::MemberDown { cause: DownCause::Crashing { .. }, .. } => "查看该 Pod 的日志；不要动其他投票成员。",
        Finding::MemberDown { cause: DownCause::PodPending { .. }, .. } => "查看该 Pod 的事件。",
        Finding::MemberDown { cause: DownCause::ConnectionRefused, .. } => "查看该 Pod 的日志；不要动其他投票成员。",
        Finding::MemberDown { .. } => "保留它的卷。若 Pod 没有恢复，请查看 StatefulSet 的事件。",
        Finding::MemberNotServing { .. } => "给它一分钟重新加入，之后查看它的日志。",
        Finding::MemberCannotJoin { .. } => "查看它和 Leader 的日志；不要动其他投票成员。",
        Finding::MemberUnreachable { .. } => "先检查其进程是否卡住，再检查 Menagerie 与该 Pod 之间的网络。",
        Finding::MemberLags { .. } => "在时间线上把它的 fsync 耗时和延迟与其他成员对比。",
        Finding::NotInVotingView { .. } => "计划一次扩缩容，指定所需的成员数。",
        Finding::LeaderUnreachable => "查看其他投票成员在哪里运行；不要从这里做任何更改。",
        Finding::VotersScaledAway { .. } => "把副本数改回配置中的投票成员数。",
        Finding::NoLeader => "先处理宕机的投票成员。若多数都在运行，请查看它们的日志。",
        Finding::TwoLeaders { .. } => "对比这些成员的服务器列表，不要重启任何成员。被取代的 Leader 会在 syncLimit 内退位。",
        Finding::MemberDiverged { .. } => "不要重启任何成员，以免它的数据扩散。待其他成员被证实一致后，给它一个空卷。",
        Finding::DataDisputed { .. } => {
            "不要重启任何成员。Menagerie 会对比各成员；若问题持续，请恢复宕机的成员，并添加能读取所有 znode 的凭据。"
        }
        Finding::ZnodeCountDiffers { .. } | Finding::DigestDiffers { .. } => {
            "不要重启任何成员。仅当其余成员的数据全部一致时才替换该成员；否则请 ZooKeeper 专家处理。"
        }
        Finding::SingleMember | Finding::EvenVoters { .. } => "调整为奇数个投票成员，至少 3 个。",
        Finding::MixedVersions { .. } => "完成升级。",
        Finding::HeapPressure { .. }
        | Finding::HeapAboveLimit { .. }
        | Finding::OomKilled { .. }
        | Finding::ZxidRollover { .. }
        | Finding::VolumeFills { .. }
        | Finding::ConnectionsNearLimit { .. }
        | Finding::CertificateExpiry { .. }
        | Finding::ClockDiffers { .. }
        | Finding::AclsSkipped { .. }
        | Finding::SnapshotsOpen { .. } => risk::advice(finding),
        Finding::ReleaseFlawed { is_packaged: true, .. }
        | Finding::ReleaseUnsupported { is_packaged: true, .. }
        | Finding::ReleaseVulnerable { is_packaged: true, .. } => {
            "版本由 OpenSaola 软件包决定。请向其维护者索取更新的版本，或把备份恢复到不使用 OpenSaola 的新集群。"
        }
        Finding::ReleaseFlawed { .. } | Finding::ReleaseUnsupported { .. } | Finding::ReleaseVulnerable { .. } => {
            "升级到问题描述中指出的版本。"
        }
        Finding::Unprotected => "检查 Menagerie 是否有权修改该命名空间中的 ConfigMap 和 StatefulSet；之后它会自行加上保护，无需重启。",
        Finding::RolloutRunning { .. } => "让它完成；若几分钟内没有 Pod 被替换，请查看 StatefulSet 的事件及其 partition。",
        Finding::RestartNeeded { .. } | Finding::SettingsPending { .. } => "在其他成员都正常服务时逐个重启成员；成员不会自动重启。",
        Finding::Stopped { .. } => "需要时再启动它。",
        Finding::Owner { problem, .. } => (OWNER.advice)(problem),
        Finding::VolumeDeleted { last: true, .. } => "不要动该 Pod；增加成员来复制数据，或先备份。",
        Finding::VolumeDeleted { .. } => "在其他成员正常服务时重启该成员：它会得到新卷并复制数据。",
        Finding::DataInPods { last: true, .. } => "在替换该 Pod 之前，先增加成员来复制数据，或先备份。",
        Finding::DataInPods { .. } => "在 dataDir 和 dataLogDir 上挂载卷。",
        Finding::ServiceShared { .. } => "为每个集群使用各自的标签，并让 Service 的选择器只选中一个。",
        Finding::KubernetesUnreachable { .. } => "检查该 Kubernetes 集群的 API server。",
    }
}
