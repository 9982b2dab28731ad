//! The form for an ensemble's backup schedule. A change that removes stored backups comes back with
//! a box to confirm that.

use leptos::prelude::*;
use menagerie_model::{EnsembleName, backups::BackupBlocker, form_field::Field as FormField};
use menagerie_routes as routes;
use menagerie_view::{
    backups::schedule::{ScheduleForm, ScheduleSettings},
    original::Original,
};

use crate::{
    i18n::messages,
    state::{use_form_error, use_query},
    ui::{Field, Panel, kept_original_field},
};

#[component]
pub fn SchedulePanel(name: EnsembleName, settings: ScheduleSettings) -> impl IntoView {
    let text = &messages().backups;
    let form_error = use_form_error().get_untracked();
    let entered = use_query::<ScheduleForm>().get_untracked();
    let is_reset = entered.reset;
    let current = ScheduleForm::new(settings.effective());
    let is_rejected = !is_reset && entered != ScheduleForm::default();
    let original = kept_original_field(is_rejected, Original::of(&current));
    let ScheduleForm { every_hours, keep, .. } = if is_rejected { entered } else { current };
    let [interval_error, keep_error] = [FormField::EveryHours, FormField::Keep].map(|field| {
        let (_, error) = form_error.invalid_field().filter(|(invalid, _)| *invalid == field)?;
        Some((messages().problem.field_error)(field, &error))
    });
    let deleted = match form_error.backup_blocker() {
        Some(BackupBlocker::DeletesBackups { count, .. }) => Some(count),
        _ => None,
    };
    let action = routes::backup_schedule(&name).to_string();
    let use_earlier = settings.earlier.map(|earlier| {
        view! {
            <form class="row" method="post" action=action.clone()>
                <input type="hidden" name="every_hours" value=earlier.every_hours.to_string() />
                <input type="hidden" name="keep" value=earlier.keep.to_string() />
                <button class="btn primary">{text.use_earlier}</button>
            </form>
        }
    });
    let reset = settings.custom.or(settings.earlier).is_some().then(|| {
        view! {
            <form class="stack tight" method="post" action=action.clone()>
                <input type="hidden" name="reset" value="yes" />
                {if is_reset { deleted.map(confirm_deletion) } else { None }}
                <div class="row">
                    <button class="btn">{text.use_default}</button>
                </div>
            </form>
        }
    });
    let origin = match (settings.custom, settings.earlier) {
        (Some(_), _) => text.custom_schedule,
        (None, Some(_)) => text.interim_schedule,
        (None, None) => text.default_schedule,
    };
    view! {
        <Panel id="schedule" title=text.schedule_title note=origin>
            <div class="body stack tight">
                {use_earlier} <form class="stack tight" method="post" action=action>
                    {original}
                    <Field
                        name="every_hours"
                        label=(messages().problem.field)(FormField::EveryHours)
                        value=every_hours
                        hint=text.interval_hint
                        error=interval_error
                    />
                    <Field
                        name="keep"
                        label=(messages().problem.field)(FormField::Keep)
                        value=keep
                        hint=text.keep_hint
                        error=keep_error
                    />
                    {if is_reset { None } else { deleted.map(confirm_deletion) }}
                    <div class="row">
                        <button class="btn">{text.save_schedule}</button>
                    </div>
                </form>
                <p class="soft">
                    {(text.file_schedule)(settings.default.every_hours, settings.default.keep)}
                </p> {reset}
            </div>
        </Panel>
    }
}

fn confirm_deletion(count: u32) -> impl IntoView {
    let label = (messages().backups.confirm_deletion)(count);
    view! {
        <label class="check">
            <input type="checkbox" name="delete_backups" value=count.to_string() />
            <span>{label}</span>
        </label>
    }
}
