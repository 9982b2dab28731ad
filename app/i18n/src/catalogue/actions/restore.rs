//! Messages about the plan of a restore or a recovery, and about its failure.

use menagerie_model::{
    actions::restore::{RestoreFact, RestoreStep, VolumeContent},
    backups::exact::Application,
};

use super::super::list;
use crate::backups::exact::format_write;

pub fn guard(fact: &RestoreFact) -> String {
    match fact {
        RestoreFact::Unsupported => {
            message!(
                "Only Menagerie's own ensembles can have their files replaced.",
                "只有 Menagerie 自己的集群可以替换文件。"
            )
        }
        RestoreFact::NoStore => message!(
            "No folder or bucket for backups is configured.",
            "未配置用于备份的目录或存储桶。"
        ),
        RestoreFact::NeedsExec => {
            message!(
                "Menagerie lacks permission to run commands in the pods.",
                "Menagerie 没有在 Pod 中执行命令的权限。"
            )
        }
        RestoreFact::HasQuorum => message!("The ensemble has a quorum.", "集群具备法定人数。"),
        RestoreFact::MemberUnavailable { pod, .. } => {
            message!("{pod} can't run with its volume.", "{pod} 无法使用其卷运行。")
        }
        RestoreFact::MemberNotLost { pod } => message!(
            "{pod} is running, so its volume isn't lost.",
            "{pod} 正在运行，它的卷没有丢失。"
        ),
        RestoreFact::ClaimsDeleted { claims } => {
            message!(
                "Deletes {}, with any writes that only they have.",
                "将删除 {}，包括仅存于其中的写入。",
                list(claims)
            )
        }
        RestoreFact::VolumeHolds { pod, content: VolumeContent::Data(last) } => {
            message!(
                "{pod} has the writes up to {}.",
                "{pod} 的写入截止于 {}。",
                format_write(*last)
            )
        }
        RestoreFact::VolumeHolds { pod, content: VolumeContent::Empty } => {
            message!("{pod} has no data.", "{pod} 没有数据。")
        }
        RestoreFact::VolumeHolds { pod, content: VolumeContent::Unread } => {
            message!("The volume of {pod} can't be read yet.", "暂时无法读取 {pod} 的卷。")
        }
        RestoreFact::BackupHolds { last: Some(last) } => {
            message!(
                "The exact backups have the writes up to {}.",
                "精确备份的写入截止于 {}。",
                format_write(*last)
            )
        }
        RestoreFact::BackupHolds { last: None } => {
            message!("There is no exact backup.", "没有精确备份。")
        }
        RestoreFact::NothingLeft => {
            message!("No volume and no exact backup has data.", "所有卷和精确备份都没有数据。")
        }
        RestoreFact::WritesMayBeLost { after } => message!(
            "Writes after {} may be lost.",
            "{} 之后的写入可能丢失。",
            format_write(*after)
        ),
        RestoreFact::WritesUndone { after } => {
            message!(
                "All writes since {} are undone.",
                "自 {} 起的所有写入都将被撤销。",
                after.format_utc()
            )
        }
        RestoreFact::DataReplaced { source } => {
            message!(
                "All znodes are replaced with those of {source}.",
                "所有 znode 都将被替换为 {source} 的 znode。"
            )
        }
        RestoreFact::SessionsClosed => {
            message!(
                "Every session expires, and its ephemeral znodes are deleted.",
                "所有会话都将过期，其临时 znode 将被删除。"
            )
        }
        RestoreFact::Application(Application::BookKeeper) => message!(
            "BookKeeper loses its newer ledgers, and gives their IDs to new ones.",
            "BookKeeper 会丢失较新的 ledger，并把它们的 ID 分配给新的 ledger。"
        ),
        RestoreFact::Application(Application::Kafka) => {
            message!(
                "Kafka's brokers may have newer topics and leader epochs.",
                "Kafka 的 broker 可能有更新的主题和 leader epoch。"
            )
        }
        RestoreFact::Application(Application::ClickHouse) => {
            message!(
                "ClickHouse's replicas may have newer parts.",
                "ClickHouse 的副本可能有更新的数据片段。"
            )
        }
        RestoreFact::Application(Application::Solr) => {
            message!(
                "Solr's nodes may have newer collections and replicas.",
                "Solr 的节点可能有更新的集合和副本。"
            )
        }
        RestoreFact::Application(Application::HBase) => {
            message!(
                "HBase's servers may have newer regions and replication queues.",
                "HBase 的服务器可能有更新的 region 和复制队列。"
            )
        }
        RestoreFact::NeedsSetting { key, value } => {
            message!("The data needs {}={value}.", "这些数据需要 {}={value}。", key.key())
        }
        RestoreFact::AclSchemes { schemes } => {
            message!("ACLs in the backup use {}.", "备份中的 ACL 使用了 {}。", list(schemes))
        }
        RestoreFact::DigestDiffers => {
            message!(
                "The backup lacks the digest that ZooKeeper logged.",
                "此备份与 ZooKeeper 记录的摘要不符。"
            )
        }
        RestoreFact::StopsAt { last } => {
            message!("Keeps the writes up to {}.", "保留截至 {} 的写入。", format_write(*last))
        }
        RestoreFact::WithinSeries { session, before: Some(zxid) } => {
            message!(
                "This point is within a series of changes that session {session} began after zxid \
                 {zxid}.",
                "此恢复点位于会话 {session} 在 zxid {zxid} 之后开始的一连串变更之中。"
            )
        }
        RestoreFact::WithinSeries { session, before: None } => {
            message!(
                "This point is within a long series of changes by session {session}.",
                "此恢复点位于会话 {session} 持续较久的一连串变更之中。"
            )
        }
        RestoreFact::ClockWentBack => message!(
            "The leader's clock went back, so some writes with earlier times are left out.",
            "Leader 的时钟曾经回拨，部分时间更早的写入不会恢复。"
        ),
        RestoreFact::LogsUnread => message!(
            "The logs around this point could not be read. It may lie within a series of changes.",
            "无法读取此恢复点前后的日志，它可能位于一连串变更之中。"
        ),
        RestoreFact::NoLaterLogs => message!(
            "No shipped log follows this backup, so it is unknown whether it lies within a series \
             of changes.",
            "此备份之后没有已传送的日志，无法确定它是否位于一连串变更之中。"
        ),
        RestoreFact::MembersDiffer { members } => {
            message!(
                "The data differs on these members: {}.",
                "以下成员的数据不一致：{}。",
                list(members)
            )
        }
        RestoreFact::TtlZnodes { count: 0 } => {
            message!("The restored tree may have TTL znodes.", "恢复后的数据中可能有 TTL znode。")
        }
        RestoreFact::TtlZnodes { count: znodes } => {
            message!(
                "The backup has {}.",
                "备份中有 {}。",
                count!(*znodes, ["TTL znode", "TTL znodes"], ["个 TTL znode"])
            )
        }
        RestoreFact::NotLoadable { pod, message } => {
            message!(
                "ZooKeeper in {pod} can't load the restored files: {message}",
                "{pod} 中的 ZooKeeper 无法加载恢复的文件：{message}"
            )
        }
    }
}

