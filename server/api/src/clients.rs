//! The endpoint for an ensemble's client sessions.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::RequestContext;
use menagerie_service::Services;
use menagerie_wire::{Client, Page};

use super::{
    ensembles::{EnsemblePath, single_page},
    extract::ApiPath,
};
use crate::problem::ApiError;

/// Lists client sessions with their pods and ephemeral znodes, most requests first.
///
/// Members that don't report their sessions are omitted.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/clients", tag = "ensembles", operation_id = "listClients", params(EnsemblePath),
    responses((status = 200, body = Page<Client>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    ApiPath(ensemble): ApiPath<EnsemblePath>,
) -> Result<Json<Page<Client>>, ApiError> {
    Ok(single_page(services.list_clients(&cx, &ensemble.into()).await?.sessions.into_iter().map(Client::from).collect()))
}
