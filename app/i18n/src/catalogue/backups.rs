pub(super) mod exact;
pub(super) mod protection;
pub(super) mod rehearsal;
pub(super) mod stored;
use menagerie_model::backups::{BackupBlocker, BackupState, Restore};

use super::{count, znodes::ZNODES};
use crate::{
    Explained,
    backups::{BackupMessages, RestoreOutcome, format_period},
};

pub const BACKUPS: BackupMessages = BackupMessages {
    title: text!("Backups", "备份"),
    move_title: text!("Move to another ensemble", "迁移到另一个集群"),
    schedule: |hours, retained| {
        message!(
            "Backed up every {hours} h, keeping {}.",
            "每 {hours} 小时备份一次，保留 {}。",
            count::backups(retained)
        )
    },
    schedule_title: text!("Schedule", "备份计划"),
    custom_schedule: text!("Set for this ensemble", "为此集群单独设置"),
    default_schedule: text!("From the configuration file", "来自配置文件"),
    interim_schedule: text!("Until a schedule is chosen", "选定计划前临时使用"),
    choose_schedule: text!("Choose a backup schedule.", "请选择备份计划。"),
    earlier_schedule: |hours, retained| {
        message!(
            "An earlier ensemble of this name was backed up every {hours} h, keeping {retained}. \
             Until an administrator chooses, Menagerie combines that schedule with the default. \
             Administrators of the cluster can restore the earlier backups.",
            "此前的同名集群每 {hours} 小时备份一次，保留 {retained} 个。管理员做出选择之前，\
             Menagerie 会合并该计划与默认计划。Kubernetes 集群的管理员可以恢复此前的备份。"
        )
    },
    use_earlier: text!("Use the earlier schedule", "使用此前的计划"),
    interval_hint: text!(
        "An interval that divides 24 counts from 00:00 UTC.",
        "能整除 24 的间隔从 00:00 UTC 起算。"
    ),
    keep_hint: text!(
        "Older ones are removed after the next successful backup.",
        "更早的备份会在下次备份成功后删除。"
    ),
    save_schedule: text!("Save schedule", "保存计划"),
    use_default: text!("Use the default", "使用默认值"),
    file_schedule: |hours, retained| {
        message!(
            "Default from the configuration file (read-only): every {hours} h, keeping {retained}.",
            "配置文件中的默认值（只读）：每 {hours} 小时一次，保留 {retained} 个。"
        )
    },
    confirm_deletion: |backups| {
        message!(
            "Remove {} as new ones are made",
            "随着新备份生成，删除 {}",
            count!(backups, ["stored backup", "stored backups"], ["个已有备份"])
        )
    },
    back_up: text!("Back up now", "立即备份"),
    snapshot: text!("Download a snapshot", "下载快照"),
    refresh: text!("Refresh", "刷新"),
    stored: text!("Portable backups", "可移植备份"),
    state: |state| match state {
        BackupState::Running => text!("Running", "进行中"),
        BackupState::Done => text!("Done", "已完成"),
        BackupState::Failed { .. } => text!("Failed", "失败"),
    },
    incomplete: text!("Incomplete", "不完整"),
    precedes_drop: text!(
        "Kept longer, because the next backup holds much less or is incomplete.",
        "下一个备份的内容少了很多或不完整，因此延长保留。"
    ),
    restore: text!("Restore and compare", "恢复并比较"),
    restore_title: text!("Restore", "恢复"),
    newest_is_empty: text!("The newest backup is nearly empty.", "最新的备份几乎为空。"),
    restore_with_data: text!("Restore the last one with data", "恢复最近一个有数据的备份"),
    newest: text!("Newest backup", "最新备份"),
    restore_hint: text!(
        "A backup is restored only into an empty ensemble, so you can rehearse this at any time.",
        "备份只会恢复到空集群，因此可以随时演练。"
    ),
    source: text!("Backup", "备份"),
    target: text!("Into", "恢复到"),
    no_target: text!("There is no empty ensemble that you administer.", "没有由你管理的空集群。"),
    create: text!("Create an ensemble", "创建集群"),
    restores: text!("Recent restores", "最近的恢复"),
    restore_summary: |at, actor| {
        message!("Backup of {at}, restored by {actor}", "{at} 的备份，由 {actor} 恢复")
    },
    result,
    denied: |n| {
        message!(
            "The backup lacks {} that ACLs kept back.",
            "备份缺少被 ACL 阻止读取的 {}。",
            count::branches(n)
        )
    },
    substituted: |n| {
        message!("{} got the substitute ACL.", "{} 使用了替代 ACL。", count::znodes(n))
    },
    no_counters: text!(
        "This backup has no sequence counters, so numbers of sequential znodes may be used twice.",
        "此备份没有顺序计数器，顺序节点的编号可能被重复使用。"
    ),
    bookkeeper_warning: Explained {
        title: text!(
            "This backup holds BookKeeper's metadata.",
            "此备份包含 BookKeeper 的元数据。"
        ),
        detail: text!(
            "Bookies that switch to it delete all ledgers that are newer than the backup.",
            "切换到它的 bookie 会删除所有比备份新的 ledger。"
        ),
    },
    substitute: text!("Substitute ACL", "替代 ACL"),
    substitute_hint: text!(
        "Only where digests are hidden: these entries replace them. One per line, e.g. \
         sasl:kafka:cdrwa.",
        "仅在摘要被隐藏时需要：这些条目将取代它们。每行一条，例如 sasl:kafka:cdrwa。"
    ),
    compare: text!("Compare with the original", "与原集群比较"),
    switch_hint: text!(
        "Writes after the backup are lost. To switch, restart the clients with this address:",
        "备份之后的写入不会恢复。如需切换，请使用此地址重启客户端："
    ),
};

