//! The rehearsals of an ensemble's restore, and the form that starts or schedules them.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    backups::BackupState,
    form_field::Field as FormField,
    rehearsal::{Rehearsal, RehearsalSchedule, RehearsalStage},
};
use menagerie_routes as routes;
use menagerie_view::{
    backups::{page::BackupsPage, rehearsal::RehearsalForm},
    original::Original,
};

use super::lists::state_badge;
use crate::{
    adaptations::erased,
    i18n::{messages, punctuation},
    state::{use_form_error, use_query},
    ui::{Ago, Badge, Field, Panel, Shape, kept_original_field},
};

/// Lists the rehearsals back to the last proven one.
pub fn rehearsal_panel(page: &BackupsPage) -> AnyView {
    let text = &messages().rehearsal;
    let all = &page.rehearsals.all;
    let shown = all
        .iter()
        .position(|rehearsal| rehearsal.proof.is_some())
        .map_or(all.len(), |proven| proven + 1);
    let rows: Vec<AnyView> = all[..shown].iter().map(|rehearsal| row(page, rehearsal)).collect();
    let none = page.rehearsals.last_proven().is_none().then_some(text.none_yet);
    let schedule = page
        .rehearsals
        .schedule
        .as_ref()
        .map_or_else(|| text.no_schedule.to_owned(), text.schedule);
    erased(view! {
        <Panel id="rehearsals" title=text.title note=text.hint>
            <ul>{rows}</ul>
            <p class="body soft">{none}{punctuation().space}{schedule}</p>
        </Panel>
    })
}

fn row(page: &BackupsPage, rehearsal: &Rehearsal) -> AnyView {
    let text = &messages().rehearsal;
    let badge = match rehearsal.proof {
        Some(_) => erased(view! { <Badge shape=Shape::Ok label=text.proven /> }),
        None if rehearsal.has_failed() => {
            state_badge(&BackupState::Failed { reason: String::new() }, true)
        }
        None => state_badge(&BackupState::Running, true),
    };
    let has_result = rehearsal.proof.is_some() || rehearsal.has_failed();
    let is_stuck = rehearsal.has_leftovers || (rehearsal.delay.is_some() && has_result);
    let notes = [
        rehearsal.proof.map(|proof| {
            (text.proof)(proof.point, &(messages().time.duration)(proof.duration_ms / 1000 * 1000))
        }),
        rehearsal.has_failed().then(|| text.failed.to_owned()),
        rehearsal.failure.as_ref().map(messages().request.cause),
        rehearsal.delay.as_ref().map(messages().request.cause),
        is_stuck.then(|| (text.leftovers)(&rehearsal.target.to_string())),
    ];
    let notes =
        notes.into_iter().flatten().map(|note| view! { <p class="soft">{note}</p> }).collect_view();
    // Afterwards, the restore tells more than the rehearsal.
    let (operation, label) = match rehearsal.stage {
        RehearsalStage::Ended => (&rehearsal.operation, text.details),
        _ => (&rehearsal.own_operation, text.follow),
    };
    let operation = operation.as_ref().map(|id| routes::operation(id).to_string());
    let at = rehearsal.began_at;
    erased(view! {
        <li>
            {badge} <div>
                <p>{at.format_utc()}<span class="dim">" · "<Ago at now=page.read_at /></span></p>
                {notes}
            </div>
            {operation
                .map(|href| {
                    view! {
                        <a class="btn s" href=href>
                            {label}
                        </a>
                    }
                })}
        </li>
    })
}

#[component]
pub fn RehearsalFormPanel(
    name: EnsembleName,
    schedule: Option<RehearsalSchedule>,
) -> impl IntoView {
    let text = &messages().rehearsal;
    let label = messages().problem.field;
    let form_error = use_form_error().get_untracked();
    let entered = use_query::<RehearsalForm>().get_untracked();
    let current = RehearsalForm::new(&name, schedule);
    let is_rejected = entered != RehearsalForm::default();
    let original = kept_original_field(is_rejected, Original::of(&current));
    let RehearsalForm { every_days, namespace } = if is_rejected { entered } else { current };
    let [interval_error, namespace_error] =
        [FormField::EveryDays, FormField::Namespace].map(|field| {
            let (_, error) = form_error.invalid_field().filter(|(invalid, _)| *invalid == field)?;
            Some((messages().problem.field_error)(field, &error))
        });
    let save = routes::rehearsal_schedule(&name).to_string();
    let start = routes::rehearse(&name).to_string();
    view! {
        <Panel id="rehearse" title=text.form_title>
            <form class="body stack tight" method="post" action=save>
                {original}
                <Field
                    name="namespace"
                    label=label(FormField::Namespace)
                    value=namespace
                    hint=text.namespace_hint
                    error=namespace_error
                />
                <Field
                    name="every_days"
                    label=label(FormField::EveryDays)
                    value=every_days
                    hint=text.interval_hint
                    error=interval_error
                />
                <div class="row">
                    <button class="btn">{text.save}</button>
                    <button class="btn" formaction=start>
                        {text.start}
                    </button>
                </div>
            </form>
        </Panel>
    }
}
