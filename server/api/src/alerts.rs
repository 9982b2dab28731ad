//! Endpoints for alerts, mutes and thresholds.

use std::sync::Arc;

use axum::{Extension, Json, extract::State, http::StatusCode};
use menagerie_core::context::OpContext;
use menagerie_model::access::Scope;
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    access::Address,
    ensembles::whole,
    extract::{Asked, Body, Named},
    wire::{Alert, AlertRule, Created, Mute, NewMute, NewThreshold, Page, Threshold},
};
use crate::problem::Refusal;

/// The scope to filter by.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Within {
    /// `cluster`, `cluster/namespace` or `cluster/namespace/name`. Defaults to the whole fleet.
    #[param(value_type = Option<String>, example = "alpha/orders")]
    scope: Option<Scope>,
}

impl Within {
    fn text(self) -> String {
        self.scope.map(String::from).unwrap_or_default()
    }
}

/// Lists firing alerts, most urgent first.
#[utoipa::path(get, path = "/alerts", tag = "alerts", operation_id = "listAlerts", params(Within),
    responses((status = 200, body = Page<Alert>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(within): Asked<Within>,
) -> Json<Page<Alert>> {
    let rows = services.list_alerts(&cx, &within.text());
    whole(rows.into_iter().map(|row| Alert::of(row.alert, row.muted_until, services.clock.now())).collect())
}

/// Lists the last 50 resolved alerts, newest first.
#[utoipa::path(get, path = "/alerts/resolved", tag = "alerts", operation_id = "listResolvedAlerts", params(Within),
    responses((status = 200, body = Page<Alert>)))]
pub(super) async fn resolved(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(within): Asked<Within>,
) -> Result<Json<Page<Alert>>, Refusal> {
    let alerts = services.list_resolved_alerts(&cx, &within.text()).await?;
    Ok(whole(alerts.into_iter().map(|alert| Alert::of(alert, None, services.clock.now())).collect()))
}

/// Acknowledges an alert to show that the caller is handling it. The alert keeps firing.
#[utoipa::path(post, path = "/alerts/{id}/acknowledge", tag = "alerts", operation_id = "acknowledgeAlert", params(Address),
    responses((status = 204, description = "The alert was acknowledged.")))]
pub(super) async fn acknowledge(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<StatusCode, Refusal> {
    services.acknowledge_alert(&cx, &address.id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lists active mutes.
#[utoipa::path(get, path = "/alert-mutes", tag = "alerts", operation_id = "listMutes", params(Within),
    responses((status = 200, body = Page<Mute>)))]
pub(super) async fn mutes(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(within): Asked<Within>,
) -> Json<Page<Mute>> {
    whole(services.list_mutes(&cx, &within.text()))
}

/// Mutes alerts. They are still listed, but not sent until the mute ends.
#[utoipa::path(post, path = "/alert-mutes", tag = "alerts", operation_id = "muteAlerts", request_body = NewMute,
    responses((status = 201, body = Created)))]
pub(super) async fn mute(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Body(new): Body<NewMute>,
) -> Result<(StatusCode, Json<Created>), Refusal> {
    Ok((StatusCode::CREATED, Json(Created { id: services.mute_alerts(&cx, &new.into()).await? })))
}

/// Ends a mute. Alerts that are still firing are then sent.
#[utoipa::path(delete, path = "/alert-mutes/{id}", tag = "alerts", operation_id = "unmuteAlerts", params(Address),
    responses((status = 204, description = "The mute has ended.")))]
pub(super) async fn unmute(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<StatusCode, Refusal> {
    services.unmute_alerts(&cx, &address.id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Lists the alert rules with their effective thresholds.
#[utoipa::path(get, path = "/alert-rules", tag = "alerts", operation_id = "listAlertRules", params(Within),
    responses((status = 200, body = Page<AlertRule>)))]
pub(super) async fn rules(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(within): Asked<Within>,
) -> Json<Page<AlertRule>> {
    whole(services.alert_rules(&cx, &within.text()).rules)
}

/// Lists the thresholds that override the defaults.
#[utoipa::path(get, path = "/alert-thresholds", tag = "alerts", operation_id = "listThresholds", params(Within),
    responses((status = 200, body = Page<Threshold>)))]
pub(super) async fn thresholds(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Asked(within): Asked<Within>,
) -> Json<Page<Threshold>> {
    whole(services.list_thresholds(&cx, &within.text()))
}

/// Sets a threshold, replacing any with the same rule, scope and labels.
#[utoipa::path(post, path = "/alert-thresholds", tag = "alerts", operation_id = "setThreshold", request_body = NewThreshold,
    responses((status = 201, body = Created)))]
pub(super) async fn set_threshold(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Body(new): Body<NewThreshold>,
) -> Result<(StatusCode, Json<Created>), Refusal> {
    Ok((StatusCode::CREATED, Json(Created { id: services.set_threshold(&cx, &new.into()).await? })))
}

/// Removes a threshold.
#[utoipa::path(delete, path = "/alert-thresholds/{id}", tag = "alerts", operation_id = "removeThreshold", params(Address),
    responses((status = 204, description = "The threshold was removed.")))]
pub(super) async fn remove_threshold(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<StatusCode, Refusal> {
    services.remove_threshold(&cx, &address.id).await?;
    Ok(StatusCode::NO_CONTENT)
}
