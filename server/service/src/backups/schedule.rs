//! The schedule and retention of single ensembles. The configuration file gives the default.
//!
//! # Invariants
//!
//! - Retention is read from Postgres before files are removed, never from the cache.
//! - A change that removes stored backups is saved only if the caller has accepted their number.

use std::collections::HashMap;

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Timestamp, Uid, Verb,
    audit::AuditAction,
    backups::{
        BackupBlocker, BackupState,
        schedule::{BackupSchedule, MAX_EVERY_HOURS, MAX_KEEP},
    },
    form_field::Field,
};
use menagerie_store::AuditIntent;
use menagerie_view::backups::schedule::{ScheduleForm, SchedulePlan, ScheduleSettings};
use serde_json::{Value, json};

use super::{BackupService, HOUR_MS, blocked, retention};
use crate::{access::validate, boxed, input::validate_optional_reason};

/// The custom schedules, each with the UID of its ensemble.
pub(super) type Schedules = HashMap<EnsembleName, (Uid, BackupSchedule)>;

impl BackupService {
    /// Fails if the ensemble isn't backed up.
    #[boxed]
    pub async fn get_backup_schedule(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<ScheduleSettings> {
        cx.authorize(Verb::View, name)?;
        self.load_schedule(name).await
    }

    /// Validates a change, and lists the backups that it would remove.
    #[boxed]
    pub async fn plan_backup_schedule(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: &ScheduleForm,
    ) -> Result<SchedulePlan> {
        cx.authorize(Verb::Admin, name)?;
        self.plan_schedule(name, self.load_schedule(name).await?, form).await
    }

    /// Works like [`Self::plan_backup_schedule`], but also for an ensemble that is yet to be
    /// created.
    #[boxed]
    pub async fn plan_future_backup_schedule(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: &ScheduleForm,
    ) -> Result<SchedulePlan> {
        cx.authorize(Verb::Admin, name)?;
        if self.lookup.status_of(name).is_ok() {
            return self.plan_backup_schedule(cx, name, form).await;
        }
        if !self.has_schedule(name) {
            return Err(self.backups_are_off());
        }
        // A stored schedule is that of a deleted ensemble, whose retention stays valid.
        let current =
            self.schedule_settings(None, self.store.find_backup_schedule(name).await?.as_ref());
        Ok(SchedulePlan {
            settings: ScheduleSettings { custom: parse(form, current)?, earlier: None, ..current },
            deletes: Vec::new(),
        })
    }

    /// Saves a schedule, unless it would remove more than `max_deleted` backups. The reason may be
    /// empty.
    #[boxed]
    pub async fn save_backup_schedule(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: &ScheduleForm,
        max_deleted: u32,
        reason: &str,
    ) -> Result<SchedulePlan> {
        cx.authorize(Verb::Admin, name)?;
        let uid = self.lookup.status_of(name)?.uid.clone();
        let current = self.load_schedule(name).await?;
        let plan = self.plan_schedule(name, current, form).await?;
        let reason = validate_optional_reason(reason)?;
        if plan.settings == current {
            return Ok(plan);
        }
        let count = plan.deletes.len() as u32;
        if count > max_deleted
            && let Some((&newest, &oldest)) = plan.deletes.first().zip(plan.deletes.last())
        {
            return Err(blocked(BackupBlocker::DeletesBackups { count, oldest, newest }));
        }
        let intent = AuditIntent::new(cx, AuditAction::SetBackupSchedule, self.clock.now())
            .with_ensemble(name)
            .with_reason(reason)
            .with_change(Some(audit_state(current)), Some(audit_state(plan.settings)));
        self.store.save_backup_schedule(name, &uid, plan.settings.custom, &intent).await?;
        Ok(plan)
    }

    async fn plan_schedule(
        &self,
        name: &EnsembleName,
        current: ScheduleSettings,
        form: &ScheduleForm,
    ) -> Result<SchedulePlan> {
        let settings = ScheduleSettings { custom: parse(form, current)?, earlier: None, ..current };
        let mut deletes = Vec::new();
        for backups in [
            retention::facts(&self.current_backups(name).await?),
            self.counted_exact_backups(name).await?,
        ] {
            let keep = equivalent_keep(
                &backups,
                current.effective(),
                settings.effective(),
                self.clock.now(),
            );
            deletes.extend(retention::lost_by_change(
                &backups,
                current.effective().keep.into(),
                keep,
            ));
        }
        deletes.sort_unstable_by(|a, b| b.cmp(a));
        Ok(SchedulePlan { settings, deletes })
    }

    pub(super) async fn load_schedule(&self, name: &EnsembleName) -> Result<ScheduleSettings> {
        let uid = self.lookup.status_of(name)?.uid.clone();
        if !self.has_schedule(name) {
            // Another replica may have just turned them on.
            self.refresh_modes().await?;
        }
        if !self.has_schedule(name) {
            return Err(self.backups_are_off());
        }
        Ok(self
            .schedule_settings(Some(&uid), self.store.find_backup_schedule(name).await?.as_ref()))
    }

    pub(super) async fn refresh_schedules(&self) -> Result<()> {
        let stored = self.store.backup_schedules().await?;
        self.cache.schedules.send_replace(
            stored.into_iter().map(|(name, uid, schedule)| (name, (uid, schedule))).collect(),
        );
        Ok(())
    }

    /// Returns the schedules as of the last refresh.
    pub(super) fn cached_schedule(&self, name: &EnsembleName) -> ScheduleSettings {
        let uid = self.state.observed(name).map(|observed| observed.uid.clone());
        self.schedule_settings(uid.as_ref(), self.cache.schedules.borrow().get(name))
    }

    /// Without the UID of a present ensemble, a stored schedule is that of an earlier one.
    fn schedule_settings(
        &self,
        uid: Option<&Uid>,
        stored: Option<&(Uid, BackupSchedule)>,
    ) -> ScheduleSettings {
        ScheduleSettings {
            default: BackupSchedule {
                every_hours: self.config.backup.every_hours,
                keep: self.config.backup.keep,
            },
            custom: stored.filter(|(owner, _)| Some(owner) == uid).map(|(_, schedule)| *schedule),
            earlier: stored.filter(|(owner, _)| Some(owner) != uid).map(|(_, schedule)| *schedule),
        }
    }
}

/// Returns `None` for a reset. The default's own values and the retention in force are always
/// valid.
fn parse(form: &ScheduleForm, current: ScheduleSettings) -> Result<Option<BackupSchedule>> {
    if form.reset {
        return Ok(None);
    }
    let default = current.default;
    Ok(Some(BackupSchedule {
        every_hours: validate::number(
            Field::EveryHours,
            1..=MAX_EVERY_HOURS.max(default.every_hours),
            &form.every_hours,
        )?,
        keep: validate::number(
            Field::Keep,
            1..=MAX_KEEP.max(default.keep).max(current.effective().keep),
            &form.keep,
        )?,
    }))
}

/// Returns the retention that costs as many stored backups as `new`. A shorter interval soon pushes
/// out all that are older than its span.
fn equivalent_keep(
    backups: &[retention::Facts],
    old: BackupSchedule,
    new: BackupSchedule,
    now: Timestamp,
) -> usize {
    let span_ms = |schedule: BackupSchedule| {
        i64::from(schedule.every_hours) * i64::from(schedule.keep) * HOUR_MS
    };
    if new.every_hours >= old.every_hours || span_ms(new) >= span_ms(old) {
        return new.keep.into();
    }
    let recent = backups.iter().filter(|backup| {
        backup.state == BackupState::Done && now.ms() - backup.at.ms() < span_ms(new)
    });
    // The next backup counts too.
    (recent.count() + 1).min(new.keep.into())
}

fn audit_state(settings: ScheduleSettings) -> Value {
    let BackupSchedule { every_hours, keep } = settings.effective();
    json!({
        "every_hours": every_hours,
        "keep": keep,
        "default": settings.custom.or(settings.earlier).is_none(),
    })
}

#[cfg(test)]
mod tests {
    use menagerie_model::backups::Backup;

