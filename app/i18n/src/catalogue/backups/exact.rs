use menagerie_model::backups::{
    exact::{BackupCause, ExactBackup},
    past::{ChangeKind, ChangeSeries},
};
use menagerie_view::backups::past::{PastData, PastWrite};

use super::super::{count, znodes::ZNODES};
use crate::{
    Explained,
    backups::exact::{ExactBackupMessages, WriteKind},
    number::thousands,
};

pub const EXACT_BACKUPS: ExactBackupMessages = ExactBackupMessages {
    title: text!("Exact backups", "精确备份"),
    hint: text!(
        "ZooKeeper's own files, as of one transaction",
        "ZooKeeper 自身的文件，截止于某一个事务"
    ),
    lacks_permission: Explained {
        title: text!(
            "Menagerie lacks permission to read the members' files.",
            "Menagerie 没有读取成员文件的权限。"
        ),
        detail: text!(
            "Bind the role menagerie-files in this namespace.",
            "请在此命名空间中绑定角色 menagerie-files。"
        ),
    },
    summary,
    cause: |cause| match cause {
        BackupCause::Schedule | BackupCause::Request => None,
        BackupCause::Gap => Some(text!(
            "Made after a restore, for a move, or to begin a period of shipped logs.",
            "在恢复之后创建、用于迁移，或用于开始新的日志归档时段。"
        )),
        BackupCause::Restore => {
            Some(text!("The data that a restore or a recovery found.", "恢复或重建之前的数据。"))
        }
        BackupCause::Found => {
            Some(text!("Found in the store, and verified.", "在存储中找到，已校验。"))
        }
        BackupCause::Upload => Some(text!("Made from uploaded files.", "由上传的文件创建。")),
    },
    unverified: text!("Doubtful", "存疑"),
    digest_differs: text!(
        "Its tree lacks the digest that ZooKeeper logged, on every member that could be read.",
        "在所有可读取的成员上，其数据树都与 ZooKeeper 记录的摘要不符。"
    ),
    browse: text!("Browse", "浏览"),
    older: |n| count!(n, ["older backup", "older backups"], ["个更早的备份"]),
    ranges: text!("Restorable to the second", "可恢复到任意一秒"),
    range: |from, until| message!("{} to {}", "{} 至 {}", from.format_utc(), until.format_utc()),
    gap: |from, until| {
        message!("Gap from {} to {}", "{} 至 {} 有缺口", from.format_utc(), until.format_utc())
    },
    shipping: text!("Shipping", "归档中"),
    stalled: text!("Stalled", "已停滞"),
    ended: text!("Ended", "已结束"),
    name_clients: text!("How to name short-lived clients too", "如何识别短暂连接的客户端"),
    in_place: text!("This ensemble", "此集群"),
    source: text!("Backups of", "备份来源"),
    source_hint: text!(
        "An ensemble as cluster/namespace/name.",
        "集群，格式为 cluster/namespace/name。"
    ),
    time: text!("Time", "时间"),
    point: text!("Time or zxid", "时间或 zxid"),
    last_zxid: |zxid| {
        message!("The last shipped transaction is {zxid}.", "最后归档的事务是 {zxid}。")
    },
    time_hint: text!(
        "A backup's time, or a second that the logs cover, in UTC unless it has a zone. Writes \
         from that second on are left out. A zxid, such as 0x300001a2f, is the last write that is \
         kept.",
        "某个备份的时间，或日志覆盖的某一秒；未写时区时按 UTC。从这一秒起的写入不会恢复。如果填写 \
         zxid（例如 0x300001a2f），它就是保留的最后一次写入。"
    ),
    nothing_to_restore: text!(
        "This ensemble has no exact backups. You can name another one.",
        "此集群没有精确备份。你可以指定另一个集群。"
    ),
    give_up: |pods| message!("Give up the volumes of {pods}", "放弃 {pods} 的卷"),
    keep_volumes: text!("Keep all volumes", "保留所有卷"),
    past_title: text!("Znode history", "znode 历史"),
    path: text!("Path", "路径"),
    past_time_hint: text!("In UTC. Leave it empty for the latest.", "使用 UTC。留空表示最新。"),
    kind: text!("Changes", "变更类型"),
    change_kind: |kind| match kind {
        None => text!("All kinds", "全部类型"),
        Some(ChangeKind::Delete) => text!("Deletions", "删除"),
        Some(ChangeKind::Create) => text!("Creations", "创建"),
        Some(ChangeKind::Data) => text!("Writes of data", "数据写入"),
        Some(ChangeKind::Acl) => text!("Changes of ACLs", "ACL 变更"),
    },
    show: text!("Show", "查看"),
    absent: text!("The znode didn't exist then.", "当时此 znode 不存在。"),
    data: |data| match data {
        PastData::Null => "null".into(),
        PastData::Hidden => message!(
            "Hidden by an ACL or by znodes.secret, or because the znode has been deleted since",
            "已被 ACL 或 znodes.secret 隐藏，或该 znode 此后已被删除"
        ),
        PastData::Text { start, bytes } if start.len() as u64 == *bytes => (ZNODES.bytes)(*bytes),
        PastData::Text { bytes, .. } => {
            message!("The start of {}", "共 {}，仅显示开头", (ZNODES.bytes)(*bytes))
        }
        PastData::Binary { bytes, .. } => {
            message!("Binary, {}", "二进制，{}", (ZNODES.bytes)(*bytes))
        }
    },
    children: text!("Children", "子节点"),
    children_shown: |shown, all| {
        message!("The first {shown} of {}", "共 {}，显示前 {shown} 个", count::children(all))
    },
    writes: text!("Writes by any client", "所有客户端的写入"),
    writes_since: |since| message!("Since {}", "自 {} 起", since.format_utc()),
    no_writes: text!("None in this period.", "此期间没有写入。"),
    earlier: text!("Earlier writes", "更早的写入"),
    write,
    unshipped: |wait_s| {
        message!(
            "Later writes aren't shipped yet. The next segment is due in {wait_s} s.",
            "之后的写入尚未归档。下一段日志将在 {wait_s} 秒后归档。"
        )
    },
    series_title: text!("Changes to this subtree", "此子树的变更"),
    series,
    restore_before: text!("Restore to just before", "恢复到此前一刻"),
    before: text!("Before", "之前"),
    after: text!("After", "之后"),
    export: text!("Download this subtree", "下载此子树"),
    import: text!("Bring back…", "找回…"),
    export_hint: text!(
        "To bring znodes back, you also need the editor role.",
        "要找回 znode，还需要数据编辑员角色。"
    ),
    compare: text!("Compare with now", "与当前比较"),
    compared: text!("Since then", "此后的变化"),
    then: text!("Then", "当时"),
    comparison: |counts| {
        let [changed, deleted, created, same] =
            [counts.changed, counts.deleted, counts.created, counts.same].map(thousands);
        message!(
            "{changed} changed, {deleted} deleted, {created} created, {same} the same.",
            "{changed} 个已修改，{deleted} 个已删除，{created} 个新建，{same} 个相同。"
        )
    },
};

