//! Messages about the faults that keep members from serving, or make them slow.

use menagerie_model::{MyId, ServerFault};

use super::{super::list, finding::member_list};
use crate::number::thousands;

/// Describes the fault in a full sentence.
pub fn fact(members: &[MyId], fault: &ServerFault) -> String {
    let subject = member_list(members);

    match fault {
        ServerFault::DiskFull { volumes } if volumes.is_empty() => plural!(
            members.len(),
            ["{subject} has no disk space left.", "{subject} have no disk space left."],
            ["{subject}的磁盘空间已用尽。"]
        ),
        ServerFault::DiskFull { volumes } => {
            let volumes =
                plural!(volumes.len(), ["volume {}", "volumes {}"], ["卷 {}"], list(volumes));
            plural!(
                members.len(),
                [
                    "{subject} has no space left on {volumes}.",
                    "{subject} have no space left on {volumes}."
                ],
                ["{subject}的{volumes} 已满。"]
            )
        }
        ServerFault::DataForbidden => {
            message!(
                "{subject} can't read or write the files in the data directory.",
                "{subject}无法读写数据目录中的文件。"
            )
        }
        ServerFault::DataBroken => {
            message!(
                "{subject} can't load the snapshots and transaction logs on disk.",
                "{subject}无法加载磁盘上的快照和事务日志。"
            )
        }
        ServerFault::EpochOutdated => message!(
            "{subject} can't load the data on disk: an epoch file is out of date.",
            "{subject}无法加载磁盘上的数据：某个 epoch 文件已过时。"
        ),
        ServerFault::EpochAhead => message!(
            "{subject} can't follow the leader: the data on disk is from a later epoch.",
            "{subject}无法跟随 Leader：磁盘上的数据来自更新的 epoch。"
        ),
        ServerFault::HeapExhausted => {
            message!("{subject} ran out of heap.", "{subject}耗尽了堆内存。")
        }
        ServerFault::IdMissing => plural!(
            members.len(),
            ["{subject} has no valid myid file.", "{subject} have no valid myid file."],
            ["{subject}没有有效的 myid 文件。"]
        ),
        ServerFault::IdUnlisted { id } => {
            message!(
                "{subject} can't start: ID {id} is not in the server list.",
                "{subject}无法启动：服务器列表中没有 ID {id}。"
            )
        }
        ServerFault::IdTaken => plural!(
            members.len(),
            [
                "{subject} is refused by another server that has the same ID.",
                "{subject} are refused by another server that has the same ID."
            ],
            ["{subject}被另一个使用相同 ID 的服务器拒绝。"]
        ),
        ServerFault::IdAddressMismatch { address: Some(address) } => {
            message!(
                "{subject} can't listen on {address}: in the server list, that ID belongs to \
                 another server.",
                "{subject}无法监听 {address}：在服务器列表中，该 ID 属于另一个服务器。"
            )
        }
        ServerFault::IdAddressMismatch { address: None } => plural!(
            members.len(),
            [
                "{subject} can't listen: in the server list, the ID belongs to other servers.",
                "{subject} can't listen: in the server list, their IDs belong to other servers."
            ],
            ["{subject}无法监听：在服务器列表中，其 ID 属于其他服务器。"]
        ),
        ServerFault::CannotListen { address: Some(address) } => {
            message!("{subject} can't listen on {address}.", "{subject}无法监听 {address}。")
        }
        ServerFault::CannotListen { address: None } => {
            message!("{subject} can't listen on the election port.", "{subject}无法监听选举端口。")
        }
        ServerFault::TransactionTooLarge { bytes } => {
            message!(
                "{subject} can't read a transaction or znode of {} bytes: it exceeds \
                 jute.maxbuffer.",
                "{subject}无法读取一个 {} 字节的事务或 znode：它超过了 jute.maxbuffer。",
                thousands((*bytes).into())
            )
        }
        ServerFault::ConfigInvalid => message!(
            "{subject} can't start: the configuration is invalid.",
            "{subject}无法启动：配置无效。"
        ),
        ServerFault::AdminPortTaken => {
            message!(
                "{subject} can't start: the AdminServer's port is in use.",
                "{subject}无法启动：AdminServer 的端口已被占用。"
            )
        }
        ServerFault::CertificateExpired => {
            message!(
                "{subject} can't connect to the other members: a certificate has expired.",
                "{subject}无法连接其他成员：证书已过期。"
            )
        }
        ServerFault::HostsUnknown { hosts } => {
            message!("{subject} can't resolve {}.", "{subject}无法解析 {}。", list(hosts))
        }
        ServerFault::AddressOutdated { myid, host, address } => {
            message!(
                "{subject} can't reach member {myid}: {host} resolves to {address}, which is no \
                 longer its address.",
                "{subject}连不上成员 {myid}：{host} 解析为 {address}，而这已不是它的地址。"
            )
        }
        ServerFault::EpochNeverBegan => {
            plural!(
                members.len(),
                [
                    "{subject} can't follow the leader: its epoch file names a later epoch, in \
                     which nothing was written.",
                    "{subject} can't follow the leader: their epoch file names a later epoch, in \
                     which nothing was written."
                ],
                ["{subject}无法跟随 Leader：epoch 文件记录了一个更新的 epoch，\
                    但其中没有任何写入。"]
            )
        }
        ServerFault::SnapshotMissing => message!(
            "{subject} can't start: there are transaction logs on disk, but no snapshot.",
            "{subject}无法启动：磁盘上有事务日志，但没有快照。"
        ),
        ServerFault::DirectoriesMixed => message!(
            "{subject} can't start: dataDir has transaction logs, or dataLogDir has snapshots.",
            "{subject}无法启动：dataDir 中有事务日志，或 dataLogDir 中有快照。"
        ),
        ServerFault::DataLost => plural!(
            members.len(),
            [
                "{subject} has lost its data, and the members that have theirs are too few for a \
                 quorum.",
                "{subject} have lost their data, and the members that have theirs are too few for \
                 a quorum."
            ],
            ["{subject}丢失了数据，仍有数据的成员不足法定人数。"]
        ),
        ServerFault::JvmOptionsInvalid => {
            message!(
                "{subject} can't start: the JVM refuses its options.",
                "{subject}无法启动：JVM 不接受其选项。"
            )
        }
        ServerFault::ClassMissing => message!(
            "{subject} can't start: a Java class is missing.",
            "{subject}无法启动：缺少某个 Java 类。"
        ),
        ServerFault::PortTaken => message!(
            "{subject} can't start: a port is already in use.",
            "{subject}无法启动：某个端口已被占用。"
        ),
        ServerFault::CertificateLacksName => {
            message!(
                "{subject} can't connect to the other members: a certificate doesn't name the host \
                 that presents it.",
                "{subject}无法连接其他成员：证书中没有出示它的主机的名称。"
            )
        }
        ServerFault::CertificateUntrusted => {
            message!(
                "{subject} can't connect to the other members: the issuer of a certificate is not \
                 in the trust store.",
                "{subject}无法连接其他成员：证书的签发者不在信任库中。"
            )
        }
        ServerFault::KeyStoreUnreadable => {
            message!(
                "{subject} can't open the key store or the trust store.",
                "{subject}无法打开密钥库或信任库。"
            )
        }
        ServerFault::SaslLoginFailed => {
            message!(
                "{subject} can't start: the server's own SASL login fails.",
                "{subject}无法启动：服务器自身的 SASL 登录失败。"
            )
        }
        ServerFault::SaslRejected => message!(
            "{subject} can't join: SASL authentication between the members fails.",
            "{subject}无法加入：成员之间的 SASL 认证失败。"
        ),
        ServerFault::ElectionPortOnLoopback => {
            message!(
                "{subject} can't be reached by the others: the election port is bound to the \
                 loopback address.",
                "{subject}无法被其他成员连接：选举端口绑定在回环地址上。"
            )
        }
        ServerFault::Partitioned { peers } if peers == members => {
            message!(
                "{subject} run, but can't reach each other.",
                "{subject}都在运行，但彼此无法连通。"
            )
        }
        ServerFault::Partitioned { peers } => {
            plural!(
                peers.len(),
                [
                    "{subject} can't reach member {} over the network.",
                    "{subject} can't reach members {} over the network."
                ],
                ["{subject}无法通过网络连接成员 {}。"],
                list(peers)
            )
        }

        ServerFault::RunsStandalone => plural!(
            members.len(),
            [
                "{subject} runs as a standalone server, with data of its own.",
                "{subject} run as standalone servers, each with data of its own."
            ],
            ["{subject}以单机模式运行，数据与其他成员互不相通。"]
        ),
        ServerFault::QuotaExceeded { quota } => plural!(
            members.len(),
            [
                "{subject} is down: ResourceQuota {quota} has no room for its pod.",
                "{subject} are down: ResourceQuota {quota} has no room for their pods."
            ],
            ["{subject}已宕机：ResourceQuota {quota} 的余量不足以创建其 Pod。"]
        ),
        ServerFault::PodRefused => plural!(
            members.len(),
            [
                "{subject} is down: Kubernetes refuses to create its pod.",
                "{subject} are down: Kubernetes refuses to create their pods."
            ],
            ["{subject}已宕机：Kubernetes 拒绝创建其 Pod。"]
        ),
        ServerFault::NodesLackResources => plural!(
            members.len(),
            [
                "{subject} is down: no node has the CPU or memory for its pod.",
                "{subject} are down: no node has the CPU or memory for their pods."
            ],
            ["{subject}已宕机：没有节点具备其 Pod 所需的 CPU 或内存。"]
        ),
        ServerFault::VolumeUnavailable => plural!(
            members.len(),
            [
                "{subject} is down: a volume isn't bound, or can't be attached to a node.",
                "{subject} are down: a volume isn't bound, or can't be attached to a node."
            ],
            ["{subject}已宕机：卷未绑定，或无法挂接到节点。"]
        ),
        ServerFault::NoNodeFits => plural!(
            members.len(),
            [
                "{subject} is down: the scheduler finds no node for its pod.",
                "{subject} are down: the scheduler finds no node for their pods."
            ],
            ["{subject}已宕机：调度器找不到适合其 Pod 的节点。"]
        ),
        ServerFault::KilledByProbe => plural!(
            members.len(),
            [
                "{subject} is restarted again and again, because a liveness or startup probe \
                 fails.",
                "{subject} are restarted again and again, because a liveness or startup probe \
                 fails."
            ],
            ["{subject}因存活探针或启动探针失败而被反复重启。"]
        ),
        ServerFault::MemoryLimitReached => plural!(
            members.len(),
            [
                "{subject} is killed at the container's memory limit.",
                "{subject} are killed at the container's memory limit."
            ],
            ["{subject}因达到容器的内存上限而被终止。"]
        ),
        ServerFault::Suspended => plural!(
            members.len(),
            [
                "{subject} is frozen: a signal has stopped the process.",
                "{subject} are frozen: a signal has stopped the process."
            ],
            ["{subject}已冻结：进程被信号暂停。"]
        ),
        ServerFault::SlowFsync => plural!(
            members.len(),
            [
                "{subject} has a slow disk: writes to the transaction log take over a second.",
                "{subject} have a slow disk: writes to the transaction log take over a second."
            ],
            ["{subject}的磁盘很慢：写入事务日志需要一秒以上。"]
        ),
        ServerFault::LongPauses => plural!(
            members.len(),
            [
                "{subject} has pauses of the JVM that last for seconds.",
                "{subject} have pauses of the JVM that last for seconds."
            ],
            ["{subject}的 JVM 出现长达数秒的停顿。"]
        ),
        ServerFault::CpuThrottled => plural!(
            members.len(),
            [
                "{subject} is throttled at the CPU limit most of the time.",
                "{subject} are throttled at the CPU limit most of the time."
            ],
            ["{subject}大部分时间都因 CPU 上限而被限流。"]
        ),
        ServerFault::NoClientPort => plural!(
            members.len(),
            [
                "{subject} has joined the quorum, but no client port is configured.",
                "{subject} have joined the quorum, but no client port is configured."
            ],
            ["{subject}已加入法定人数，但没有配置客户端端口。"]
        ),
        ServerFault::FileLimitReached => plural!(
            members.len(),
            [
                "{subject} has reached the limit of open files and connections.",
                "{subject} have reached the limit of open files and connections."
            ],
            ["{subject}打开的文件和连接数已达上限。"]
        ),
        ServerFault::AwaitsReadyPod { pod } => {
            plural!(
                members.len(),
                [
                    "{subject} has no pod: the StatefulSet waits until {pod} is Ready, and its \
                     readiness probe fails.",
                    "{subject} have no pods: the StatefulSet waits until {pod} is Ready, and its \
                     readiness probe fails."
                ],
                ["{subject}没有 Pod：StatefulSet 在等 {pod} 就绪，而它的就绪探针失败。"]
            )
        }
    }
}

