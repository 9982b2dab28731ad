//! Endpoints for znode backups, restores and ZooKeeper snapshots.

use std::sync::Arc;

use axum::{Extension, Json, extract::State, http::StatusCode, response::Response};
use menagerie_core::context::OpContext;
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    ensembles::{Address, whole},
    extract::{Asked, Body, Named},
    wire::{Backup, NewRestore, Page, Restore},
};
use crate::{download::attachment, problem::Refusal};

/// The backup to download.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Which {
    /// The backup's `at` value from `listBackups`. Defaults to the newest backup.
    #[serde(default)]
    #[param(nullable = false, example = "2026-12-22T02:00:04Z")]
    at: String,
}

/// Lists an ensemble's backups, newest first.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/backups", tag = "znodes", operation_id = "listBackups", params(Address),
    responses((status = 200, body = Page<Backup>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<Json<Page<Backup>>, Refusal> {
    Ok(whole(services.list_backups(&cx, &address.into()).await?))
}

/// Downloads a backup, gzipped, in the format of `exportZnodes`.
///
/// Only for administrators of the ensemble, because it contains everything that any credential can read.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/backup", tag = "znodes", operation_id = "getBackup", params(Address, Which),
    responses((status = 200, content_type = "application/octet-stream", body = String)))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(which): Asked<Which>,
) -> Result<Response, Refusal> {
    Ok(attachment(services.open_backup(&cx, &address.into(), &which.at).await?))
}

/// Starts a backup. Poll `listBackups` for the result.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/backups", tag = "znodes", operation_id = "createBackup", params(Address),
    responses((status = 201, body = Backup)))]
pub(super) async fn create(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<(StatusCode, Json<Backup>), Refusal> {
    Ok((StatusCode::CREATED, Json(services.back_up(&cx, &address.into()).await?.into())))
}

/// Lists the last 20 restores of this ensemble's backups, newest first.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/restores", tag = "znodes", operation_id = "listRestores", params(Address),
    responses((status = 200, body = Page<Restore>)))]
pub(super) async fn restores(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<Json<Page<Restore>>, Refusal> {
    Ok(whole(services.list_restores(&cx, &address.into()).await?))
}

/// Starts restoring a backup into an empty ensemble, which is then compared with the backup.
///
/// Poll `listRestores` for the result. Repeat a failed restore to resume it.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/restores", tag = "znodes", operation_id = "restoreBackup", params(Address),
    request_body = NewRestore, responses((status = 201, body = Restore)))]
pub(super) async fn restore(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Body(body): Body<NewRestore>,
) -> Result<(StatusCode, Json<Restore>), Refusal> {
    Ok((StatusCode::CREATED, Json(services.restore_backup(&cx, &address.into(), &body.into()).await?.into())))
}

/// Takes a snapshot in ZooKeeper's native format, from a member running 3.9.4 or later.
///
/// It contains every znode regardless of ACLs, so the request is audited and only for administrators.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/snapshot", tag = "znodes", operation_id = "takeSnapshot", params(Address),
    responses((status = 200, content_type = "application/octet-stream", body = String)))]
pub(super) async fn snapshot(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<Response, Refusal> {
    Ok(attachment(services.take_snapshot(&cx, &address.into()).await?))
}
