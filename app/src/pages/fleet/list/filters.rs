//! Search and filters. They are links and a single form, so they work without scripts and can be
//! bookmarked.

use leptos::prelude::*;
use leptos_router::{NavigateOptions, hooks::use_navigate};
use menagerie_i18n::number::thousands;
use menagerie_model::{clusters::ClusterState, ensemble::driver::DriverKind};
use menagerie_routes as routes;
use menagerie_view::fleet::{Choice, Facets, FleetQuery};

use crate::{
    i18n::messages,
    state::{debounce, use_query},
    ui::{Icon, IconName, facet_menu},
};

type QueryField = fn(&mut FleetQuery) -> &mut String;

#[component]
pub fn Filters(facets: Facets, clusters: Vec<ClusterState>, query: FleetQuery) -> impl IntoView {
    let text = &messages().fleet;
    let clusters =
        clusters.into_iter().map(|c| Choice { value: c.name, count: c.ensembles }).collect();
    let current = FleetQuery { page: String::new(), ..query.clone() };
    let save = (current != FleetQuery::default()).then(|| {
        view! {
            <a class="btn plain s end" href=routes::save_view(&current).to_string()>
                {text.views.save}
            </a>
        }
    });
    let search = use_search(current);
    let field = NodeRef::<leptos::html::Input>::new();
    sync_with_url(field);
    let search_now = search.clone();
    let submit = move |ev: leptos::ev::SubmitEvent| {
        ev.prevent_default();
        search_now(field.get_untracked().map(|field| field.value()).unwrap_or_default());
    };
    let on_input = move |q: String| {
        let search = search.clone();
        debounce(move || search(q));
    };
    view! {
        <form
            method="GET"
            action=routes::fleet(&FleetQuery::default()).to_string()
            class="filters"
            role="search"
            on:submit=submit
        >
            <label class="find">
                <Icon name=IconName::Search />
                <span class="vh">{text.search}</span>
                <input
                    class="in"
                    type="search"
                    name="q"
                    node_ref=field
                    placeholder=text.search_hint
                    value=query.q.clone()
                    on:input:target=move |ev| on_input(ev.target().value())
                />
            </label>
            <HiddenFilters query=query.clone() />
            <Facet
                name=text.facet.cluster
                choices=clusters
                field=|q| &mut q.cluster
                label=str::to_owned
                query=query.clone()
            />
            <Facet
                name=text.facet.namespace
                choices=facets.namespaces
                field=|q| &mut q.namespace
                label=str::to_owned
                query=query.clone()
            />
            <Facet
                name=text.facet.driver
                choices=facets.drivers
                field=|q| &mut q.driver
                label=driver_label
                query=query.clone()
            />
            <Facet
                name=text.facet.version
                choices=facets.versions
                field=|q| &mut q.version
                label=str::to_owned
                query=query.clone()
            />
            <Facet
                name=text.facet.size
                choices=facets.sizes
                field=|q| &mut q.size
                label=text.facet.voters
                query
            />
            <button class="vh">{text.apply}</button>
            {save}
        </form>
    }
}

fn driver_label(value: &str) -> String {
    match value.parse::<DriverKind>() {
        Ok(kind) => (messages().health.driver)(kind).to_owned(),
        Err(_) => value.to_owned(),
    }
}

/// Returns a function that navigates to a search's results. Only the first search adds a history
/// entry, so Back returns to the list as it was before typing.
fn use_search(current: FleetQuery) -> impl Fn(String) + Clone + 'static {
    let navigate = use_navigate();
    move |q: String| {
        let url = routes::fleet(&FleetQuery { q, ..current.clone() }).to_string();
        navigate(
            &url,
            NavigateOptions {
                replace: !current.q.is_empty(),
                scroll: false,
                ..NavigateOptions::default()
            },
        );
    }
}

/// Updates the search field when the URL changes, for example after Back. Text being typed is
/// already in the URL, or is about to be.
fn sync_with_url(field: NodeRef<leptos::html::Input>) {
    let query = use_query::<FleetQuery>();
    let set_field = move |q: &String, _: Option<&String>, _: Option<()>| {
        if let Some(field) = field.get_untracked()
            && field.value() != *q
        {
            field.set_value(q);
        }
    };
    Effect::watch(move || query.with(|query| query.q.clone()), set_field, false);
}

/// Hidden inputs that preserve the other query parameters when a search is submitted.
#[component]
fn HiddenFilters(query: FleetQuery) -> impl IntoView {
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
        .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
        .collect_view()
}

#[component]
fn Facet(
    name: &'static str,
    choices: Vec<Choice>,
    field: QueryField,
    label: fn(&str) -> String,
    query: FleetQuery,
) -> impl IntoView {
    let text = &messages().fleet.facet;
    let selected = field(&mut query.clone()).clone();
    let url_with = move |value: &str| {
        let mut target = FleetQuery { page: String::new(), ..query.clone() };
        *field(&mut target) = value.to_owned();
        routes::fleet(&target).to_string()
    };
    let any = url_with("");
    let links = choices
        .into_iter()
        .map(|choice| {
            let current = (choice.value == selected).then_some("true");
            view! {
                <a href=url_with(&choice.value) aria-current=current>
                    <span>{label(&choice.value)}</span>
                    <span class="end dim">{thousands(choice.count.into())}</span>
                </a>
            }
        })
        .collect_view();
    let selected_label = (!selected.is_empty()).then(|| label(&selected));
    facet_menu(
        name,
        selected_label.as_deref(),
        view! {
            <a href=any>
                <span>{text.any}</span>
            </a>
            {links}
        },
    )
}
