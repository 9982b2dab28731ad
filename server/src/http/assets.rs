//! Serves static assets: from `site_root` if it is set, or else from the binary.

mod embedded;

use std::path::Path;

use app::shell::Scripts;
use axum::{
    Router,
    http::{HeaderValue, header},
    routing::get,
};
use tower::ServiceBuilder;
use tower_http::{
    compression::CompressionLayer,
    services::{ServeDir, ServeFile},
    set_header::SetResponseHeaderLayer,
};
use tracing::warn;

use super::AppState;

/// The files needed for live updates in the browser.
const SCRIPTS: [&str; 2] = ["pkg/menagerie.js", "pkg/menagerie.wasm"];

/// Builds the routes for `/pkg`, `/editor`, `/fonts`, the logo and the manual's images.
pub fn router(state: &AppState) -> Router<AppState> {
    // File names have no content hash, so browsers must revalidate. A font never changes without a
    // new name.
    let revalidate = cache_control("no-cache");
    let immutable = cache_control("public, max-age=31536000, immutable");
    // The editor and the manual need no build step, so they always come from the binary.
    let router = Router::new()
        .route("/manual/{*file}", get(embedded::serve).layer(revalidate.clone()))
        .route(
            "/editor/{file}",
            get(embedded::serve).layer((revalidate.clone(), CompressionLayer::new())),
        );
    let Some(root) = &state.services.config.site_root else {
        return router
            .route(
                "/pkg/{file}",
                get(embedded::serve).layer((revalidate.clone(), CompressionLayer::new())),
            )
            .route("/fonts/{file}", get(embedded::serve).layer(immutable))
            .route("/mark.svg", get(embedded::serve).layer(revalidate));
    };
    let dir = |name: &str| ServeDir::new(root.join(name)).precompressed_br().precompressed_gzip();
    router
        .nest_service("/pkg", ServiceBuilder::new().layer(revalidate.clone()).service(dir("pkg")))
        .nest_service("/fonts", ServiceBuilder::new().layer(immutable).service(dir("fonts")))
        .nest_service(
            "/mark.svg",
            ServiceBuilder::new().layer(revalidate).service(ServeFile::new(root.join("mark.svg"))),
        )
}

fn cache_control(value: &'static str) -> SetResponseHeaderLayer<HeaderValue> {
    SetResponseHeaderLayer::if_not_present(header::CACHE_CONTROL, HeaderValue::from_static(value))
}

/// Detects which scripts are available. Logs a warning if there are none: pages then work, but
/// without live updates.
pub fn find_scripts(site_root: Option<&Path>) -> Scripts {
    let has = |file: &str| match site_root {
        Some(root) => root.join(file).is_file(),
        None => embedded::contains(file),
    };
    let Some(missing) = SCRIPTS.into_iter().find(|file| !has(file)) else {
        return if has("pkg/parts.js") { Scripts::Split } else { Scripts::Single };
    };
    match site_root {
        Some(root) => warn!(
            "site_root has no {missing} ({}): pages work, but without live updates",
            root.display()
        ),
        None => warn!(
            "Menagerie was built without its browser scripts: pages work, but without live \
             updates. Run `rustup target add wasm32-unknown-unknown` before building, or set \
             `site_root` to a folder that has them"
        ),
    }
    Scripts::None
}
