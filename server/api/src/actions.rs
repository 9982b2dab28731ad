//! Endpoints that create, adopt, scale, restart, upgrade, repair, restore, recover, stop, start or delete an ensemble, replace a member or
//! expand volumes.
//!
//! Each returns the plan with `dryRun=true`, and otherwise starts an operation or files a change request.

pub(crate) mod change_options;
pub(crate) mod pod_template;
pub(crate) mod security;
pub(crate) mod settings;

use axum::{
    Json,
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use menagerie_core::{context::RequestContext, error::Error};
use menagerie_model::{
    EnsembleName,
    actions::{expand_volumes::VolumePurpose, intent::Intent, restart::RestartBy},
    error::AppError,
};
use menagerie_service::Services;
use menagerie_view::actions::{expand_volumes::ExpandForm, restore::RestorePointForm};
use menagerie_wire::{
    Confirm, Delete, ExpandVolumes, NewEnsemble, Operation, Plan, Recover, ReplaceMember, Restart, RestoreTo, ScaleTo, UpgradeTo,
};

use super::{
    actions::change_options::{ChangeParams, check_if_match},
    extract::{ApiJson, ApiQuery},
    requests::respond_submitted,
};
use crate::{
    caller::{Caller, EnsemblePath},
    problem::ApiError,
};

/// Creates an ensemble.
#[utoipa::path(post, path = "/ensembles", tag = "ensembles", operation_id = "createEnsemble", params(ChangeParams), request_body = NewEnsemble,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn create(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(request): ApiJson<NewEnsemble>,
) -> Result<Response, ApiError> {
    let form = request.to_form();
    let cx = params.apply(cx)?;
    if params.dry_run {
        return Ok(Json(Plan::from(services.actions().plan_creation(&cx, &form).await?)).into_response());
    }
    let submitted = services.operations().request_create(&cx, &form, &request.reason, request.plan.as_deref()).await?;
    respond_submitted(&services, &cx, submitted).await
}

/// Changes the number of voters, and keeps the quorum in every step.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/scale", tag = "ensembles", operation_id = "scaleEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = ScaleTo,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn scale(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(request): ApiJson<ScaleTo>,
) -> Result<Response, ApiError> {
    let intent = Intent::scale(request.members, request.observers);
    plan_or_start(&services, cx, &name, intent, params, &headers, Confirm { reason: request.reason, plan: request.plan }).await
}

/// Restarts one member or all: through Menagerie, with the leader last, or through the ensemble's operator or controller.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/restart", tag = "ensembles", operation_id = "restartEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Restart,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn restart(
    Caller(services, cx): Caller,
    EnsemblePath(ensemble): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(restart): ApiJson<Restart>,
) -> Result<Response, ApiError> {
    let by = RestartBy::from(restart.by);
    if restart.member.is_some() && by != RestartBy::Menagerie {
        let reason = "Only the method `panel` can restart a single member.".into();
        return Err(Error::new(AppError::BadParameter { name: "member".into(), reason }, "could not accept a restart").into());
    }
    let intent = Intent::restart(by, restart.member);
    plan_or_start(&services, cx, &ensemble, intent, params, &headers, Confirm { reason: restart.reason, plan: restart.plan }).await
}

/// Deletes the object that defines the ensemble, and with it the members. Volumes are deleted only on request.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/delete", tag = "ensembles", operation_id = "deleteEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Delete,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn delete(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(delete): ApiJson<Delete>,
) -> Result<Response, ApiError> {
    let intent = Intent::Delete { volumes: delete.volumes };
    plan_or_start(&services, cx, &name, intent, params, &headers, Confirm { reason: delete.reason, plan: delete.plan }).await
}

/// Repairs an ensemble after a failed change. Restores the configuration of its healthy members and replaces only pods that aren't serving.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/repair", tag = "ensembles", operation_id = "repairEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Confirm,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn repair(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(confirm): ApiJson<Confirm>,
) -> Result<Response, ApiError> {
    plan_or_start(&services, cx, &name, Intent::Repair, params, &headers, confirm).await
}

/// Replaces a permanently lost member. Its remaining objects are deleted, and the new member syncs from the others.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/replace", tag = "ensembles", operation_id = "replaceMember",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = ReplaceMember,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn replace(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(replace): ApiJson<ReplaceMember>,
) -> Result<Response, ApiError> {
    let intent = Intent::Replace { myid: replace.member };
    plan_or_start(&services, cx, &name, intent, params, &headers, Confirm { reason: replace.reason, plan: replace.plan }).await
}

