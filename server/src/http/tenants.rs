//! Form handlers for tenants and sharing.

use axum::{
    Form,
    extract::Query,
    response::{IntoResponse, Redirect, Response},
};
use menagerie_api::{
    caller::{Caller, EnsemblePath},
    problem,
};
use menagerie_core::error::{Error, Result};
use menagerie_model::error::AppError;
use menagerie_routes::{self as routes, Href};
use menagerie_view::{
    actions::security::form::SecurityForm,
    original::{ListFormat, WithOriginal},
    requests::page::Submitted,
    tenants::{NewTenantForm, SharingForm, TenantAction, TenantChangeForm, TenantRow},
};

use super::forms::submit::{ReasonForm, WithSubmit, submit_context};

pub(crate) async fn create(
    Caller(services, cx): Caller,
    Query(form): Query<NewTenantForm>,
    WithSubmit(ReasonForm { reason }, submit): WithSubmit<ReasonForm>,
) -> Response {
    let submitted = async {
        let cx = submit_context(&cx, &submit)?;
        services
            .tenants()
            .submit_change(&cx, services.tenants().plan_creation(&cx, &form).await?, &reason)
            .await
    };
    let url = match next_page(Box::pin(submitted).await) {
        Ok(href) => href.to_string(),
        Err(error) => submit.append_to(
            routes::tenants::new(&form).with_problem(&problem::log(error, &cx.request_id), &reason),
        ),
    };
    Redirect::to(&url).into_response()
}

pub(crate) async fn change(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Query(form): Query<TenantChangeForm>,
    WithSubmit(ReasonForm { reason }, submit): WithSubmit<ReasonForm>,
) -> Response {
    let submitted = async {
        let cx = submit_context(&cx, &submit)?;
        services.tenants().get_tenant(&cx, &name)?;
        let action = form.action.ok_or_else(|| {
            Error::new(AppError::BadRequest, "could not find the change in a tenant's form")
        })?;
        if action != TenantAction::Close {
            return next_page(
                services
                    .tenants()
                    .submit_change(
                        &cx,
                        services.tenants().plan_form(&cx, &name, action, &form).await?,
                        &reason,
                    )
                    .await,
            );
        }
        // The explorer lists the changes, each with its undo.
        Ok(match services.znodes().close_open_znodes(&cx, &name, &reason).await? {
            Submitted::Started(_) => routes::znode(&name, "/"),
            Submitted::Requested(id) => routes::request(&id),
        })
    };
    let url = match Box::pin(submitted).await {
        Ok(href) => href.to_string(),
        Err(error) => submit.append_to(
            routes::tenants::settings(&name, &form)
                .with_problem(&problem::log(error, &cx.request_id), &reason),
        ),
    };
    Redirect::to(&url).into_response()
}

/// Saves the terms. While there is no spare login, it goes on to the plan that adds some.
pub(crate) async fn share(
    Caller(services, cx): Caller,
    EnsemblePath(host): EnsemblePath,
    Form(WithOriginal { form, original }): Form<WithOriginal<SharingForm>>,
) -> Response {
    let saved = async {
        let mut edited = form.clone();
        if !original.is_unknown() {
            let current = SharingForm::new(
                services.tenants().get_sharing(&cx, &host).await?.sharing.as_ref(),
            );
            edited = original.rebase(&form, &current, &[("teams", ListFormat::Commas)]);
        }
        services.tenants().save_sharing(&cx, &host, &edited).await
    };
    let url = match Box::pin(saved).await {
        Ok(saved) => match &saved.refill {
            Some(refill) if saved.ready_logins == 0 && !refill.add_users.is_empty() => {
                routes::security(
                    &host,
                    &SecurityForm { review: true, ..SecurityForm::from_change(refill) },
                )
                .to_string()
            }
            _ => routes::tenants::sharing(&host, &SharingForm::default()).to_string(),
        },
        Err(error) => routes::tenants::sharing(&host, &form)
            .with_original(&original)
            .with_problem(&problem::log(error, &cx.request_id), ""),
    };
    Redirect::to(&url).into_response()
}

fn next_page(submitted: Result<Submitted<Option<TenantRow>>>) -> Result<Href> {
    Ok(match submitted? {
        Submitted::Started(Some(row)) => routes::ensemble(&row.tenant.name),
        Submitted::Started(None) => routes::fleet(&Default::default()),
        Submitted::Requested(id) => routes::request(&id),
    })
}
