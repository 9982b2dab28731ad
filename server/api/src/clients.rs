//! The endpoint for an ensemble's client sessions.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::OpContext;
use menagerie_service::Services;

use super::{
    ensembles::{Address, whole},
    extract::Named,
    wire::{Client, Page},
};
use crate::problem::Refusal;

/// Lists client sessions with their pods and ephemeral znodes, most requests first.
///
/// Members that don't report their sessions are omitted.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/clients", tag = "ensembles", operation_id = "listClients", params(Address),
    responses((status = 200, body = Page<Client>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<Json<Page<Client>>, Refusal> {
    Ok(whole(services.list_clients(&cx, &address.into()).await?.sessions.into_iter().map(Client::from).collect()))
}
