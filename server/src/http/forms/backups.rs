//! Form handlers for an ensemble's backups.

use std::sync::Arc;

use axum::{
    Extension, Form,
    extract::{Path, State},
    response::Response,
};
use menagerie_api::download::attachment;
use menagerie_core::context::RequestContext;
use menagerie_model::{EnsembleName, backup::RestoreForm};
use menagerie_routes as routes;
use menagerie_service::Services;

use crate::http::access::{redirect, redirect_with_reason};

/// Starts a backup.
pub(crate) async fn back_up(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(name): Path<EnsembleName>,
) -> Response {
    redirect(services.back_up(&cx, &name).await.map(drop), &cx, &routes::backups(&name))
}

/// Starts a restore.
pub(crate) async fn restore_backup(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(name): Path<EnsembleName>,
    Form(form): Form<RestoreForm>,
) -> Response {
    redirect_with_reason(services.restore_backup(&cx, &name, &form).await.map(drop), &cx, &routes::backups(&name), &form.reason)
}

/// Responds with a member's snapshot as a download.
pub(crate) async fn take_snapshot(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    Path(name): Path<EnsembleName>,
) -> Response {
    services.take_snapshot(&cx, &name).await.map_or_else(|error| redirect(Err(error), &cx, &routes::backups(&name)), attachment)
}
