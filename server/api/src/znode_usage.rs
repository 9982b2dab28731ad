//! The endpoint that measures a subtree's size.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::RequestContext;
use menagerie_service::Services;
use menagerie_wire::ZnodeUsage;
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    ensembles::EnsemblePath,
    extract::{ApiPath, ApiQuery},
};
use crate::problem::ApiError;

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
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/znode/usage", tag = "znodes", operation_id = "getZnodeUsage", params(EnsemblePath, UsageParams),
    responses((status = 200, body = ZnodeUsage)))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    ApiPath(ensemble): ApiPath<EnsemblePath>,
    ApiQuery(params): ApiQuery<UsageParams>,
) -> Result<Json<ZnodeUsage>, ApiError> {
    Ok(Json(services.znode_usage(&cx, &ensemble.into(), &params.path).await?.into()))
}
