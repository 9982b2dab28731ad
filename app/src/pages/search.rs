//! The global search for ensembles, pods, nodes, users, actions and pages. With scripts, results update as the user types.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    access::PeopleQuery,
    action::create::CreateForm,
    audit::AuditQuery,
    fleet::{
        FleetQuery,
        search::{Found, SearchQuery},
        what_if::WhatIfQuery,
    },
    operation::page::OperationQuery,
};
use menagerie_routes as routes;
use menagerie_routes::Address;

use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::{follow_panel, recent, use_query},
    ui::{Empty, IconName, Loaded, Panel, drawn},
};

#[component]
pub fn Search() -> impl IntoView {
    let w = &words().search;
    let query = use_query::<SearchQuery>();
    let typed = RwSignal::new(query.get_untracked().q);
    let found = server_fns::ask(move || typed.get(), server_fns::search);
    follow_panel();
    // The URL changes when the user presses Enter or goes back.
    Effect::new(move |_| typed.set(query.get().q));
    // Only the browser knows the recent ensembles, so they are read after hydration.
    let last = RwSignal::new(Vec::new());
    Effect::new(move |_| last.set(recent()));
    let timeless = |_: &Vec<Found>| None;
    let body = move |found: Vec<Found>| view! { <Results found typed=typed.get_untracked() last/> };
    view! {
        <PageTitle text=w.title/>
        <div class="view objects-page">
            <h1>{w.title}</h1>
            <form method="get" action=routes::search().to_string() role="search">
                <label class="vh" for="everything">{w.hint}</label>
                <input class="in" type="search" id="everything" name="q" autofocus=true placeholder=w.hint autocomplete="off" spellcheck="false"
                    value=typed.get_untracked() on:input:target=move |ev| typed.set(ev.target().value())/>
            </form>
            <Loaded resource=found now=timeless view=body/>
        </div>
    }
}

#[component]
fn Results(found: Vec<Found>, typed: String, last: RwSignal<Vec<EnsembleName>>) -> impl IntoView {
    let w = &words().search;
    if typed.trim().is_empty() {
        return view! { <p class="soft">{w.examples}</p> <Recent last/> }.into_any();
    }
    let pages = pages(&typed);
    if found.is_empty() && pages.is_empty() {
        return view! { <Empty icon=IconName::Search title=w.nothing why=w.nothing_why/> }.into_any();
    }
    let rows = drawn(move || {
        let found = last.with(|last| recent_first(found.clone(), last));
        let found = found.into_iter().map(|found| (address(&found), name(&found), (w.about)(&found)));
        found.chain(pages.clone()).map(row).collect::<Vec<_>>()
    });
    view! { <ul class="others panel">{rows}</ul> }.into_any()
}

fn row((href, name, about): (Address, String, String)) -> impl IntoView {
    view! { <li><a class="go" href=href.to_string()><strong>{name}</strong></a> <span class="soft">{about}</span></li> }
}

/// Recently viewed ensembles, shown while the search field is empty.
#[component]
fn Recent(last: RwSignal<Vec<EnsembleName>>) -> impl IntoView {
    drawn(move || {
        let names = last.get();
        (!names.is_empty()).then(|| {
            let rows =
                names.into_iter().map(|name| row((routes::ensemble(&name), format!("{}/{}", name.namespace, name.name), name.cluster)));
            view! { <Panel id="recent" title=words().search.recent><ul class="others">{rows.collect_view()}</ul></Panel> }
        })
    })
}

/// Moves recently viewed ensembles to the front, unless the results include an action.
fn recent_first(mut found: Vec<Found>, last: &[EnsembleName]) -> Vec<Found> {
    if !found.iter().any(|found| matches!(found, Found::Action { .. })) {
        found.sort_by_key(|found| !matches!(found, Found::Ensemble { name, .. } if last.contains(name)));
    }
    found
}

fn address(found: &Found) -> Address {
    match found {
        Found::Action { ensemble, action } => routes::action(ensemble, *action),
        Found::Ensemble { name, .. } | Found::Member { ensemble: name, .. } => routes::ensemble(name),
        Found::Node { cluster, node, .. } => {
            routes::fleet(&FleetQuery { q: node.clone(), cluster: cluster.clone(), ..FleetQuery::default() })
        }
        Found::Operation { row } => routes::operation(&row.id),
        Found::Person { name } => routes::people(&PeopleQuery { q: name.clone(), ..PeopleQuery::default() }),
    }
}

fn name(found: &Found) -> String {
    match found {
        Found::Action { ensemble, action } => format!("{} {}/{}", (words().plan.title_of)(*action), ensemble.namespace, ensemble.name),
        Found::Ensemble { name, .. } => format!("{}/{}", name.namespace, name.name),
        Found::Member { ensemble, pod, .. } => format!("{}/{pod}", ensemble.namespace),
        Found::Node { node, .. } => node.clone(),
        Found::Operation { row } => format!("{} {}/{}", (words().plan.title_of)(row.action), row.ensemble.namespace, row.ensemble.name),
        Found::Person { name } => name.clone(),
    }
}

/// Returns the pages whose title contains the search term.
fn pages(typed: &str) -> Vec<(Address, String, String)> {
    let (w, typed) = (words(), typed.trim().to_lowercase());
    let all = [
        (routes::fleet(&FleetQuery::default()), w.fleet.title),
        (routes::findings(), w.finding.title),
        (routes::alerts(""), w.alerts.title),
        (routes::what_if(&WhatIfQuery::default()), w.what_if.title),
        (routes::operations(&OperationQuery::default()), w.operation.title),
        (routes::packages(), w.package.title),
        (routes::audit(&AuditQuery::default()), w.audit.title),
        (routes::tokens(), w.access.tokens),
        (routes::sessions(), w.access.you_page.password),
        (routes::objects(), w.objects.title),
        (routes::create(&CreateForm::default()), w.create.title),
    ];
    let has = |title: &str| !typed.is_empty() && title.to_lowercase().contains(&typed);
    all.into_iter().filter(|(_, title)| has(title)).map(|(address, title)| (address, title.to_owned(), w.search.page.to_owned())).collect()
}

#[cfg(test)]
mod tests {
    use menagerie_model::{Health, action::ActionKind};

    use super::*;

    #[test]
    fn recent_ensembles_rank_first_without_actions() {
        let ensemble = |name: &str| Found::Ensemble { name: EnsembleName::new("alpha", "prod", name), health: Health::Serves };
        let last = [EnsembleName::new("alpha", "prod", "b")];
        assert_eq!(recent_first(vec![ensemble("a"), ensemble("b")], &last), [ensemble("b"), ensemble("a")]);
        let deed = Found::Action { ensemble: EnsembleName::new("alpha", "prod", "a"), action: ActionKind::Restart };
        let asked = vec![deed, ensemble("a"), ensemble("b")];
        assert_eq!(recent_first(asked.clone(), &last), asked);
    }
}
