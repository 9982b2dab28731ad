//! The fleet's empty states, one for each cause: no role, no clusters, an unreachable cluster, no
//! ensembles or no matches.

use leptos::prelude::*;
use menagerie_routes as routes;
use menagerie_view::{
    actions::create::CreateForm,
    fleet::{FleetPage, FleetQuery},
};

use crate::{
    adaptations::erased,
    i18n::{messages, punctuation},
    ui::{Empty, IconName},
};

/// Explains why there are no rows, and offers the next step.
#[component]
pub fn EmptyFleet(page: FleetPage, query: FleetQuery) -> impl IntoView {
    let text = &messages().fleet;
    let clear_link =
        (routes::fleet(&FleetQuery::default()).to_string(), text.clear_filter.to_owned());
    if !page.has_role {
        let request_link = (routes::own_roles().to_string(), text.request_role.to_owned());
        return empty(
            IconName::Lock,
            text.no_role,
            text.no_role_detail.into(),
            Some(links([request_link])),
        );
    }
    if page.clusters.is_empty() && page.tally.all == 0 {
        let settings_link = (routes::settings().to_string(), messages().shell.settings.to_owned());
        return empty(
            IconName::Fleet,
            text.no_clusters,
            text.no_clusters_detail.into(),
            Some(links([settings_link])),
        );
    }
    let is_queried =
        |name: &str| query.cluster == name || (query.cluster.is_empty() && page.tally.all == 0);
    let outages = page
        .clusters
        .iter()
        .filter(|cluster| is_queried(&cluster.name))
        .filter_map(|cluster| (text.unreachable)(cluster, page.now));
    let outages = punctuation().join(&outages.collect::<Vec<_>>());
    if !outages.is_empty() {
        return empty(
            IconName::Fleet,
            text.no_data,
            outages,
            (page.tally.all > 0).then(|| links([clear_link])),
        );
    }
    if page.tally.all == 0 {
        let detail = (text.empty_detail)(page.clusters.len() as u64);
        return empty(
            IconName::Fleet,
            text.empty,
            detail,
            page.can_create.then(|| erased(CreateFirst())),
        );
    }
    let filters = FleetQuery {
        q: String::new(),
        sort: String::new(),
        dir: String::new(),
        page: String::new(),
        ..query.clone()
    };
    let has_filters = filters != FleetQuery::default();
    let suggestion = page.nearest.map(|name| {
        let href = routes::fleet(&FleetQuery { q: name.name.clone(), ..FleetQuery::default() })
            .to_string();
        (href, (text.did_you_mean)(&name))
    });
    empty(
        IconName::Search,
        text.no_match,
        (text.no_match_detail)(page.tally.all, query.q.trim(), has_filters),
        Some(links(suggestion.into_iter().chain([clear_link]))),
    )
}

fn empty(icon: IconName, title: &'static str, detail: String, actions: Option<AnyView>) -> AnyView {
    let children = actions.map(|actions| Box::new(|| actions) as Children);
    erased(view! { <Empty icon title detail nostrip:children=children /> })
}

/// Renders `(URL, label)` pairs as buttons.
fn links(links: impl IntoIterator<Item = (String, String)>) -> AnyView {
    erased(
        links
            .into_iter()
            .map(|(href, label)| {
                view! {
                    <a class="btn" href=href>
                        {label}
                    </a>
                }
            })
            .collect_view(),
    )
}

/// Offers to create the first ensemble, with one click or through the form.
#[component]
fn CreateFirst() -> impl IntoView {
    let text = &messages().fleet;
    let create_url = routes::create(&CreateForm::default()).to_string();
    view! {
        <form method="post" action=create_url.clone()>
            <input type="hidden" name="first" value="yes" />
            <input type="hidden" name="reason" value=text.create_first_reason />
            <button class="btn primary">{text.create_first}</button>
        </form>
        <a class="btn" href=create_url>
            {text.create_custom}
        </a>
        <p class="dim small">{text.create_first_hint}</p>
    }
}
