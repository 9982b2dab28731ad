//! The steps and facts of the restore of a portable backup.

use menagerie_model::actions::data::restores::{BackupFact, BackupStep};

pub const fn step(step: BackupStep) -> &'static str {
    match step {
        BackupStep::Check => text!("Check the backup", "检查备份"),
        BackupStep::Create => text!("Create the znodes", "创建 znode"),
        BackupStep::Compare => text!("Advance the counters, and compare", "推进计数器并比对"),
        BackupStep::Finish => text!("Set the quotas and ACLs", "设置配额和 ACL"),
    }
}

pub const fn step_note(step: BackupStep) -> &'static str {
    match step {
        BackupStep::Check => text!(
            "Nothing is written unless the file is whole and the ensemble accepts its znodes.",
            "只有文件完整且集群能接受其中的 znode 时才会写入。"
        ),
        BackupStep::Create | BackupStep::Finish => text!(
            "After a failure or an abort, what was written stays. Restore it again to continue.",
            "失败或中止后，已写入的内容会保留。再次恢复即可继续。"
        ),
        BackupStep::Compare => text!(
            "The backups page of the source tells whether the result is identical.",
            "源集群的备份页面会显示结果是否一致。"
        ),
    }
}

pub fn guard(fact: &BackupFact) -> String {
    match fact {
        BackupFact::Source { source, backup_at } => {
            let time = backup_at.format_utc();
            message!(
                "The backup is of {source}, from {time}.",
                "备份来自 {source}，时间为 {time}。"
            )
        }
        BackupFact::Size { znodes } => {
            message!("Znodes in the backup: {znodes}.", "备份中的 znode：{znodes}。")
        }
        BackupFact::Target { is_continued: false } => {
            message!("The ensemble is empty.", "集群为空。")
        }
        BackupFact::Target { is_continued: true } => message!(
            "It continues an unfinished restore of this backup.",
            "将继续此备份未完成的恢复。"
        ),
        BackupFact::SubstituteAcl { entries } => {
            let entries = entries.join(", ");
            message!("Hidden digests are replaced by {entries}.", "隐藏的摘要将替换为 {entries}。")
        }
    }
}
