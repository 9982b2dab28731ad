//! Server-sent event streams for pages.
//!
//! A stream sends a snapshot on connect, then complete rows or views whenever they change, and a
//! heartbeat every two seconds. It ends after a few minutes, so that the browser reconnects and its
//! session is checked again.

mod feed;
mod fleet;
mod operation;
mod znode;

use axum::{
    Extension,
    extract::{Path, Query, State},
    response::Response,
};
use menagerie_api::{
    caller::{Caller, EnsemblePath},
    problem,
};
use menagerie_core::context::RequestContext;
use menagerie_model::{OperationId, Verb, operations::query::OperationQuery};
use menagerie_view::{fleet::FleetQuery, znodes::ZnodeQuery};

use super::AppState;
use feed::{EnsembleFeed, LayoutFeed};
use fleet::FleetFeed;
pub use fleet::RecentUpdates;
use operation::{OperationFeed, OperationsFeed};
use znode::ZnodeFeed;

/// Streams only the data of the layout that all pages share.
pub(crate) async fn layout(Caller(services, cx): Caller) -> Response {
    feed::stream(services, cx, LayoutFeed)
}

/// Streams the fleet page for a query.
pub(crate) async fn fleet(
    State(state): State<AppState>,
    Extension(cx): Extension<RequestContext>,
    Query(query): Query<FleetQuery>,
) -> Response {
    feed::stream(state.services.clone(), cx.clone(), FleetFeed::new(state, cx, query))
}

/// Streams one ensemble. Waits for an unknown ensemble to appear, because a replica that has just
/// started knows none.
pub(crate) async fn ensemble(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
) -> Response {
    match cx.authorize(Verb::View, &name) {
        Ok(()) => feed::stream(services.clone(), cx.clone(), EnsembleFeed::new(services, cx, name)),
        Err(error) => problem::problem(&problem::log(error, &cx.request_id)),
    }
}

/// Streams changes to the znodes on a page.
pub(crate) async fn znode(
    Caller(services, cx): Caller,
    EnsemblePath(name): EnsemblePath,
    Query(query): Query<ZnodeQuery>,
) -> Response {
    let result = services.znodes().follow_znode(&cx, &name, query);
    match result {
        Ok(subscription) => {
            let feed = ZnodeFeed::new(services.clone(), cx.clone(), name, subscription);
            feed::stream(services, cx, feed)
        }
        Err(error) => problem::problem(&problem::log(error, &cx.request_id)),
    }
}

/// Streams one page of the operation list.
pub(crate) async fn operations(
    Caller(services, cx): Caller,
    Query(query): Query<OperationQuery>,
) -> Response {
    feed::stream(services.clone(), cx.clone(), OperationsFeed::new(services, cx, query))
}

/// Streams one operation. The page keeps its content while Postgres is unavailable.
pub(crate) async fn operation(Caller(services, cx): Caller, Path(id): Path<String>) -> Response {
    let id = OperationId(id);
    match services.operations().get_operation(&cx, &id).await {
        Err(error) if error.kind.status() == 404 => {
            problem::problem(&problem::log(error, &cx.request_id))
        }
        _ => feed::stream(services.clone(), cx.clone(), OperationFeed::new(services, cx, id)),
    }
}
