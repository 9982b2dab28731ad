//! The fleet page: every ensemble, least healthy first. Rows update live but keep their positions.

mod alarm;
mod empty;
mod filters;
mod header;
mod row;
mod state;
mod table;
mod tiles;

use leptos::prelude::*;
use menagerie_model::{
    Language, Shared, Timestamp,
    fleet::{FleetPage, FleetQuery, what_if::WhatIfQuery},
};
use menagerie_routes as routes;

use self::{
    alarm::Alarm,
    empty::EmptyFleet,
    filters::Filters,
    header::Header,
    state::{PageState, Summary},
    table::Table,
    tiles::Tiles,
};
use crate::{
    components::{Forbidden, PageTitle},
    i18n::{language, messages},
    server_fns,
    state::{subscribe, use_announcer, use_live, use_query},
    ui::{Loaded, RenderCache, reactive, render_cached},
};

/// Server-rendered pages. Under load, many requests are for a page that was just rendered for another user.
static CACHE: RenderCache<(FleetQuery, Language), Shared<FleetPage>> = RenderCache::new();

#[component]
pub fn Fleet() -> impl IntoView {
    let query = use_query::<FleetQuery>();
    let page = server_fns::page_resource(move || query.get(), server_fns::list_fleet);
    let refetch = Callback::new(move |()| page.refetch());
    let view = move |page: Shared<FleetPage>| {
        let query = query.get_untracked();
        render_cached(&CACHE, (query.clone(), language()), page, move |page| view! { <Body page=page.clone() query refetch/> })
    };
    view! {
        <PageTitle text=messages().fleet.title/>
        <Loaded resource=page now=page_time view/>
    }
}

fn page_time(page: &Shared<FleetPage>) -> Option<Timestamp> {
    Some(page.now)
}

#[component]
fn Body(
    page: Shared<FleetPage>,
    query: FleetQuery,
    /// Reloads the rows in their current order.
    refetch: Callback<()>,
) -> impl IntoView {
    let text = &messages().fleet;
    let state = PageState::new(&page);
    let (subscriber, announcer) = (state.clone(), use_announcer());
    subscribe(routes::fleet_events(&query), move |event| subscriber.apply(event, announcer));
    let (latest, live) = (state.summary, use_live());
    let summary = Memo::new(move |_| {
        let summary = latest.get();
        if live.lost_since().is_some() { Summary { tally: summary.tally.into_unknown(), ..summary } } else { summary }
    });
    let forbidden = reactive(move || {
        summary
            .get()
            .clusters
            .into_iter()
            .map(|cluster| view! { <Forbidden cluster=cluster.name missing=cluster.forbidden/> })
            .collect_view()
    });
    let can_create = page.can_create;
    let empty = page.rows.is_empty().then(|| view! { <EmptyFleet page=(*page).clone() query=query.clone()/> });
    let table = (!page.rows.is_empty()).then(|| view! { <Table state=state.clone() query=query.clone() page=page.page refetch/> });
    view! {
        <div class="view fleet-page">
        <Alarm state=state.clone() refetch/>
        <Header summary can_create/>
        {forbidden}
        <Tiles summary query=query.clone()/>
        <section class="panel" aria-labelledby="list">
            <h2 class="vh" id="list">{text.list}</h2>
            <Filters facets=page.facets.clone() clusters=page.clusters.clone() query/>
            {table}
            {empty}
        </section>
        <p class="row dim small">
            <a href=routes::objects().to_string()>{messages().shell.objects}</a>
            <a href=routes::what_if(&WhatIfQuery::default()).to_string()>{messages().what_if.title}</a>
        </p>
        </div>
    }
}
