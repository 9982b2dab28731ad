use menagerie_model::backups::stored::{StoreScan, UploadFault};
use menagerie_view::backups::stored::EarlierBackups;

use super::{count, znodes::ZNODES};
use crate::stored_backups::StoredBackupMessages;

pub const STORED_BACKUPS: StoredBackupMessages = StoredBackupMessages {
    title: "已删除集群的备份",
    hint: "一直保留，直到你删除",
    none: "没有已删除的集群留下备份。",
    summary,
    open: "查看备份",
    of_earlier: "属于已删除的同名集群。",
    assigned: "属于已删除的集群，已分配给此集群。",
    earlier: |backups| format!("只有 Kubernetes 集群的管理员能看到已删除集群的 {}。", count(backups, "个备份")),
    may_still_run: "该集群可能仍在运行：它所在的 Kubernetes 集群、命名空间或 StatefulSet 未被监视，或无法访问。",
    backup: "已删除集群的任意一个备份",
    assign: "分配给此集群",
    assign_hint: "此后，此集群的用户可以读取该集群的所有精确备份，其管理员可以恢复它们。此操作无法撤销。",
    count: "备份数量",
    count_hint: |backups| format!("输入 {backups} 以确认。归档的日志会一并删除，且无法找回。"),
    reason: "原因",
    delete: "删除这些备份",
    assigned_title: "已分配的备份",
    scan_title: "扫描存储",
    scan_hint: "校验并列出数据库中缺少的精确备份",
    scope: "范围",
    scope_hint: "* 表示全部，也可以是 cluster、cluster/namespace 或 cluster/namespace/name。",
    scan: "扫描",
    scan_result,
    upload_title: "上传服务器的文件",
    folder: "version-2 目录",
    folder_hint: "来自 ZooKeeper 3.4.14 或更高版本。请先停止客户端，并从 Leader 上获取。它会成为一个可恢复的精确备份。",
    log_folder: "dataLogDir 中的 version-2 目录",
    log_folder_hint: "仅当服务器单独存放事务日志时才需要。",
    without_logs: "没有日志，接受丢失快照之后的写入。",
    upload: "上传",
    delete_upload: "删除",
};

fn summary(earlier: &EarlierBackups) -> String {
    let recreated = if earlier.is_recreated { "现在有另一个集群使用此名称。" } else { "" };
    format!(
        "{}，{}。最新的创建于 {}。{recreated}",
        count(earlier.count, "个备份"),
        (ZNODES.bytes)(earlier.bytes),
        earlier.newest.format_utc()
    )
}

fn scan_result(scan: &StoreScan) -> String {
    let added = format!("已添加 {}和 {}。", count(scan.backups, "个备份"), count(scan.segments, "段日志"));
    if scan.skipped == 0 { added } else { format!("{added}跳过了 {}。", count(scan.skipped, "个文件")) }
}

pub fn upload_fault(fault: UploadFault) -> (String, String) {
    let (message, advice) = match fault {
        UploadFault::TooLarge { max_mib } => {
            return (format!("文件超过了 {max_mib} MiB。"), "请去掉较早的快照及其之前的日志，或调高 backup.max_mib。".into());
        }
        UploadFault::TooMany { max } => return (format!("每个集群最多保留 {max} 个上传的备份。"), "请先删除其中一个。".into()),
        UploadFault::NoSnapshot => {
            ("文件中没有快照。", "请选择服务器 dataDir 中的 version-2 目录。ZooKeeper 3.4 会在重启时写入第一个快照。")
        }
        UploadFault::NoLogs => (
            "文件中没有事务日志，快照之后的写入会丢失。",
            "请加入服务器 dataLogDir 中的 version-2 目录，或在表单中、用 --without-logs（REST：withoutLogs）表示接受。",
        ),
        UploadFault::SeveralServers => ("这些文件来自多台服务器。", "请只上传一台服务器的文件，最好是 Leader。"),
        UploadFault::Unreadable => ("上传中断，或内容不是 tar 归档。", "请重新上传。"),
    };
    (message.into(), advice.into())
}
