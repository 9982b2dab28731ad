//! The endpoint for the manifests of an ensemble's Kubernetes objects.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::OpContext;
use menagerie_model::kubernetes::manifest::ManifestQuery;
use menagerie_service::Services;
use serde::Deserialize;
use utoipa::IntoParams;

use super::{
    ensembles::Address,
    extract::{Asked, Named},
    wire::Manifest,
};
use crate::problem::Refusal;

/// The object to read. Defaults to the top-level object that the user declares.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct Which {
    /// A kind from the ensemble's `chain`, or `Pod`.
    #[serde(default)]
    #[param(nullable = false)]
    kind: String,
    /// The object's name.
    #[serde(default)]
    #[param(nullable = false)]
    object: String,
}

/// Returns the live manifest of one of an ensemble's objects. Passwords and environment variable values are replaced with `(set)`.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/manifest", tag = "ensembles", operation_id = "getManifest",
    params(Address, Which), responses((status = 200, body = Manifest)))]
pub(super) async fn get(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
    Asked(which): Asked<Which>,
) -> Result<Json<Manifest>, Refusal> {
    let query = ManifestQuery { kind: which.kind, object: which.object };
    Ok(Json(services.get_manifest(&cx, &address.into(), &query).await?.into()))
}
