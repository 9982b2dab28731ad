//! Endpoints that change znodes.
//!
//! Each change names the expected version, is recorded before it is applied, and can be undone
//! unless the znodes have been modified since.

use axum::{
    Json,
    http::header,
    response::{IntoResponse, Response},
};
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::EnsembleName;
use menagerie_service::{Services, znodes::Confirmation};
use menagerie_view::znodes::change::{ZnodeChange, action::ZnodeAction, form::ZnodeForm};
use menagerie_wire::{
    ChangeRequest, ClearZnode, CopyZnode, CreateZnode, DeleteZnode, Page, SetZnodeAcl,
    SetZnodeQuota, UndoZnodeChange, WriteZnode, ZnodeChangeResult, ZnodeChangeRow,
};
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    convert::{self, describe_change, parse_confirmation},
    results::respond,
};
use crate::{
    actions::change_options::{ChangeParams, LongChangeParams, SubmitParams, WaitParams},
    caller::{Caller, EnsemblePath},
    ensemble::single_page,
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
};

type ChangeResponse = Result<Response, ApiError>;

/// The znode to read.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ZnodeParams {
    /// The absolute path, such as `/brokers/ids`.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
}

/// Returns a znode's raw data. The `ETag` is the version to send with a change.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/data",
    tag = "znodes",
    operation_id = "getZnodeData",
    params(EnsemblePath, ZnodeParams),
    responses(
        (
            status = 200,
            content_type = "application/octet-stream",
            body = Vec<u8>,
            headers(("ETag" = String, description = "The version of the data."))
        )
    )
)]
pub(crate) async fn get_data(
    Caller(services, cx): Caller,
    EnsemblePath(ensemble): EnsemblePath,
    ApiQuery(params): ApiQuery<ZnodeParams>,
) -> Result<Response, ApiError> {
    let (path, bytes, version) = services.znodes().znode_data(&cx, &ensemble, &params.path).await?;
    let name = file_name(path.name());
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream".to_owned()),
        (header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\"")),
        (header::ETAG, format!("\"{version}\"")),
    ];
    Ok((headers, bytes).into_response())
}

/// Returns a name for a znode's data that is safe in a header.
fn file_name(znode_name: &str) -> String {
    if znode_name.is_empty() {
        return "root".to_owned();
    }
    znode_name.replace(|c: char| !c.is_ascii_alphanumeric() && !"-._".contains(c), "_")
}

