//! Endpoints with which global administrators add, change and remove Kubernetes clusters.

use axum::{Extension, Json, http::StatusCode};
use menagerie_core::context::RequestContext;
use menagerie_model::clusters as model;
use menagerie_service::clusters::{ManifestForm, access_manifest};
use menagerie_wire::{ClusterConnection, Page, SaveClusterConnection};
use serde::Deserialize;
use utoipa::IntoParams;

use crate::{
    caller::Caller,
    ensemble::single_page,
    extract::{ApiJson, ApiPath, ApiQuery, NoParams},
    problem::ApiError,
};

/// Lists the clusters of the configuration file, then the at most 100 added ones. Tokens are never
/// returned.
#[utoipa::path(
    get,
    path = "/cluster-connections",
    tag = "clusters",
    operation_id = "listClusterConnections",
    responses((status = 200, body = Page<ClusterConnection>))
)]
pub(crate) async fn list(
    Caller(services, cx): Caller,
) -> Result<Json<Page<ClusterConnection>>, ApiError> {
    Ok(single_page(services.connections().get_cluster_connections(&cx).await?.rows))
}

/// The path parameter that identifies a cluster.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Path)]
pub struct ConnectionPath {
    /// The cluster's name: an RFC 1123 label.
    #[param(example = "gamma")]
    cluster: String,
}

/// Checks access to a cluster, then adds or changes it. Every replica follows within a few seconds.
///
/// Server and namespace can't be changed while the cluster has an open operation or an approved
/// request.
#[utoipa::path(
    put,
    path = "/cluster-connections/{cluster}",
    tag = "clusters",
    operation_id = "saveClusterConnection",
    params(ConnectionPath),
    request_body = SaveClusterConnection,
    responses((status = 200, body = ClusterConnection))
)]
pub(crate) async fn save(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<ConnectionPath>,
    _: ApiQuery<NoParams>,
    ApiJson(body): ApiJson<SaveClusterConnection>,
) -> Result<Json<ClusterConnection>, ApiError> {
    let SaveClusterConnection { server, certificate_authority, namespace, token, .. } = body;
    let input =
        model::ClusterConnection { name: path.cluster, server, certificate_authority, namespace };
    Ok(Json(services.connections().save_cluster(&cx, &input, &token).await?.into()))
}

/// Stops watching an added cluster and deletes its token. Its ensembles keep running.
///
/// Refused while the cluster has an open operation or an approved request.
#[utoipa::path(
    delete,
    path = "/cluster-connections/{cluster}",
    tag = "clusters",
    operation_id = "removeClusterConnection",
    params(ConnectionPath),
    responses((status = 204, description = "The cluster was removed."))
)]
pub(crate) async fn remove(
    Caller(services, cx): Caller,
    ApiPath(path): ApiPath<ConnectionPath>,
    _: ApiQuery<NoParams>,
) -> Result<StatusCode, ApiError> {
    services.connections().remove_cluster(&cx, &path.cluster).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// The choice of roles.
#[derive(Default, Deserialize, IntoParams)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
#[into_params(parameter_in = Query)]
pub struct ManifestParams {
    /// Leave out the roles that change ensembles.
    read_only: bool,
    /// Where to bind the role for Secrets: `*`, which is the default, namespaces separated by
    /// commas, or empty for nowhere.
    secrets_in: Option<String>,
    /// The same for the role that creates OpenSaola's MiddlewareActions.
    platform_actions_in: Option<String>,
    /// The same for the role that runs commands in pods, for exact backups. By default it is bound
    /// nowhere.
    files_in: Option<String>,
}

/// Returns the YAML to apply in a cluster before adding it: a service account, its roles and a
/// token.
#[utoipa::path(
    get,
    path = "/cluster-access.yaml",
    tag = "clusters",
    operation_id = "getClusterAccessManifest",
    params(ManifestParams),
    responses((status = 200, content_type = "text/plain", body = String))
)]
pub(crate) async fn get_manifest(
    Extension(cx): Extension<RequestContext>,
    ApiQuery(params): ApiQuery<ManifestParams>,
) -> Result<String, ApiError> {
    let ManifestParams { read_only: is_read_only, secrets_in, platform_actions_in, files_in } =
        params;
    Ok(access_manifest(
        &cx,
        &ManifestForm { is_read_only, secrets_in, platform_actions_in, files_in },
    )?)
}
