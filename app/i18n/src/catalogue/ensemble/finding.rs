use menagerie_model::{
    MyId, Timestamp,
    ensemble::finding::{DownCause, Finding},
};

use super::{
    super::{
        COMMA,
        actions::{replace, stop},
        count, list, list_with,
        time::TIME,
    },
    advice::advice,
    client_problem, data_loss,
    explanation::EXPLANATION,
    owner::OWNER,
    release, remedy, server_fault,
};
use crate::{
    ensemble::finding::{FindingMessages, FleetFindingMessages, end_date, quotable},
    number::{bytes, thousands},
};

pub const FINDINGS: FindingMessages = FindingMessages {
    title: text!("Findings", "问题"),
    others: text!("Other findings", "其他问题"),
    no_others: text!("No other problems found.", "没有发现其他问题。"),
    open: |n| match n {
        0 => message!("none open", "没有未解决的问题"),
        1 => message!("1 open", "1 个未解决"),
        n => message!("{n} open, worst first", "{n} 个未解决，最严重的在前"),
    },
    none: text!("No problems found.", "一切正常。"),
    unknown: text!("Unknown while the members can't be reached.", "在无法联系成员期间未知。"),
    expected: text!(
        "Not all members serve, as is expected during this change.",
        "部分成员未在服务，这在此次变更期间是预期的。"
    ),
    fact,
    punctuation: super::super::PUNCTUATION,
    advice,
    advice_label: text!("Do:", "处理："),
    repair_advice: text!(
        "restore what the healthy members run; restarting them would spread the failed change.",
        "恢复正常成员所运行的内容；重启它们会让失败的变更扩散。"
    ),
    upgrade_advice: |version| message!("upgrade to {version}.", "升级到 {version}。"),
    add_version_advice: |version| {
        message!(
            "have an administrator add {version} to versions in Menagerie's configuration, then \
             upgrade.",
            "请管理员把 {version} 加入 Menagerie 配置中的 versions，然后升级。"
        )
    },
    blocked_advice: |advice| {
        message!(
            "you can't make this change in Menagerie now, so first look at what blocks it. Then \
             {advice}",
            "你现在无法在 Menagerie 中进行此变更，请先查看是什么阻止了它。然后{advice}"
        )
    },
    adoption_advice: |advice| {
        message!(
            "adopt the ensemble, so that Menagerie can change it. Then {advice}",
            "请先接管该集群，Menagerie 才能变更它。然后{advice}"
        )
    },
    expand_advice: text!("expand the volume.", "扩大卷。"),
    replace_diverged_advice: text!(
        "don't restart anything, which could spread its data. Replace that member.",
        "不要重启任何成员，以免它的数据扩散。请替换该成员。"
    ),
    replace_advice: text!(
        "replace the member; it gets an empty volume and copies the data of the others.",
        "替换该成员；它会得到空卷并复制其他成员的数据。"
    ),
    recover_advice: text!(
        "recover the ensemble; the plan shows which copy of the data is the most recent. Keep all \
         volumes until then.",
        "恢复集群；计划会显示哪份数据最新。在此之前请保留所有卷。"
    ),
    explanation: EXPLANATION,
    remedy: remedy::label,
    command_note: remedy::command_note,
    accept_loss_detail: text!(
        "This ends the finding and its alert. The backups stay.",
        "这会结束该问题及其告警。备份会保留。"
    ),
    firing_alerts: |n| {
        message!(
            "See {}",
            "查看 {}",
            count!(n, ["firing alert", "firing alerts"], ["条正在触发的告警"])
        )
    },
    accepted: |n| message!("{n} accepted", "已接受 {n} 个"),
    fleet: FleetFindingMessages {
        count: |n| count::ensembles(n),
        kind,
        and_more: |n| message!("and {} more", "另有 {} 个", thousands(n)),
        accept: text!("Accept", "接受"),
        accept_detail: text!(
            "Accepted findings are hidden until the end date. Health and alerts don't change.",
            "被接受的问题在到期前不再列出；健康状态与告警不受影响。"
        ),
        ensembles: text!("Ensembles", "集群"),
        reason: text!("Reason", "原因"),
        days: text!("Days", "天数"),
        accepted: text!("Accepted", "已接受"),
        accepted_note: text!("hidden until their end date", "到期前不再列出"),
        acceptance: |acceptance| {
            let until = end_date(acceptance);
            message!(
                "until {until}, by {}: {}",
                "{} 接受，有效至 {until}：{}",
                acceptance.by,
                acceptance.reason
            )
        },
        reopen: text!("Reopen", "重新打开"),
        none: text!("No open findings", "没有未解决的问题"),
        none_detail: text!(
            "No problems were found in the ensembles you can see.",
            "在你可见的集群中没有发现问题。"
        ),
    },
};