/// Expands the members' volumes while they are in use, and brings back members whose disks were full.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/expand-volumes", tag = "ensembles", operation_id = "expandVolumes",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = ExpandVolumes,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn expand_volumes(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(body): ApiJson<ExpandVolumes>,
) -> Result<Response, ApiError> {
    check_if_match(&services, &cx, &name, &headers).await?;
    let cx = params.apply(cx)?;
    let form = ExpandForm::for_review(if body.log { VolumePurpose::Log } else { VolumePurpose::Data }, &body.storage);
    if params.dry_run {
        return Ok(Json(Plan::from(services.actions().plan_expand_volumes(&cx, &name, &form).await?)).into_response());
    }
    let submitted = services.actions().request_expand_volumes(&cx, &name, &form, &body.reason, body.plan.as_deref()).await?;
    respond_submitted(&services, &cx, submitted).await
}

/// Replaces all data of one of Menagerie's own ensembles with that of an exact backup, or of a time in its shipped logs.
///
/// The present data is saved first. The caller must also administer the source.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/restore", tag = "ensembles", operation_id = "restoreEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = RestoreTo,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn restore(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(body): ApiJson<RestoreTo>,
) -> Result<Response, ApiError> {
    check_if_match(&services, &cx, &name, &headers).await?;
    let cx = params.apply(cx)?;
    let form = RestorePointForm { source: body.source, time: body.time, backup: body.backup, review: String::new() };
    if params.dry_run {
        return Ok(Json(Plan::from(services.actions().plan_restore(&cx, &name, &form).await?)).into_response());
    }
    let submitted = services.actions().request_restore(&cx, &name, &form, None, &body.reason, body.plan.as_deref()).await?;
    respond_submitted(&services, &cx, submitted).await
}

/// Rebuilds one of Menagerie's own ensembles that has lost its quorum for good, from the most recent volume or exact backup.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/recover", tag = "ensembles", operation_id = "recoverEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Recover,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn recover(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(body): ApiJson<Recover>,
) -> Result<Response, ApiError> {
    let intent = Intent::Recover { lost: body.lost };
    plan_or_start(&services, cx, &name, intent, params, &headers, Confirm { reason: body.reason, plan: body.plan }).await
}

/// Makes a plain or Helm-made StatefulSet one of Menagerie's own by rolling restarts, or continues an interrupted adoption.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/adopt", tag = "ensembles", operation_id = "adoptEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Confirm,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn adopt(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(confirm): ApiJson<Confirm>,
) -> Result<Response, ApiError> {
    plan_or_start(&services, cx, &name, Intent::Adopt, params, &headers, confirm).await
}

/// Takes an unfinished adoption back: restores the original pod template, and restarts the members that were converted.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/undo-adoption", tag = "ensembles", operation_id = "undoAdoption",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Confirm,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn undo_adoption(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(confirm): ApiJson<Confirm>,
) -> Result<Response, ApiError> {
    plan_or_start(&services, cx, &name, Intent::UndoAdoption, params, &headers, confirm).await
}

/// Stops all members and keeps their volumes. The ensemble serves no clients until it is started again.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/stop", tag = "ensembles", operation_id = "stopEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Confirm,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn stop(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(confirm): ApiJson<Confirm>,
) -> Result<Response, ApiError> {
    plan_or_start(&services, cx, &name, Intent::Stop, params, &headers, confirm).await
}

/// Starts a stopped ensemble with its previous number of members.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/start", tag = "ensembles", operation_id = "startEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Confirm,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn start(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(confirm): ApiJson<Confirm>,
) -> Result<Response, ApiError> {
    plan_or_start(&services, cx, &name, Intent::Start, params, &headers, confirm).await
}

/// Changes ZooKeeper's version, one member at a time.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/upgrade", tag = "ensembles", operation_id = "upgradeEnsemble",
    params(EnsemblePath, ChangeParams, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = UpgradeTo,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn upgrade(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    headers: HeaderMap,
    ApiJson(request): ApiJson<UpgradeTo>,
) -> Result<Response, ApiError> {
    let intent = Intent::Upgrade { version: request.version, image: String::new() };
    plan_or_start(&services, cx, &name, intent, params, &headers, Confirm { reason: request.reason, plan: request.plan }).await
}

async fn plan_or_start(
    services: &Services,
    cx: RequestContext,
    name: &EnsembleName,
    intent: Intent,
    params: ChangeParams,
    headers: &HeaderMap,
    confirm: Confirm,
) -> Result<Response, ApiError> {
    check_if_match(services, &cx, name, headers).await?;
    let cx = params.apply(cx)?;
    if params.dry_run {
        return Ok(Json(Plan::from(services.actions().plan(&cx, name, &intent).await?)).into_response());
    }
    let submitted = services.operations().request(&cx, name, intent, &confirm.reason, confirm.plan.as_deref()).await?;
    respond_submitted(services, &cx, submitted).await
}
