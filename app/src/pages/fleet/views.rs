//! Saved fleet views, and a form that saves the filters in the URL as a new one.

use leptos::prelude::*;
use menagerie_routes as routes;
use menagerie_view::{
    access::viewer::{SavedView, Viewer},
    fleet::FleetQuery,
};

use crate::{
    adaptations::reactive,
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_query},
    ui::{Field, FormErrorNote, Loaded, Panel},
};

#[component]
pub fn Views() -> impl IntoView {
    let text = &messages().fleet.views;
    let query = use_query::<FleetQuery>();
    let form_error = use_form_error();
    let viewer = server_fns::page_resource(|| (), |()| server_fns::get_viewer());
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view objects-page">
            <header class="row">
                <h1>{text.title}</h1>
            </header>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <SaveForm query=query.get_untracked() />
            <Loaded
                resource=viewer
                now=|_: &Viewer| None
                view=|viewer| view! { <List views=viewer.views /> }
            />
        </div>
    }
}

/// The form that saves a view. Renders nothing without filters, because the unfiltered fleet is
/// always one click away.
#[component]
fn SaveForm(query: FleetQuery) -> impl IntoView {
    let text = &messages().fleet.views;
    let query_string = routes::fleet_query_string(&query);
    (!query_string.is_empty()).then(|| {
        view! {
            <Panel id="save" title=text.save note=query_string.clone()>
                <form method="post" action=routes::views().to_string() class="body stack">
                    <input type="hidden" name="query" value=query_string />
                    <Field name="view" label=text.name value="" />
                    <label class="check">
                        <input type="checkbox" name="shared" value="yes" />
                        <span>{text.shared}</span>
                    </label>
                    <div class="row">
                        <button class="btn primary">{text.save}</button>
                    </div>
                </form>
            </Panel>
        }
    })
}

#[component]
fn List(views: Vec<SavedView>) -> impl IntoView {
    let text = &messages().fleet.views;
    let empty = views.is_empty().then(|| view! { <p class="body soft">{text.none}</p> });
    let rows = views.into_iter().map(row).collect_view();
    view! {
        <Panel id="views" title=text.saved>
            {empty}
            <ul class="others">{rows}</ul>
        </Panel>
    }
}

fn row(view: SavedView) -> impl IntoView {
    let text = &messages().fleet.views;
    let label = format!("{} {}", text.remove, view.name);
    let remove = view.removable.then(|| {
        view! {
            <form method="post" action=routes::remove_view(&view.id).to_string()>
                <button class="btn s" aria-label=label>
                    {text.remove}
                </button>
            </form>
        }
    });
    let shared = view.is_shared.then(|| {
        view! {
            " "
            <span class="tag">{text.shared_badge}</span>
        }
    });
    view! {
        <li>
            <div>
                <a href=routes::fleet(&view.query).to_string()>
                    <strong>{view.name.clone()}</strong>
                </a>
                {shared}
                <p class="soft mono">{routes::fleet_query_string(&view.query)}</p>
            </div>
            <div class="row">{remove}</div>
        </li>
    }
}
