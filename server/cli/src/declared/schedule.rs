//! Declared backup schedules.

use menagerie_model::backups::schedule::{MAX_EVERY_HOURS, MAX_KEEP};
use menagerie_wire::{BackupSchedule, ConfigSource, declared::Schedule};

use super::{
    backups,
    entry::{Context, Difference, EntryError, Outcome, Result},
    none_if,
};
use crate::{Failure, run::ensemble_path};

pub async fn plan(cx: &Context<'_>, schedule: &Schedule) -> Result<Vec<Difference>> {
    let path = path(schedule)?;
    let current = match none_if("no_ensemble", cx.client.get::<BackupSchedule>(&path, &[]).await) {
        Ok(Some(current)) => current,
        Ok(None) => {
            cx.require_declared(&schedule.ensemble)?;
            match cx
                .client
                .put::<BackupSchedule>(
                    &path,
                    &[("dryRun", "true"), ("allowMissing", "true")],
                    &to_body(schedule),
                )
                .await
            {
                Ok(_) => {}
                Err(failure) if is_turned_on_later(cx, schedule, &failure) => {
                    check_ranges(schedule)?
                }
                Err(failure) => return Err(failure.into()),
            }
            return Ok(new_fields(schedule));
        }
        Err(failure) if is_turned_on_later(cx, schedule, &failure) => {
            return check_ranges(schedule).map(|()| new_fields(schedule));
        }
        Err(failure) => return Err(failure.into()),
    };
    let mut differences = Vec::new();
    if current.every_hours != schedule.every_hours {
        differences.push(Difference::field(
            "everyHours",
            current.every_hours,
            schedule.every_hours,
        ));
    }
    if current.keep != schedule.keep {
        differences.push(Difference::field("keep", current.keep, schedule.keep));
    }
    // Equal values are stored too, or a lower default would later delete backups that the entry
    // says to keep.
    if current.status.is_some_and(|status| status.source == ConfigSource::File) {
        differences.push(Difference::note("This replaces the default of the configuration file."));
    }
    if differences.is_empty() {
        return Ok(differences);
    }
    let planned: BackupSchedule =
        cx.client.put(&path, &[("dryRun", "true")], &to_body(schedule)).await?;
    match planned.status.map_or(0, |status| status.deletes.len()) {
        0 => {}
        count if cx.may_delete_backups => differences
            .push(Difference::note(format!("This deletes {count} of the stored backups."))),
        count => {
            return Err(EntryError::new(
                "keep",
                format!(
                    "this deletes {count} of the stored backups: confirm with --delete-backups"
                ),
            ));
        }
    }
    Ok(differences)
}

fn new_fields(schedule: &Schedule) -> Vec<Difference> {
    vec![
        Difference::field("everyHours", "", schedule.every_hours),
        Difference::field("keep", "", schedule.keep),
    ]
}

/// The server knows no schedule until an earlier entry has turned on backups.
fn is_turned_on_later(cx: &Context<'_>, schedule: &Schedule, failure: &Failure) -> bool {
    matches!(failure, Failure::Refused(problem) if problem.kind == "backup_blocked")
        && backups::are_turned_on(cx, &schedule.ensemble)
}

fn check_ranges(schedule: &Schedule) -> Result<()> {
    for (field, value, max) in
        [("everyHours", schedule.every_hours, MAX_EVERY_HOURS), ("keep", schedule.keep, MAX_KEEP)]
    {
        if !(1..=u32::from(max)).contains(&value) {
            return Err(EntryError::new(field, format!("{value} is not between 1 and {max}")));
        }
    }
    Ok(())
}

/// Sets the schedule, or defers it if its ensemble is yet to be created.
pub async fn apply(cx: &Context<'_>, schedule: &Schedule) -> Result<Outcome> {
    let max_deleted = if cx.may_delete_backups { u16::MAX } else { 0 }.to_string();
    let query = [("reason", cx.reason), ("deleteBackups", &max_deleted)];
    let saved = none_if(
        "no_ensemble",
        cx.client.put::<BackupSchedule>(&path(schedule)?, &query, &to_body(schedule)).await,
    )?;
    Ok(if saved.is_some() { Outcome::Applied } else { Outcome::Deferred })
}

fn path(schedule: &Schedule) -> Result<Vec<&str>> {
    ensemble_path(&schedule.ensemble, &["backup-schedule"])
        .map_err(|failure| EntryError { field: "ensemble".into(), failure })
}

const fn to_body(schedule: &Schedule) -> BackupSchedule {
    BackupSchedule { every_hours: schedule.every_hours, keep: schedule.keep, status: None }
}
