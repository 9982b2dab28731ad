//! The endpoint for an ensemble's client sessions.

use axum::Json;
use menagerie_wire::{Client, Page};

use super::single_page;
use crate::{
    caller::{Caller, EnsemblePath},
    problem::ApiError,
};

/// Lists client sessions with their pods and ephemeral znodes, most requests first.
///
/// Members that don't report their sessions are omitted.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/clients", tag = "ensembles", operation_id = "listClients", params(EnsemblePath),
    responses((status = 200, body = Page<Client>)))]
pub(crate) async fn list(Caller(services, cx): Caller, EnsemblePath(name): EnsemblePath) -> Result<Json<Page<Client>>, ApiError> {
    Ok(single_page(services.ensembles().list_clients(&cx, &name).await?.sessions.into_iter().map(Client::from).collect()))
}
