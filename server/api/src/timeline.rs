//! Endpoints for an ensemble's timeline and metric history.

use axum::Json;
use menagerie_view::timeline::TimelineQuery;
use menagerie_wire::{Series, Timeline};
use serde::Deserialize;
use utoipa::IntoParams;

use super::extract::ApiQuery;
use crate::{
    caller::{Caller, EnsemblePath},
    problem::ApiError,
};

/// The time range of the series.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct SeriesParams {
    /// `5m`, `15m`, `1h` (the default), `6h`, `24h`, `7d`, `30d` or `1y`.
    range: String,
    /// The middle of the range. If omitted, the range ends now.
    #[param(example = "2026-12-25T03:10:00Z")]
    at: String,
}

/// The time range of the timeline.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct TimelineParams {
    /// How far back from now: `5m`, `15m`, `1h` (the default), `6h`, `24h`, `7d`, `30d` or `1y`.
    range: String,
    /// Only entries before this time.
    #[param(example = "2026-12-25T03:10:00Z")]
    before: String,
}

/// Returns an ensemble's timeline, newest first: health, roles, pods, spec, findings, operations
/// and Kubernetes events.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/timeline",
    tag = "ensembles",
    operation_id = "getTimeline",
    params(EnsemblePath, TimelineParams),
    responses((status = 200, body = Timeline))
)]
pub(super) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(TimelineParams { range, before }): ApiQuery<TimelineParams>,
) -> Result<Json<Timeline>, ApiError> {
    Ok(Json(
        services
            .timeline()
            .list_timeline(&cx, &name, &TimelineQuery { range, before, ..TimelineQuery::default() })
            .await?
            .into(),
    ))
}

/// Returns each member's metrics as up to 180 points, each the peak of its interval.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/series",
    tag = "ensembles",
    operation_id = "getSeries",
    params(EnsemblePath, SeriesParams),
    responses((status = 200, body = Series))
)]
pub(super) async fn get_series(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(SeriesParams { range, at }): ApiQuery<SeriesParams>,
) -> Result<Json<Series>, ApiError> {
    let (series, paths) = services
        .timeline()
        .get_series(&cx, &name, &TimelineQuery { range, at, ..TimelineQuery::default() })
        .await?;
    Ok(Json(Series::new(&series, paths)))
}
