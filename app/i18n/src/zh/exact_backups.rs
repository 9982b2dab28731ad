use menagerie_model::{
    actions::restore::{RestoreFact, RestoreStep, VolumeContent},
    backups::{
        exact::{Application, BackupCause, ExactBackup},
        past::ChangeSeries,
    },
};
use menagerie_view::backups::past::{PastData, PastWrite};

use super::{count, list, znodes::ZNODES};
use crate::{
    exact_backups::{ExactBackupMessages, WriteKind, format_write},
    number::thousands,
};

pub const EXACT_BACKUPS: ExactBackupMessages = ExactBackupMessages {
    title: "精确备份",
    hint: "ZooKeeper 自身的文件，截止于某一个事务",
    off: "精确备份保留版本、zxid、配额以及被 ACL 隐藏的内容。如需启用，请在 Menagerie 的配置中设置 backup.exact.ensembles。",
    none_yet: "集群就绪后不久将开始第一次备份。",
    lacks_permission: ["Menagerie 没有读取成员文件的权限。", "请在此命名空间中绑定角色 menagerie-files。"],
    back_up: "创建精确备份",
    summary,
    cause: |cause| match cause {
        BackupCause::Schedule | BackupCause::Request => None,
        BackupCause::Gap => Some("在恢复之后或日志出现缺口之后创建。"),
        BackupCause::Restore => Some("恢复或重建之前的数据。"),
        BackupCause::Found => Some("在存储中找到，已校验。"),
        BackupCause::Upload => Some("由上传的文件创建。"),
    },
    unverified: "存疑",
    digest_differs: "在所有可读取的成员上，其数据树都与 ZooKeeper 记录的摘要不符。",
    browse: "浏览",
    older: |n| count(n, "个更早的备份"),
    ranges: "可恢复到任意一秒",
    range: |from, until| format!("{} 至 {}", from.format_utc(), until.format_utc()),
    gap: |from, until| format!("{} 至 {} 有缺口", from.format_utc(), until.format_utc()),
    shipping: "归档中",
    stalled: "已停滞",
    ended: "已结束",
    choose_target: "请选择要替换数据的集群。执行前会先显示计划。",
    in_place: "此集群",
    other_targets: "只能恢复到 Menagerie 自己的集群。如果目标不是空的，请在它的菜单中选择“恢复”。",
    source: "备份来源",
    source_hint: "集群，格式为 cluster/namespace/name。",
    time: "时间",
    point: "时间或 zxid",
    last_zxid: |zxid| format!("最后归档的事务是 {zxid}。"),
    time_hint: "某个备份的时间，或日志覆盖的某一秒；未写时区时按 UTC。从这一秒起的写入不会恢复。如果填写 zxid（例如 0x300001a2f），它就是保留的最后一次写入。",
    nothing_to_restore: "此集群没有精确备份。你可以指定另一个集群。",
    give_up: |pods| format!("放弃 {pods} 的卷"),
    keep_volumes: "保留所有卷",
    past_title: "znode 历史",
    path: "路径",
    past_time_hint: "使用 UTC。留空表示最新。",
    show: "查看",
    absent: "当时此 znode 不存在。",
    data: |data| match data {
        PastData::Null => "null".into(),
        PastData::Hidden => "已被 ACL 或 znodes.secret 隐藏，或该 znode 此后已被删除".into(),
        PastData::Text { start, bytes } if start.len() as u64 == *bytes => (ZNODES.bytes)(*bytes),
        PastData::Text { bytes, .. } => format!("共 {}，仅显示开头", (ZNODES.bytes)(*bytes)),
        PastData::Binary { bytes, .. } => format!("二进制，{}", (ZNODES.bytes)(*bytes)),
    },
    children: "子节点",
    children_shown: |shown, all| format!("共 {}，显示前 {shown} 个", count(all, "个子节点")),
    writes: "所有客户端的写入",
    writes_since: |since| format!("自 {} 起", since.format_utc()),
    no_writes: "此期间没有写入。",
    earlier: "更早的写入",
    write,
    unshipped: |wait_s| format!("之后的写入尚未归档。下一段日志将在 {wait_s} 秒后归档。"),
    series_title: "此子树的变更",
    series,
    restore_before: "恢复到此前一刻",
    before: "之前",
    after: "之后",
    export: "下载此子树",
    import: "找回…",
    export_hint: "要找回 znode，还需要数据编辑员角色。",
    compare: "与当前比较",
    compared: "此后的变化",
    then: "当时",
    comparison: |counts| {
        let [changed, deleted, created, same] = [counts.changed, counts.deleted, counts.created, counts.same].map(thousands);
        format!("{changed} 个已修改，{deleted} 个已删除，{created} 个新建，{same} 个相同。")
    },
};

