//! The advice for each finding.

use menagerie_model::ensemble::finding::{DownCause, Finding, SkippedBy};

use super::{data_loss, owner::OWNER, server_fault};

/// Returns advice that can be shown without its finding, because it names the affected object
/// itself.
pub(super) fn standalone_advice(cause: &Finding) -> String {
    match cause {
        Finding::ObjectMissing { object, .. } => {
            message!(
                "create {object}; the pods then start automatically.",
                "创建 {object}；之后 Pod 会自行启动。"
            )
        }
        Finding::ServerListTooLong { object, .. } => {
            message!(
                "set the replicas of {object} back to the number of servers in its configuration.",
                "把 {object} 的副本数改回其配置中的服务器数量。"
            )
        }
        cause => advice(cause).into(),
    }
}

pub(super) fn advice(finding: &Finding) -> &'static str {
    match finding {
        Finding::ImagePullFailed { .. } => {
            text!(
                "use an image that exists, or give the nodes access to its registry.",
                "换用镜像仓库中存在的镜像，或让节点能访问该仓库。"
            )
        }
        Finding::ObjectMissing { .. } => {
            text!("create it; the pods then start automatically.", "创建它；之后 Pod 会自行启动。")
        }
        Finding::MembersIsolated { .. } => text!("read their logs.", "查看它们的日志。"),
        Finding::ServerListTooLong { .. } => {
            text!(
                "set its replicas back to the number of servers in the configuration.",
                "把副本数改回配置中的服务器数量。"
            )
        }
        Finding::Faulty { fault, .. } => server_fault::advice(fault),
        Finding::ExternalMembers { .. } => {
            text!("check them where they run.", "请在它们的运行环境中检查。")
        }
        Finding::ListsDiffer { .. } => text!(
            "give every member the same server list, then restart those with the old one.",
            "让所有成员使用同一份服务器列表，再重启使用旧列表的成员。"
        ),
        Finding::ForeignServerList { .. } => {
            text!("correct the server list of these members.", "修正这些成员的服务器列表。")
        }
        Finding::Address { problem, .. } => super::address_problem::advice(*problem),
        Finding::Tenant { problem } => super::tenant::advice(*problem),
        Finding::TlsOnly { .. } => {
            text!(
                "add a TLS credential with a client certificate and allow srvr, or open the \
                 AdminServer's port to Menagerie.",
                "添加带客户端证书的 TLS 凭据并允许 srvr，或让 Menagerie 能访问 AdminServer 的端口。"
            )
        }
        Finding::MemberDown { cause: DownCause::Crashing { .. }, .. } => {
            text!(
                "check the pod's log; don't restart other voters.",
                "查看该 Pod 的日志；不要动其他投票成员。"
            )
        }
        Finding::MemberDown { cause: DownCause::PodPending { .. }, .. } => {
            text!("read the pod's events.", "查看该 Pod 的事件。")
        }
        Finding::MemberDown { cause: DownCause::ConnectionRefused, .. } => {
            text!(
                "check the pod's log; don't restart other voters.",
                "查看该 Pod 的日志；不要动其他投票成员。"
            )
        }
        Finding::MemberDown { cause: DownCause::AddressRefuses, .. } => {
            text!(
                "check the server's process and its log; don't restart other voters.",
                "检查该服务器的进程和日志；不要动其他投票成员。"
            )
        }
        Finding::MemberDown { .. } | Finding::MemberLeaving { .. } => text!(
            "keep its volume. If the pod doesn't come back, read the events of the StatefulSet.",
            "保留它的卷。若 Pod 没有恢复，请查看 StatefulSet 的事件。"
        ),
        Finding::MemberNotServing { .. } => {
            text!(
                "give it a minute to rejoin, then read its log.",
                "给它一分钟重新加入，之后查看它的日志。"
            )
        }
        Finding::MemberCannotJoin { .. } => {
            text!(
                "read its log and the leader's; don't restart other voters.",
                "查看它和 Leader 的日志；不要动其他投票成员。"
            )
        }
        Finding::MemberUnreachable { .. } => text!(
            "check whether its process hangs, then the network between it and Menagerie.",
            "先检查其进程是否卡住，再检查 Menagerie 与该 Pod 之间的网络。"
        ),
        Finding::StrayHosts { .. } => text!(
            "correct the connect string, here and in the clients, or add the servers to every \
             member's list.",
            "修正此处和各客户端的连接字符串，或把这些服务器加入每个成员的服务器列表。"
        ),
        Finding::MemberFarBehind { .. } => text!(
            "look for a timeout in its log. If its sync takes longer than initLimit, raise that on \
             all members.",
            "在其日志中查找超时。如果同步耗时超过 initLimit，请在所有成员上调大该值。"
        ),
        Finding::MemberLags { .. } => text!(
            "compare its fsync time and latency with the others' on the timeline.",
            "在时间线上把它的 fsync 耗时和延迟与其他成员对比。"
        ),
        Finding::NotInVotingView { .. } => {
            text!("scale to the target size.", "计划一次扩缩容，指定所需的成员数。")
        }
        Finding::LeaderUnreachable => text!(
            "check the other voters where they run; don't change anything here.",
            "查看其他投票成员在哪里运行；不要从这里做任何更改。"
        ),
        Finding::VotersScaledAway { .. } => text!(
            "set the replicas back to the configured number.",
            "把副本数改回配置中的投票成员数。"
        ),
        Finding::NoLeader => text!(
            "start with the voters that are down. If most of them run, read their logs.",
            "先处理宕机的投票成员。若多数都在运行，请查看它们的日志。"
        ),
        Finding::TwoLeaders { .. } => {
            text!(
                "compare the server lists of these members, and don't restart any. A deposed \
                 leader steps down within syncLimit.",
                "对比这些成员的服务器列表，不要重启任何成员。被取代的 Leader 会在 syncLimit \
                 内退位。"
            )
        }
        Finding::MemberDiverged { .. } => {
            text!(
                "don't restart anything, which could spread its data. It needs an empty volume, \
                 once the others are proven to agree.",
                "不要重启任何成员，以免它的数据扩散。待其他成员被证实一致后，给它一个空卷。"
            )
        }
        Finding::DataDisputed { .. } => {
            text!(
                "don't restart anything. Menagerie compares the members; if this lasts, bring back \
                 those that are down, and add a credential that can read every znode.",
                "不要重启任何成员。Menagerie 会对比各成员；若问题持续，请恢复宕机的成员，\
                 并添加能读取所有 znode 的凭据。"
            )
        }
        Finding::ZnodeCountDiffers { .. } | Finding::DigestDiffers { .. } => {
            text!(
                "don't restart anything. Replace the member only if all the others agree; \
                 otherwise escalate to a ZooKeeper expert.",
                "不要重启任何成员。仅当其余成员的数据全部一致时才替换该成员；否则请 ZooKeeper \
                 专家处理。"
            )
        }
        Finding::SingleMember | Finding::EvenVoters { .. } => {
            text!(
                "scale to an odd number of voters, 3 or more.",
                "调整为奇数个投票成员，至少 3 个。"
            )
        }
        Finding::MixedVersions { .. } => text!("finish the upgrade.", "完成升级。"),
        Finding::HeapPressure { .. } => {
            text!(
                "raise the heap to more than three times the data. All members hold the same data, \
                 so they run out of memory together.",
                "把堆内存调到数据量的三倍以上。所有成员的数据相同，内存会同时耗尽。"
            )
        }
        Finding::HeapAboveLimit { .. } | Finding::OomKilled { .. } => {
            text!(
                "raise the memory limit, or lower the heap to three quarters of it.",
                "调高内存限制，或把堆内存降到限制的四分之三。"
            )
        }
        Finding::ZxidRollover { .. } => {
            text!(
                "restart the leader off-peak; the election starts a new epoch.",
                "在业务低峰期重启 Leader；选举后会进入新的 epoch。"
            )
        }
        Finding::VolumeFills { .. } => text!(
            "expand the volume, or turn on autopurge to remove old snapshots and logs.",
            "扩容存储卷，或开启 autopurge 清理旧的快照和日志。"
        ),
        Finding::ConnectionsNearLimit { .. } => {
            text!(
                "find the address under Clients; fix a client that leaks connections, or raise \
                 maxClientCnxns.",
                "在“客户端”页找到该地址；修复泄漏连接的客户端，或调大 maxClientCnxns。"
            )
        }
        Finding::Clients { problem } => super::client_problem::advice(*problem),
        Finding::CertificateExpiry { .. } => text!(
            "renew the certificate, then restart the members unless they reload it.",
            "续签证书；若成员不会自动重新加载，请随后重启。"
        ),
        Finding::ClockDiffers { .. } => {
            text!(
                "check time synchronization on both nodes; TTL znodes, certificates and the order \
                 of logs depend on it.",
                "检查两边节点的时间同步；TTL znode、证书和日志顺序都依赖时钟。"
            )
        }
        Finding::AclsSkipped { by: SkippedBy::Operator } => {
            text!(
                "restrict access to the client port, for example with a NetworkPolicy; the \
                 operator always sets skipACL.",
                "限制对客户端端口的访问，例如使用 NetworkPolicy；该 Operator 总是设置 skipACL。"
            )
        }
        Finding::AclsSkipped { by: SkippedBy::Settings } => {
            text!(
                "remove skipACL and restart the members, or restrict access to the client port.",
                "去掉 skipACL 并重启成员，或限制对客户端端口的访问。"
            )
        }
        Finding::SnapshotsOpen { .. } => {
            text!(
                "set admin.snapshot.enabled=false and admin.restore.enabled=false and restart the \
                 members, or restrict access to the port.",
                "设置 admin.snapshot.enabled=false 和 admin.restore.enabled=false 并重启成员，\
                 或限制对该端口的访问。"
            )
        }
        Finding::ReleaseFlawed { is_packaged: true, .. }
        | Finding::ReleaseUnsupported { is_packaged: true, .. }
        | Finding::ReleaseVulnerable { is_packaged: true, .. } => {
            text!(
                "the OpenSaola package determines the release. Ask its maintainers for a newer \
                 one, or restore a backup into a new ensemble without OpenSaola.",
                "版本由 OpenSaola 软件包决定。请向其维护者索取更新的版本，或把备份恢复到不使用 \
                 OpenSaola 的新集群。"
            )
        }
        Finding::ReleaseFlawed { .. }
        | Finding::ReleaseUnsupported { .. }
        | Finding::ReleaseVulnerable { .. } => {
            text!("upgrade to the release that the finding names.", "升级到问题描述中指出的版本。")
        }
        Finding::Unprotected => {
            text!(
                "check that Menagerie is allowed to patch ConfigMaps and StatefulSets in the \
                 namespace; it then adds the protection itself, without a restart.",
                "检查 Menagerie 是否有权修改该命名空间中的 ConfigMap 和 StatefulSet；\
                 之后它会自行加上保护，无需重启。"
            )
        }
        Finding::DataVanished { loss } => data_loss::advice(loss),
        Finding::RolloutLosesData { .. } => data_loss::ROLLOUT_ADVICE,
        Finding::RolloutRunning { .. } => text!(
            "if no pod is replaced for minutes, read the StatefulSet's events and check its \
             partition.",
            "若几分钟内没有 Pod 被替换，请查看 StatefulSet 的事件及其 partition。"
        ),
        Finding::RestartNeeded { .. } | Finding::SettingsPending { .. } => {
            text!(
                "restart the members one by one, while all others serve; it does not happen \
                 automatically.",
                "在其他成员都正常服务时逐个重启成员；成员不会自动重启。"
            )
        }
        Finding::VolumeDeleted { last: true, .. } => {
            text!(
                "don't restart the pod; add members that copy the data, or back it up.",
                "不要动该 Pod；增加成员来复制数据，或先备份。"
            )
        }
        Finding::VolumeDeleted { .. } => text!(
            "restart this member while the others are healthy: it gets a new volume and copies the \
             data.",
            "在其他成员正常服务时重启该成员：它会得到新卷并复制数据。"
        ),
        Finding::DataInPods { last: true, .. } => text!(
            "add members that copy the data, or back it up, before anything replaces the pod.",
            "在替换该 Pod 之前，先增加成员来复制数据，或先备份。"
        ),
        Finding::DataInPods { .. } => {
            text!("mount volumes at dataDir and dataLogDir.", "在 dataDir 和 dataLogDir 上挂载卷。")
        }
        Finding::ServiceShared { .. } => text!(
            "give each ensemble its own labels, and let the Service select only one.",
            "为每个集群使用各自的标签，并让 Service 的选择器只选中一个。"
        ),
        Finding::KubernetesUnreachable { .. } => {
            text!("check the cluster's API server.", "检查该 Kubernetes 集群的 API server。")
        }
        Finding::Stopped { .. } => text!("start it when you need it again.", "需要时再启动它。"),
        Finding::Owner { problem, .. } => (OWNER.advice)(problem).unwrap_or_default(),
    }
}