pub const fn guard_note(fact: &RestoreFact) -> Option<&'static str> {
    Some(match fact {
        RestoreFact::Unsupported => {
            text!("Restore into a new ensemble instead.", "请改为恢复到新集群。")
        }
        RestoreFact::NoStore => text!(
            "The present data is saved there first. Set backup.folder or backup.s3 in Menagerie's \
             configuration.",
            "当前数据会先保存到那里。请在 Menagerie 的配置中设置 backup.folder 或 backup.s3。"
        ),
        RestoreFact::NeedsExec => text!(
            "Bind the role menagerie-files in this namespace.",
            "请在此命名空间中绑定角色 menagerie-files。"
        ),
        RestoreFact::HasQuorum => {
            text!("To rebuild a single member, replace it.", "如需重建单个成员，请替换它。")
        }
        RestoreFact::MemberUnavailable { .. } => {
            text!(
                "Get its pod to run. If its volume is gone for good, replace the member, or \
                 without a quorum give it up in a recovery (--lost).",
                "请让它的 Pod 运行起来。如果卷已永久丢失，请替换该成员；没有法定人数时，\
                 请在重建中放弃它（--lost）。"
            )
        }
        RestoreFact::MemberNotLost { .. } => {
            text!(
                "Leave it out of the lost members. Its data may be the most recent.",
                "请不要把它列为丢失的成员。它的数据可能是最新的。"
            )
        }
        RestoreFact::ClaimsDeleted { .. } => {
            text!(
                "If their nodes or disks can come back, wait for that instead: the quorum then \
                 returns with every write.",
                "如果它们的节点或磁盘还能恢复，请等待：法定人数届时会自行恢复。"
            )
        }
        RestoreFact::VolumeHolds { content: VolumeContent::Unread, .. } => {
            text!(
                "It is read once its pod is held, and used if it is the most recent.",
                "Pod 进入等待后会读取它；如果它的数据最新，就使用它。"
            )
        }
        RestoreFact::VolumeHolds { .. } | RestoreFact::BackupHolds { .. } => return None,
        RestoreFact::NothingLeft => {
            text!(
                "Create a new ensemble, and restore a portable backup into it.",
                "请新建一个集群，并把可移植备份恢复到其中。"
            )
        }
        RestoreFact::WritesMayBeLost { .. } => {
            text!(
                "A volume can also end in writes that clients never saw confirmed. If this write \
                 can't be saved, the recovery fails and deletes nothing.",
                "卷的末尾也可能有客户端从未收到确认的写入。如果无法保存这次写入，重建会失败，\
                 且不会删除任何内容。"
            )
        }
        RestoreFact::WritesUndone { .. } | RestoreFact::DataReplaced { .. } => {
            text!(
                "The present data is saved as an exact backup first.",
                "当前数据会先保存为精确备份。"
            )
        }
        RestoreFact::SessionsClosed => {
            text!(
                "Locks and leaderships are released. Restart every client that doesn't open a new \
                 session automatically.",
                "锁和主节点身份都会被释放。不会自行建立新会话的客户端需要重启。"
            )
        }
        RestoreFact::Application(Application::BookKeeper) => {
            text!(
                "Keep its writers stopped until every bookie's garbage collection has deleted \
                 those ledgers, or new ones return old entries. To keep them, stop the bookies \
                 first.",
                "在每个 bookie 的垃圾回收删除这些 ledger 之前，请勿启动写入方，否则新的 ledger \
                 会读到旧条目。如需保留它们，请先停止 bookie。"
            )
        }
        RestoreFact::Application(Application::Kafka) => {
            text!(
                "Stop them first, and start them afterwards. Newer topics are lost.",
                "请先停止它们，恢复后再启动。较新的主题会丢失。"
            )
        }
        RestoreFact::Application(Application::ClickHouse) => text!(
            "Their tables can become read-only until you run SYSTEM RESTORE REPLICA.",
            "在执行 SYSTEM RESTORE REPLICA 之前，它们的表可能变为只读。"
        ),
        RestoreFact::Application(Application::Solr) => text!(
            "Stop them first. A node can delete the cores that the restored state doesn't list.",
            "请先停止它们。节点可能删除恢复后的状态中未列出的 core。"
        ),
        RestoreFact::Application(Application::HBase) => {
            text!(
                "Restart all of them afterwards, and check replication.",
                "恢复后请全部重启，并检查复制。"
            )
        }
        RestoreFact::NeedsSetting { .. } => {
            text!("Configure this ensemble with it first.", "请先为此集群修改该配置。")
        }
        RestoreFact::AclSchemes { .. } => text!(
            "This ensemble must authenticate the same identities, or their znodes stay closed.",
            "此集群必须能认证相同的身份，否则这些 znode 将无法访问。"
        ),
        RestoreFact::DigestDiffers => text!(
            "The member may have had other data than the leader. Prefer another backup.",
            "该成员的数据可能与 Leader 不同。建议使用其他备份。"
        ),
        RestoreFact::StopsAt { .. } => {
            text!("Every later write is left out.", "之后的写入都不会恢复。")
        }
        RestoreFact::WithinSeries { .. } => {
            text!(
                "Its subtree comes back partly changed. To leave out the whole series, restore to \
                 the zxid before it, which the znode history shows.",
                "相关子树会恢复成只改了一部分的状态。要排除整串变更，请恢复到它之前的 zxid，可在 \
                 znode 历史中查到。"
            )
        }
        RestoreFact::ClockWentBack => {
            text!(
                "To choose the last write exactly, restore to a zxid.",
                "要精确指定最后一次写入，请恢复到某个 zxid。"
            )
        }
        RestoreFact::MembersDiffer { .. } => {
            text!(
                "One volume is saved: that of a diverged member only if no other has data. The \
                 present files stay on the volumes that are kept, in version-2.before-ID.",
                "只保存一个存储卷：仅当其他成员都没有数据时，才保存数据不同的成员。\
                 现有文件会留在所保留存储卷的 version-2.before-ID 中。"
            )
        }
        RestoreFact::NoLaterLogs => text!(
            "If a client was deleting a subtree at that time, choose an earlier backup.",
            "如果当时有客户端正在删除子树，请选择更早的备份。"
        ),
        RestoreFact::LogsUnread => text!(
            "Plan again to retry. The restore verifies the logs that it needs before it stops a \
             member.",
            "重新生成计划即可重试。恢复会在停止成员之前校验所需的日志。"
        ),
        RestoreFact::TtlZnodes { .. } => {
            text!(
                "Their time has kept running. ZooKeeper deletes the expired ones that have no \
                 children within a minute, and containers that become empty.",
                "它们一直在计时。ZooKeeper 会在一分钟内删除已过期且没有子节点的 znode，\
                 以及变空的容器节点。"
            )
        }
        RestoreFact::NotLoadable { .. } => {
            text!(
                "No data was replaced. Give the ensemble the heap and the settings that the data \
                 needs, and try again.",
                "没有数据被替换。请为集群配置这些数据所需的堆内存和参数，然后重试。"
            )
        }
    })
}

