//! The endpoint that measures a subtree's size.

use axum::Json;
use menagerie_wire::ZnodeUsage;
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    caller::{Caller, EnsemblePath},
    extract::ApiQuery,
    problem::ApiError,
};

/// The subtree to measure.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct UsageParams {
    /// The subtree's root.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
}

/// Measures the branches below a znode. Levels of more than 4,000 znodes are sampled.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/znode/usage",
    tag = "znodes",
    operation_id = "getZnodeUsage",
    params(EnsemblePath, UsageParams),
    responses((status = 200, body = ZnodeUsage))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<UsageParams>,
) -> Result<Json<ZnodeUsage>, ApiError> {
    Ok(Json(services.znodes().znode_usage(&cx, &name, &params.path).await?.into()))
}
