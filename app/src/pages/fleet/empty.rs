//! The fleet's empty states, one for each cause: no role, no clusters, an unreachable cluster, no ensembles or no matches.

use leptos::prelude::*;
use menagerie_model::{
    action::create::CreateForm,
    fleet::{FleetPage, FleetQuery},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Empty, IconName, erased},
};

/// Explains why there are no rows, and offers the next step.
#[component]
pub fn NothingShown(page: FleetPage, query: FleetQuery) -> impl IntoView {
    let w = &words().fleet;
    let everything = (routes::fleet(&FleetQuery::default()).to_string(), w.clear_filter.to_owned());
    if !page.has_role {
        return empty(IconName::Lock, w.no_role, w.no_role_why.into(), None);
    }
    if page.clusters.is_empty() {
        return empty(IconName::Fleet, w.no_clusters, w.no_clusters_why.into(), None);
    }
    let asked = |name: &str| query.cluster == name || (query.cluster.is_empty() && page.tally.all == 0);
    let silent = page.clusters.iter().filter(|cluster| asked(&cluster.name)).filter_map(|cluster| (w.silent)(cluster, page.now));
    let silent = silent.collect::<Vec<_>>().join(" ");
    if !silent.is_empty() {
        return empty(IconName::Fleet, w.unseen, silent, (page.tally.all > 0).then(|| links([everything])));
    }
    if page.tally.all == 0 {
        let why = (w.empty_why)(page.clusters.len() as u64);
        return empty(IconName::Fleet, w.empty, why, page.can_create.then(|| erased(First())));
    }
    let shape = FleetQuery { q: String::new(), sort: String::new(), dir: String::new(), page: String::new(), ..query.clone() };
    let more = shape != FleetQuery::default();
    let near = page.nearest.map(|name| {
        let href = routes::fleet(&FleetQuery { q: name.name.clone(), ..FleetQuery::default() }).to_string();
        (href, (w.did_you_mean)(&name))
    });
    empty(
        IconName::Search,
        w.nothing,
        (w.nothing_why)(page.tally.all, query.q.trim(), more),
        Some(links(near.into_iter().chain([everything]))),
    )
}

fn empty(icon: IconName, title: &'static str, why: String, ways: Option<AnyView>) -> AnyView {
    let children = ways.map(|ways| Box::new(|| ways) as Children);
    erased(view! { <Empty icon title why nostrip:children=children/> })
}

/// Renders `(URL, label)` pairs as buttons.
fn links(links: impl IntoIterator<Item = (String, String)>) -> AnyView {
    erased(links.into_iter().map(|(href, text)| view! { <a class="btn" href=href>{text}</a> }).collect_view())
}

/// Offers to create the first ensemble, with one click or through the form.
#[component]
fn First() -> impl IntoView {
    let w = &words().fleet;
    let form = routes::create(&CreateForm::default()).to_string();
    view! {
        <form method="post" action=form.clone()>
            <input type="hidden" name="first" value="yes"/>
            <input type="hidden" name="reason" value=w.first_reason/>
            <button class="btn primary">{w.first}</button>
        </form>
        <a class="btn" href=form>{w.first_other}</a>
        <p class="dim small">{w.first_means}</p>
    }
}