fn result(restore: &Restore) -> String {
    let znodes = |n: u64| count::znodes(n);
    match RestoreOutcome::choose(restore) {
        RestoreOutcome::Running => message!("The restore hasn't ended yet.", "恢复尚未结束。"),
        RestoreOutcome::Identical => {
            message!("Identical to the backup: {}.", "与备份一致：{}。", znodes(restore.same))
        }
        RestoreOutcome::HasGaps => {
            message!(
                "Restored {}, but not everything is as in the original.",
                "已恢复 {}，但与原集群不完全相同。",
                znodes(restore.same)
            )
        }
        RestoreOutcome::Different => {
            message!(
                "Different from the backup: {}. Identical: {}.",
                "{} 与备份不同，{} 一致。",
                znodes(restore.different),
                znodes(restore.same)
            )
        }
        RestoreOutcome::Failed { reason } => message!(
            "Stopped after {}: {reason}. Restore it again to continue.",
            "写入 {} 后中断：{reason}。再次恢复即可继续。",
            znodes(restore.written)
        ),
    }
}

pub fn blocker(blocker: BackupBlocker) -> (String, String) {
    let (message, advice) = match blocker {
        BackupBlocker::DeletesBackups { count: backups, oldest, newest } => {
            let period = format_period(oldest, newest);
            let advice = message!(
                "Nothing was changed. Confirm it in the form, or with --delete-backups {backups} \
                 (REST: deleteBackups).",
                "未做任何修改。请在表单中确认，或使用 --delete-backups {backups}（REST：\
                 deleteBackups）。"
            );
            return (
                message!(
                    "This schedule removes {}: {period}.",
                    "此计划会删除 {}：{period}。",
                    count!(backups, ["stored backup", "stored backups"], ["个已有备份"])
                ),
                advice,
            );
        }
        BackupBlocker::NotShippedYet { wait_s } => {
            return (
                message!("The logs of that time aren't shipped yet.", "该时间的日志尚未归档。"),
                message!(
                    "The next segment is due in {wait_s} s. Try again then.",
                    "下一段日志将在 {wait_s} 秒后归档，请届时重试。"
                ),
            );
        }
        BackupBlocker::DeletionUnconfirmed { count: backups } => {
            let advice = message!(
                "Nothing was deleted. Confirm that number in the form, or with --count {backups} \
                 (REST: count).",
                "未删除任何内容。请在表单中确认该数量，或使用 --count {backups}（REST：count）。"
            );
            return (
                message!(
                    "This deletes {} for good.",
                    "此操作会永久删除 {}。",
                    count::backups(backups)
                ),
                advice,
            );
        }
        BackupBlocker::SubtreeTooLarge { max_bytes } => {
            let advice =
                message!("That limit no longer applies. Try again.", "该限制已不再适用。请重试。");
            let limit = (ZNODES.bytes)(max_bytes.into());
            return (
                message!("The subtree had more than {limit}.", "该子树超过了 {limit}。"),
                advice,
            );
        }
        BackupBlocker::NotATime => (
            text!("That is neither a time nor a zxid.", "这既不是时间，也不是 zxid。"),
            text!(
                "Enter a time such as 2027-01-04 09:30, or leave it empty for the latest.",
                "请输入时间，例如 2027-01-04 09:30；留空表示最新。"
            ),
        ),
        BackupBlocker::ModeNotAllowed => (
            text!(
                "Only the configuration file turns on this ensemble's backups.",
                "此集群的备份只能由配置文件开启。"
            ),
            text!(
                "Add its scope to backup.allow_modes there.",
                "请在其中将它的范围加入 backup.allow_modes。"
            ),
        ),
        BackupBlocker::NothingBefore => (
            text!("There is no backup from that time or before.", "该时间及之前没有备份。"),
            text!(
                "Choose a later time, or Restore in the row of a backup.",
                "请选择更晚的时间，或点击某个备份所在行的“恢复”。"
            ),
        ),
        BackupBlocker::NotInBackup => (
            text!(
                "The backup of that time doesn't have this znode.",
                "该时间的备份中没有此 znode。"
            ),
            text!(
                "Check the path, or choose an earlier time. Ephemeral znodes can't be brought \
                 back.",
                "请检查路径，或选择更早的时间。临时 znode 无法找回。"
            ),
        ),
        BackupBlocker::BadUpload { fault } => return stored::upload_fault(fault),
        BackupBlocker::SeveralEnsembles => (
            text!(
                "That fits several ensembles that have had this name.",
                "有多个同名集群符合条件。"
            ),
            text!(
                "Name a backup of the one that you mean with --backup (REST: backup).",
                "请用 --backup（REST：backup）指定目标集群的任意一个备份。"
            ),
        ),
        BackupBlocker::InUse => (
            text!("An operation or a request needs these backups.", "有操作或申请需要这些备份。"),
            text!("Try again when it has ended.", "请在其结束后重试。"),
        ),
        BackupBlocker::ClusterUnlisted => (
            text!(
                "Menagerie can't tell which ensembles of this cluster are deleted.",
                "Menagerie 无法判断此 Kubernetes 集群中哪些集群已被删除。"
            ),
            text!(
                "Try again when the cluster can be reached.",
                "请在能连接该 Kubernetes 集群后重试。"
            ),
        ),
        BackupBlocker::Off => (
            text!(
                "Backups of this kind are not set up for this ensemble.",
                "此集群未配置这种备份。"
            ),
            text!(
                "Its Backups tab says which it gets, and turns them on.",
                "其“备份”页会说明它有哪些备份，也可在那里开启。"
            ),
        ),
        BackupBlocker::NoStorage => (
            text!("Menagerie has no storage for backups.", "Menagerie 没有用于备份的存储。"),
            text!(
                "Set backup.folder or backup.s3 in its configuration.",
                "请在其配置中设置 backup.folder 或 backup.s3。"
            ),
        ),
        BackupBlocker::Running => (
            text!("Another backup or restore is running.", "另一个备份或恢复正在进行。"),
            text!("Wait until it has finished.", "请等待其完成。"),
        ),
        BackupBlocker::NoHistory => (
            text!("This ensemble has no exact backup.", "此集群没有精确备份。"),
            text!(
                "A history is read from exact backups and shipped logs, which need pods. Set them \
                 up under Backups, or read a server's files with menagerie znodes deletions.",
                "历史记录读取自精确备份和已传送的日志，它们需要 Pod。请在“备份”页进行设置，或用 \
                 menagerie znodes deletions 读取服务器的文件。"
            ),
        ),
        BackupBlocker::NoBackup => (
            text!("There is no such backup.", "没有这个备份。"),
            text!(
                "Choose one from the list. For those of a deleted ensemble, ask an administrator \
                 of the cluster.",
                "请从列表中选择。已删除集群的备份请联系 Kubernetes 集群的管理员。"
            ),
        ),
        BackupBlocker::Unreadable => (
            text!("The backup's file can't be read.", "无法读取备份文件。"),
            text!(
                "Run menagerie check to test the folder or bucket.",
                "请运行 menagerie check 检查目录或存储桶。"
            ),
        ),
        BackupBlocker::NoTarget => (
            text!("The ensemble to restore into can't be read.", "无法读取要恢复到的集群。"),
            text!(
                "Name it as cluster/namespace/name, and wait until it is healthy.",
                "请以 cluster/namespace/name 的形式指定，并等待其恢复健康。"
            ),
        ),
        BackupBlocker::NeedsCredential => (
            text!("The ensemble to restore into requires sign-in.", "要恢复到的集群要求登录。"),
            text!(
                "Add or confirm a credential for it under Access, ZooKeeper credentials.",
                "请在“访问权限、ZooKeeper 凭据”中为它添加或确认凭据。"
            ),
        ),
        BackupBlocker::NotEmpty => (
            text!("The ensemble to restore into is not empty.", "要恢复到的集群不是空的。"),
            text!(
                "Create a new ensemble, or download the backup and import it.",
                "请新建一个集群，或下载备份后导入。"
            ),
        ),
        BackupBlocker::NewestIsEmpty => (
            text!(
                "The newest backup is nearly empty, unlike an earlier one.",
                "最新的备份几乎为空，而更早的备份不是。"
            ),
            text!(
                "Name the backup to restore with --at (REST: at).",
                "请用 --at（REST：at）指定要恢复的备份。"
            ),
        ),
        BackupBlocker::NeedsAcl => (
            text!("Digests are hidden in ACLs of this backup.", "此备份的 ACL 中有摘要被隐藏。"),
            text!("Give a substitute ACL to replace them.", "请提供替代 ACL 来取代它们。"),
        ),
        BackupBlocker::NoSnapshots => (
            text!("No member provided a snapshot.", "没有成员提供快照。"),
            text!(
                "Snapshots need ZooKeeper 3.9.4 or newer with a reachable AdminServer.",
                "快照需要 ZooKeeper 3.9.4 或更高版本，且 AdminServer 可访问。"
            ),
        ),
        BackupBlocker::SnapshotsOff => (
            text!("Snapshots are turned off on this ensemble.", "此集群已关闭快照。"),
            text!(
                "Use a backup, or restrict the ACL of / and set admin.snapshot.enabled=true.",
                "请改用备份，或先收紧 / 的 ACL，再设置 admin.snapshot.enabled=true。"
            ),
        ),
        BackupBlocker::SnapshotDenied => (
            text!("The ACL of / doesn't allow a snapshot.", "/ 的 ACL 不允许获取快照。"),
            text!(
                "Add a digest credential with all permissions on / under Access, ZooKeeper \
                 credentials.",
                "请添加对 / 拥有全部权限的 digest 凭据。"
            ),
        ),
        BackupBlocker::SnapshotTooSoon => (
            text!("The member has just written a snapshot.", "该成员刚刚写过快照。"),
            text!("Try again in a few minutes.", "请几分钟后重试。"),
        ),
        BackupBlocker::ExactOff => (
            text!("Exact backups are not set up for this ensemble.", "此集群未配置精确备份。"),
            text!(
                "Turn them on in its Backups tab, or with menagerie backups mode.",
                "请在其“备份”页开启，或使用 menagerie backups mode。"
            ),
        ),
        BackupBlocker::NotCovered => (
            text!(
                "No exact backup has that time or zxid, and the shipped logs do not cover it.",
                "没有该时间或 zxid 的精确备份，归档的日志也未覆盖它。"
            ),
            text!("Choose a time from the backups page.", "请从备份页面选择一个时间。"),
        ),
        BackupBlocker::UnknownKey => (
            text!(
                "The backup is encrypted with a key that Menagerie doesn't have.",
                "此备份的加密密钥不在 Menagerie 的配置中。"
            ),
            text!(
                "Add that key as another line of backup.exact.key_file.",
                "请把该密钥作为新的一行加入 backup.exact.key_file。"
            ),
        ),
        BackupBlocker::RehearsalRunning => (
            text!("The last rehearsal hasn't ended.", "上一次演练尚未结束。"),
            text!("The backups page shows what it waits for.", "备份页面会显示它在等待什么。"),
        ),
        BackupBlocker::RehearsalWaits => (
            text!("The rehearsal can't go on yet.", "演练暂时无法继续。"),
            text!("The backups page shows what it waits for.", "备份页面会显示它在等待什么。"),
        ),
        BackupBlocker::NotProven => (
            text!("The restore wasn't proven.", "恢复未通过验证。"),
            text!("The backups page says why.", "原因见备份页面。"),
        ),
        BackupBlocker::RehearsalRestricted => (
            text!(
                "A policy of that namespace restricts creating, restarting, restoring or deleting \
                 an ensemble.",
                "该命名空间的策略限制了集群的创建、重启、恢复或删除。"
            ),
            text!(
                "A rehearsal can't wait for approvals. Choose a namespace where those actions and \
                 custom sizes are free.",
                "演练无法等待审批。请选择不限制这些操作和自定义规格的命名空间。"
            ),
        ),
        BackupBlocker::ReadTooSlow => (
            text!("Reading the backup and its logs took too long.", "读取备份及其日志耗时过长。"),
            text!(
                "Choose a smaller subtree or a time closer to a backup, or restore into a new \
                 ensemble and look there.",
                "请选择更小的子树或更接近某个备份的时间，或恢复到新集群后再查看。"
            ),
        ),
        BackupBlocker::TooManyChanges => (
            text!(
                "Too many of these znodes have changed since the backup.",
                "备份之后发生变化的 znode 太多。"
            ),
            text!(
                "Choose a smaller subtree, or a time closer to a backup.",
                "请选择更小的子树，或更接近某个备份的时间。"
            ),
        ),
    };
    (message.into(), advice.into())
}
