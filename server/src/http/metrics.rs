//! The Prometheus endpoint, on a separate listener.
//!
//! It exposes ensemble names without authentication, so it is off until an address is configured,
//! and the main listener never serves it.

use axum::{Router, extract::State, http::header, response::IntoResponse, routing::get};
use menagerie_service::Services;
use prometheus_client::encoding::prometheus_text::CONTENT_TYPE;

/// Builds a router that serves only `/metrics`.
pub fn router(services: Services) -> Router {
    Router::new().route("/metrics", get(scrape)).with_state(services)
}

async fn scrape(State(services): State<Services>) -> impl IntoResponse {
    (
        [(header::CONTENT_TYPE, CONTENT_TYPE), (header::CACHE_CONTROL, "no-store")],
        services.fleet().render_metrics(),
    )
}