    use menagerie_model::error::AppError;

    use super::*;

    #[test]
    fn shorter_span_counts_as_lower_retention() {
        let day = |day: i64| Timestamp::from_ms(day * 24 * HOUR_MS);
        let daily: Vec<_> = (1..=14)
            .rev()
            .map(|n| Backup { state: BackupState::Done, ..Backup::started(day(n)) })
            .collect();
        let old = BackupSchedule { every_hours: 24, keep: 14 };
        for (every_hours, keep, expected) in
            [(1, 14, 2), (6, 28, 8), (6, 56, 56), (24, 7, 7), (48, 14, 14)]
        {
            assert_eq!(
                equivalent_keep(
                    &retention::facts(&daily),
                    old,
                    BackupSchedule { every_hours, keep },
                    day(14)
                ),
                expected,
                "{every_hours} h, {keep}"
            );
        }
    }

    #[test]
    fn interim_retention_can_be_saved_but_not_raised() {
        let earlier = Some(BackupSchedule { every_hours: 1, keep: 24 });
        let current = ScheduleSettings {
            default: BackupSchedule { every_hours: 24, keep: 14 },
            custom: None,
            earlier,
        };
        for (keep, is_valid) in [("336", true), ("337", false)] {
            let form = ScheduleForm { every_hours: "1".into(), keep: keep.into(), reset: false };
            assert_eq!(parse(&form, current).is_ok(), is_valid, "{keep}");
        }
    }

    #[test]
    fn schedule_is_parsed_or_names_its_field() {
        let default = BackupSchedule { every_hours: 24, keep: 365 };
        for (every_hours, keep, expected) in [
            (" 6 ", "28", Ok((6, 28))),
            ("720", "365", Ok((720, 365))),
            ("0", "1", Err(Field::EveryHours)),
            ("721", "1", Err(Field::EveryHours)),
            ("1.5", "1", Err(Field::EveryHours)),
            ("1", "", Err(Field::Keep)),
            ("1", "0", Err(Field::Keep)),
            ("1", "65537", Err(Field::Keep)),
        ] {
            let form =
                ScheduleForm { every_hours: every_hours.into(), keep: keep.into(), reset: false };
            let parsed =
                match parse(&form, ScheduleSettings { default, custom: None, earlier: None })
                    .map_err(|error| error.kind)
                {
                    Ok(Some(schedule)) => Ok((schedule.every_hours, schedule.keep)),
                    Err(AppError::Invalid { field, .. }) => Err(field),
                    other => panic!("{other:?}"),
                };
            assert_eq!(parsed, expected, "{form:?}");
        }
    }
}
