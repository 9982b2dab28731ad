//! Endpoints that change znodes.
//!
//! Each change names the expected version, is recorded before it is applied, and can be undone unless the znodes have been modified since.

use std::sync::Arc;

use axum::{
    Extension, Json,
    extract::State,
    http::header,
    response::{IntoResponse, Response},
};
use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName,
    znode::change::{ZnodeChange, ZnodeDeed, ZnodeForm},
};
use menagerie_service::{Services, znode::Confirmed};
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    ensembles::{Address, whole},
    extract::{Asked, Body, Named},
    mode::Mode,
    wire::{
        ClearZnode, CopyZnode, CreateZnode, DeleteZnode, Page, SetZnodeAcl, SetZnodeQuota, UndoZnodeChange, WriteZnode, ZnodeChangeMade,
        ZnodeChangeRow, confirmed,
    },
};
use crate::problem::Refusal;

type Answer = Result<Json<ZnodeChangeMade>, Refusal>;

/// The znode to read.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct At {
    /// The absolute path, such as `/brokers/ids`.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
}

/// Returns a znode's raw data. The `ETag` is the version to send with a change.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/znode/data", tag = "znodes", operation_id = "getZnodeData", params(Address, At),
    responses((status = 200, content_type = "application/octet-stream", body = Vec<u8>, headers(("ETag" = String, description = "The version of the data.")))))]
pub(super) async fn data(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(at): Asked<At>,
) -> Result<Response, Refusal> {
    let (path, bytes, version) = services.znode_data(&cx, &address.into(), &at.path).await?;
    let name: String = path.name().chars().map(|c| if c.is_ascii_alphanumeric() || "-._".contains(c) { c } else { '_' }).collect();
    let name = if name.is_empty() { "root".to_owned() } else { name };
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream".to_owned()),
        (header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\"")),
        (header::ETAG, format!("\"{version}\"")),
    ];
    Ok((headers, bytes).into_response())
}

/// Lists the last ten changes made through Menagerie to a znode or its descendants.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/znode/changes", tag = "znodes", operation_id = "listZnodeChanges", params(Address, At),
    responses((status = 200, body = Page<ZnodeChangeRow>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(at): Asked<At>,
) -> Result<Json<Page<ZnodeChangeRow>>, Refusal> {
    let changes = services.list_znode_changes(&cx, &address.into(), &at.path).await?;
    Ok(whole(changes.into_iter().map(ZnodeChangeRow::from).collect()))
}

/// Creates a znode.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/create", tag = "znodes", operation_id = "createZnode", params(Address),
    request_body = CreateZnode, responses((status = 200, body = ZnodeChangeMade)))]
pub(super) async fn create(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Body(body): Body<CreateZnode>,
) -> Answer {
    change(&services, &cx, &address.into(), body.change()?, confirmed(&body.reason, "", "")?).await
}

/// Replaces a znode's data.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/write", tag = "znodes", operation_id = "writeZnode", params(Address),
    request_body = WriteZnode, responses((status = 200, body = ZnodeChangeMade)))]
pub(super) async fn write(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Body(body): Body<WriteZnode>,
) -> Answer {
    change(
        &services,
        &cx,
        &address.into(),
        body.change()?,
        Confirmed { needs_undo: body.needs_undo, ..confirmed(&body.reason, &body.confirm, &body.czxid)? },
    )
    .await
}

/// Replaces a znode's ACL, recursively if `below` is set.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/acl", tag = "znodes", operation_id = "setZnodeAcl", params(Address, Mode),
    request_body = SetZnodeAcl, responses((status = 200, body = ZnodeChangeMade, description = "The result, or a preview with `dryRun=true`.")))]
pub(super) async fn acl(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(body): Body<SetZnodeAcl>,
) -> Answer {
    if mode.dry_run {
        return plan(&services, &cx, &address.into(), ZnodeDeed::Acl, ZnodeForm { acl: body.acl.join("\n"), ..at(body.path) }).await;
    }
    change(&services, &cx, &address.into(), body.change()?, body.confirmed()?).await
}

/// Sets or removes a subtree's quota.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/quota", tag = "znodes", operation_id = "setZnodeQuota", params(Address),
    request_body = SetZnodeQuota, responses((status = 200, body = ZnodeChangeMade)))]
