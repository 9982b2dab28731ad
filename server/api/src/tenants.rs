//! Endpoints that share an ensemble, and that create and change tenants.

use axum::{
    Json,
    response::{IntoResponse, Response},
};
use menagerie_core::context::RequestContext;
use menagerie_service::Services;
use menagerie_view::{
    requests::page::Submitted,
    tenants::{
        NewTenantForm, SharingForm, SharingPage, TenantAction, TenantChangeForm, TenantPlan,
    },
};
use menagerie_wire::{
    ChangeRequest, CloseZnodes, DeleteTenant, NewTenant, Page, ResizeTenant, SharedEnsemble,
    Sharing, SharingTerms, Tenant, TenantChange, ZnodesClosed,
};

use crate::{
    actions::change_options::{ChangeParams, DryRunParams},
    caller::{Caller, EnsemblePath},
    ensemble::single_page,
    extract::{ApiJson, ApiQuery},
    problem::ApiError,
    requests::respond_requested,
};

/// Lists the tenants that the caller can see.
#[utoipa::path(
    get,
    path = "/tenants",
    tag = "tenants",
    operation_id = "listTenants",
    responses((status = 200, body = Page<Tenant>))
)]
pub(crate) async fn list(Caller(services, cx): Caller) -> Result<Json<Page<Tenant>>, ApiError> {
    Ok(single_page(services.tenants().list_tenants(&cx)))
}

/// Lists the ensembles on which the caller can create a tenant.
#[utoipa::path(
    get,
    path = "/shared-ensembles",
    tag = "tenants",
    operation_id = "listSharedEnsembles",
    responses((status = 200, body = Page<SharedEnsemble>))
)]
pub(crate) async fn list_offers(
    Caller(services, cx): Caller,
) -> Result<Json<Page<SharedEnsemble>>, ApiError> {
    Ok(single_page(services.tenants().list_offers(&cx).await?))
}

/// Creates a tenant: its chroot, its quota and its Secret. Nothing restarts.
///
/// The policies of its namespace treat that as the creation of an ensemble without members.
#[utoipa::path(
    post,
    path = "/tenants",
    tag = "tenants",
    operation_id = "createTenant",
    params(ChangeParams),
    request_body = NewTenant,
    responses(
        (status = 200, body = TenantChange),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn create(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(body): ApiJson<NewTenant>,
) -> Result<Response, ApiError> {
    let NewTenant { shared_ensemble, namespace, name, znodes, bytes, path, reason } = body;
    let form = NewTenantForm {
        shared_ensemble,
        namespace,
        name,
        znodes: to_text(znodes),
        bytes: to_text(bytes),
        path: to_text(path),
        review: true,
    };
    let plan = services.tenants().plan_creation(&cx, &form).await?;
    submit(&services, cx, &params, plan, &reason).await
}

/// Returns a tenant by its full name.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/tenant",
    tag = "tenants",
    operation_id = "getTenant",
    params(EnsemblePath),
    responses((status = 200, body = Tenant))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Result<Json<Tenant>, ApiError> {
    Ok(Json(services.tenants().get_tenant(&cx, &name)?.into()))
}

/// Changes a tenant's quota, under the policies' rule for `scale`.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/tenant/resize",
    tag = "tenants",
    operation_id = "resizeTenant",
    params(EnsemblePath, ChangeParams),
    request_body = ResizeTenant,
    responses(
        (status = 200, body = TenantChange),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn resize(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(body): ApiJson<ResizeTenant>,
) -> Result<Response, ApiError> {
    let form = TenantChangeForm {
        znodes: to_text(body.znodes),
        bytes: to_text(body.bytes),
        ..TenantChangeForm::default()
    };
    let plan = services.tenants().plan_form(&cx, &name, TenantAction::Resize, &form).await?;
    submit(&services, cx, &params, plan, &body.reason).await
}

/// Saves a tenant's znodes as a backup, and then deletes them, its quota and its Secret. A dry run
/// lists who is still connected.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/tenant/delete",
    tag = "tenants",
    operation_id = "deleteTenant",
    params(EnsemblePath, ChangeParams),
    request_body = DeleteTenant,
    responses(
        (status = 200, body = TenantChange),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn delete(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(body): ApiJson<DeleteTenant>,
) -> Result<Response, ApiError> {
    let form = TenantChangeForm { keep_znodes: body.keep_znodes, ..TenantChangeForm::default() };
    let plan = services.tenants().plan_form(&cx, &name, TenantAction::Delete, &form).await?;
    submit(&services, cx, &params, plan, &body.reason).await
}

/// Closes the znodes of a tenant that everyone, an address or another tenant may read or write,
/// under the policies' rule for `znode_write`.
///
/// A dry run lists the first of them, and the clients that may lose their access.
#[utoipa::path(
    post,
    path = "/ensembles/{cluster}/{namespace}/{name}/tenant/close",
    tag = "tenants",
    operation_id = "closeTenantZnodes",
    params(EnsemblePath, ChangeParams),
    request_body = CloseZnodes,
    responses(
        (status = 200, body = ZnodesClosed),
        (status = 202, body = ChangeRequest, description = "The change was filed as a request.")
    )
)]
pub(crate) async fn close(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ChangeParams>,
    ApiJson(body): ApiJson<CloseZnodes>,
) -> Result<Response, ApiError> {
    let planned = ZnodesClosed::from(services.znodes().plan_closing(&cx, &name).await?);
    if params.dry_run {
        return Ok(Json(planned).into_response());
    }
    let cx = params.apply(cx)?;
    match services.znodes().close_open_znodes(&cx, &name, &body.reason).await? {
        Submitted::Started(closed) => {
            Ok(Json(ZnodesClosed { znodes: closed.znodes, changes: closed.changes, ..planned })
                .into_response())
        }
        Submitted::Requested(id) => respond_requested(&services, &cx, &id).await,
    }
}

/// Returns the terms on which an ensemble takes tenants, with its spare logins and its tenants.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/sharing",
    tag = "tenants",
    operation_id = "getSharing",
    params(EnsemblePath),
    responses((status = 200, body = Sharing))
)]
pub(crate) async fn get_sharing(
    Caller(services, cx): Caller,
    EnsemblePath(host): EnsemblePath,
) -> Result<Json<Sharing>, ApiError> {
    Ok(Json(services.tenants().get_sharing(&cx, &host).await?.into()))
}