/// Lists the last ten changes made through Menagerie to a znode or its descendants.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/changes",
    tag = "znodes",
    operation_id = "listZnodeChanges",
    params(EnsemblePath, ZnodeParams),
    responses((status = 200, body = Page<ZnodeChangeRow>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ZnodeParams>,
) -> Result<Json<Page<ZnodeChangeRow>>, ApiError> {
    let changes = services.znodes().list_znode_changes(&cx, &name, &params.path).await?;
    Ok(single_page(changes.into_iter().map(ZnodeChangeRow::from).collect()))
}

/// Creates a znode.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/create",
    tag = "znodes",
    operation_id = "createZnode",
    params(EnsemblePath, SubmitParams),
    request_body = CreateZnode,
    responses(
        (status = 200, body = ZnodeChangeResult),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn create(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    params: SubmitParams,
    ApiJson(body): ApiJson<CreateZnode>,
) -> ChangeResponse {
    let cx = params.apply(cx)?;
    let confirmation = Confirmation {
        reason: &body.reason,
        allows_lockout: body.allow_lockout,
        ..Confirmation::default()
    };
    apply(&services, &cx, &name, convert::parse_create(&body)?, confirmation).await
}

/// Replaces a znode's data.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/write",
    tag = "znodes",
    operation_id = "writeZnode",
    params(EnsemblePath, SubmitParams),
    request_body = WriteZnode,
    responses(
        (status = 200, body = ZnodeChangeResult),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn write(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    params: SubmitParams,
    ApiJson(body): ApiJson<WriteZnode>,
) -> ChangeResponse {
    let cx = params.apply(cx)?;
    apply(
        &services,
        &cx,
        &name,
        convert::parse_write(&body)?,
        Confirmation {
            needs_undo: body.needs_undo,
            without_undo: body.without_undo,
            ..parse_confirmation(&body.reason, &body.confirm, &body.czxid)?
        },
    )
    .await
}

/// Replaces a znode's ACL, recursively if `below` is set.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/acl",
    tag = "znodes",
    operation_id = "setZnodeAcl",
    params(EnsemblePath, ChangeParams, WaitParams),
    request_body = SetZnodeAcl,
    responses(
        (
            status = 200,
            body = ZnodeChangeResult,
            description = "The result, or a preview with `dryRun=true`."
        ),
        (
            status = 202,
            body = ChangeRequest,
            description = "The change was filed as a request. Only with `wait`, the body can \
                instead be the `Operation` that is still running."
        )
    )
)]
pub(crate) async fn set_acl(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<LongChangeParams>,
    ApiJson(body): ApiJson<SetZnodeAcl>,
) -> ChangeResponse {
    let cx = params.apply(cx)?;
    if params.dry_run {
        let form = ZnodeForm { acl: body.acl.join("\n"), ..path_form(body.path) };
        let page =
            services.znodes().plan_znode_change(&cx, &name, ZnodeAction::Acl, form, None).await?;
        return match page.subtree_refusal {
            Some(refusal) if body.below.is_some() => {
                Err(Error::new(*refusal, "could not plan the ACL of a subtree").into())
            }
            _ => Ok(Json(ZnodeChangeResult::from_plan(page)).into_response()),
        };
    }
    apply(
        &services,
        &cx,
        &name,
        convert::parse_acl(&body)?,
        Confirmation { wait: params.wait(), ..convert::parse_acl_confirmation(&body)? },
    )
    .await
}

/// Sets or removes a subtree's quota.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/quota",
    tag = "znodes",
    operation_id = "setZnodeQuota",
    params(EnsemblePath, SubmitParams),
    request_body = SetZnodeQuota,
    responses(
        (status = 200, body = ZnodeChangeResult),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn set_quota(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    params: SubmitParams,
    ApiJson(body): ApiJson<SetZnodeQuota>,
) -> ChangeResponse {
    let cx = params.apply(cx)?;
    apply(
        &services,
        &cx,
        &name,
        convert::parse_quota(&body)?,
        parse_confirmation(&body.reason, &body.confirm, &body.czxid)?,
    )
    .await
}

/// Copies a subtree, except for ephemeral znodes.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/copy",
    tag = "znodes",
    operation_id = "copyZnode",
    params(EnsemblePath, ChangeParams, WaitParams),
    request_body = CopyZnode,
    responses(
        (
            status = 200,
            body = ZnodeChangeResult,
            description = "The result, or a preview with `dryRun=true`."
        ),
        (
            status = 202,
            body = ChangeRequest,
            description = "The change was filed as a request. Only with `wait`, the body can \
                instead be the `Operation` that is still running."
        )
    )
)]
pub(crate) async fn copy(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<LongChangeParams>,
    ApiJson(body): ApiJson<CopyZnode>,
) -> ChangeResponse {
    let cx = params.apply(cx)?;
    copy_or_move(&services, &cx, &name, ZnodeAction::Copy, params, body).await
}

/// Moves a subtree. The move is atomic if it fits into one transaction.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/move",
    tag = "znodes",
    operation_id = "moveZnode",
    params(EnsemblePath, ChangeParams, WaitParams),
    request_body = CopyZnode,
    responses(
        (
            status = 200,
            body = ZnodeChangeResult,
            description = "The result, or a preview with `dryRun=true`."
        ),
        (
            status = 202,
            body = ChangeRequest,
            description = "The change was filed as a request. Only with `wait`, the body can \
                instead be the `Operation` that is still running."
        )
    )
)]
pub(crate) async fn move_subtree(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<LongChangeParams>,
    ApiJson(body): ApiJson<CopyZnode>,
) -> ChangeResponse {
    let cx = params.apply(cx)?;
    copy_or_move(&services, &cx, &name, ZnodeAction::Move, params, body).await
}