fn summary(backup: &ExactBackup) -> String {
    let encrypted = if backup.is_encrypted { "，已加密" } else { "" };
    format!(
        "{}，{}{encrypted}，zxid {}，来自 {}",
        count(backup.znodes, "个 znode"),
        (ZNODES.bytes)(backup.bytes),
        backup.zxid,
        backup.member
    )
}

fn write(write: &PastWrite) -> String {
    let done = match WriteKind::choose(write) {
        WriteKind::Created => "创建",
        WriteKind::Deleted => "删除",
        WriteKind::AclSet => "修改 ACL",
        WriteKind::Written => "写入",
    };
    write.session.as_ref().map_or_else(|| format!("由 ZooKeeper {done}"), |session| format!("由会话 {session} {done}"))
}

fn series(series: &ChangeSeries) -> String {
    let session = &series.session;
    match series.deletes {
        0 => format!("会话 {session} 做了 {}", count(series.changes, "次变更")),
        deletes if deletes == series.changes => format!("会话 {session} 删除了 {}", count(deletes, "个 znode")),
        deletes => format!("会话 {session} 做了 {}，其中 {}", count(series.changes, "次变更"), count(deletes, "次是删除")),
    }
}

pub fn guard(fact: &RestoreFact) -> String {
    match fact {
        RestoreFact::Unsupported => "只有 Menagerie 自己的集群可以替换文件。".into(),
        RestoreFact::NoStore => "未配置用于备份的目录或存储桶。".into(),
        RestoreFact::NeedsExec => "Menagerie 没有在 Pod 中执行命令的权限。".into(),
        RestoreFact::HasQuorum => "集群具备法定人数。".into(),
        RestoreFact::MemberUnavailable { pod, .. } => format!("{pod} 无法使用其卷运行。"),
        RestoreFact::MemberNotLost { pod } => format!("{pod} 正在运行，它的卷没有丢失。"),
        RestoreFact::ClaimsDeleted { claims } => format!("将删除 {}，包括仅存于其中的写入。", list(claims)),
        RestoreFact::VolumeHolds { pod, content: VolumeContent::Data(last) } => format!("{pod} 的写入截止于 {}。", format_write(*last)),
        RestoreFact::VolumeHolds { pod, content: VolumeContent::Empty } => format!("{pod} 没有数据。"),
        RestoreFact::VolumeHolds { pod, content: VolumeContent::Unread } => format!("暂时无法读取 {pod} 的卷。"),
        RestoreFact::BackupHolds { last: Some(last) } => format!("精确备份的写入截止于 {}。", format_write(*last)),
        RestoreFact::BackupHolds { last: None } => "没有精确备份。".into(),
        RestoreFact::NothingLeft => "所有卷和精确备份都没有数据。".into(),
        RestoreFact::WritesMayBeLost { after } => format!("{} 之后的写入可能丢失。", format_write(*after)),
        RestoreFact::WritesUndone { after } => format!("自 {} 起的所有写入都将被撤销。", after.format_utc()),
        RestoreFact::DataReplaced { source } => format!("所有 znode 都将被替换为 {source} 的 znode。"),
        RestoreFact::SessionsClosed => "所有会话都将过期，其临时 znode 将被删除。".into(),
        RestoreFact::Application(Application::BookKeeper) => "BookKeeper 会丢失较新的 ledger，并把它们的 ID 分配给新的 ledger。".into(),
        RestoreFact::Application(Application::Kafka) => "Kafka 的 broker 可能有更新的主题和 leader epoch。".into(),
        RestoreFact::Application(Application::ClickHouse) => "ClickHouse 的副本可能有更新的数据片段。".into(),
        RestoreFact::Application(Application::Solr) => "Solr 的节点可能有更新的集合和副本。".into(),
        RestoreFact::Application(Application::HBase) => "HBase 的服务器可能有更新的 region 和复制队列。".into(),
        RestoreFact::NeedsSetting { key, value } => format!("这些数据需要 {}={value}。", key.key()),
        RestoreFact::AclSchemes { schemes } => format!("备份中的 ACL 使用了 {}。", list(schemes)),
        RestoreFact::DigestDiffers => "此备份与 ZooKeeper 记录的摘要不符。".into(),
        RestoreFact::StopsAt { last } => format!("保留截至 {} 的写入。", format_write(*last)),
        RestoreFact::WithinSeries { session, before: Some(zxid) } => {
            format!("此恢复点位于会话 {session} 在 zxid {zxid} 之后开始的一连串变更之中。")
        }
        RestoreFact::WithinSeries { session, before: None } => format!("此恢复点位于会话 {session} 持续较久的一连串变更之中。"),
        RestoreFact::ClockWentBack => "Leader 的时钟曾经回拨，部分时间更早的写入不会恢复。".into(),
        RestoreFact::LogsUnread => "无法读取此恢复点前后的日志，它可能位于一连串变更之中。".into(),
        RestoreFact::NoLaterLogs => "此备份之后没有已传送的日志，无法确定它是否位于一连串变更之中。".into(),
        RestoreFact::MembersDiffer { members } => format!("以下成员的数据不一致：{}。", list(members)),
        RestoreFact::TtlZnodes { count: 0 } => "恢复后的数据中可能有 TTL znode。".into(),
        RestoreFact::TtlZnodes { count: znodes } => format!("备份中有 {}。", count(*znodes, "个 TTL znode")),
        RestoreFact::NotLoadable { pod, message } => format!("{pod} 中的 ZooKeeper 无法加载恢复的文件：{message}"),
    }
}

