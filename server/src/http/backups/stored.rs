//! Form handlers for the backups of deleted ensembles, scans of the store, and uploads.

use std::{
    io,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
};

use axum::{
    Form,
    extract::{FromRequest, Multipart, Request},
    response::Response,
};
use futures::{StreamExt, TryStreamExt};
use menagerie_api::caller::{Caller, EnsemblePath};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::EnsembleName;
use menagerie_routes as routes;
use menagerie_service::Services;
use menagerie_view::backups::stored::DeleteEarlierForm;
use serde::Deserialize;

use crate::http::{
    access::{redirect, redirect_with_reason},
    multipart::{form_error, limit_buffered},
};

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct ScanForm {
    scope: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct BackupForm {
    at: String,
}

pub(crate) async fn scan(Caller(services, cx): Caller, Form(form): Form<ScanForm>) -> Response {
    redirect(
        services.backups().scan_store(&cx, &form.scope).await.map(drop),
        &cx,
        &routes::objects(),
    )
}

pub(crate) async fn assign_earlier(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Form(form): Form<BackupForm>,
) -> Response {
    redirect(
        services.backups().assign_earlier_backups(&cx, &name, &form.at).await,
        &cx,
        &routes::backups(&name),
    )
}

pub(crate) async fn delete_earlier(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Form(form): Form<DeleteEarlierForm>,
) -> Response {
    let are_assigned = form.assigned;
    let result = services
        .backups()
        .delete_earlier_backups(
            &cx,
            &name,
            are_assigned,
            form.count.trim().parse().unwrap_or(0),
            &form.reason,
        )
        .await;
    // Without backups, a deleted ensemble has no page.
    let page = if result.is_ok() && services.lookup().status_of(&name).is_err() {
        routes::objects()
    } else {
        routes::backups(&name)
    };
    redirect_with_reason(result, &cx, &page, &form.reason)
}

pub(crate) async fn upload(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    request: Request,
) -> Response {
    redirect(receive_upload(&services, &cx, &name, request).await, &cx, &routes::backups(&name))
}

async fn receive_upload(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    request: Request,
) -> Result<()> {
    let mut upload = services.backups().begin_upload(cx, name).await?;
    // The parser holds whatever precedes a field's content, so only that content counts as
    // consumed.
    let buffered = Arc::new(AtomicUsize::new(0));
    let request = request.map(|body| limit_buffered(body, buffered.clone()));
    let mut form = Multipart::from_request(request, &())
        .await
        .map_err(|error| form_error(error.status().as_u16()).with_source(error))?;
    let mut accepts_no_logs = false;
    while let Some(field) = upload
        .in_time(form.next_field())
        .await?
        .map_err(|error| form_error(error.status().as_u16()).with_source(error))?
    {
        accepts_no_logs |= field.name() == Some("without_logs");
        // Both of the form's folders are called `version-2`.
        let path =
            format!("{}/{}", field.name().unwrap_or_default(), field.file_name().unwrap_or("-"));
        let content = field.inspect_ok(|chunk| {
            buffered.fetch_sub(chunk.len(), Ordering::Relaxed);
        });
        upload.add_file(&path, content.map_err(io::Error::other).boxed()).await?;
    }
    services.backups().finish_upload(cx, upload, accepts_no_logs).await.map(drop)
}

pub(crate) async fn delete_uploaded(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Form(form): Form<BackupForm>,
) -> Response {
    redirect(
        services.backups().delete_uploaded_backup(&cx, &name, &form.at).await,
        &cx,
        &routes::backups(&name),
    )
}