/// Deletes a znode, recursively if `below` is set.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/delete",
    tag = "znodes",
    operation_id = "deleteZnode",
    params(EnsemblePath, ChangeParams, WaitParams),
    request_body = DeleteZnode,
    responses(
        (
            status = 200,
            body = ZnodeChangeResult,
            description = "The result, or a preview with `dryRun=true`."
        ),
        (
            status = 202,
            body = ChangeRequest,
            description = "The change was filed as a request. Only with `wait`, the body can \
                instead be the `Operation` that is still running."
        )
    )
)]
pub(crate) async fn delete(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<LongChangeParams>,
    ApiJson(body): ApiJson<DeleteZnode>,
) -> ChangeResponse {
    let cx = params.apply(cx)?;
    if params.dry_run {
        return plan(&services, &cx, &name, ZnodeAction::Delete, path_form(body.path)).await;
    }
    apply(
        &services,
        &cx,
        &name,
        convert::parse_delete(&body)?,
        Confirmation { wait: params.wait(), ..convert::parse_delete_confirmation(&body)? },
    )
    .await
}

/// Recursively deletes a znode's children, in name order.
///
/// With `batch`, it stops after that many. To go on, repeat the request with `cleared.last` as
/// `after`, until `cleared.remaining` is 0.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/clear",
    tag = "znodes",
    operation_id = "clearZnode",
    params(EnsemblePath, ChangeParams, WaitParams),
    request_body = ClearZnode,
    responses(
        (
            status = 200,
            body = ZnodeChangeResult,
            description = "The result, or a preview of all that match with `dryRun=true`."
        ),
        (
            status = 202,
            body = ChangeRequest,
            description = "The change was filed as a request. Only with `wait`, the body can \
                instead be the `Operation` that is still running."
        )
    )
)]
pub(crate) async fn clear(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<LongChangeParams>,
    ApiJson(body): ApiJson<ClearZnode>,
) -> ChangeResponse {
    let cx = params.apply(cx)?;
    if params.dry_run {
        return plan(&services, &cx, &name, ZnodeAction::Clear, convert::clear_form(&body)?).await;
    }
    let (clear, confirmation) = convert::parse_clear(&body)?;
    apply(&services, &cx, &name, clear, Confirmation { wait: params.wait(), ..confirmation }).await
}

/// Undoes a change from the last 30 days, unless the znodes have been modified since.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/undo",
    tag = "znodes",
    operation_id = "undoZnodeChange",
    params(EnsemblePath, SubmitParams, WaitParams),
    request_body = UndoZnodeChange,
    responses(
        (status = 200, body = ZnodeChangeResult),
        (
            status = 202,
            body = ChangeRequest,
            description = "The change was filed as a request. Only with `wait`, the body can \
                instead be the `Operation` that is still running."
        )
    )
)]
pub(crate) async fn undo(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    params: SubmitParams,
    ApiQuery(waiting): ApiQuery<WaitParams>,
    ApiJson(body): ApiJson<UndoZnodeChange>,
) -> ChangeResponse {
    let cx = params.apply(cx)?;
    let outcome =
        services.znodes().undo_znode_change(&cx, &name, body.number, waiting.wait()).await?;
    respond(&services, &cx, outcome.map(describe_change)).await
}

async fn copy_or_move(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    action: ZnodeAction,
    params: LongChangeParams,
    body: CopyZnode,
) -> ChangeResponse {
    if params.dry_run {
        return plan(services, cx, name, action, path_form(body.path)).await;
    }
    apply(
        services,
        cx,
        name,
        convert::parse_copy(&body, action)?,
        Confirmation {
            wait: params.wait(),
            needs_undo: body.needs_undo,
            ..parse_confirmation(&body.reason, &body.confirm, &body.czxid)?
        },
    )
    .await
}

async fn apply(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    change: ZnodeChange,
    confirmation: Confirmation<'_>,
) -> ChangeResponse {
    let outcome = services.znodes().change_znode(cx, name, &change, confirmation).await?;
    respond(services, cx, outcome.map(describe_change)).await
}

async fn plan(
    services: &Services,
    cx: &RequestContext,
    name: &EnsembleName,
    action: ZnodeAction,
    form: ZnodeForm,
) -> ChangeResponse {
    let page = services.znodes().plan_znode_change(cx, name, action, form, None).await?;
    Ok(Json(ZnodeChangeResult::from_plan(page)).into_response())
}

fn path_form(path: String) -> ZnodeForm {
    ZnodeForm { path, ..ZnodeForm::default() }
}
