use menagerie_model::backups::mode::BackupMode;

use crate::backups::protection::ProtectionMessages;

pub const PROTECTION: ProtectionMessages = ProtectionMessages {
    mode: |mode| match mode {
        BackupMode::Scheduled => text!("Scheduled backups", "定期备份"),
        BackupMode::Continuous => text!("Backups and shipped logs", "备份并归档日志"),
    },
};
