//! Saved fleet views, and a form that saves the filters in the URL as a new one.

use leptos::prelude::*;
use menagerie_model::{SavedView, Viewer, fleet::FleetQuery};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::{follow_panel, use_query, use_returned},
    ui::{Field, Loaded, Panel, ReturnedProblem, drawn},
};

#[component]
pub fn Views() -> impl IntoView {
    let w = &words().fleet.views;
    let (query, returned) = (use_query::<FleetQuery>(), use_returned());
    let viewer = server_fns::ask(|| (), |()| server_fns::get_viewer());
    follow_panel();
    view! {
        <PageTitle text=w.title/>
        <div class="view objects-page">
            <header class="row"><h1>{w.title}</h1></header>
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Save query=query.get_untracked()/>
            <Loaded resource=viewer now=|_: &Viewer| None view=|viewer| view! { <List views=viewer.views/> }/>
        </div>
    }
}

/// The form. Renders nothing without filters, because the unfiltered fleet is always one click away.
#[component]
fn Save(query: FleetQuery) -> impl IntoView {
    let w = &words().fleet.views;
    let address = routes::query_of(&query);
    (!address.is_empty()).then(|| {
        view! {
            <Panel id="save" title=w.save note=address.clone()>
                <form method="post" action=routes::views().to_string() class="body stack">
                    <input type="hidden" name="query" value=address/>
                    <Field name="view" label=w.name value=""/>
                    <label class="check"><input type="checkbox" name="shared" value="yes"/><span>{w.shared}</span></label>
                    <div class="row"><button class="btn primary">{w.save}</button></div>
                </form>
            </Panel>
        }
    })
}

#[component]
fn List(views: Vec<SavedView>) -> impl IntoView {
    let w = &words().fleet.views;
    let none = views.is_empty().then(|| view! { <p class="body soft">{w.none}</p> });
    let rows = views.into_iter().map(row).collect_view();
    view! { <Panel id="views" title=w.saved>{none}<ul class="others">{rows}</ul></Panel> }
}

fn row(view: SavedView) -> impl IntoView {
    let w = &words().fleet.views;
    let label = format!("{} {}", w.remove, view.name);
    let remove = view.removable.then(|| {
        view! { <form method="post" action=routes::remove_view(&view.id).to_string()><button class="btn s" aria-label=label>{w.remove}</button></form> }
    });
    let shared = view.is_shared.then(|| view! { " " <span class="tag">{w.for_all}</span> });
    view! {
        <li>
            <div>
                <a href=routes::fleet(&view.query).to_string()><strong>{view.name.clone()}</strong></a>
                {shared}
                <p class="soft mono">{routes::query_of(&view.query)}</p>
            </div>
            <div class="row">{remove}</div>
        </li>
    }
}
