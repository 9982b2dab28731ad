//! How often an ensemble is backed up, and how many of its backups are kept.

use serde::{Deserialize, Serialize};

use crate::{
    Timestamp,
    timestamp::{HOUR, MINUTE},
};

/// The longest interval that can be set for one ensemble: 30 days.
pub const MAX_EVERY_HOURS: u16 = 720;
/// The highest retention that can be set for one ensemble, unless it or the default keeps more. A
/// week of hourly backups fits.
pub const MAX_KEEP: u16 = 200;
/// How long after its failure a scheduled backup is tried again.
pub const RETRY_DELAY_MS: i64 = 2 * MINUTE;
/// The same for one that exceeded `backup.max_mib` or `backup.max_minutes`. It will likely do so
/// again, and loads the ensemble meanwhile.
pub const RETRY_DELAY_AFTER_LIMIT_MS: i64 = HOUR;
/// How long a due backup may be queued and running before it counts as overdue.
const GRACE_MS: i64 = 2 * HOUR;

/// An interval and a retention. Neither is zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupSchedule {
    pub every_hours: u16,
    pub keep: u16,
}

impl BackupSchedule {
    /// Returns the earliest time of a backup whose successor isn't overdue at `now`.
    pub fn recent_since(self, now: Timestamp) -> Timestamp {
        now.plus_ms(-i64::from(self.every_hours) * HOUR - GRACE_MS)
    }

    /// Returns a schedule that backs up as often as either, and reaches as far back as either.
    ///
    /// It may exceed [`MAX_KEEP`], because a cap would delete backups that one of the two keeps.
    pub fn covering(self, other: Self) -> Self {
        let span_hours =
            |schedule: Self| u32::from(schedule.every_hours) * u32::from(schedule.keep);
        let every_hours = self.every_hours.min(other.every_hours);
        let needed = span_hours(self).max(span_hours(other)).div_ceil(every_hours.into());
        Self { every_hours, keep: u16::try_from(needed).unwrap_or(u16::MAX) }
    }
}
