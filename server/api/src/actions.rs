//! Endpoints that create, scale, restart, upgrade, repair, stop, start or delete an ensemble, or replace a member.
//!
//! Each returns the plan with `dryRun=true`, and starts an operation otherwise.

use std::sync::Arc;

use axum::{
    Extension, Json,
    extract::State,
    http::HeaderMap,
    response::{IntoResponse, Response},
};
use menagerie_core::context::OpContext;
use menagerie_model::{EnsembleName, plan::Intent};
use menagerie_service::Services;

use super::{
    ensembles::Address,
    extract::{Asked, Body, Named},
    mode::{Mode, unchanged},
    operations::accepted,
    wire::{Confirm, Delete, NewEnsemble, Operation, Plan, ReplaceMember, Restart, ScaleTo, UpgradeTo},
};
use crate::problem::Refusal;

/// Creates an ensemble.
#[utoipa::path(post, path = "/ensembles", tag = "ensembles", operation_id = "createEnsemble", params(Mode), request_body = NewEnsemble,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn create(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(mode): Asked<Mode>,
    Body(new): Body<NewEnsemble>,
) -> Result<Response, Refusal> {
    let form = new.form();
    if mode.dry_run {
        return Ok(Json(Plan::from(services.plan_creation(&cx, &form).await?)).into_response());
    }
    let id = services.request_create(&cx, &form, &new.reason, new.plan.as_deref()).await?;
    accepted(&services, &cx, &id).await
}

/// Changes the number of voters, one member at a time.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/scale", tag = "ensembles", operation_id = "scaleEnsemble",
    params(Address, Mode, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = ScaleTo,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn scale(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    headers: HeaderMap,
    Body(to): Body<ScaleTo>,
) -> Result<Response, Refusal> {
    let intent = Intent::Scale { to: to.members };
    act(&services, &cx, &address.into(), intent, mode, &headers, Confirm { reason: to.reason, plan: to.plan }).await
}

/// Restarts every member, either through Menagerie, with the leader last, or through the ensemble's operator or controller.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/restart", tag = "ensembles", operation_id = "restartEnsemble",
    params(Address, Mode, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Restart,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn restart(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    headers: HeaderMap,
    Body(restart): Body<Restart>,
) -> Result<Response, Refusal> {
    let intent = Intent::Restart { by: restart.by.into() };
    act(&services, &cx, &address.into(), intent, mode, &headers, Confirm { reason: restart.reason, plan: restart.plan }).await
}

/// Deletes the object that defines the ensemble, and with it the members. Volumes are deleted only on request.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/delete", tag = "ensembles", operation_id = "deleteEnsemble",
    params(Address, Mode, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Delete,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn delete(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    headers: HeaderMap,
    Body(delete): Body<Delete>,
) -> Result<Response, Refusal> {
    let intent = Intent::Delete { volumes: delete.volumes };
    act(&services, &cx, &address.into(), intent, mode, &headers, Confirm { reason: delete.reason, plan: delete.plan }).await
}

/// Repairs an ensemble after a failed change. Restores the configuration of its healthy members and replaces only pods that aren't serving.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/repair", tag = "ensembles", operation_id = "repairEnsemble",
    params(Address, Mode, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Confirm,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn repair(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    headers: HeaderMap,
    Body(confirm): Body<Confirm>,
) -> Result<Response, Refusal> {
    act(&services, &cx, &address.into(), Intent::Repair, mode, &headers, confirm).await
}

/// Replaces a permanently lost member. Its remaining objects are deleted, and the new member syncs from the others.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/replace", tag = "ensembles", operation_id = "replaceMember",
    params(Address, Mode, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = ReplaceMember,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn replace(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    headers: HeaderMap,
    Body(replace): Body<ReplaceMember>,
) -> Result<Response, Refusal> {
    let intent = Intent::Replace { myid: replace.member };
    act(&services, &cx, &address.into(), intent, mode, &headers, Confirm { reason: replace.reason, plan: replace.plan }).await
}

/// Stops all members and keeps their volumes. The ensemble serves no clients until it is started again.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/stop", tag = "ensembles", operation_id = "stopEnsemble",
    params(Address, Mode, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Confirm,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn stop(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    headers: HeaderMap,
    Body(confirm): Body<Confirm>,
) -> Result<Response, Refusal> {
    act(&services, &cx, &address.into(), Intent::Stop, mode, &headers, confirm).await
}

/// Starts a stopped ensemble with its previous number of members.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/start", tag = "ensembles", operation_id = "startEnsemble",
    params(Address, Mode, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = Confirm,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn start(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    headers: HeaderMap,
    Body(confirm): Body<Confirm>,
) -> Result<Response, Refusal> {
    act(&services, &cx, &address.into(), Intent::Start, mode, &headers, confirm).await
}

/// Changes ZooKeeper's version, one member at a time.
#[utoipa::path(post, path = "/ensembles/{cluster}/{namespace}/{name}/upgrade", tag = "ensembles", operation_id = "upgradeEnsemble",
    params(Address, Mode, ("If-Match" = Option<String>, Header, nullable = false, description = "An ensemble's `ETag`.")), request_body = UpgradeTo,
    responses((status = 200, body = Plan, description = "The plan, with `dryRun=true`."), (status = 202, body = Operation)))]
pub(super) async fn upgrade(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(mode): Asked<Mode>,
    headers: HeaderMap,
    Body(to): Body<UpgradeTo>,
) -> Result<Response, Refusal> {
    let intent = Intent::Upgrade { version: to.version, image: String::new() };
    act(&services, &cx, &address.into(), intent, mode, &headers, Confirm { reason: to.reason, plan: to.plan }).await
}

async fn act(
    services: &Services,
    cx: &OpContext,
    name: &EnsembleName,
    intent: Intent,
    mode: Mode,
    headers: &HeaderMap,
    confirm: Confirm,
) -> Result<Response, Refusal> {
    unchanged(services, cx, name, headers).await?;
    if mode.dry_run {
        return Ok(Json(Plan::from(services.plan(cx, name, &intent).await?)).into_response());
    }
    let id = services.request(cx, name, intent, &confirm.reason, confirm.plan.as_deref()).await?;
    accepted(services, cx, &id).await
}
