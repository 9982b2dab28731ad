//! Endpoints for an ensemble's timeline and metric history.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::OpContext;
use menagerie_model::ensemble::timeline::TimelineQuery;
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    ensembles::Address,
    extract::{Asked, Named},
    wire::{Series, Timeline},
};
use crate::problem::Refusal;

/// The time range of the series.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Around {
    /// `1h` (the default), `6h`, `24h`, `7d`, `30d` or `1y`.
    range: String,
    /// The middle of the range. If omitted, the range ends now.
    #[param(example = "2026-12-25T03:10:00Z")]
    at: String,
}

/// The time range of the timeline.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Back {
    /// How far back from now: `1h` (the default), `6h`, `24h`, `7d`, `30d` or `1y`.
    range: String,
    /// Only entries before this time.
    #[param(example = "2026-12-25T03:10:00Z")]
    before: String,
}

/// Returns an ensemble's timeline, newest first: health, roles, pods, spec, findings, operations and Kubernetes events.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/timeline", tag = "ensembles", operation_id = "getTimeline", params(Address, Back),
    responses((status = 200, body = Timeline)))]
pub(super) async fn entries(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(Back { range, before }): Asked<Back>,
) -> Result<Json<Timeline>, Refusal> {
    Ok(Json(services.list_timeline(&cx, &address.into(), &TimelineQuery { range, before, at: String::new() }).await?.into()))
}

/// Returns each member's metrics as 180 points, each the peak of its interval.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/series", tag = "ensembles", operation_id = "getSeries", params(Address, Around),
    responses((status = 200, body = Series)))]
pub(super) async fn series(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(Around { range, at }): Asked<Around>,
) -> Result<Json<Series>, Refusal> {
    Ok(Json(services.get_series(&cx, &address.into(), &TimelineQuery { range, at, before: String::new() }).await?.into()))
}
