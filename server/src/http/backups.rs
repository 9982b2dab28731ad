//! Form handlers for an ensemble's backups.

pub mod stored;

use axum::{
    Form,
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{
    caller::{Caller, EnsemblePath},
    download::attachment,
    problem,
};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::EnsembleName;
use menagerie_routes as routes;
use menagerie_view::{
    backups::{
        page::RestoreForm,
        rehearsal::RehearsalForm,
        restore::{RestoreChoice, RestorePreview},
        schedule::ScheduleForm,
    },
    original::{Original, WithOriginal},
    requests::page::Submitted,
};
use serde::Deserialize;

use super::forms::submit::{WithSubmit, submit_context};
use crate::http::access::redirect;

/// Starts each kind of backup that the ensemble gets.
pub(crate) async fn back_up(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Response {
    redirect(services.backups().back_up_now(&cx, &name).await, &cx, &routes::backups(&name))
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ModeForm {
    mode: String,
    original: Original,
}

/// Turns the ensemble's backups on or off.
pub(crate) async fn save_mode(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Form(form): Form<ModeForm>,
) -> Response {
    if form.original.is_untouched("mode", &form.mode) {
        return redirect(Ok(()), &cx, &routes::backups(&name));
    }
    redirect(
        services.backups().save_backup_mode(&cx, &name, &form.mode, "").await.map(drop),
        &cx,
        &routes::backups(&name),
    )
}

/// Redirects to the preview that fits the chosen time, path and target.
pub(crate) async fn preview_restore(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Form(choice): Form<RestoreChoice>,
) -> Response {
    let page = match services.backups().choose_restore(&cx, &name, &choice).await {
        Ok(RestorePreview::ReplaceFiles(target, form)) => routes::restore(&target, &form),
        Ok(RestorePreview::BringBack(target, subtree)) => routes::bring_back(&target, &subtree),
        Ok(RestorePreview::FillEmpty(target, at)) => routes::restore_form(
            &name,
            &routes::RestoreQuery { restore: at.rfc3339(), into: target.to_string() },
        ),
        Err(error) => {
            return redirect(
                Err(error),
                &cx,
                &routes::choose_restore(&name, &RestoreChoice { choose: true, ..choice }),
            );
        }
    };
    redirect(Ok(()), &cx, &page)
}

/// Starts a rehearsal.
pub(crate) async fn rehearse(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Form(input): Form<WithOriginal<RehearsalForm>>,
) -> Response {
    return_to_rehearsals(
        services.rehearsals().rehearse(&cx, &name, &input.form.namespace).await.map(drop),
        &cx,
        &name,
        &input,
    )
}

/// Sets or removes the rehearsal schedule.
pub(crate) async fn save_rehearsal_schedule(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Form(input): Form<WithOriginal<RehearsalForm>>,
) -> Response {
    let saved = async {
        let mut form = input.form.clone();
        if !input.original.is_unknown() {
            let current = RehearsalForm::new(
                &name,
                services.rehearsals().get_rehearsals(&cx, &name).await?.schedule,
            );
            form = input.original.rebase(&form, &current, &[]);
        }
        services.rehearsals().save_rehearsal_schedule(&cx, &name, &form).await.map(drop)
    };
    return_to_rehearsals(saved.await, &cx, &name, &input)
}

fn return_to_rehearsals(
    result: Result<()>,
    cx: &RequestContext,
    name: &EnsembleName,
    input: &WithOriginal<RehearsalForm>,
) -> Response {
    let page = if result.is_ok() {
        routes::backups(name)
    } else {
        routes::backups_with_rehearsal(name, &input.form).with_original(&input.original)
    };
    redirect(result, cx, &page)
}

/// Starts or requests a restore.
pub(crate) async fn restore_backup(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    WithSubmit(form, submit): WithSubmit<RestoreForm>,
) -> Response {
    let submitted = async {
        services.backups().restore_backup(&submit_context(&cx, &submit)?, &name, &form).await
    };
    let url = match submitted.await {
        Ok(Submitted::Started(_)) => routes::backups(&name).to_string(),
        Ok(Submitted::Requested(id)) => routes::request(&id).to_string(),
        Err(error) => {
            let page = routes::restore_form(
                &name,
                &routes::RestoreQuery { restore: form.at.clone(), into: form.into.clone() },
            );
            submit.append_to(page.with_problem(&problem::log(error, &cx.request_id), &form.reason))
        }
    };
    Redirect::to(&url).into_response()
}

/// Responds with a member's snapshot as a download.
pub(crate) async fn take_snapshot(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Response {
    match services.backups().take_snapshot(&cx, &name).await {
        Ok(snapshot) => attachment(snapshot),
        Err(error) => redirect(Err(error), &cx, &routes::backups(&name)),
    }
}

/// The schedule form, with the number of stored backups whose removal the user has confirmed.
#[derive(Deserialize)]
pub struct ConfirmSchedule {
    #[serde(flatten)]
    form: ScheduleForm,
    #[serde(default)]
    delete_backups: String,
    #[serde(default)]
    original: Original,
}

/// Sets or resets the backup schedule.
pub(crate) async fn save_backup_schedule(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Form(ConfirmSchedule { form, delete_backups, original }): Form<ConfirmSchedule>,
) -> Response {
    let saved = async {
        let mut edited = form.clone();
        if !original.is_unknown() {
            let current = ScheduleForm::new(
                services.backups().get_backup_schedule(&cx, &name).await?.effective(),
            );
            edited = original.rebase(&form, &current, &[]);
        }
        services
            .backups()
            .save_backup_schedule(&cx, &name, &edited, delete_backups.parse().unwrap_or(0), "")
            .await
    };
    let saved = saved.await;
    let page = if saved.is_ok() {
        routes::backups(&name)
    } else {
        routes::backups_with(&name, &form).with_original(&original)
    };
    redirect(saved.map(drop), &cx, &page)
}
