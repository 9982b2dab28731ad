//! The fleet page: every ensemble, least healthy first. Rows update live but keep their positions.

mod alarm;
mod empty;
mod filters;
mod head;
mod row;
mod shown;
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
    empty::NothingShown,
    filters::Filters,
    head::Title,
    shown::{Head, Shown},
    table::Table,
    tiles::Tiles,
};
use crate::{
    i18n::{language, words},
    parts::{Forbidden, PageTitle},
    server_fns,
    state::{follow, use_announcer, use_live, use_query},
    ui::{Kept, Loaded, drawn, kept},
};

/// Server-rendered pages. Under load, many requests are for a page that was just rendered for another user.
static DRAWN: Kept<(FleetQuery, Language), Shared<FleetPage>> = Kept::new();

#[component]
pub fn Fleet() -> impl IntoView {
    let query = use_query::<FleetQuery>();
    let page = server_fns::ask(move || query.get(), server_fns::list_fleet);
    let again = Callback::new(move |()| page.refetch());
    let view = move |page: Shared<FleetPage>| {
        let query = query.get_untracked();
        kept(&DRAWN, (query.clone(), language()), page, move |page| view! { <Body page=page.clone() query again/> })
    };
    view! {
        <PageTitle text=words().fleet.title/>
        <Loaded resource=page now=made_at view/>
    }
}

fn made_at(page: &Shared<FleetPage>) -> Option<Timestamp> {
    Some(page.now)
}

#[component]
fn Body(
    page: Shared<FleetPage>,
    query: FleetQuery,
    /// Reloads the rows in their current order.
    again: Callback<()>,
) -> impl IntoView {
    let w = &words().fleet;
    let shown = Shown::new(&page);
    let (told, announcer) = (shown.clone(), use_announcer());
    follow(routes::fleet_events(&query), move |event| told.take(event, announcer));
    let (seen, live) = (shown.head, use_live());
    let head = Memo::new(move |_| {
        let head = seen.get();
        if live.lost().is_some() { Head { tally: head.tally.unknown(), ..head } } else { head }
    });
    let forbidden = drawn(move || {
        head.get().clusters.into_iter().map(|cluster| view! { <Forbidden cluster=cluster.name missing=cluster.forbidden/> }).collect_view()
    });
    let can_create = page.can_create;
    let empty = page.rows.is_empty().then(|| view! { <NothingShown page=(*page).clone() query=query.clone()/> });
    let table = (!page.rows.is_empty()).then(|| view! { <Table shown=shown.clone() query=query.clone() page=page.page again/> });
    view! {
        <div class="view fleet-page">
        <Alarm shown=shown.clone() again/>
        <Title head can_create/>
        {forbidden}
        <Tiles head query=query.clone()/>
        <section class="panel" aria-labelledby="list">
            <h2 class="vh" id="list">{w.list}</h2>
            <Filters facets=page.facets.clone() clusters=page.clusters.clone() query/>
            {table}
            {empty}
        </section>
        <p class="row dim small">
            <a href=routes::objects().to_string()>{words().shell.objects}</a>
            <a href=routes::what_if(&WhatIfQuery::default()).to_string()>{words().what_if.title}</a>
        </p>
        </div>
    }
}
