//! `/healthz`: the process answers. `/readyz`: the panel knows who may use it, and every configured cluster has been read once or is known to be silent, so
//! that pages tell the truth.

use std::sync::Arc;

use axum::{extract::State, http::StatusCode};
use menagerie_service::Services;

/// The process answers.
pub(crate) async fn healthz() -> &'static str {
    "ok\n"
}

/// Pages tell the truth, to whom it belongs. Postgres is not asked again: without it the panel still reads.
pub(crate) async fn readyz(State(services): State<Arc<Services>>) -> (StatusCode, &'static str) {
    let missing = match (services.accounts.are_known(), services.knows_every_cluster()) {
        (true, true) => return (StatusCode::OK, "ok\n"),
        (false, _) => "reading accounts\n",
        (true, false) => "reading clusters\n",
    };
    (StatusCode::SERVICE_UNAVAILABLE, missing)
}
