use menagerie_model::backups::{BackupBlocker, BackupState, Restore};

use super::{
    super::backups::{BackupMessages, RestoreOutcome, format_period},
    count,
};

pub const BACKUPS: BackupMessages = BackupMessages {
    title: "备份",
    schedule: |hours, retained| format!("每 {hours} 小时备份一次，保留 {}。", count(retained, "个备份")),
    schedule_title: "备份计划",
    custom_schedule: "为此集群单独设置",
    default_schedule: "来自配置文件",
    interim_schedule: "选定计划前临时使用",
    choose_schedule: "请选择备份计划。",
    earlier_schedule: |hours, retained| {
        format!(
            "此前的同名集群每 {hours} 小时备份一次，保留 {retained} 个。管理员做出选择之前，Menagerie 会合并该计划与默认计划。Kubernetes 集群的管理员可以恢复此前的备份。"
        )
    },
    use_earlier: "使用此前的计划",
    interval_hint: "能整除 24 的间隔从 00:00 UTC 起算。",
    keep_hint: "更早的备份会在下次备份成功后删除。",
    save_schedule: "保存计划",
    use_default: "使用默认值",
    file_schedule: |hours, retained| format!("配置文件中的默认值（只读）：每 {hours} 小时一次，保留 {retained} 个。"),
    confirm_deletion: |backups| format!("随着新备份生成，删除 {backups} 个已有备份"),
    back_up: "立即备份",
    snapshot: "下载快照",
    refresh: "刷新",
    none: "没有备份",
    none_yet: "集群就绪后不久将开始第一次备份。",
    disabled: "如需启用，请在 Menagerie 的配置中设置 backup.folder 或 backup.s3。",
    stored: "可移植备份",
    state: |state| match state {
        BackupState::Running => "进行中",
        BackupState::Done => "已完成",
        BackupState::Failed { .. } => "失败",
    },
    incomplete: "不完整",
    precedes_drop: "下一个备份的内容少了很多或不完整，因此延长保留。",
    restore: "恢复并比较",
    restore_title: "恢复",
    newest_is_empty: "最新的备份几乎为空。",
    restore_with_data: "恢复最近一个有数据的备份",
    newest: "最新备份",
    total_size: "总大小",
    restore_hint: "备份只会恢复到空集群，因此可以随时演练。",
    source: "备份",
    target: "恢复到",
    no_target: "没有由你管理的空集群。",
    create: "创建集群",
    restores: "最近的恢复",
    restore_summary: |at, actor| format!("{at} 的备份，由 {actor} 恢复"),
    result,
    denied: |n| format!("备份缺少被 ACL 阻止读取的 {}。", count(n, "个分支")),
    substituted: |n| format!("{} 使用了替代 ACL。", count(n, "个 znode")),
    no_counters: "此备份没有顺序计数器，顺序节点的编号可能被重复使用。",
    bookkeeper_warning: ["此备份包含 BookKeeper 的元数据。", "切换到它的 bookie 会删除所有比备份新的 ledger。"],
    substitute: "替代 ACL",
    substitute_hint: "仅在摘要被隐藏时需要：这些条目将取代它们。每行一条，例如 sasl:kafka:cdrwa。",
    compare: "与原集群比较",
    switch_hint: "备份之后的写入不会恢复。如需切换，请使用此地址重启客户端：",
};

fn result(restore: &Restore) -> String {
    let znodes = |n: u64| count(n, "个 znode");
    match RestoreOutcome::choose(restore) {
        RestoreOutcome::Running { compared } => format!("已写入 {}，已比较 {}。", znodes(restore.written), znodes(compared)),
        RestoreOutcome::Identical => format!("与备份一致：{}。", znodes(restore.same)),
        RestoreOutcome::HasGaps => format!("已恢复 {}，但与原集群不完全相同。", znodes(restore.same)),
        RestoreOutcome::Different => format!("{} 与备份不同，{} 一致。", znodes(restore.different), znodes(restore.same)),
        RestoreOutcome::Failed { reason } => format!("写入 {} 后中断：{reason}。再次恢复即可继续。", znodes(restore.written)),
    }
}

