//! Endpoints for alerts, mutes and thresholds.

pub(crate) mod receivers;

use axum::{Json, http::StatusCode};
use menagerie_model::access::Scope;
use menagerie_wire::{Alert, AlertRule, Created, Mute, NewMute, NewThreshold, Page, Threshold};
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    access::IdPath,
    ensemble::single_page,
    extract::{ApiJson, ApiPath, ApiQuery},
};
use crate::{caller::Caller, problem::ApiError};

/// The scope to filter by.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ScopeParams {
    /// `cluster`, `cluster/namespace` or `cluster/namespace/name`. Defaults to the whole fleet.
    #[param(value_type = Option<String>, example = "alpha/orders")]
    scope: Option<Scope>,
}

impl ScopeParams {
    fn into_scope(self) -> String {
        self.scope.map(String::from).unwrap_or_default()
    }
}

/// Lists firing alerts, most urgent first.
#[utoipa::path(
    get,
    path = "/alerts",
    tag = "alerts",
    operation_id = "listAlerts",
    params(ScopeParams),
    responses((status = 200, body = Page<Alert>))
)]
pub(super) async fn list(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ScopeParams>,
) -> Json<Page<Alert>> {
    let rows = services.alerts().list_alerts(&cx, &params.into_scope());
    let rights = cx.rights();
    single_page(
        rows.into_iter()
            .map(|row| {
                Alert::new(
                    services.actions().diagnose_alert(Some(&rights), &row.alert),
                    row.muted_until,
                    services.clock.now(),
                )
            })
            .collect(),
    )
}

/// Lists the last 50 resolved alerts, newest first.
#[utoipa::path(
    get,
    path = "/alerts/resolved",
    tag = "alerts",
    operation_id = "listResolvedAlerts",
    params(ScopeParams),
    responses((status = 200, body = Page<Alert>))
)]
pub(super) async fn list_resolved(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ScopeParams>,
) -> Result<Json<Page<Alert>>, ApiError> {
    let alerts = services.alerts().list_resolved_alerts(&cx, &params.into_scope()).await?;
    Ok(single_page(
        alerts.into_iter().map(|alert| Alert::new(alert, None, services.clock.now())).collect(),
    ))
}

/// Acknowledges an alert to show that the caller is handling it. The alert keeps firing.
#[utoipa::path(
    post,
    path = "/alerts/{id}/acknowledge",
    tag = "alerts",
    operation_id = "acknowledgeAlert",
    params(IdPath),
    responses((status = 204, description = "The alert was acknowledged."))
)]
pub(super) async fn acknowledge(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<StatusCode, ApiError> {
    services.alerts().acknowledge_alert(&cx, &path.id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lists active mutes.
#[utoipa::path(
    get,
    path = "/alert-mutes",
    tag = "alerts",
    operation_id = "listMutes",
    params(ScopeParams),
    responses((status = 200, body = Page<Mute>))
)]
pub(super) async fn list_mutes(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ScopeParams>,
) -> Json<Page<Mute>> {
    single_page(services.alerts().list_mutes(&cx, &params.into_scope()))
}

/// Mutes alerts. They are still listed, but not sent until the mute ends.
#[utoipa::path(
    post,
    path = "/alert-mutes",
    tag = "alerts",
    operation_id = "muteAlerts",
    request_body = NewMute,
    responses((status = 201, body = Created))
)]
pub(super) async fn mute(
    Caller(services, cx): Caller,
    ApiJson(body): ApiJson<NewMute>,
) -> Result<(StatusCode, Json<Created>), ApiError> {
    Ok((
        StatusCode::CREATED,
        Json(Created { id: services.alerts().mute_alerts(&cx, &body.into()).await? }),
    ))
}

/// Ends a mute. Alerts that are still firing are then sent.
#[utoipa::path(
    delete,
    path = "/alert-mutes/{id}",
    tag = "alerts",
    operation_id = "unmuteAlerts",
    params(IdPath),
    responses((status = 204, description = "The mute has ended."))
)]
pub(super) async fn unmute(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<StatusCode, ApiError> {
    services.alerts().unmute_alerts(&cx, &path.id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lists the alert rules with their effective thresholds.
#[utoipa::path(
    get,
    path = "/alert-rules",
    tag = "alerts",
    operation_id = "listAlertRules",
    params(ScopeParams),
    responses((status = 200, body = Page<AlertRule>))
)]
pub(super) async fn list_rules(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ScopeParams>,
) -> Json<Page<AlertRule>> {
    single_page(services.alerts().alert_rules(&cx, &params.into_scope()).rules)
}

/// Lists the thresholds that override the defaults.
#[utoipa::path(
    get,
    path = "/alert-thresholds",
    tag = "alerts",
    operation_id = "listThresholds",
    params(ScopeParams),
    responses((status = 200, body = Page<Threshold>))
)]
pub(super) async fn list_thresholds(
    Caller(services, cx): Caller,
    ApiQuery(params): ApiQuery<ScopeParams>,
) -> Json<Page<Threshold>> {
    single_page(services.alerts().list_thresholds(&cx, &params.into_scope()))
}

/// Sets a threshold, replacing any with the same rule, scope and labels.
#[utoipa::path(
    post,
    path = "/alert-thresholds",
    tag = "alerts",
    operation_id = "setThreshold",
    request_body = NewThreshold,
    responses((status = 201, body = Created))
)]
pub(super) async fn set_threshold(
    Caller(services, cx): Caller,
    ApiJson(body): ApiJson<NewThreshold>,
) -> Result<(StatusCode, Json<Created>), ApiError> {
    Ok((
        StatusCode::CREATED,
        Json(Created { id: services.alerts().set_threshold(&cx, &body.into()).await? }),
    ))
}

/// Removes a threshold.
#[utoipa::path(
    delete,
    path = "/alert-thresholds/{id}",
    tag = "alerts",
    operation_id = "removeThreshold",
    params(IdPath),
    responses((status = 204, description = "The threshold was removed."))
)]
pub(super) async fn remove_threshold(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<StatusCode, ApiError> {
    services.alerts().remove_threshold(&cx, &path.id).await?;
    Ok(StatusCode::NO_CONTENT)
}
