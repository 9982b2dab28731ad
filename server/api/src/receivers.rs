//! Endpoints for alert receivers and deliveries.

use std::sync::Arc;

use axum::{Extension, Json, extract::State};
use menagerie_core::context::RequestContext;
use menagerie_service::Services;
use menagerie_wire::{Delivery, Page, Receiver};

use super::{access::IdPath, ensembles::single_page, extract::ApiPath};
use crate::problem::ApiError;

/// Lists the configured receivers.
#[utoipa::path(get, path = "/alert-receivers", tag = "alerts", operation_id = "listReceivers",
    responses((status = 200, body = Page<Receiver>)))]
pub(super) async fn list(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
) -> Result<Json<Page<Receiver>>, ApiError> {
    Ok(single_page(services.list_receivers(&cx)?))
}

/// Sends a test notification to the named receiver, without retries. If it is not delivered, `failure` gives the reason.
#[utoipa::path(post, path = "/alert-receivers/{id}/test", tag = "alerts", operation_id = "testReceiver", params(IdPath),
    responses((status = 200, body = Delivery)))]
pub(super) async fn test(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
    ApiPath(path): ApiPath<IdPath>,
) -> Result<Json<Delivery>, ApiError> {
    Ok(Json(services.test_receiver(&cx, &path.id).await?.into()))
}

/// Lists the last 50 deliveries, newest first.
#[utoipa::path(get, path = "/alert-deliveries", tag = "alerts", operation_id = "listDeliveries",
    responses((status = 200, body = Page<Delivery>)))]
pub(super) async fn list_deliveries(
    State(services): State<Arc<Services>>,
    Extension(cx): Extension<RequestContext>,
) -> Result<Json<Page<Delivery>>, ApiError> {
    Ok(single_page(services.list_deliveries(&cx).await?))
}
