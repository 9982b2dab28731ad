//! The form that schedules backups.

use crate::checkbox;
use menagerie_model::{Timestamp, backups::schedule::BackupSchedule};
use serde::{Deserialize, Serialize};

/// The schedules that apply to an ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleSettings {
    /// From the configuration file.
    pub default: BackupSchedule,
    /// Set for this ensemble. A later ensemble of the same name doesn't inherit it.
    pub custom: Option<BackupSchedule>,
    /// Set for an earlier ensemble of this name. Present until a schedule, or the default, is
    /// chosen for this one.
    pub earlier: Option<BackupSchedule>,
}

impl ScheduleSettings {
    /// Returns the schedule in force. An earlier ensemble may have been this team's or another's,
    /// so its schedule and the default both count.
    pub fn effective(self) -> BackupSchedule {
        self.custom.unwrap_or_else(|| {
            self.earlier.map_or(self.default, |earlier| earlier.covering(self.default))
        })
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
    /// Whether to return to the configuration file's schedule. The two numbers are then ignored.
    #[serde(with = "checkbox")]
    pub reset: bool,
}

impl ScheduleForm {
    pub fn new(schedule: BackupSchedule) -> Self {
        Self {
            every_hours: schedule.every_hours.to_string(),
            keep: schedule.keep.to_string(),
            reset: false,
        }
    }

    pub fn reset() -> Self {
        Self { reset: true, ..Self::default() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recreated_ensemble_meets_earlier_and_default_schedule() {
        let schedule = |(every_hours, keep)| BackupSchedule { every_hours, keep };
        for (earlier, expected) in [
            ((24, 90), (24, 90)),
            ((48, 1), (24, 14)),
            ((6, 4), (6, 56)),
            ((36, 11), (24, 17)),
            ((1, 24), (1, 336)),
        ] {
            let settings = ScheduleSettings {
                default: schedule((24, 14)),
                custom: None,
                earlier: Some(schedule(earlier)),
            };
            assert_eq!(settings.effective(), schedule(expected), "{earlier:?}");
        }
    }
}
