use menagerie_model::backups::mode::{BackupKinds, BackupMode, Coverage};

use super::super::SPACE;
use crate::backups::protection::ProtectionMessages;

pub const PROTECTION: ProtectionMessages = ProtectionMessages {
    mode: |mode| match mode {
        BackupMode::Scheduled => text!("Scheduled backups", "定期备份"),
        BackupMode::Continuous => text!("Backups and shipped logs", "备份并归档日志"),
    },
    coverage,
};

fn coverage(coverage: &Coverage) -> String {
    if !coverage.has_storage {
        return message!("Menagerie has no folder or bucket for these backups.", "Menagerie 没有用于存放这些备份的目录或存储桶。");
    }
    let mut sentences = Vec::new();
    if let Some(kinds) = describe_kinds(coverage.configured) {
        sentences.push(message!("The configuration file turns on {kinds}.", "配置文件开启了{kinds}。"));
    }
    if let Some((scope, mode)) = &coverage.policy {
        sentences.push(message!("The policy of {scope} turns on {}.", "{scope} 的策略开启了{}。", describe_mode(*mode)));
    }
    if let Some(mode) = coverage.own {
        sentences.push(message!("An administrator has turned on {}.", "管理员开启了{}。", describe_mode(mode)));
    }
    if sentences.is_empty() {
        return message!("Backups are off for this ensemble.", "此集群未开启备份。");
    }
    if coverage.requested().is_some() && !coverage.configured.exact {
        sentences.push(describe_choice(coverage));
    }
    sentences.join(SPACE)
}

const fn describe_kinds(kinds: BackupKinds) -> Option<&'static str> {
    Some(match (kinds.portable, kinds.exact, kinds.logs) {
        (false, false, _) => return None,
        (true, false, _) => text!("portable backups", "可移植备份"),
        (false, true, false) => text!("exact backups", "精确备份"),
        (false, true, true) => text!("exact backups and shipped logs", "精确备份和日志归档"),
        (true, true, false) => text!("portable and exact backups", "可移植备份和精确备份"),
        (true, true, true) => text!("portable backups, exact backups and shipped logs", "可移植备份、精确备份和日志归档"),
    })
}

const fn describe_mode(mode: BackupMode) -> &'static str {
    match mode {
        BackupMode::Scheduled => text!("scheduled backups", "定期备份"),
        BackupMode::Continuous => text!("backups and shipped logs", "备份和日志归档"),
    }
}

fn describe_choice(coverage: &Coverage) -> String {
    let obstacle = match coverage.may_read_files {
        Some(true) => {
            return message!(
                "Menagerie makes exact backups, because it may read the members' files.",
                "Menagerie 有权读取成员的文件，因此创建精确备份。"
            );
        }
        Some(false) => text!("it lacks the role menagerie-files in this namespace", "它在此命名空间中没有角色 menagerie-files"),
        None => text!("it doesn't know yet whether it may read the members' files", "它尚不清楚自己是否有权读取成员的文件"),
    };
    match (coverage.kinds().portable, coverage.wants_logs()) {
        (true, false) => message!("Menagerie makes portable backups, because {obstacle}.", "Menagerie 创建可移植备份，因为{obstacle}。"),
        (true, true) => message!(
            "Menagerie makes portable backups and ships no logs, because {obstacle}.",
            "Menagerie 创建可移植备份，且不归档日志，因为{obstacle}。"
        ),
        (false, _) => message!(
            "Menagerie makes no backups, because {obstacle}, and portable backups can't be encrypted.",
            "Menagerie 不会创建备份，因为{obstacle}，而可移植备份无法加密。"
        ),
    }
}
