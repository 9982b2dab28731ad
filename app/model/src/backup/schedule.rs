//! How often an ensemble is backed up, and how many of its backups are kept.

use serde::{Deserialize, Serialize};

use crate::Timestamp;

/// The longest interval that can be set for one ensemble: 30 days.
pub const MAX_EVERY_HOURS: u16 = 720;
/// The most backups that can be kept for one ensemble, unless the configuration file keeps more. A week of hourly ones fits.
pub const MAX_KEEP: u16 = 200;

/// An interval and a retention. Neither is zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupSchedule {
    pub every_hours: u16,
    pub keep: u16,
}

/// The schedules that apply to an ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleSettings {
    /// From the configuration file.
    pub default: BackupSchedule,
    /// Set for this ensemble. A later ensemble of the same name doesn't inherit it.
    pub custom: Option<BackupSchedule>,
}

impl ScheduleSettings {
    pub fn effective(self) -> BackupSchedule {
        self.custom.unwrap_or(self.default)
    }
}

/// The result of changing a schedule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SchedulePlan {
    pub settings: ScheduleSettings,
    /// The backups that are removed early because of this change, newest first.
    pub deletes: Vec<Timestamp>,
}

/// A change of a schedule, as entered.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ScheduleForm {
    pub every_hours: String,
    pub keep: String,
    /// `yes` to return to the configuration file's schedule. The two numbers are then ignored.
    pub reset: String,
}

impl ScheduleForm {
    pub fn reset() -> Self {
        Self { reset: "yes".into(), ..Self::default() }
    }

    pub fn is_reset(&self) -> bool {
        self.reset == "yes"
    }
}
