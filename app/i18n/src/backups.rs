//! Messages about backups, restores and snapshots.

pub mod exact;
pub mod protection;
pub mod rehearsal;
pub mod stored;

use menagerie_model::{
    Timestamp,
    backups::{BackupState, Restore},
};

use crate::Explained;

pub struct BackupMessages {
    pub title: &'static str,
    pub move_title: &'static str,
    /// Takes the interval in hours and the number of backups retained.
    pub schedule: fn(u16, u16) -> String,
    pub schedule_title: &'static str,
    pub custom_schedule: &'static str,
    pub default_schedule: &'static str,
    pub interim_schedule: &'static str,
    pub choose_schedule: &'static str,
    /// Takes the interval in hours and the number of backups retained.
    pub earlier_schedule: fn(u16, u16) -> String,
    pub use_earlier: &'static str,
    pub interval_hint: &'static str,
    pub keep_hint: &'static str,
    pub save_schedule: &'static str,
    pub use_default: &'static str,
    /// Takes the interval in hours and the number of backups retained.
    pub file_schedule: fn(u16, u16) -> String,
    pub confirm_deletion: fn(u32) -> String,
    pub back_up: &'static str,
    pub snapshot: &'static str,
    pub refresh: &'static str,
    pub stored: &'static str,
    pub state: fn(&BackupState) -> &'static str,
    pub incomplete: &'static str,
    pub precedes_drop: &'static str,
    pub restore: &'static str,
    pub restore_title: &'static str,
    pub restore_with_data: &'static str,
    pub newest: &'static str,
    pub restore_hint: &'static str,
    pub newest_is_empty: &'static str,
    pub source: &'static str,
    pub target: &'static str,
    pub no_target: &'static str,
    pub create: &'static str,
    pub restores: &'static str,
    /// Takes the backup's time and the user who requested the restore.
    pub restore_summary: fn(&str, &str) -> String,
    pub result: fn(&Restore) -> String,
    pub denied: fn(u64) -> String,
    pub substituted: fn(u64) -> String,
    pub no_counters: &'static str,
    pub bookkeeper_warning: Explained,
    pub substitute: &'static str,
    pub substitute_hint: &'static str,
    pub compare: &'static str,
    pub switch_hint: &'static str,
}

pub(crate) enum RestoreOutcome<'a> {
    Running,
    Identical,
    HasGaps,
    Different,
    Failed { reason: &'a str },
}

impl<'a> RestoreOutcome<'a> {
    pub(crate) fn choose(restore: &'a Restore) -> Self {
        match &restore.state {
            BackupState::Running => Self::Running,
            BackupState::Done if restore.is_identical() => Self::Identical,
            BackupState::Done if restore.different == 0 => Self::HasGaps,
            BackupState::Done => Self::Different,
            BackupState::Failed { reason } => Self::Failed { reason },
        }
    }
}

pub(crate) fn format_period(first: Timestamp, last: Timestamp) -> String {
    if first == last {
        first.format_utc()
    } else {
        format!("{} – {}", first.format_utc(), last.format_utc())
    }
}
