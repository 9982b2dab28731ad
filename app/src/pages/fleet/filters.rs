//! Search and filters. They are links and a single form, so they work without scripts and can be bookmarked.

use leptos::prelude::*;
use leptos_router::{NavigateOptions, hooks::use_navigate};
use menagerie_i18n::number::thousands;
use menagerie_model::{
    ensemble::driver::DriverKind,
    fleet::{Choice, ClusterState, Facets, FleetQuery},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    state::{use_query, when_typed},
    ui::{Icon, IconName},
};

type Pick = fn(&mut FleetQuery) -> &mut String;

#[component]
pub fn Filters(facets: Facets, clusters: Vec<ClusterState>, query: FleetQuery) -> impl IntoView {
    let w = &words().fleet;
    let clusters = clusters.into_iter().map(|c| Choice { value: c.name, count: c.ensembles }).collect();
    let same = |value: &str| value.to_owned();
    let driver =
        |value: &str| DriverKind::from_key(value).map_or_else(|| value.to_owned(), |kind| (words().health.driver)(kind).to_owned());
    let voters = |value: &str| (words().fleet.facet.voters)(value);
    let shown = FleetQuery { page: String::new(), ..query.clone() };
    let save = (shown != FleetQuery::default())
        .then(|| view! { <a class="btn plain s end" href=routes::save_view(&shown).to_string()>{w.views.save}</a> });
    let (search, field) = (searching(shown), NodeRef::<leptos::html::Input>::new());
    follow_address(field);
    let at_once = search.clone();
    let submit = move |ev: leptos::ev::SubmitEvent| {
        ev.prevent_default();
        at_once(field.get_untracked().map(|field| field.value()).unwrap_or_default());
    };
    let typed = move |q: String| {
        let search = search.clone();
        when_typed(move || search(q));
    };
    view! {
        <form method="GET" action=routes::fleet(&FleetQuery::default()).to_string() class="filters" role="search" on:submit=submit>
            <label class="find">
                <Icon name=IconName::Search/>
                <span class="vh">{w.search}</span>
                <input class="in" type="search" name="q" node_ref=field placeholder=w.search_hint value=query.q.clone() on:input:target=move |ev| typed(ev.target().value())/>
            </label>
            <Kept query=query.clone()/>
            <Facet name=w.facet.cluster choices=clusters pick=|q| &mut q.cluster label=same query=query.clone()/>
            <Facet name=w.facet.namespace choices=facets.namespaces pick=|q| &mut q.namespace label=same query=query.clone()/>
            <Facet name=w.facet.driver choices=facets.drivers pick=|q| &mut q.driver label=driver query=query.clone()/>
            <Facet name=w.facet.version choices=facets.versions pick=|q| &mut q.version label=same query=query.clone()/>
            <Facet name=w.facet.size choices=facets.sizes pick=|q| &mut q.size label=voters query/>
            <button class="vh">{w.apply}</button>
            {save}
        </form>
    }
}

/// Returns a function that navigates to a search's results. Only the first search adds a history entry, so Back returns to the list as it
/// was before typing.
fn searching(shown: FleetQuery) -> impl Fn(String) + Clone + 'static {
    let navigate = use_navigate();
    move |q: String| {
        let wanted = routes::fleet(&FleetQuery { q, ..shown.clone() }).to_string();
        navigate(&wanted, NavigateOptions { replace: !shown.q.is_empty(), scroll: false, ..NavigateOptions::default() });
    }
}

/// Updates the search field when the URL changes, for example after Back. Text being typed is already in the URL, or is about to be.
fn follow_address(field: NodeRef<leptos::html::Input>) {
    let query = use_query::<FleetQuery>();
    let put = move |q: &String, _: Option<&String>, _: Option<()>| {
        if let Some(field) = field.get_untracked().filter(|field| field.value() != *q) {
            field.set_value(q);
        }
    };
    Effect::watch(move || query.with(|query| query.q.clone()), put, false);
}

/// Hidden inputs that preserve the other query parameters when a search is submitted.
#[component]
fn Kept(query: FleetQuery) -> impl IntoView {
    let fields = [
        ("health", query.health),
        ("operation", query.operation),
        ("cluster", query.cluster),
        ("namespace", query.namespace),
        ("driver", query.driver),
        ("version", query.version),
        ("size", query.size),
        ("sort", query.sort),
        ("dir", query.dir),
    ];
    fields
        .into_iter()
        .filter(|(_, value)| !value.is_empty())
        .map(|(name, value)| view! { <input type="hidden" name=name value=value/> })
        .collect_view()
}

#[component]
fn Facet(name: &'static str, choices: Vec<Choice>, pick: Pick, label: fn(&str) -> String, query: FleetQuery) -> impl IntoView {
    let w = &words().fleet.facet;
    let chosen = pick(&mut query.clone()).clone();
    let title = if chosen.is_empty() { name.to_owned() } else { (w.chosen)(name, &label(&chosen)) };
    let with = move |value: &str| {
        let mut other = FleetQuery { page: String::new(), ..query.clone() };
        *pick(&mut other) = value.to_owned();
        routes::fleet(&other).to_string()
    };
    let any = with("");
    let links = choices
        .into_iter()
        .map(|choice| {
            let current = (choice.value == chosen).then_some("true");
            view! { <a href=with(&choice.value) aria-current=current><span>{label(&choice.value)}</span><span class="end dim">{thousands(choice.count.into())}</span></a> }
        })
        .collect_view();
    let (class, icon) = if chosen.is_empty() { ("chip", IconName::Plus) } else { ("chip on", IconName::Down) };
    view! {
        <details class="facet" name="facet">
            <summary class=class><Icon name=icon/>{title}</summary>
            <div class="float menu"><a href=any><span>{w.any}</span></a>{links}</div>
        </details>
    }
}