/// Replaces those terms. Tenants can be created once the response's `addUsers` have been added with
/// `POST …/security`. That change also enforces quotas, requires SASL and closes the root. If the
/// tree has other data, it needs its plan's fingerprint.
///
/// A dry run returns the new terms with everything else as it is now.
#[utoipa::path(
    put,
    path = "/ensembles/{cluster}/{namespace}/{name}/sharing",
    tag = "tenants",
    operation_id = "saveSharing",
    params(EnsemblePath, DryRunParams),
    request_body = SharingTerms,
    responses((status = 200, body = Sharing))
)]
pub(crate) async fn save_sharing(
    Caller(services, cx): Caller,
    EnsemblePath(host): EnsemblePath,
    ApiQuery(params): ApiQuery<DryRunParams>,
    ApiJson(terms): ApiJson<SharingTerms>,
) -> Result<Json<Sharing>, ApiError> {
    let form = SharingForm {
        teams: terms.teams.join(","),
        default_znodes: to_text(terms.default_znodes),
        default_bytes: to_text(terms.default_bytes),
        max_znodes: to_text(terms.max_znodes),
        max_bytes: to_text(terms.max_bytes),
        spare_logins: to_text(terms.spare_logins),
    };
    let tenants = services.tenants();
    if params.dry_run {
        let sharing = Some(tenants.plan_sharing(&cx, &host, &form)?);
        return Ok(Json(SharingPage { sharing, ..tenants.get_sharing(&cx, &host).await? }.into()));
    }
    Ok(Json(tenants.save_sharing(&cx, &host, &form).await?.into()))
}

async fn submit(
    services: &Services,
    cx: RequestContext,
    params: &ChangeParams,
    plan: TenantPlan,
    reason: &str,
) -> Result<Response, ApiError> {
    let planned = TenantChange::from(plan.clone());
    if params.dry_run {
        return Ok(Json(planned).into_response());
    }
    let cx = params.apply(cx)?;
    match services.tenants().submit_change(&cx, plan, reason).await? {
        Submitted::Started(row) => {
            Ok(Json(TenantChange { tenant: row.map(Into::into), ..planned }).into_response())
        }
        Submitted::Requested(id) => respond_requested(services, &cx, &id).await,
    }
}

fn to_text(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}
