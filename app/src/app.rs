//! The router and the state that lives as long as the document. Every page is fully rendered before
//! it is sent, so it works without scripts.

mod table;

use leptos::{children::ToChildren, prelude::*, tachys::view::iterators::StaticVec};
use leptos_meta::provide_meta_context;
use leptos_router::{
    MatchNestedRoutes, NestedRoute, PossibleRouteMatch, RouteList, SsrMode,
    components::{Outlet, RouteChildren, Router, Routes},
    hooks::use_location,
};

use crate::{
    adaptations::{
        erased,
        route_matchers::{Base, Pattern},
    },
    layout::Layout,
    pages::{NotFound, Page},
    state,
};

/// The root component.
#[component]
pub fn App() -> impl IntoView {
    provide_meta_context();
    state::provide_clock();
    state::provide_live();
    state::provide_theme();
    state::provide_announcer();
    let all_routes = || {
        let frame = NestedRoute::new(Pattern(table::ENSEMBLE), Page::EnsembleFrame)
            .ssr_mode(SsrMode::Async)
            .child(routes(table::ENSEMBLE, &table::in_frame()));
        let with_layout = NestedRoute::new(Base, || erased(Layout()))
            .ssr_mode(SsrMode::Async)
            .child((routes("", table::WITH_LAYOUT), frame));
        let public = NestedRoute::new(Base, || erased(Outlet()))
            .ssr_mode(SsrMode::Async)
            .child(routes("", table::PUBLIC));
        (public, with_layout)
    };
    view! {
        <Router>
            <Routes
                fallback=|| erased(NotFound())
                children=RouteChildren::to_children(all_routes)
            />
        </Router>
    }
}

fn routes(
    parent: &'static str,
    table: &[(&'static str, Page)],
) -> impl MatchNestedRoutes + Clone + Send + use<> {
    let route = |(path, page): &(&'static str, Page)| {
        NestedRoute::new(Pattern(path), *page).ssr_mode(SsrMode::Async)
    };
    // The server builds and clones the routes for each request, so it leaves out those that can't
    // match.
    let requested = (cfg!(feature = "ssr") && !RouteList::is_generating())
        .then(|| use_location().pathname.get_untracked());
    let parent =
        requested.as_deref().map(|path| Pattern(parent).test(menagerie_routes::split_base(path).1));
    let may_match = |pattern| {
        parent.as_ref().is_none_or(|matched| {
            matched
                .as_ref()
                .is_some_and(|matched| Pattern(pattern).test(matched.remaining()).is_some())
        })
    };
    StaticVec::from(
        table.iter().filter(|(pattern, _)| may_match(pattern)).map(route).collect::<Vec<_>>(),
    )
}
