//! Endpoints for Kubernetes clusters: their status, their OpenSaola resources and the options for
//! new ensembles.

pub(crate) mod connections;

use axum::Json;
use menagerie_wire::{Cluster, Offer, Package, Page, PlatformAction, PlatformOperator};

use super::ensemble::single_page;
use crate::{caller::Caller, problem::ApiError};

/// Lists the clusters in which the caller can view anything, with their connection status.
#[utoipa::path(
    get,
    path = "/clusters",
    tag = "clusters",
    operation_id = "listClusters",
    responses((status = 200, body = Page<Cluster>))
)]
pub(super) async fn list(Caller(services, cx): Caller) -> Result<Json<Page<Cluster>>, ApiError> {
    Ok(single_page(services.fleet().get_viewer(&cx)?.clusters))
}

/// Lists OpenSaola's ZooKeeper packages in the visible clusters, with the ensembles that use them.
#[utoipa::path(
    get,
    path = "/packages",
    tag = "clusters",
    operation_id = "listPackages",
    responses((status = 200, body = Page<Package>))
)]
pub(super) async fn list_packages(Caller(services, cx): Caller) -> Json<Page<Package>> {
    let clusters = services.opensaola().list_packages(&cx).clusters.into_iter();
    single_page(
        clusters
            .flat_map(|cluster| {
                cluster
                    .packages
                    .into_iter()
                    .map(move |row| Package::from_row(&cluster.cluster, row))
            })
            .collect(),
    )
}

/// Lists the ZooKeeper operators that OpenSaola runs in the visible clusters.
#[utoipa::path(
    get,
    path = "/platform/operators",
    tag = "clusters",
    operation_id = "listPlatformOperators",
    responses((status = 200, body = Page<PlatformOperator>))
)]
pub(super) async fn list_operators(Caller(services, cx): Caller) -> Json<Page<PlatformOperator>> {
    let clusters = services.opensaola().list_packages_with_locks(&cx).await.clusters.into_iter();
    single_page(
        clusters
            .flat_map(|cluster| {
                cluster
                    .operators
                    .into_iter()
                    .map(move |row| PlatformOperator::from_row(&cluster.cluster, row))
            })
            .collect(),
    )
}

/// Lists OpenSaola's last 200 actions on ensembles per cluster, newest first.
///
/// Includes actions that OpenSaola has since garbage-collected. This list is separate from
/// Menagerie's audit log.
#[utoipa::path(
    get,
    path = "/platform/actions",
    tag = "clusters",
    operation_id = "listPlatformActions",
    responses((status = 200, body = Page<PlatformAction>))
)]
pub(super) async fn list_actions(Caller(services, cx): Caller) -> Json<Page<PlatformAction>> {
    single_page(
        services
            .opensaola()
            .list_packages(&cx)
            .clusters
            .into_iter()
            .flat_map(|cluster| cluster.actions)
            .map(PlatformAction::from)
            .collect(),
    )
}

/// Returns the options for a new ensemble: versions, and the namespaces and storage classes of each
/// reachable cluster.
#[utoipa::path(
    get,
    path = "/offer",
    tag = "clusters",
    operation_id = "getOffer",
    responses((status = 200, body = Offer))
)]
pub(super) async fn get_create_options(
    Caller(services, cx): Caller,
) -> Result<Json<Offer>, ApiError> {
    Ok(Json(services.actions().get_create_options(&cx)?.into()))
}