/// Returns the title for a kind of finding.
fn kind(key: &str) -> &'static str {
    match key {
        "member_down" => text!("Member down", "成员宕机"),
        "member_not_serving" => text!("Member not serving", "成员未提供服务"),
        "member_leaving" => text!("Pod being deleted", "Pod 正在删除"),
        "member_stays_out" => text!("Member can't rejoin", "成员无法重新加入"),
        "image_gone" => text!("Image can't be pulled", "无法拉取镜像"),
        "object_missing" => text!("Missing Kubernetes object", "缺少 Kubernetes 对象"),
        "server_fault" => text!("Server fault", "服务器故障"),
        "members_isolated" => text!("Members can't reach each other", "成员之间无法连通"),
        "data_lost" => text!("Data lost on most members", "多数成员丢失数据"),
        "separate_servers" => {
            text!("Standalone servers instead of an ensemble", "各自为政的单机服务器")
        }
        "member_slow" => text!("Member slow", "成员缓慢"),
        "server_list_too_long" => {
            text!("Server list doesn't match the replicas", "服务器列表与副本数不符")
        }
        "members_not_visible" => text!("Members not visible", "部分成员不可见"),
        "shared_ensemble" => text!("Trouble with the shared ensemble", "共享集群异常"),
        "tenant_refused" => text!("Tenant refused", "租户被拒绝"),
        "tenant_change_fails" => text!("Change of a tenant fails", "租户变更失败"),
        "tenants_not_isolated" => text!("Tenants not isolated", "租户未隔离"),
        "open_znodes" => text!("Znodes that others can reach", "他人可以访问的 znode"),
        "tls_only" => text!("TLS-only client port", "客户端端口仅支持 TLS"),
        "members_elsewhere" => text!("Members outside the namespace", "成员在命名空间之外"),
        "server_lists_differ" => text!("Different server lists", "服务器列表不一致"),
        "foreign_server_list" => {
            text!("Server list of another ensemble", "使用了其他集群的服务器列表")
        }
        "member_unreachable" => text!("Member unreachable", "无法连接成员"),
        "member_lags" => text!("Member lags behind", "成员落后"),
        "member_without_vote" => text!("Member without a vote", "成员没有投票权"),
        "no_leader" => text!("No leader", "没有 Leader"),
        "leader_unreachable" => text!("Leader unreachable", "无法连接 Leader"),
        "voters_scaled_away" => text!("Voters scaled away", "投票成员被缩容"),
        "two_leaders" => text!("Two leaders", "出现两个 Leader"),
        "data_differs" => text!("Members with different data", "成员数据不一致"),
        "data_vanished" => text!("Data has vanished", "数据消失"),
        "rollout_loses_data" => text!("Rollout about to lose data", "滚动发布即将丢失数据"),
        "mass_deletion" => text!("Many znodes deleted", "大量 znode 被删除"),
        "single_member" => text!("Single member", "单成员"),
        "even_voters" => text!("Even number of voters", "投票成员为偶数"),
        "mixed_versions" => text!("Mixed versions", "版本不一致"),
        "rollout" => text!("Rollout in progress", "正在滚动更新"),
        "restart_needed" => text!("Restart needed", "需要重启"),
        "volume_deleted" => text!("Volume being deleted", "卷正在删除"),
        "data_in_pods" => text!("Data in pods", "数据保存在 Pod 中"),
        "release_flawed" => text!("Release with known bugs", "版本有已知缺陷"),
        "release_unsupported" => text!("Unsupported release", "版本已停止维护"),
        "release_vulnerable" => text!("Release with known vulnerabilities", "版本存在已知漏洞"),
        "heap_above_limit" => text!("Heap above the memory limit", "堆内存超过内存限制"),
        "oom_killed" => text!("OOMKilled", "因内存不足被终止"),
        "heap_fills" => text!("Heap too small for the data", "堆内存相对数据过小"),
        "epoch_ends" => text!("Transaction IDs run out", "事务 ID 即将用尽"),
        "volume_fills" => text!("Volume fills up", "存储卷即将写满"),
        "connections_near_limit" => text!("Connections near the limit", "连接数接近上限"),
        "ephemeral_paths" => {
            text!("Too many ephemeral paths in a session", "单个会话的临时路径过多")
        }
        "child_list" => text!("Long list of children", "子节点列表过长"),
        "sequence_ends" => text!("Sequence counter ends", "顺序计数器即将用尽"),
        "version_ends" => text!("Version counter ends", "版本计数器即将用尽"),
        "quota" => text!("Quota nearly used", "配额即将用尽"),
        "client_ahead" => text!("Client has seen a later zxid", "客户端见过更新的 zxid"),
        "logins_fail" => text!("Logins fail", "登录失败"),
        "connections_refused" => text!("Connections refused", "连接被拒绝"),
        "keeps_growing" => text!("Growth fills the heap", "持续增长将占满堆内存"),
        "load_jump" => text!("Load has jumped", "负载骤增"),
        "certificate_ends" => text!("Certificate expires", "证书即将过期"),
        "clock_differs" => text!("Clock differs", "时钟不一致"),
        "acls_not_enforced" => text!("ACLs not enforced", "ACL 未生效"),
        "snapshots_open" => text!("Snapshot and restore open to all", "快照与恢复接口对所有人开放"),
        "unprotected" => text!("Not protected against lost volumes", "未防范卷丢失"),
        "service_shared" => text!("Service shared by two ensembles", "两个集群共用一个 Service"),
        "kubernetes_silent" => text!("Kubernetes API unreachable", "无法访问 Kubernetes API"),
        "stopped" => text!("Stopped", "已停止"),
        "operator" => text!("Operator problem", "Operator 异常"),
        _ => text!("Finding", "问题"),
    }
}

