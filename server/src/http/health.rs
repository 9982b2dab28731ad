//! Liveness (`/healthz`) and readiness (`/readyz`) endpoints.

use axum::{extract::State, http::StatusCode};
use menagerie_service::Services;

/// Reports that the process is responsive.
pub(crate) async fn healthz() -> &'static str {
    "ok\n"
}

/// Reports ready once the accounts are loaded and every cluster has been read or is known to be
/// unreachable, so that pages are accurate.
///
/// Doesn't check Postgres again, because Menagerie still serves reads without it.
pub(crate) async fn readyz(State(services): State<Services>) -> (StatusCode, &'static str) {
    let missing = match (services.accounts.is_loaded(), services.fleet().knows_every_cluster()) {
        (true, true) => return (StatusCode::OK, "ok\n"),
        (false, _) => "reading accounts\n",
        (true, false) => "reading clusters\n",
    };
    (StatusCode::SERVICE_UNAVAILABLE, missing)
}