pub(super) async fn quota(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Body(body): Body<SetZnodeQuota>,
) -> Answer {
    change(&services, &cx, &address.into(), body.change()?, confirmed(&body.reason, &body.confirm, &body.czxid)?).await
}

/// Copies a subtree, except for ephemeral znodes.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/copy", tag = "znodes", operation_id = "copyZnode", params(Address, Mode),
    request_body = CopyZnode, responses((status = 200, body = ZnodeChangeMade, description = "The result, or a preview with `dryRun=true`.")))]
pub(super) async fn copy(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(body): Body<CopyZnode>,
) -> Answer {
    carry(&services, &cx, &address.into(), (ZnodeDeed::Copy, mode), body).await
}

/// Moves a subtree. The move is atomic if it fits into one transaction.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/move", tag = "znodes", operation_id = "moveZnode", params(Address, Mode),
    request_body = CopyZnode, responses((status = 200, body = ZnodeChangeMade, description = "The result, or a preview with `dryRun=true`.")))]
pub(super) async fn move_subtree(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(body): Body<CopyZnode>,
) -> Answer {
    carry(&services, &cx, &address.into(), (ZnodeDeed::Move, mode), body).await
}

/// Deletes a znode, recursively if `below` is set.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/delete", tag = "znodes", operation_id = "deleteZnode", params(Address, Mode),
    request_body = DeleteZnode, responses((status = 200, body = ZnodeChangeMade, description = "The result, or a preview with `dryRun=true`.")))]
pub(super) async fn delete(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(body): Body<DeleteZnode>,
) -> Answer {
    if mode.dry_run {
        return plan(&services, &cx, &address.into(), ZnodeDeed::Delete, at(body.path)).await;
    }
    change(&services, &cx, &address.into(), body.change()?, body.confirmed()?).await
}

/// Recursively deletes a batch of a znode's children, in name order. Repeat the request until `cleared.remaining` is 0.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/clear", tag = "znodes", operation_id = "clearZnode", params(Address, Mode),
    request_body = ClearZnode, responses((status = 200, body = ZnodeChangeMade, description = "The result, or with `dryRun=true` whether it could be undone.")))]
pub(super) async fn clear(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    Body(body): Body<ClearZnode>,
) -> Answer {
    if mode.dry_run {
        return plan(&services, &cx, &address.into(), ZnodeDeed::Clear, at(body.path)).await;
    }
    let (clear, confirmed) = body.change()?;
    change(&services, &cx, &address.into(), clear, confirmed).await
}

/// Undoes a change from the last 30 days, unless the znodes have been modified since.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/znode/undo", tag = "znodes", operation_id = "undoZnodeChange", params(Address),
    request_body = UndoZnodeChange, responses((status = 200, body = ZnodeChangeMade)))]
pub(super) async fn undo(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Body(body): Body<UndoZnodeChange>,
) -> Answer {
    Ok(Json(services.undo_znode_change(&cx, &address.into(), body.number).await?.into()))
}

async fn carry(services: &Arc<Services>, cx: &OpContext, name: &EnsembleName, (deed, mode): (ZnodeDeed, Mode), body: CopyZnode) -> Answer {
    if mode.dry_run {
        return plan(services, cx, name, deed, at(body.path)).await;
    }
    change(
        services,
        cx,
        name,
        body.change(deed)?,
        Confirmed { needs_undo: body.needs_undo, ..confirmed(&body.reason, &body.confirm, &body.czxid)? },
    )
    .await
}

async fn change(services: &Arc<Services>, cx: &OpContext, name: &EnsembleName, change: ZnodeChange, confirmed: Confirmed<'_>) -> Answer {
    Ok(Json(services.change_znode(cx, name, &change, confirmed).await?.into()))
}

async fn plan(services: &Services, cx: &OpContext, name: &EnsembleName, deed: ZnodeDeed, form: ZnodeForm) -> Answer {
    let page = services.plan_znode_change(cx, name, (deed, form), None).await?;
    Ok(Json(ZnodeChangeMade::planned(page)))
}

fn at(path: String) -> ZnodeForm {
    ZnodeForm { path, ..ZnodeForm::default() }
}
