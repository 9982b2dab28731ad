//! The endpoint that measures a subtree's size.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::OpContext;
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    ensembles::Address,
    extract::{Asked, Named},
    wire::ZnodeUsage,
};
use crate::problem::Refusal;

/// The subtree to measure.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Measured {
    /// The subtree's root.
    #[serde(default)]
    #[param(nullable = false)]
    path: String,
}

/// Measures the branches below a znode. Levels of more than 4,000 znodes are sampled.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/znode/usage", tag = "znodes", operation_id = "getZnodeUsage", params(Address, Measured),
    responses((status = 200, body = ZnodeUsage)))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(tree): Asked<Measured>,
) -> Result<Json<ZnodeUsage>, Refusal> {
    Ok(Json(services.znode_usage(&cx, &address.into(), &tree.path).await?.into()))
}