pub const fn guard_note(fact: &RestoreFact) -> &'static str {
    match fact {
        RestoreFact::Unsupported => "请改为恢复到新集群，或先接管此集群。",
        RestoreFact::NoStore => "当前数据会先保存到那里。请在 Menagerie 的配置中设置 backup.folder 或 backup.s3。",
        RestoreFact::NeedsExec => "请在此命名空间中绑定角色 menagerie-files。",
        RestoreFact::HasQuorum => "如需重建单个成员，请替换它。",
        RestoreFact::MemberUnavailable { .. } => {
            "请让它的 Pod 运行起来。如果卷已永久丢失，请替换该成员；没有法定人数时，请在重建中放弃它（--lost）。"
        }
        RestoreFact::MemberNotLost { .. } => "请不要把它列为丢失的成员。它的数据可能是最新的。",
        RestoreFact::ClaimsDeleted { .. } => "如果它们的节点或磁盘还能恢复，请等待：法定人数届时会自行恢复。",
        RestoreFact::VolumeHolds { content: VolumeContent::Unread, .. } => "Pod 进入等待后会读取它；如果它的数据最新，就使用它。",
        RestoreFact::VolumeHolds { .. } | RestoreFact::BackupHolds { .. } => "",
        RestoreFact::NothingLeft => "请新建一个集群，并把可移植备份恢复到其中。",
        RestoreFact::WritesMayBeLost { .. } => {
            "卷的末尾也可能有客户端从未收到确认的写入。如果无法保存这次写入，重建会失败，且不会删除任何内容。"
        }
        RestoreFact::WritesUndone { .. } | RestoreFact::DataReplaced { .. } => "当前数据会先保存为精确备份。",
        RestoreFact::SessionsClosed => "锁和主节点身份都会被释放。不会自行建立新会话的客户端需要重启。",
        RestoreFact::Application(Application::BookKeeper) => {
            "在每个 bookie 的垃圾回收删除这些 ledger 之前，请勿启动写入方，否则新的 ledger 会读到旧条目。如需保留它们，请先停止 bookie。"
        }
        RestoreFact::Application(Application::Kafka) => "请先停止它们，恢复后再启动。较新的主题会丢失。",
        RestoreFact::Application(Application::ClickHouse) => "在执行 SYSTEM RESTORE REPLICA 之前，它们的表可能变为只读。",
        RestoreFact::Application(Application::Solr) => "请先停止它们。节点可能删除恢复后的状态中未列出的 core。",
        RestoreFact::Application(Application::HBase) => "恢复后请全部重启，并检查复制。",
        RestoreFact::NeedsSetting { .. } => "请先为此集群修改该配置。",
        RestoreFact::AclSchemes { .. } => "此集群必须能认证相同的身份，否则这些 znode 将无法访问。",
        RestoreFact::DigestDiffers => "该成员的数据可能与 Leader 不同。建议使用其他备份。",
        RestoreFact::StopsAt { .. } => "之后的写入都不会恢复。",
        RestoreFact::WithinSeries { .. } => {
            "相关子树会恢复成只改了一部分的状态。要排除整串变更，请恢复到它之前的 zxid，可在 znode 历史中查到。"
        }
        RestoreFact::ClockWentBack => "要精确指定最后一次写入，请恢复到某个 zxid。",
        RestoreFact::MembersDiffer { .. } => {
            "只保存一个存储卷：仅当其他成员都没有数据时，才保存数据不同的成员。现有文件会留在所保留存储卷的 version-2.before-ID 中。"
        }
        RestoreFact::NoLaterLogs => "如果当时有客户端正在删除子树，请选择更早的备份。",
        RestoreFact::LogsUnread => "重新生成计划即可重试。恢复会在停止成员之前校验所需的日志。",
        RestoreFact::TtlZnodes { .. } => "它们一直在计时。ZooKeeper 会在一分钟内删除已过期且没有子节点的 znode，以及变空的容器节点。",
        RestoreFact::NotLoadable { .. } => "没有数据被替换。请为集群配置这些数据所需的堆内存和参数，然后重试。",
    }
}