fn fact(finding: &Finding, now: Timestamp) -> String {
    let since = |at: &Option<Timestamp>| {
        at.map_or(String::new(), |at| message!(" since {}", "自 {} 起", (TIME.timestamp)(at, now)))
    };
    let state_since = |state: &str, at: &Option<Timestamp>| match at {
        Some(_) => message!("has been {state}{}", "{}{state}", since(at)),
        None => message!("is {state}", "{state}"),
    };
    match finding {
        Finding::MemberDown { myid, pod, votes, since: at, cause } => {
            message!(
                "{} {myid} {}: {}.",
                "{} {myid} {}：{}。",
                member_kind(*votes),
                state_since(text!("down", "宕机"), at),
                down_cause(cause, pod)
            )
        }
        Finding::MemberNotServing { myid, votes, since: at, .. } => {
            message!(
                "{} {myid} {}.",
                "{} {myid} 有应答，但{}。",
                member_kind(*votes),
                state_since(text!("up but out of the quorum", "没有服务"), at)
            )
        }
        Finding::MemberCannotJoin { myid, votes, since: at, ready, .. } => {
            let kubernetes = if *ready {
                text!(" Kubernetes still reports it Ready.", "Kubernetes 却仍认为它就绪。")
            } else {
                ""
            };
            let state = state_since(text!("out of the quorum", "没有服务"), at);
            message!(
                "{} {myid} {state} and keeps failing to rejoin.{kubernetes}",
                "{} {myid} {state}：它一再尝试加入法定人数。{kubernetes}",
                member_kind(*votes)
            )
        }
        Finding::ImagePullFailed { members, image, reason } => {
            let reason = reason
                .as_ref()
                .map_or(String::new(), |reason| message!(" ({reason})", "（{reason}）"));
            message!(
                "{}: image {image} can't be pulled{reason}.",
                "{}：无法拉取镜像 {image}{reason}。",
                members_down(members)
            )
        }
        Finding::ObjectMissing { members, object } => {
            message!(
                "{}: {object} is missing in the namespace.",
                "{}：命名空间中缺少 {object}。",
                members_down(members)
            )
        }
        Finding::Faulty { members, fault } => server_fault::fact(members, fault),
        Finding::MembersIsolated { members, since: at } => {
            message!(
                "{} have found no leader{}.",
                "{}在运行，但{}一直没有选出 Leader。",
                member_list(members),
                since(at)
            )
        }
        Finding::ServerListTooLong { myid, object } => {
            message!(
                "Member {myid} is looking for other voters: its configuration lists more servers \
                 than {object} has replicas.",
                "成员 {myid} 在运行并寻找其他投票成员：它的配置中的服务器多于 {object} 的副本数。"
            )
        }
        Finding::Address { members, problem } => {
            super::address_problem::fact(&member_list(members), *problem)
        }
        Finding::Tenant { problem } => super::tenant::fact(*problem),
        Finding::TlsOnly { members } => {
            plural!(
                members.len(),
                [
                    "{} accepts only TLS on the client port. Polling over TLS fails, and the \
                     AdminServer does not respond.",
                    "{} accept only TLS on the client port. Polling over TLS fails, and the \
                     AdminServer does not respond."
                ],
                ["{}的客户端端口只接受 TLS；通过 TLS 轮询失败，AdminServer 也没有应答。"],
                member_list(members)
            )
        }
        Finding::ExternalMembers { members, hosts, in_sync } => {
            let hosts = if hosts.is_empty() {
                String::new()
            } else {
                message!(" ({})", "（{}）", list(hosts))
            };
            let in_sync = if *in_sync {
                text!("the leader reports them in sync", "Leader 报告它们已同步")
            } else {
                text!("their state is unknown", "状态未知")
            };
            plural!(
                members.len(),
                [
                    "{}{hosts} runs outside this namespace; {in_sync}.",
                    "{}{hosts} run outside this namespace; {in_sync}."
                ],
                ["{}{hosts}运行在此命名空间之外；{in_sync}。"],
                member_list(members)
            )
        }
        Finding::ListsDiffer { counts } => {
            let describe = |(count, members): &(u16, Vec<MyId>)| {
                plural!(
                    members.len(),
                    ["member {} counts {count}", "members {} count {count}"],
                    ["成员 {} 认为有 {count} 个"],
                    list(members)
                )
            };
            message!(
                "Members disagree on the number of voters: {}.",
                "成员对投票成员的数量说法不一：{}。",
                list_with(text!(" and ", "，"), &counts.iter().map(describe).collect::<Vec<_>>())
            )
        }
        Finding::ForeignServerList { ensemble } => message!(
            "Its members use the server list of {ensemble}, which names none of them.",
            "它的成员使用的是 {ensemble} 的服务器列表，其中没有它们自己。"
        ),
        Finding::MemberUnreachable { myid, pod, since: at } => {
            message!(
                "Member {myid} ({pod}) {}.",
                "成员 {myid}（{pod}）{}。",
                state_since(text!("unreachable", "无法联系"), at)
            )
        }
        Finding::StrayHosts { hosts } => plural!(
            hosts.len(),
            [
                "The connect string names {}, which isn't known to be a member. The ensemble's \
                 server list doesn't have it.",
                "The connect string names {}, which aren't known to be members. The ensemble's \
                 server list doesn't have them."
            ],
            ["连接字符串中的 {} 未被确认为成员，集群的服务器列表中没有它。"],
            list(hosts)
        ),
        Finding::MemberFarBehind { myid, zxid, ahead, ahead_zxid } => message!(
            "Member {myid} was last seen at zxid {zxid}, and member {ahead} at {ahead_zxid}. It \
             hasn't caught up, and may not finish its sync in time.",
            "成员 {myid} 最后一次被看到时位于 zxid {zxid}，而成员 {ahead} 位于 \
             {ahead_zxid}。它尚未追上，可能无法按时完成同步。"
        ),
        Finding::MemberLags { myid, behind } => {
            message!(
                "Member {myid} is {} behind the leader.",
                "成员 {myid} 落后 Leader {}。",
                count!(*behind, ["transaction", "transactions"], ["个事务"])
            )
        }
        Finding::NotInVotingView { myid, pod } => {
            message!(
                "Member {myid} ({pod}) is running, but has no vote.",
                "成员 {myid}（{pod}）在运行，但不在投票视图中。"
            )
        }
        Finding::NoLeader => message!("There is no leader.", "没有成员是 Leader。"),
        Finding::LeaderUnreachable => message!(
            "Members follow a leader that Menagerie can't reach: it runs elsewhere or does not \
             respond.",
            "成员正在跟随一个 Menagerie 看不到的 Leader：它运行在别处，或者没有应答。"
        ),
        Finding::VotersScaledAway { voters, desired, object } => {
            message!(
                "{} are configured, but {object} is scaled to {desired}.",
                "配置中有 {}，但 {object} 的副本数是 {desired}。",
                count::voters(*voters)
            )
        }
        Finding::TwoLeaders { members } => match members.as_slice() {
            [one, other] => {
                message!(
                    "Members {one} and {other} both claim to be the leader.",
                    "成员 {one} 和 {other} 都声称自己是 Leader。"
                )
            }
            many => message!(
                "Members {} all claim to be the leader.",
                "成员 {} 都声称自己是 Leader。",
                list(many)
            ),
        },
        Finding::MemberDiverged { myid } => {
            message!(
                "The data of member {myid} differs from that of the majority.",
                "成员 {myid} 的数据与多数成员不一致。"
            )
        }
        Finding::DataDisputed { members } => replace::dispute(members),
        Finding::ZnodeCountDiffers { myid, znodes, leader_znodes } => {
            let member_count = count::znodes(*znodes);
            let leader_count = thousands(*leader_znodes);
            message!(
                "Member {myid} has {member_count}, the leader {leader_count}, at the same zxid: \
                 their data differs.",
                "在同一 zxid 上，成员 {myid} 有 {member_count}，Leader 有 {leader_count} 个：\
                 它们的数据不一致。"
            )
        }
        Finding::DigestDiffers { myid, transactions } => {
            let times = count!(*transactions, ["transaction", "transactions"], ["个事务"]);
            message!(
                "The data of member {myid} differs from the leader's: ZooKeeper's digest did not \
                 match for {times}.",
                "成员 {myid} 的数据与 Leader 不一致：ZooKeeper 自身的摘要校验有 {times} 不匹配。"
            )
        }
        Finding::SingleMember => {
            message!("Single member: no redundancy.", "只有一个成员：承受不了任何故障。")
        }
        Finding::EvenVoters { voters } => message!(
            "{voters} voters tolerate no more failures than {}.",
            "{voters} 个投票成员能承受的故障并不比 {} 个多。",
            voters.saturating_sub(1)
        ),
        Finding::MixedVersions { versions } => {
            message!(
                "Members run different versions: {}.",
                "成员运行着不同的版本：{}。",
                versions.join(COMMA)
            )
        }
        Finding::ReleaseFlawed { version, .. } => release::known_issue(version),
        Finding::ReleaseUnsupported { version, .. } => release::end_of_life(version),
        Finding::ReleaseVulnerable { version, .. } => release::vulnerable(version),
        Finding::HeapPressure { data_mb, heap_mb } => {
            message!(
                "Data uses about {data_mb} MiB of each member's {heap_mb} MiB heap, with the \
                 overhead per znode.",
                "每个成员的堆内存为 {heap_mb} MiB，数据连同每个 znode 的开销约占 {data_mb} MiB。"
            )
        }
        Finding::HeapAboveLimit { heap_mb, limit_mb } => message!(
            "The heap may grow to {heap_mb} MiB in a container limited to {limit_mb} MiB, so the \
             kernel will kill members as they fill it.",
            "堆内存可增长到 {heap_mb} MiB，而容器的限制为 {limit_mb} MiB，成员用满后会被内核终止。"
        ),
        Finding::OomKilled { pod, at } => message!(
            "{pod} was OOMKilled at {}: it exceeded its memory limit.",
            "{pod} 于 {} 因超过内存限制而被终止（OOMKilled）。",
            at.format_utc()
        ),
        Finding::ZxidRollover { percent } => message!(
            "{percent}% of this epoch's transaction IDs are used. At 100% the leader steps down, \
             and clients are disconnected during the election.",
            "当前 epoch 的事务 ID 已用 {percent}%。用尽时 Leader 会主动退出并触发重新选举，\
             期间客户端会断开。"
        ),
        Finding::VolumeFills { pod, free_mb, per_day_mb, days } => {
            let time_left = count!(*days, ["day", "days"], ["天"]);
            let growth = bytes(per_day_mb * 1_000_000);
            let free = bytes(free_mb * 1_000_000);
            message!(
                "The volume of {pod} will be full within {time_left}: it grew by {growth} in the \
                 last day, and {free} are free.",
                "{pod} 的存储卷将在 {time_left}内写满：最近一天增长 {growth}，剩余 {free}。"
            )
        }
        Finding::ConnectionsNearLimit { pod, connections, limit } => {
            message!(
                "One address holds {connections} connections to {pod}, which refuses more than \
                 {limit} (maxClientCnxns).",
                "同一地址到 {pod} 的连接已有 {connections} 个，超过 {limit} 个（maxClientCnxns）\
                 会被拒绝。"
            )
        }
        Finding::Clients { problem } => client_problem::fact(*problem, now),
        Finding::CertificateExpiry { pod, at } => {
            message!(
                "The TLS certificate of {pod} is valid only until {}.",
                "{pod} 的 TLS 证书有效期仅到 {}。",
                at.format_utc()
            )
        }
        Finding::ClockDiffers { pod, seconds } => {
            message!(
                "The clock of {pod} is {} s {} Menagerie's.",
                "{pod} 的时钟比 Menagerie {1} {0} 秒。",
                seconds.abs(),
                if *seconds > 0 { text!("ahead of", "快") } else { text!("behind", "慢") }
            )
        }
        Finding::AclsSkipped { .. } => message!(
            "ACLs are not enforced (skipACL=yes): every client that reaches a member can read, \
             change and delete all znodes.",
            "ACL 未生效（skipACL=yes）：能连上成员的客户端都可以读取、修改和删除所有 znode。"
        ),
        Finding::SnapshotsOpen { port } => message!(
            "The AdminServer (port {port}) accepts snapshot and restore: unless the ACL of / is \
             closed, every client that reaches it can copy or replace all data.",
            "AdminServer（端口 {port}）开放了 snapshot 和 restore 命令：除非收紧 / 的 ACL，\
             能访问该端口的客户端都可以复制或替换全部数据。"
        ),
        Finding::Unprotected => message!(
            "Not protected against lost volumes yet: if most volumes were lost at once, a new, \
             empty ensemble could take this one's place.",
            "尚未防范卷丢失：若大多数卷同时丢失，一个新的空集群可能取而代之。"
        ),
        Finding::MemberLeaving { myid, pod } => message!(
            "Voter {myid} still serves, but its pod {pod} is being deleted.",
            "投票成员 {myid} 仍在服务，但其 Pod {pod} 正在删除。"
        ),
        Finding::DataVanished { loss } => data_loss::fact(loss, now),
        Finding::RolloutLosesData { members } => data_loss::rollout_fact(members),
        Finding::RolloutRunning { updated, replicas } => {
            message!(
                "Kubernetes rollout in progress: {updated} of {replicas} pods updated.",
                "Kubernetes 正在滚动发布新版本：{replicas} 个 Pod 中已更新 {updated} 个。"
            )
        }
        Finding::RestartNeeded { waiting } => {
            plural!(
                *waiting,
                [
                    "The pod template has changed; {waiting} member still runs the old one.",
                    "The pod template has changed; {waiting} members still run the old one."
                ],
                ["模板已变更，还有 {waiting} 个成员运行旧模板；重启后才会生效。"]
            )
        }
        Finding::SettingsPending { waiting, since } => {
            plural!(
                *waiting,
                [
                    "Settings changed at {}; {waiting} member still uses the old ones.",
                    "Settings changed at {}; {waiting} members still use the old ones."
                ],
                ["设置已于 {} 变更，还有 {waiting} 个成员使用旧值；重启后才会生效。"],
                (TIME.timestamp)(*since, now)
            )
        }
        Finding::VolumeDeleted { myid, claim, .. } => {
            message!(
                "Volume {claim} of member {myid} is being deleted: when its pod stops, the data is \
                 gone.",
                "成员 {myid} 的卷 {claim} 正在删除：其 Pod 一停止，卷和数据就会消失。"
            )
        }
        Finding::DataInPods { members, .. } => match members.as_slice() {
            [one] => message!(
                "The data of member {one} does not outlive its pod.",
                "成员 {one} 的数据会随其 Pod 一起消失。"
            ),
            many => {
                message!(
                    "The data of members {} does not outlive their pods: it is lost when all stop \
                     at once.",
                    "成员 {} 的数据会随其 Pod 一起消失：所有 Pod 同时停止时，数据会丢失。",
                    list(many)
                )
            }
        },
        Finding::ServiceShared { service, with } => {
            message!(
                "Service {service} also selects the pods of StatefulSet {with}: clients may reach \
                 either ensemble and see different data.",
                "Service {service} 也选中了 StatefulSet {with} 的 Pod：客户端可能连到任一集群，\
                 看到不同的数据。"
            )
        }
        Finding::Stopped { members, since: at, by } => {
            stop::finding(*members, *at, by.as_deref(), now)
        }
        Finding::Owner { problem, .. } => (OWNER.fact)(problem),
        Finding::KubernetesUnreachable { since: at } => {
            message!(
                "Kubernetes API unreachable since {}. The data shown is from then.",
                "Kubernetes 集群的 API 自 {} 起没有应答；所显示的是那时的状态。",
                (TIME.timestamp)(*at, now)
            )
        }
    }
}

