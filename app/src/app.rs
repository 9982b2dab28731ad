//! The router and what lives as long as the page. Every page is rendered whole before it is sent, so that it reads without scripts.

mod paths;
mod table;

use leptos::{children::ToChildren, prelude::*, tachys::view::iterators::StaticVec};
use leptos_meta::provide_meta_context;
use leptos_router::{
    MatchNestedRoutes, NestedRoute, SsrMode,
    components::{Outlet, RouteChildren, Router, Routes},
};

use self::paths::{Base, Pattern};
use crate::{
    layout::Layout,
    pages::{NotFound, Page},
    state,
    ui::erased,
};

/// The whole panel.
#[component]
pub fn App() -> impl IntoView {
    provide_meta_context();
    state::provide_clock();
    state::provide_live();
    state::provide_theme();
    state::provide_announcer();
    let all = || {
        let framed = NestedRoute::new(Pattern(""), || erased(Layout())).ssr_mode(SsrMode::Async).child(routes(table::FRAMED));
        NestedRoute::new(Base, || erased(Outlet())).ssr_mode(SsrMode::Async).child((routes(table::ALONE), framed))
    };
    view! {
        <Router>
            <Routes fallback=|| erased(NotFound()) children=RouteChildren::to_children(all)/>
        </Router>
    }
}

fn routes(table: &[(&'static str, Page)]) -> impl MatchNestedRoutes + Clone + Send + use<> {
    let route = |(path, page): &(&'static str, Page)| NestedRoute::new(Pattern(path), *page).ssr_mode(SsrMode::Async);
    StaticVec::from(table.iter().map(route).collect::<Vec<_>>())
}
