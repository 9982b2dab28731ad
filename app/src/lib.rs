//! Menagerie's web UI, written in Leptos. `App` is the root component, and pages get their data
//! through `server_fns`.
//!
//! The crate is compiled twice: with the feature `ssr` to render on the server, and with `hydrate`
//! to run in the browser. It must not depend on a database, a Kubernetes client or session
//! handling.

#![recursion_limit = "512"]

mod adaptations;
mod app;
mod busy;
mod components;
mod i18n;
mod layout;
mod pages;
#[cfg(feature = "ssr")]
pub mod response;
pub mod server_fns;
#[cfg(feature = "ssr")]
pub mod shell;
mod state;
mod ui;

pub use crate::app::App;
#[cfg(feature = "ssr")]
pub use crate::state::OidcName;

/// Hydrates the page, which is served under the path `base`.
///
/// Returns `false` if its messages fail to load. The page then stays as the server rendered it, and
/// works as it does without scripts.
#[cfg(feature = "hydrate")]
pub async fn hydrate(base: String) -> bool {
    menagerie_routes::set_base(&base);
    leptos::server_fn::client::set_server_url(menagerie_routes::base());
    // These two load the code for errors only if one occurs. Here neither has failed.
    let is_entry_page = leptos::prelude::document()
        .query_selector(".fleet-page, .ensemble-page")
        .is_ok_and(|element| element.is_some());
    if !is_entry_page && ui::load_error_renderer().await.is_none() {
        return false;
    }
    let guard = adaptations::HydrationGuard::begin();
    leptos::mount::hydrate_from_async(leptos::tachys::dom::body(), App).await.forget();
    guard.end();
    true
}
