//! The endpoint for the manifests of an ensemble's Kubernetes objects.

use axum::Json;
use menagerie_view::ensemble::manifest::ManifestQuery;
use menagerie_wire::Manifest;
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    caller::{Caller, EnsemblePath},
    extract::ApiQuery,
    problem::ApiError,
};

/// The object to read. Defaults to the top-level object that the user declares.
#[derive(Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ManifestParams {
    /// A kind from the ensemble's `chain`, or `Pod`.
    #[serde(default)]
    #[param(nullable = false)]
    kind: String,
    /// The object's name.
    #[serde(default)]
    #[param(nullable = false)]
    object: String,
}

/// Returns the live manifest of one of an ensemble's objects. Passwords and environment variable
/// values are replaced with `(set)`.
#[utoipa::path(
    get,
    path = "/ensembles/{cluster}/{namespace}/{name}/manifest",
    tag = "ensembles",
    operation_id = "getManifest",
    params(EnsemblePath, ManifestParams),
    responses((status = 200, body = Manifest))
)]
pub(crate) async fn get(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    ApiQuery(params): ApiQuery<ManifestParams>,
) -> Result<Json<Manifest>, ApiError> {
    let query = ManifestQuery { kind: params.kind, object: params.object };
    Ok(Json(services.ensembles().get_manifest(&cx, &name, &query).await?.into()))
}