pub const fn step(step: &RestoreStep) -> &'static str {
    match step {
        RestoreStep::Verify => "再次检查并读取备份",
        RestoreStep::Hold { .. } => "停止所有服务器，让 Pod 等待",
        RestoreStep::Save => "保存当前数据",
        RestoreStep::Stage { .. } => "把文件写入每个卷，并让 ZooKeeper 试加载",
        RestoreStep::Switch => "让所有成员切换到这些文件",
        RestoreStep::Compare => "将结果与备份比较",
    }
}

pub const fn step_note(step: &RestoreStep) -> &'static str {
    match step {
        RestoreStep::Verify => "只有存储可写且备份完整，才会停止成员。",
        RestoreStep::Hold { .. } => "Pod 会被重建并等待，以便写入它们的卷。",
        RestoreStep::Save => "把写入最新的卷保存为精确备份。",
        RestoreStep::Stage { .. } => "写在当前数据旁边。到此为止若失败或中止，成员仍使用当前数据启动。",
        RestoreStep::Switch => "使用新的 epoch。之后才回来的卷会把自己的数据移到一旁。",
        RestoreStep::Compare => "比较数据、ACL 和每个 stat 字段。此前的文件如已保存，随后会被删除。",
    }
}

pub fn failure(reason: &str, has_switched: bool) -> String {
    let state = if has_switched {
        "成员正使用恢复的文件运行。此前的数据保存在精确备份和卷上的 version-2.before-* 中。"
    } else {
        "成员仍保留此前的数据。"
    };
    format!("恢复失败：{reason}。{state}")
}
