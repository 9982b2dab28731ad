use menagerie_model::backups::stored::{StoreScan, UploadFault};
use menagerie_view::backups::stored::EarlierBackups;

use super::super::{count, znodes::ZNODES};
use crate::backups::stored::StoredBackupMessages;

pub const STORED_BACKUPS: StoredBackupMessages = StoredBackupMessages {
    title: text!("Backups of deleted ensembles", "已删除集群的备份"),
    hint: text!("Kept until you delete them", "一直保留，直到你删除"),
    none: text!("No deleted ensemble has left backups.", "没有已删除的集群留下备份。"),
    summary,
    open: text!("Open backups", "查看备份"),
    of_earlier: text!("Of a deleted ensemble of this name.", "属于已删除的同名集群。"),
    assigned: text!(
        "Of a deleted ensemble, and assigned to this one.",
        "属于已删除的集群，已分配给此集群。"
    ),
    earlier: |backups| {
        message!(
            "Only the cluster's administrators see the {} of deleted ensembles.",
            "只有 Kubernetes 集群的管理员能看到已删除集群的 {}。",
            count::backups(backups)
        )
    },
    may_still_run: text!(
        "The ensemble may still run: its cluster, namespace or StatefulSet isn't watched, or can't \
         be reached.",
        "该集群可能仍在运行：它所在的 Kubernetes 集群、命名空间或 StatefulSet 未被监视，\
         或无法访问。"
    ),
    backup: text!("A backup of the deleted ensemble", "已删除集群的任意一个备份"),
    assign: text!("Assign to this ensemble", "分配给此集群"),
    assign_hint: text!(
        "This ensemble's users can then read all exact backups of that one, and its administrators \
         can restore them. That can't be taken back.",
        "此后，此集群的用户可以读取该集群的所有精确备份，其管理员可以恢复它们。此操作无法撤销。"
    ),
    count: text!("Number of backups", "备份数量"),
    count_hint: |backups| {
        message!(
            "Type {backups} to confirm. Their shipped logs are deleted too, and nothing can be \
             brought back.",
            "输入 {backups} 以确认。归档的日志会一并删除，且无法找回。"
        )
    },
    reason: text!("Reason", "原因"),
    delete: text!("Delete these backups", "删除这些备份"),
    assigned_title: text!("Assigned backups", "已分配的备份"),
    scan_title: text!("Scan the store", "扫描存储"),
    scan_hint: text!(
        "Verifies and lists the exact backups that the database lacks",
        "校验并列出数据库中缺少的精确备份"
    ),
    scope: text!("Scope", "范围"),
    scope_hint: text!(
        "* for everything, or a cluster, cluster/namespace or cluster/namespace/name.",
        "* 表示全部，也可以是 cluster、cluster/namespace 或 cluster/namespace/name。"
    ),
    scan: text!("Scan", "扫描"),
    scan_result,
    upload_title: text!("Upload a server's files", "上传服务器的文件"),
    folder: text!("The version-2 folder", "version-2 目录"),
    folder_hint: text!(
        "From ZooKeeper 3.4.14 or later. Stop the clients first, and take it from the leader. It \
         becomes an exact backup that you can restore.",
        "来自 ZooKeeper 3.4.14 或更高版本。请先停止客户端，并从 Leader 上获取。\
         它会成为一个可恢复的精确备份。"
    ),
    log_folder: text!("The version-2 folder in dataLogDir", "dataLogDir 中的 version-2 目录"),
    log_folder_hint: text!(
        "Only if the server keeps its transaction logs apart.",
        "仅当服务器单独存放事务日志时才需要。"
    ),
    without_logs: text!(
        "There are no logs. Accept the loss of writes after the snapshot.",
        "没有日志，接受丢失快照之后的写入。"
    ),
    upload: text!("Upload", "上传"),
    delete_upload: text!("Delete", "删除"),
};

fn summary(earlier: &EarlierBackups) -> String {
    let recreated = if earlier.is_recreated {
        text!(" Another ensemble has this name now.", "现在有另一个集群使用此名称。")
    } else {
        ""
    };
    let backups = count::backups(earlier.count);
    message!(
        "{backups}, {}. The newest is of {}.{recreated}",
        "{backups}，{}。最新的创建于 {}。{recreated}",
        (ZNODES.bytes)(earlier.bytes),
        earlier.newest.format_utc()
    )
}

fn scan_result(scan: &StoreScan) -> String {
    let added = message!(
        "Added {} and {}.",
        "已添加 {}和 {}。",
        count::backups(scan.backups),
        count!(scan.segments, ["log segment", "log segments"], ["段日志"])
    );
    if scan.skipped == 0 {
        added
    } else {
        message!(
            "{added} Skipped {}.",
            "{added}跳过了 {}。",
            count!(scan.skipped, ["file", "files"], ["个文件"])
        )
    }
}

pub fn upload_fault(fault: UploadFault) -> (String, String) {
    let (message, advice) = match fault {
        UploadFault::TooLarge { max_mib } => {
            let advice = text!(
                "Leave out older snapshots and the logs before them, or raise backup.max_mib.",
                "请去掉较早的快照及其之前的日志，或调高 backup.max_mib。"
            );
            return (
                message!("The files have more than {max_mib} MiB.", "文件超过了 {max_mib} MiB。"),
                advice.into(),
            );
        }
        UploadFault::TooMany { max } => {
            return (
                message!(
                    "An ensemble can have {max} uploads.",
                    "每个集群最多保留 {max} 个上传的备份。"
                ),
                message!("Delete one of them first.", "请先删除其中一个。"),
            );
        }
        UploadFault::NoSnapshot => (
            text!("The files include no snapshot.", "文件中没有快照。"),
            text!(
                "Choose the version-2 folder in the server's dataDir. ZooKeeper 3.4 writes its \
                 first snapshot when it restarts.",
                "请选择服务器 dataDir 中的 version-2 目录。ZooKeeper 3.4 会在重启时写入第一个快照。"
            ),
        ),
        UploadFault::NoLogs => (
            text!(
                "The files include no transaction logs, so the writes after the snapshot would be \
                 lost.",
                "文件中没有事务日志，快照之后的写入会丢失。"
            ),
            text!(
                "Add the version-2 folder in the server's dataLogDir, or accept that in the form \
                 or with --without-logs (REST: withoutLogs).",
                "请加入服务器 dataLogDir 中的 version-2 目录，或在表单中、用 --without-logs（REST：\
                 withoutLogs）表示接受。"
            ),
        ),
        UploadFault::SeveralServers => (
            text!("The files are from more than one server.", "这些文件来自多台服务器。"),
            text!(
                "Upload those of a single server, preferably the leader.",
                "请只上传一台服务器的文件，最好是 Leader。"
            ),
        ),
        UploadFault::Unreadable => (
            text!(
                "The upload broke off, or isn't a tar archive.",
                "上传中断，或内容不是 tar 归档。"
            ),
            text!("Send it again.", "请重新上传。"),
        ),
    };
    (message.into(), advice.into())
}
