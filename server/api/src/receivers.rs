//! Who is told of alerts, and what became of the messages.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::OpContext;
use menagerie_service::Services;

use super::{
    access::Address,
    ensembles::whole,
    extract::Named,
    wire::{Delivery, Page, Receiver},
};
use crate::problem::Refusal;

/// The configured receivers.
#[utoipa::path(get, path = "/alert-receivers", tag = "alerts", operation_id = "listReceivers",
    responses((status = 200, body = Page<Receiver>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
) -> Result<Json<Page<Receiver>>, Refusal> {
    Ok(whole(services.list_receivers(&cx)?))
}

/// Sends a test to the receiver with that name, once; `failure` says why it did not arrive.
#[utoipa::path(post, path = "/alert-receivers/{id}/test", tag = "alerts", operation_id = "testReceiver", params(Address),
    responses((status = 200, body = Delivery)))]
pub(super) async fn test(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
    Named(address): Named<Address>,
) -> Result<Json<Delivery>, Refusal> {
    Ok(Json(services.test_receiver(&cx, &address.id).await?.into()))
}

/// The last 50 messages, newest first.
#[utoipa::path(get, path = "/alert-deliveries", tag = "alerts", operation_id = "listDeliveries",
    responses((status = 200, body = Page<Delivery>)))]
pub(super) async fn deliveries(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<OpContext>,
) -> Result<Json<Page<Delivery>>, Refusal> {
    Ok(whole(services.list_deliveries(&cx).await?))
}