pub const fn step(step: &RestoreStep) -> &'static str {
    match step {
        RestoreStep::Verify => text!("Check again, and read the backup", "再次检查并读取备份"),
        RestoreStep::Hold { .. } => {
            text!("Stop every server, and hold its pod", "停止所有服务器，让 Pod 等待")
        }
        RestoreStep::Save => text!("Save the present data", "保存当前数据"),
        RestoreStep::Stage { .. } => {
            text!(
                "Put the files on every volume, and have ZooKeeper load them",
                "把文件写入每个卷，并让 ZooKeeper 试加载"
            )
        }
        RestoreStep::Switch => text!("Switch all members to them", "让所有成员切换到这些文件"),
        RestoreStep::Compare => text!("Compare the result with the backup", "将结果与备份比较"),
    }
}

pub const fn step_note(step: &RestoreStep) -> &'static str {
    match step {
        RestoreStep::Verify => {
            text!(
                "Nothing is stopped unless the store takes files and the backup is whole. Open \
                 changes of znodes end when the operation starts.",
                "只有存储可写且备份完整，才会停止成员。未完成的 znode 变更会在操作开始时终止。"
            )
        }
        RestoreStep::Hold { .. } => {
            text!(
                "The pods are recreated and wait, so that their volumes can be written.",
                "Pod 会被重建并等待，以便写入它们的卷。"
            )
        }
        RestoreStep::Save => text!(
            "As an exact backup of the volume with the newest write.",
            "把写入最新的卷保存为精确备份。"
        ),
        RestoreStep::Stage { .. } => text!(
            "Beside the present data. After a failure or an abort up to here, the members start \
             with that.",
            "写在当前数据旁边。到此为止若失败或中止，成员仍使用当前数据启动。"
        ),
        RestoreStep::Switch => text!(
            "In a new epoch. A volume that comes back later sets its data aside.",
            "使用新的 epoch。之后才回来的卷会把自己的数据移到一旁。"
        ),
        RestoreStep::Compare => text!(
            "Data, ACLs and every stat field. Then the earlier files are removed, if they were \
             saved.",
            "比较数据、ACL 和每个 stat 字段。此前的文件如已保存，随后会被删除。"
        ),
    }
}

pub fn failure(reason: &str, has_switched: bool) -> String {
    let state = if has_switched {
        text!(
            "The members run with the restored files. Their earlier data is in an exact backup, \
             and in version-2.before-* on the volumes.",
            "成员正使用恢复的文件运行。此前的数据保存在精确备份和卷上的 version-2.before-* 中。"
        )
    } else {
        text!("The members keep their earlier data.", "成员仍保留此前的数据。")
    };
    message!("The restore failed: {reason}. {state}", "恢复失败：{reason}。{state}")
}
