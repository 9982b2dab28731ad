//! Messages about whether an ensemble is protected, which backups it gets, and the choice of what
//! to restore.

use menagerie_model::{
    Timestamp,
    backups::mode::{BackupMode, Coverage},
};
use menagerie_view::backups::protection::Protection;

use crate::Explained;

pub struct ProtectionMessages {
    pub mode: fn(BackupMode) -> &'static str,
    /// Says which backups an ensemble gets, who has turned them on, and why Menagerie has chosen
    /// their kind.
    pub coverage: fn(&Coverage) -> String,
    pub questions: Questions,
    /// A short answer, and a sentence about it.
    pub protection: fn(Protection) -> Explained,
    pub any_second: &'static str,
    pub only_backups: &'static str,
    pub no_times: &'static str,
    /// Takes the number of backups, and the times of the oldest and the newest.
    pub backups: fn(u64, Timestamp, Timestamp) -> String,
    pub earlier_periods: fn(u64) -> String,
    pub never_proven: Explained,
    pub proven: &'static str,
    pub how_to_prove: &'static str,
    pub needs_admin: &'static str,
    pub set_up_storage: &'static str,
    pub grant_files: &'static str,
    pub mode_title: &'static str,
    pub mode_hint: fn(Option<BackupMode>) -> &'static str,
    pub inherited: &'static str,
    pub turn_on: &'static str,
    pub save_mode: &'static str,
    pub by_policy: &'static str,
    pub open_restore: &'static str,
    pub restore_path: &'static str,
    pub time: &'static str,
    pub time_hint: &'static str,
    pub what: &'static str,
    pub everything: &'static str,
    pub one_path: &'static str,
    pub target_hint: &'static str,
    pub preview: &'static str,
    pub other_source: &'static str,
}

pub struct Questions {
    pub is_protected: &'static str,
    pub restorable_times: &'static str,
    pub last_proof: &'static str,
}