fn summary(backup: &ExactBackup) -> String {
    let encrypted = if backup.is_encrypted { text!(", encrypted", "，已加密") } else { "" };
    message!(
        "{}, {}{encrypted}, zxid {} from {}",
        "{}，{}{encrypted}，zxid {}，来自 {}",
        count::znodes(backup.znodes),
        (ZNODES.bytes)(backup.bytes),
        backup.zxid,
        backup.member
    )
}

fn write(write: &PastWrite, client: Option<&str>) -> String {
    let done = match WriteKind::choose(write) {
        WriteKind::Created => text!("Created", "创建"),
        WriteKind::Deleted => text!("Deleted", "删除"),
        WriteKind::AclSet => text!("ACL changed", "修改 ACL"),
        WriteKind::Written => text!("Written", "写入"),
    };
    match client {
        Some(client) => message!("{done} by {client}", "由 {client} {done}"),
        None => message!("{done} by ZooKeeper", "由 ZooKeeper {done}"),
    }
}

fn series(series: &ChangeSeries, client: &str) -> String {
    match series.deletes {
        0 => message!(
            "{} by {client}",
            "{client} 做了 {}",
            count!(series.changes, ["change", "changes"], ["次变更"])
        ),
        deletes if deletes == series.changes => {
            message!("{} deleted by {client}", "{client} 删除了 {}", count::znodes(deletes))
        }
        deletes => {
            message!(
                "{} by {client}, with {}",
                "{client} 做了 {}，其中 {}",
                count!(series.changes, ["change", "changes"], ["次变更"]),
                count!(deletes, ["deletion", "deletions"], ["次是删除"])
            )
        }
    }
}
