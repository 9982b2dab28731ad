//! How often an ensemble is backed up, and how many of its backups are kept.

use serde::{Deserialize, Serialize};

use crate::Timestamp;

/// The longest interval that can be set for one ensemble: 30 days.
pub const MAX_EVERY_HOURS: u16 = 720;
/// The highest retention that can be set for one ensemble, unless it or the default keeps more. A week of hourly backups fits.
pub const MAX_KEEP: u16 = 200;

/// An interval and a retention. Neither is zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupSchedule {
    pub every_hours: u16,
    pub keep: u16,
}

impl BackupSchedule {
    /// Returns a schedule that backs up as often as either, and reaches as far back as either.
    ///
    /// It may exceed [`MAX_KEEP`], because a cap would delete backups that one of the two keeps.
    fn covering(self, other: Self) -> Self {
        let span_hours = |schedule: Self| u32::from(schedule.every_hours) * u32::from(schedule.keep);
        let every_hours = self.every_hours.min(other.every_hours);
        let needed = span_hours(self).max(span_hours(other)).div_ceil(every_hours.into());
        Self { every_hours, keep: u16::try_from(needed).unwrap_or(u16::MAX) }
    }
}

/// The schedules that apply to an ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleSettings {
    /// From the configuration file.
    pub default: BackupSchedule,
    /// Set for this ensemble. A later ensemble of the same name doesn't inherit it.
    pub custom: Option<BackupSchedule>,
    /// Set for an earlier ensemble of this name. Present until a schedule, or the default, is chosen for this one.
    pub earlier: Option<BackupSchedule>,
}

impl ScheduleSettings {
    /// Returns the schedule in force. An earlier ensemble may have been this team's or another's, so its schedule and the default both count.
    pub fn effective(self) -> BackupSchedule {
        self.custom.unwrap_or_else(|| self.earlier.map_or(self.default, |earlier| earlier.covering(self.default)))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recreated_ensemble_meets_earlier_and_default_schedule() {
        let schedule = |(every_hours, keep)| BackupSchedule { every_hours, keep };
        for (earlier, expected) in [((24, 90), (24, 90)), ((48, 1), (24, 14)), ((6, 4), (6, 56)), ((36, 11), (24, 17)), ((1, 24), (1, 336))]
        {
            let settings = ScheduleSettings { default: schedule((24, 14)), custom: None, earlier: Some(schedule(earlier)) };
            assert_eq!(settings.effective(), schedule(expected), "{earlier:?}");
        }
    }
}
