//! The fleet page: every ensemble, least healthy first. Rows update live but keep their positions.

mod empty;
mod filters;
mod row;
mod state;
mod table;
mod tiles;

use leptos::prelude::*;
use menagerie_model::Timestamp;
use menagerie_routes as routes;
use menagerie_view::{
    actions::create::CreateForm,
    fleet::{FleetPage, FleetQuery, what_if::WhatIfQuery},
    shared::Shared,
};

use self::{
    empty::EmptyFleet,
    filters::Filters,
    state::{PageState, Summary},
    table::Table,
    tiles::Tiles,
};
use crate::{
    adaptations::reactive,
    components::{Forbidden, PageTitle, QuorumLegend},
    i18n::{messages, punctuation},
    server_fns,
    state::{subscribe, use_announcer, use_clock, use_live, use_query},
    ui::{Age, Badge, Icon, IconName, Loaded, Shape},
};

#[component]
pub fn Fleet() -> impl IntoView {
    let query = use_query::<FleetQuery>();
    let page = server_fns::page_resource(move || query.get(), server_fns::list_fleet);
    let refetch = Callback::new(move |()| page.refetch());
    let view =
        move |page: Shared<FleetPage>| view! { <Body page query=query.get_untracked() refetch /> };
    view! {
        <PageTitle text=messages().fleet.title />
        <Loaded resource=page now=page_time view />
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
    let subscriber = state.clone();
    let announcer = use_announcer();
    subscribe(routes::fleet_events(&query), move |event| subscriber.apply(event, announcer));
    let latest = state.summary;
    let live = use_live();
    let summary = Memo::new(move |_| {
        let summary = latest.get();
        if live.lost_since().is_some() {
            Summary { tally: summary.tally.into_unknown(), ..summary }
        } else {
            summary
        }
    });
    let forbidden = reactive(move || {
        summary
            .get()
            .clusters
            .into_iter()
            .map(|cluster| view! { <Forbidden cluster=cluster.name missing=cluster.forbidden /> })
            .collect_view()
    });
    let has_rows = !page.rows.is_empty();
    let can_create = page.can_create;
    let empty = page
        .rows
        .is_empty()
        .then(|| view! { <EmptyFleet page=(*page).clone() query=query.clone() /> });
    let is_selectable = page.can_change && page.rows.len() > 1;
    let table = has_rows.then(|| {
        let query = query.clone();
        view! { <Table state=state.clone() query page=page.page is_selectable refetch /> }
    });
    view! {
        <div class="view fleet-page">
            <Alarm state=state.clone() refetch />
            <Header summary can_create />
            {forbidden}
            <Tiles summary query=query.clone() />
            <section class="panel" aria-labelledby="list">
                <h2 class="vh" id="list">
                    {text.list}
                </h2>
                <Filters facets=page.facets.clone() clusters=page.clusters.clone() query />
                {table}
                {empty}
            </section>
            <div class="row dim small">
                {has_rows.then(QuorumLegend)} <a class="end" href=routes::objects().to_string()>
                    {messages().shell.objects}
                </a>
            </div>
        </div>
    }
}

/// Ensembles beyond this number are only counted.
const MAX_LISTED: usize = 3;

/// The bar. Renders nothing until an ensemble's health worsens.
///
/// The bar overlays the page, so the content doesn't shift.
#[component]
fn Alarm(state: PageState, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().fleet;
    let worsened = state.worsened;
    let summary = state.summary;
    let loaded_at = summary.with_untracked(|summary| summary.now);
    reactive(move || {
        let rows = worsened.get();
        let others = rows.len().saturating_sub(MAX_LISTED);
        (!rows.is_empty()).then(|| {
            let lines = rows.iter().rev().take(MAX_LISTED).map(|row| {
                view! {
                    <li class="row">
                        <Badge
                            shape=Shape::for_health(row.health, row.maintenance)
                            label=messages().health.status_label(row.health, row.maintenance)
                        />
                        <a href=routes::ensemble(&row.name)
                            .to_string()>
                            {row.name.namespace.clone()} "/" {row.name.name.clone()}
                        </a>
                        <span class="dim">
                            <Age at=row.since now=loaded_at />
                        </span>
                    </li>
                }
            });
            view! {
                <section class="alarm float" aria-label=text.new_problems>
                    <ul class="plain">{lines.collect_view()}</ul>
                    {(others > 0)
                        .then(|| {
                            view! {
                                <span class="soft">{(text.more_problems)(others as u64)}</span>
                            }
                        })}
                    <span class="row end">
                        <button type="button" class="btn s" on:click=move |_| refetch.run(())>
                            {text.re_sort}
                        </button>
                        <button
                            type="button"
                            class="btn plain s"
                            on:click=move |_| worsened.set(Vec::new())
                        >
                            {messages().shell.close}
                        </button>
                    </span>
                </section>
            }
        })
    })
}

/// The headline: the fleet's most severe problem, and anything that couldn't be read.
#[component]
fn Header(summary: Memo<Summary>, can_create: bool) -> impl IntoView {
    let text = &messages().fleet;
    let clock = use_clock();
    let reading = reactive(move || (text.reading)(&summary.get().clusters).unwrap_or_default());
    let outages = Memo::new(move |_| {
        summary.with(|fleet| {
            let outages = fleet
                .clusters
                .iter()
                .filter_map(|cluster| (text.unreachable)(cluster, clock.now(fleet.now)));
            punctuation().join(&outages.collect::<Vec<_>>())
        })
    });
    let unknown = reactive(move || {
        summary.get().operations_unknown.then(|| {
            view! {
                {punctuation().space}
                {text.operations_unknown}
            }
        })
    });
    view! {
        <header class="stack tight">
            <div class="row">
                <h1>{reactive(move || (text.headline)(&summary.get().tally))}</h1>
                <span class="row end">
                    <a class="btn" href=routes::what_if(&WhatIfQuery::default()).to_string()>
                        <Icon name=IconName::Bolt />
                        {messages().what_if.title}
                    </a>
                    {can_create.then(create_button)}
                </span>
            </div>
            <p class="soft">
                {reading} {punctuation().space} {reactive(move || outages.get())} {unknown}
            </p>
        </header>
    }
}

fn create_button() -> impl IntoView {
    view! {
        <a class="btn primary" href=routes::create(&CreateForm::default()).to_string()>
            <Icon name=IconName::Plus />
            {messages().shell.create}
        </a>
    }
}
