//! The full manifest of one of an ensemble's objects, with tabs for the others. It is read-only,
//! because changes go through a plan.

use leptos::prelude::*;
use menagerie_model::kubernetes::object::{ObjectRef, Presence};
use menagerie_routes as routes;
use menagerie_view::ensemble::manifest::{Manifest as ManifestPage, ManifestQuery, query_of};

use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{Loaded, Panel},
};

#[component]
pub fn Manifest() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<ManifestQuery>();
    let page: server_fns::PageResource<ManifestPage> = server_fns::page_resource(
        move || (name.get(), query.get()),
        |(name, query)| server_fns::get_manifest(name, query),
    );
    let title = move || query.with(|query| format!("{} {}", query.kind, query.object));
    view! {
        <PageTitle text=title />
        <div class="view stack manifest-page">
            <Loaded
                resource=page
                now=|page: &ManifestPage| Some(page.read_at)
                view=|page| view! { <Body page /> }
            />
        </div>
    }
}

#[component]
fn Body(page: ManifestPage) -> impl IntoView {
    let text = &messages().manifest;
    let tabs = page.objects.iter().map(|object| tab(&page, object)).collect_view();
    let monitoring = (page.object.kind == "Middleware" && !page.monitoring.is_empty())
        .then(|| monitoring(&page));
    let title = format!("{} {}", page.object.kind, page.object.name);
    view! {
        <nav class="tabs" aria-label=text.objects>
            {tabs}
        </nav>
        {monitoring}
        <Panel id="manifest" title note=(text.read_at)(page.read_at, &page.resource_version)>
            <p class="dim">{text.redaction_note}</p>
            <pre class="code" tabindex="0" role="region" aria-label=text.yaml>
                {page.yaml}
            </pre>
        </Panel>
    }
}

fn monitoring(page: &ManifestPage) -> impl IntoView + use<> {
    let text = &messages().manifest;
    let rows = page
        .monitoring
        .iter()
        .map(|(object, presence)| monitoring_row(page, object, *presence))
        .collect_view();
    view! {
        <Panel id="monitoring" title=text.monitoring>
            <div class="body stack">{rows}</div>
        </Panel>
    }
}

fn monitoring_row(
    page: &ManifestPage,
    object: &ObjectRef,
    presence: Presence,
) -> impl IntoView + use<> {
    let text = &messages().manifest;
    let href = routes::manifest(&page.ensemble, &query_of(object)).to_string();
    let label = (text.open_label)(&object.kind, &object.name);
    let link = (presence == Presence::Present).then(|| {
        view! {
            <a href=href aria-label=label>
                {text.open}
            </a>
        }
    });
    view! {
        <p>
            <strong>{object.kind.clone()}</strong>
            " "
            <span class="soft">{(text.presence)(presence)}</span>
            " "
            {link}
        </p>
    }
}

fn tab(page: &ManifestPage, object: &ObjectRef) -> impl IntoView + use<> {
    let current = (*object == page.object).then_some("page");
    let href = routes::manifest(&page.ensemble, &query_of(object)).to_string();
    view! {
        <a href=href aria-current=current>
            {object.kind.clone()}
            " "
            <span class="mono dim">{object.name.clone()}</span>
        </a>
    }
}