/// Says what to do by hand. It names no action of Menagerie, which may be blocked.
pub const fn advice(fault: &ServerFault) -> &'static str {
    match fault {
        ServerFault::DiskFull { .. } => {
            text!(
                "free up space: delete heap dumps and other stray files, and purge old snapshots \
                 with zkCleanup.sh. Keep the newest logs.",
                "腾出空间：删除堆转储等无关文件，并用 zkCleanup.sh 清理旧快照。请保留最新的日志。"
            )
        }
        ServerFault::DataForbidden => text!(
            "mount the volume writable, and set the pod's fsGroup or runAsUser to the owner of its \
             files.",
            "以可写方式挂载卷，并把 Pod 的 fsGroup 或 runAsUser 设为其中文件的所有者。"
        ),
        ServerFault::DataBroken | ServerFault::EpochOutdated | ServerFault::EpochNeverBegan => {
            text!(
                "only while the others serve, move its version-2 folders aside and restart it; it \
                 copies their data. Otherwise keep every file.",
                "仅当其他成员正常服务时，移走它的 version-2 目录并重启它；它会复制它们的数据。\
                 否则请保留所有文件。"
            )
        }
        ServerFault::EpochAhead => text!(
            "compare its data with the leader's before you delete anything: it may hold newer \
             writes.",
            "删除任何东西之前，先与 Leader 比较数据：它可能有更新的写入。"
        ),
        ServerFault::HeapExhausted => text!("raise the heap.", "调大堆内存。"),
        ServerFault::IdMissing => text!(
            "write the member's ID to the myid file in dataDir.",
            "把成员的 ID 写入 dataDir 中的 myid 文件。"
        ),
        ServerFault::IdUnlisted { .. } => {
            text!(
                "correct the myid file, or add the ID to the server list; a volume of an earlier \
                 member may have brought it.",
                "修正 myid 文件，或把该 ID 加入服务器列表；它可能来自以前成员的卷。"
            )
        }
        ServerFault::IdTaken => text!(
            "give each server its own ID in its myid file.",
            "在 myid 文件中为每个服务器设置各自的 ID。"
        ),
        ServerFault::IdAddressMismatch { .. } => {
            text!(
                "compare the myid files with the server list; two may be swapped.",
                "对照服务器列表检查 myid 文件；其中两个可能互换了。"
            )
        }
        ServerFault::CannotListen { .. } => text!(
            "check that its name in the server list resolves to its pod, and that the port is \
             free.",
            "检查服务器列表中它的名称是否解析到其 Pod，以及端口是否空闲。"
        ),
        ServerFault::TransactionTooLarge { .. } => text!(
            "raise -Djute.maxbuffer above that size on all members. Keep the volumes.",
            "在所有成员上把 -Djute.maxbuffer 调到该大小以上。请保留卷。"
        ),
        ServerFault::ConfigInvalid => {
            text!(
                "read the reason in the pod's log and correct zoo.cfg.",
                "在 Pod 的日志中查看原因，并修正 zoo.cfg。"
            )
        }
        ServerFault::AdminPortTaken => {
            text!("set another admin.serverPort.", "换用另一个 admin.serverPort。")
        }
        ServerFault::CertificateExpired => text!("renew the certificate.", "更新证书。"),
        ServerFault::HostsUnknown { .. } => {
            text!(
                "correct the names in the server list. If they are right, set \
                 publishNotReadyAddresses on the headless Service, and check the cluster's DNS.",
                "修正服务器列表中的名称。若名称无误，请在 headless Service 上设置 \
                 publishNotReadyAddresses，并检查 Kubernetes 的 DNS。"
            )
        }
        ServerFault::AddressOutdated { .. } => {
            text!("correct the DNS record or the host alias.", "修正 DNS 记录或主机别名。")
        }
        ServerFault::SnapshotMissing => {
            text!(
                "if ZooKeeper 3.4 wrote these files, start once with snapshot.trust.empty=true. \
                 Otherwise put the snapshots back.",
                "若这些文件由 ZooKeeper 3.4 写入，请带 snapshot.trust.empty=true 启动一次。\
                 否则请放回快照。"
            )
        }
        ServerFault::DirectoriesMixed => text!(
            "set dataDir and dataLogDir back to the folders that hold the snapshots and the logs.",
            "把 dataDir 和 dataLogDir 改回存放快照和日志的目录。"
        ),
        ServerFault::DataLost => {
            text!(
                "keep the volumes that have data. Put the lost ones back, or copy the version-2 \
                 folders of the most recent member to them.",
                "保留仍有数据的卷。找回丢失的卷，或把数据最新的成员的 version-2 目录复制给它们。"
            )
        }
        ServerFault::JvmOptionsInvalid => {
            text!("correct the JVM option that the log names.", "修正日志中指出的 JVM 选项。")
        }
        ServerFault::ClassMissing => text!(
            "use an image that has all of ZooKeeper's jars, or correct the class path.",
            "换用包含 ZooKeeper 全部 jar 的镜像，或修正类路径。"
        ),
        ServerFault::PortTaken => text!(
            "give each listener in the pod a port of its own.",
            "让 Pod 中的每个监听者使用各自的端口。"
        ),
        ServerFault::CertificateLacksName => {
            text!(
                "issue certificates with each member's host name. If pods have no reverse DNS, \
                 trust only the members' issuer and set ssl.quorum.hostnameVerification=false.",
                "签发包含各成员主机名的证书。若 Pod 没有反向 DNS，请只信任成员自己的签发者，并设置 \
                 ssl.quorum.hostnameVerification=false。"
            )
        }
        ServerFault::CertificateUntrusted => text!(
            "give all members certificates from an issuer that is in every trust store.",
            "让所有成员的证书都来自每个信任库都信任的签发者。"
        ),
        ServerFault::KeyStoreUnreadable => {
            text!("correct the store's path, type or password.", "修正该库的路径、类型或密码。")
        }
        ServerFault::SaslLoginFailed => {
            text!(
                "correct the JAAS file, or mount the keytab that it names.",
                "修正 JAAS 文件，或挂载其中指定的 keytab。"
            )
        }
        ServerFault::SaslRejected => text!(
            "give the QuorumServer and QuorumLearner sections of all members the same user and \
             password.",
            "让所有成员的 QuorumServer 和 QuorumLearner 段使用相同的用户和密码。"
        ),
        ServerFault::ElectionPortOnLoopback => {
            text!(
                "set quorumListenOnAllIPs=true, or make the member's name in the server list \
                 resolve to its pod's address.",
                "设置 quorumListenOnAllIPs=true，或让服务器列表中该成员的名称解析到其 Pod 的地址。"
            )
        }
        ServerFault::Partitioned { .. } => {
            text!(
                "open the quorum and election ports between these pods, in network policies and on \
                 the nodes, and check those ports in the server list.",
                "在网络策略和节点上开放这些 Pod 之间的同步端口和选举端口，\
                 并核对服务器列表中的这些端口。"
            )
        }
        ServerFault::RunsStandalone => {
            text!(
                "stop the clients and back up each server. Keep the data of one, then give every \
                 member the same server list.",
                "停止客户端并备份每个服务器。保留其中一个的数据，再让所有成员使用同一份服务器列表。"
            )
        }
        ServerFault::QuotaExceeded { .. } => {
            text!(
                "have the quota raised, or free up some of it in the namespace.",
                "提高配额，或在该命名空间中释放一部分配额。"
            )
        }
        ServerFault::PodRefused => {
            text!(
                "change the pod template or the rule that the event names.",
                "修改 Pod 模板，或修改事件中指出的规则。"
            )
        }
        ServerFault::NodesLackResources => text!(
            "add a node, free up resources on one, or lower the pod's requests.",
            "增加节点、在节点上腾出资源，或降低 Pod 的资源请求。"
        ),
        ServerFault::VolumeUnavailable => {
            text!(
                "check the claim's StorageClass, and the node that its volume is on.",
                "检查卷声明的 StorageClass，以及卷所在的节点。"
            )
        }
        ServerFault::NoNodeFits => {
            text!(
                "provide a node that meets what the scheduler's message names.",
                "提供一个满足调度器消息中所列条件的节点。"
            )
        }
        ServerFault::KilledByProbe => text!(
            "correct the probe, or give the server more time to start with a startup probe.",
            "修正探针，或用启动探针给服务器更多启动时间。"
        ),
        ServerFault::MemoryLimitReached => {
            text!(
                "raise the memory limit, so that it is well above the heap.",
                "提高内存上限，使其明显大于堆内存。"
            )
        }
        ServerFault::Suspended => text!(
            "send the process SIGCONT, or restart its pod.",
            "向进程发送 SIGCONT，或重启其 Pod。"
        ),
        ServerFault::SlowFsync => text!(
            "move the transaction log to a faster disk, or take other load off this one.",
            "把事务日志移到更快的磁盘，或减少该磁盘上的其他负载。"
        ),
        ServerFault::LongPauses => text!(
            "check the garbage collection log, and whether the node swaps or is short of CPU.",
            "查看垃圾回收日志，并检查节点是否在使用交换空间或缺少 CPU。"
        ),
        ServerFault::CpuThrottled => {
            text!("raise or remove the CPU limit.", "提高或取消 CPU 上限。")
        }
        ServerFault::NoClientPort => text!(
            "add clientPort=2181, or ;2181 to each server line.",
            "添加 clientPort=2181，或在每个 server 行末尾加上 ;2181。"
        ),
        ServerFault::FileLimitReached => text!(
            "close the connections that clients have leaked, or raise the container's limit of \
             open files.",
            "关闭客户端泄漏的连接，或提高容器可打开文件数的上限。"
        ),
        ServerFault::AwaitsReadyPod { .. } => {
            text!(
                "make sure that the probe works and passes without a quorum, or recreate the \
                 StatefulSet with podManagementPolicy: Parallel. Keep the volumes.",
                "确保探针可用且不依赖法定人数，或以 podManagementPolicy: Parallel 重建 \
                 StatefulSet。请保留卷。"
            )
        }
    }
}
