//! The global search for ensembles, pods, nodes, users, actions and pages. With scripts, results
//! update as the user types.

use leptos::prelude::*;
use menagerie_model::EnsembleName;
use menagerie_routes as routes;
use menagerie_view::fleet::search::{SearchHit, SearchOrigin, SearchQuery};

use crate::{
    adaptations::reactive,
    components::{PageTitle, SearchRow},
    i18n::messages,
    server_fns,
    state::{recent, subscribe_layout, use_query},
    ui::{Empty, IconName, Loaded, Panel, help_step},
};

#[component]
pub fn Search() -> impl IntoView {
    let text = &messages().search;
    let query = use_query::<SearchQuery>();
    let term = RwSignal::new(query.get_untracked().q);
    let results = server_fns::page_resource(
        move || term.get(),
        |term| server_fns::search(term, SearchOrigin::default()),
    );
    subscribe_layout();
    // The URL changes when the user presses Enter or goes back.
    Effect::new(move |_| term.set(query.get().q));
    // Only the browser knows the recent ensembles, so they are read after hydration.
    let history = RwSignal::new(Vec::new());
    Effect::new(move |_| history.set(recent()));
    let no_time = |_: &Vec<SearchHit>| None;
    let body = move |results: Vec<SearchHit>| {
        let term = term.get_untracked();
        view! { <Results results term history /> }
    };
    view! {
        <PageTitle text=text.title />
        <div class="view objects-page">
            <h1>{text.title}</h1>
            <form method="get" action=routes::search().to_string() role="search">
                <label class="vh" for="everything">
                    {text.hint}
                </label>
                <input
                    class="in"
                    type="search"
                    id="everything"
                    name="q"
                    autofocus=true
                    placeholder=text.hint
                    autocomplete="off"
                    spellcheck="false"
                    value=term.get_untracked()
                    on:input:target=move |ev| term.set(ev.target().value())
                />
            </form>
            <Loaded resource=results now=no_time view=body />
        </div>
    }
}

#[component]
fn Results(
    results: Vec<SearchHit>,
    term: String,
    history: RwSignal<Vec<EnsembleName>>,
) -> impl IntoView {
    let text = &messages().search;
    if term.trim().is_empty() {
        return view! {
            <p class="soft">{text.examples}</p>
            <Recent history />
        }
        .into_any();
    }
    if results.is_empty() {
        return view! {
            <Empty icon=IconName::Search title=text.no_match detail=text.no_match_detail>
                {help_step("README.md")}
            </Empty>
        }
        .into_any();
    }
    let rows = reactive(move || {
        history
            .with(|history| SearchRow::from_hits(results.clone(), history))
            .into_iter()
            .map(row)
            .collect::<Vec<_>>()
    });
    view! { <ul class="others panel">{rows}</ul> }.into_any()
}

fn row(SearchRow { href, label, detail }: SearchRow) -> impl IntoView {
    view! {
        <li>
            <a class="go" href=href>
                <strong>{label}</strong>
            </a>
            <span class="soft">{detail}</span>
        </li>
    }
}

/// Recently viewed ensembles, shown while the search field is empty.
#[component]
fn Recent(history: RwSignal<Vec<EnsembleName>>) -> impl IntoView {
    reactive(move || {
        let names = history.get();
        (!names.is_empty()).then(|| {
            let rows = names.into_iter().map(|name| row(SearchRow::from_recent(&name)));
            view! {
                <Panel id="recent" title=messages().search.recent>
                    <ul class="others">{rows.collect_view()}</ul>
                </Panel>
            }
        })
    })
}
