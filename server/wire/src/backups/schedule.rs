//! An ensemble's backup schedule.

use menagerie_model::Timestamp;
use menagerie_view::backups::schedule::{ScheduleForm, SchedulePlan};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::ConfigSource;

/// How often an ensemble is backed up, and how many backups are kept. A response can be sent back
/// unchanged.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"everyHours": 6, "keep": 28}))]
pub struct BackupSchedule {
    /// The interval, from 1 to 720.
    #[schema(example = 6)]
    pub every_hours: u32,
    /// The number of backups to keep, from 1 to 200.
    #[schema(example = 28)]
    pub keep: u32,
    /// Set in responses, and ignored in requests.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub status: Option<BackupScheduleStatus>,
}

/// The origin and the consequences of a backup schedule.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "source": "console",
        "defaultEveryHours": 24,
        "defaultKeep": 14,
        "deletes": []
    })
)]
pub struct BackupScheduleStatus {
    /// `file` for the default from the configuration file, or `console` if the schedule was set for
    /// this ensemble.
    #[schema(value_type = String)]
    pub source: ConfigSource,
    /// The interval in the configuration file.
    pub default_every_hours: u32,
    /// The retention in the configuration file.
    pub default_keep: u32,
    /// The interval of an earlier ensemble of this name. Until the schedule is set or reset, that
    /// one is combined with the default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = 6)]
    pub earlier_every_hours: Option<u32>,
    /// The retention of that earlier ensemble.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = 28)]
    pub earlier_keep: Option<u32>,
    /// The times of the stored backups that this change removes as new ones are made, newest first.
    pub deletes: Vec<String>,
}

impl From<SchedulePlan> for BackupSchedule {
    fn from(SchedulePlan { settings, deletes }: SchedulePlan) -> Self {
        let status = BackupScheduleStatus {
            source: if settings.custom.is_some() {
                ConfigSource::Console
            } else {
                ConfigSource::File
            },
            default_every_hours: settings.default.every_hours.into(),
            default_keep: settings.default.keep.into(),
            earlier_every_hours: settings.earlier.map(|earlier| earlier.every_hours.into()),
            earlier_keep: settings.earlier.map(|earlier| earlier.keep.into()),
            deletes: deletes.into_iter().map(Timestamp::rfc3339).collect(),
        };
        let schedule = settings.effective();
        Self {
            every_hours: schedule.every_hours.into(),
            keep: schedule.keep.into(),
            status: Some(status),
        }
    }
}

impl From<BackupSchedule> for ScheduleForm {
    fn from(schedule: BackupSchedule) -> Self {
        Self {
            every_hours: schedule.every_hours.to_string(),
            keep: schedule.keep.to_string(),
            reset: false,
        }
    }
}
