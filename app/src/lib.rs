//! The words of Menagerie and its pages. Compiled twice: feature `ssr` renders on the server, feature `hydrate` brings pages to life in the
//! browser. Nothing here compiles a database, a Kubernetes client or a notion of a session.

#![recursion_limit = "512"]

mod app;
mod i18n;
mod layout;
mod on_demand;
mod pages;
mod parts;
#[cfg(feature = "ssr")]
pub mod response;
pub mod server_fns;
#[cfg(feature = "ssr")]
pub mod shell;
mod state;
mod ui;

pub use crate::app::App;
#[cfg(feature = "ssr")]
pub use crate::state::Company;

/// Brings the page in the browser to life, which is below this path. Without its words it stays as it came, and works as it does without scripts.
#[cfg(feature = "hydrate")]
pub async fn hydrate(base: String) -> bool {
    menagerie_routes::set_base(&base);
    leptos::server_fn::client::set_server_url(menagerie_routes::base());
    let shows_fleet = leptos::prelude::document().query_selector(".fleet-page").is_ok_and(|found| found.is_some());
    if !shows_fleet && ui::load_problems().await.is_none() {
        return false;
    }
    let early = state::Early::begin();
    leptos::mount::hydrate_from_async(leptos::tachys::dom::body(), App).await.forget();
    early.end();
    true
}