/// Formats member IDs: `Member 1`, `Members 1, 2 and 3`.
pub fn member_list(members: &[MyId]) -> String {
    plural!(members.len(), ["Member {}", "Members {}"], ["成员 {} "], list(members))
}

fn members_down(members: &[MyId]) -> String {
    plural!(members.len(), ["{} is down", "{} are down"], ["{}未运行"], member_list(members))
}

fn member_kind(votes: bool) -> &'static str {
    if votes { text!("Voter", "投票成员") } else { text!("Observer", "观察者") }
}

/// Describes why a member is down, as a clause. Kubernetes' message is quoted verbatim, without its
/// final full stop.
pub fn down_cause(cause: &DownCause, pod: &str) -> String {
    let in_brackets = |reason: &Option<String>| {
        reason.as_ref().map_or(String::new(), |reason| message!(" ({reason})", "（{reason}）"))
    };
    let with_message =
        |state: String, message: &Option<String>| match message.as_deref().and_then(quotable) {
            Some(message) => message!("{state}, “{message}”", "{state}，“{message}”"),
            None => state,
        };
    match cause {
        DownCause::PodMissing => message!("pod {pod} is missing", "没有 Pod {pod}"),
        DownCause::PodPending { reason, message } => with_message(
            message!("{pod} is Pending{}", "{pod} 处于 Pending{}", in_brackets(reason)),
            message,
        ),
        DownCause::Crashing { reason, message, restarts } => with_message(
            message!(
                "{pod} keeps crashing ({reason}, {})",
                "{pod} 反复退出（{reason}，重启 {}）",
                count!(*restarts, ["restart", "restarts"], ["次"])
            ),
            message,
        ),
        DownCause::Terminating => message!("{pod} is being deleted", "{pod} 正在被删除"),
        DownCause::AddressRefuses => message!("{pod} refuses connections", "{pod} 拒绝连接"),
        DownCause::ConnectionRefused => message!(
            "{pod} is running, but its client port is closed",
            "{pod} 在运行，但客户端端口没有监听"
        ),
        DownCause::PodFailed { reason, message } => with_message(
            message!("{pod} stopped{}", "{pod} 已退出{}", in_brackets(reason)),
            message,
        ),
    }
}