pub fn blocker(blocker: BackupBlocker) -> (String, String) {
    let (message, advice) = match blocker {
        BackupBlocker::DeletesBackups { count: backups, oldest, newest } => {
            let period = format_period(oldest, newest);
            let advice = format!("未做任何修改。请在表单中确认，或使用 --delete-backups {backups}（REST：deleteBackups）。");
            return (format!("此计划会删除 {backups} 个已有备份：{period}。"), advice);
        }
        BackupBlocker::NotShippedYet { wait_s } => {
            return ("该时间的日志尚未归档。".into(), format!("下一段日志将在 {wait_s} 秒后归档，请届时重试。"));
        }
        BackupBlocker::DeletionUnconfirmed { count: backups } => {
            let advice = format!("未删除任何内容。请在表单中确认该数量，或使用 --count {backups}（REST：count）。");
            return (format!("此操作会永久删除 {backups} 个备份。"), advice);
        }
        BackupBlocker::BadUpload { fault } => return super::stored_backups::upload_fault(fault),
        BackupBlocker::SeveralEnsembles => ("有多个同名集群符合条件。", "请用 --backup（REST：backup）指定目标集群的任意一个备份。"),
        BackupBlocker::InUse => ("有操作或申请需要这些备份。", "请在其结束后重试。"),
        BackupBlocker::ClusterUnlisted => {
            ("Menagerie 无法判断此 Kubernetes 集群中哪些集群已被删除。", "请在能连接该 Kubernetes 集群后重试。")
        }
        BackupBlocker::Off => ("此集群未配置备份。", "请在 Menagerie 的配置中设置 backup.folder 或 backup.s3，并检查 backup.ensembles。"),
        BackupBlocker::Running => ("另一个备份或恢复正在进行。", "请等待其完成。"),
        BackupBlocker::NoBackup => ("没有这个备份。", "请从列表中选择。已删除集群的备份请联系 Kubernetes 集群的管理员。"),
        BackupBlocker::Unreadable => ("无法读取备份文件。", "请运行 menagerie check 检查目录或存储桶。"),
        BackupBlocker::NoTarget => ("无法读取要恢复到的集群。", "请以 cluster/namespace/name 的形式指定，并等待其恢复健康。"),
        BackupBlocker::NeedsCredential => ("要恢复到的集群要求登录。", "请在“访问权限、ZooKeeper 凭据”中为它添加或确认凭据。"),
        BackupBlocker::NotEmpty => ("要恢复到的集群不是空的。", "请新建一个集群，或下载备份后导入。"),
        BackupBlocker::NewestIsEmpty => ("最新的备份几乎为空，而更早的备份不是。", "请用 --at（REST：at）指定要恢复的备份。"),
        BackupBlocker::NeedsAcl => ("此备份的 ACL 中有摘要被隐藏。", "请提供替代 ACL 来取代它们。"),
        BackupBlocker::NoSnapshots => ("没有成员提供快照。", "快照需要 ZooKeeper 3.9.4 或更高版本，且 AdminServer 可访问。"),
        BackupBlocker::SnapshotsOff => ("此集群已关闭快照。", "请改用备份，或先收紧 / 的 ACL，再设置 admin.snapshot.enabled=true。"),
        BackupBlocker::SnapshotDenied => ("/ 的 ACL 不允许获取快照。", "请添加对 / 拥有全部权限的 digest 凭据。"),
        BackupBlocker::SnapshotTooSoon => ("该成员刚刚写过快照。", "请几分钟后重试。"),
        BackupBlocker::ExactOff => ("此集群未配置精确备份。", "请在 Menagerie 的配置中设置 backup.exact.ensembles。"),
        BackupBlocker::NotCovered => ("没有该时间或 zxid 的精确备份，归档的日志也未覆盖它。", "请从备份页面选择一个时间。"),
        BackupBlocker::UnknownKey => ("此备份的加密密钥不在 Menagerie 的配置中。", "请把该密钥作为新的一行加入 backup.exact.key_file。"),
        BackupBlocker::RehearsalRunning => ("上一次演练尚未结束。", "备份页面会显示它在等待什么。"),
        BackupBlocker::RehearsalRestricted => {
            ("该命名空间的策略限制了集群的创建、重启、恢复或删除。", "演练无法等待审批。请选择不限制这些操作和自定义规格的命名空间。")
        }
        BackupBlocker::ReadTooSlow => ("读取备份及其日志耗时过长。", "请选择更小的子树或更接近某个备份的时间，或恢复到新集群后再查看。"),
        BackupBlocker::TooManyChanges => ("备份之后发生变化的 znode 太多。", "请选择更小的子树，或更接近某个备份的时间。"),
    };
    (message.into(), advice.into())
}
