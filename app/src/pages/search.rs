//! The global search for ensembles, pods, nodes, users, actions and pages. With scripts, results update as the user types.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    access::UsersQuery,
    action::create::CreateForm,
    audit::AuditQuery,
    fleet::{
        FleetQuery,
        search::{SearchHit, SearchQuery},
        what_if::WhatIfQuery,
    },
    operation::page::OperationQuery,
};
use menagerie_routes as routes;
use menagerie_routes::Href;

use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{recent, subscribe_layout, use_query},
    ui::{Empty, IconName, Loaded, Panel, reactive},
};

#[component]
pub fn Search() -> impl IntoView {
    let text = &messages().search;
    let query = use_query::<SearchQuery>();
    let term = RwSignal::new(query.get_untracked().q);
    let results = server_fns::page_resource(move || term.get(), server_fns::search);
    subscribe_layout();
    // The URL changes when the user presses Enter or goes back.
    Effect::new(move |_| term.set(query.get().q));
    // Only the browser knows the recent ensembles, so they are read after hydration.
    let history = RwSignal::new(Vec::new());
    Effect::new(move |_| history.set(recent()));
    let no_time = |_: &Vec<SearchHit>| None;
    let body = move |results: Vec<SearchHit>| view! { <Results results term=term.get_untracked() history/> };
    view! {
        <PageTitle text=text.title/>
        <div class="view objects-page">
            <h1>{text.title}</h1>
            <form method="get" action=routes::search().to_string() role="search">
                <label class="vh" for="everything">{text.hint}</label>
                <input class="in" type="search" id="everything" name="q" autofocus=true placeholder=text.hint autocomplete="off" spellcheck="false"
                    value=term.get_untracked() on:input:target=move |ev| term.set(ev.target().value())/>
            </form>
            <Loaded resource=results now=no_time view=body/>
        </div>
    }
}

#[component]
fn Results(results: Vec<SearchHit>, term: String, history: RwSignal<Vec<EnsembleName>>) -> impl IntoView {
    let text = &messages().search;
    if term.trim().is_empty() {
        return view! { <p class="soft">{text.examples}</p> <Recent history/> }.into_any();
    }
    let pages = matching_pages(&term);
    if results.is_empty() && pages.is_empty() {
        return view! { <Empty icon=IconName::Search title=text.no_match detail=text.no_match_detail/> }.into_any();
    }
    let rows = reactive(move || {
        let results = history.with(|history| recent_first(results.clone(), history));
        let results = results.into_iter().map(|hit| (result_url(&hit), result_label(&hit), (text.describe)(&hit)));
        results.chain(pages.clone()).map(row).collect::<Vec<_>>()
    });
    view! { <ul class="others panel">{rows}</ul> }.into_any()
}

fn row((href, name, description): (Href, String, String)) -> impl IntoView {
    view! { <li><a class="go" href=href.to_string()><strong>{name}</strong></a> <span class="soft">{description}</span></li> }
}

/// Recently viewed ensembles, shown while the search field is empty.
#[component]
fn Recent(history: RwSignal<Vec<EnsembleName>>) -> impl IntoView {
    reactive(move || {
        let names = history.get();
        (!names.is_empty()).then(|| {
            let rows =
                names.into_iter().map(|name| row((routes::ensemble(&name), format!("{}/{}", name.namespace, name.name), name.cluster)));
            view! { <Panel id="recent" title=messages().search.recent><ul class="others">{rows.collect_view()}</ul></Panel> }
        })
    })
}

/// Moves recently viewed ensembles to the front, unless the results include an action.
fn recent_first(mut results: Vec<SearchHit>, history: &[EnsembleName]) -> Vec<SearchHit> {
    if !results.iter().any(|hit| matches!(hit, SearchHit::Action { .. })) {
        results.sort_by_key(|hit| !matches!(hit, SearchHit::Ensemble { name, .. } if history.contains(name)));
    }
    results
}

fn result_url(result: &SearchHit) -> Href {
    match result {
        SearchHit::Action { ensemble, action } => routes::action(ensemble, *action),
        SearchHit::Ensemble { name, .. } | SearchHit::Member { ensemble: name, .. } => routes::ensemble(name),
        SearchHit::Node { cluster, node, .. } => {
            routes::fleet(&FleetQuery { q: node.clone(), cluster: cluster.clone(), ..FleetQuery::default() })
        }
        SearchHit::Operation { row } => routes::operation(&row.id),
        SearchHit::User { name } => routes::users(&UsersQuery { q: name.clone(), ..UsersQuery::default() }),
    }
}

fn result_label(result: &SearchHit) -> String {
    match result {
        SearchHit::Action { ensemble, action } => {
            format!("{} {}/{}", (messages().plan.action_title)(*action), ensemble.namespace, ensemble.name)
        }
        SearchHit::Ensemble { name, .. } => format!("{}/{}", name.namespace, name.name),
        SearchHit::Member { ensemble, pod, .. } => format!("{}/{pod}", ensemble.namespace),
        SearchHit::Node { node, .. } => node.clone(),
        SearchHit::Operation { row } => {
            format!("{} {}/{}", (messages().plan.action_title)(row.action), row.ensemble.namespace, row.ensemble.name)
        }
        SearchHit::User { name } => name.clone(),
    }
}

/// Returns the pages whose title contains the search term.
fn matching_pages(term: &str) -> Vec<(Href, String, String)> {
    let text = messages();
    let term = term.trim().to_lowercase();
    let all = [
        (routes::fleet(&FleetQuery::default()), text.fleet.title),
        (routes::findings(), text.finding.title),
        (routes::alerts(""), text.alerts.title),
        (routes::what_if(&WhatIfQuery::default()), text.what_if.title),
        (routes::operations(&OperationQuery::default()), text.operation.title),
        (routes::packages(), text.package.title),
        (routes::audit(&AuditQuery::default()), text.audit.title),
        (routes::tokens(), text.access.tokens),
        (routes::sessions(), text.access.profile_page.password),
        (routes::objects(), text.objects.title),
        (routes::create(&CreateForm::default()), text.create.title),
    ];
    let is_match = |title: &str| !term.is_empty() && title.to_lowercase().contains(&term);
    all.into_iter().filter(|(_, title)| is_match(title)).map(|(url, title)| (url, title.to_owned(), text.search.page.to_owned())).collect()
}

#[cfg(test)]
mod tests {
    use menagerie_model::{Health, action::ActionKind};

    use super::*;

    #[test]
    fn recent_ensembles_rank_first_without_actions() {
        let ensemble = |name: &str| SearchHit::Ensemble { name: EnsembleName::new("alpha", "prod", name), health: Health::Healthy };
        let history = [EnsembleName::new("alpha", "prod", "b")];
        assert_eq!(recent_first(vec![ensemble("a"), ensemble("b")], &history), [ensemble("b"), ensemble("a")]);
        let action = SearchHit::Action { ensemble: EnsembleName::new("alpha", "prod", "a"), action: ActionKind::Restart };
        let with_action = vec![action, ensemble("a"), ensemble("b")];
        assert_eq!(recent_first(with_action.clone(), &history), with_action);
    }
}
