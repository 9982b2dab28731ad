//! Who is connected to an ensemble.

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

/// Sessions of clients, most requests first, each with the pod that it comes from and its ephemeral znodes. Members that do not tell are left out.
#[utoipa::path(get, path = "/ensembles/{cluster}/{namespace}/{name}/clients", tag = "ensembles", operation_id = "listClients", params(Address),
    responses((status = 200, body = Page<Client>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<Json<Page<Client>>, Refusal> {
    Ok(whole(services.list_clients(&cx, &address.into()).await?.sessions.into_iter().map(Client::from).collect()))
}
