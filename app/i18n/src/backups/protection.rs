//! Messages about whether an ensemble is protected, which backups it gets, and the choice of what to restore.

use menagerie_model::backups::mode::BackupMode;

pub struct ProtectionMessages {
    pub mode: fn(BackupMode) -> &'static str,
}
