//! Messages about whether an ensemble is protected, which backups it gets, and the choice of what to restore.

use menagerie_model::backups::mode::{BackupMode, Coverage};

pub struct ProtectionMessages {
    pub mode: fn(BackupMode) -> &'static str,
    /// Says which backups an ensemble gets, who has turned them on, and why Menagerie has chosen their kind.
    pub coverage: fn(&Coverage) -> String,
}
