//! The Kubernetes clusters with their live state, for global administrators.

mod form;

use leptos::prelude::*;
use menagerie_model::{Timestamp, clusters::ClusterConnection};
use menagerie_routes as routes;
use menagerie_view::{
    clusters::{ConnectionRow, ConnectionsPage, ConnectionsQuery},
    original::Original,
};

use self::form::{AddCluster, EditCluster};
use crate::{
    adaptations::reactive,
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_clock, use_form_error, use_live, use_query},
    ui::{Badge, FormErrorNote, Loaded, Note, Shape},
};

#[component]
pub fn Clusters() -> impl IntoView {
    let text = &messages().clusters;
    let query = use_query::<ConnectionsQuery>();
    let form_error = use_form_error();
    let page =
        server_fns::page_resource(move || query.get(), |_| server_fns::get_cluster_connections());
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view create-page">
            <h1>{text.title}</h1>
            {move || view! { <FormErrorNote error=form_error.get() /> }}
            <Loaded
                resource=page
                now=|page: &ConnectionsPage| Some(page.now)
                view=move |page| view! { <Body page query=query.get_untracked() /> }
            />
        </div>
    }
}

#[component]
fn Body(page: ConnectionsPage, query: ConnectionsQuery) -> impl IntoView {
    let text = &messages().clusters;
    let now = page.now;
    let form = match page
        .rows
        .iter()
        .find(|row| !row.is_from_file && row.connection.name == query.edit)
    {
        Some(row) => {
            let input =
                if query.input.name == query.edit { query.input } else { row.connection.clone() };
            let original = Original::of(&row.connection);
            view! { <EditCluster input original /> }.into_any()
        }
        None => view! { <AddCluster input=query.input /> }.into_any(),
    };
    let is_in_file =
        |name: &str| page.rows.iter().any(|row| row.is_from_file && row.connection.name == name);
    let rows = page.rows.iter().map(|row| {
        let is_overridden = !row.is_from_file && is_in_file(&row.connection.name);
        view! { <Row row=row.clone() is_overridden now /> }
    });
    let rows = rows.collect_view();
    view! {
        <section class="panel" aria-label=text.title>
            <div class="scroll" tabindex="0" role="group" aria-label=text.title>
                <table class="tbl">
                    <caption class="vh">{text.title}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{text.name}</th>
                            <th scope="col">{text.state}</th>
                            <th scope="col" class="opt">
                                {text.server}
                            </th>
                            <th scope="col" class="opt">
                                {text.namespace}
                            </th>
                            <th scope="col">{text.settings}</th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        </section>
        {(!page.can_store_tokens)
            .then(|| {
                view! { <Note shape=Shape::Warn title=text.no_key detail=text.no_key_detail /> }
            })}
        {form}
    }
}

#[component]
fn Row(row: ConnectionRow, is_overridden: bool, now: Timestamp) -> impl IntoView {
    let text = &messages().clusters;
    let ClusterConnection { name, server, namespace, .. } = row.connection.clone();
    let settings = if row.is_from_file {
        view! { <span class="dim">{text.from_file}</span> }.into_any()
    } else {
        let href = routes::clusters(&ConnectionsQuery {
            edit: name.clone(),
            ..ConnectionsQuery::default()
        })
        .to_string();
        view! {
            <a class="btn s" href=href aria-label=format!("{}: {name}", text.edit)>
                {text.edit}
            </a>
        }
        .into_any()
    };
    let live = use_live();
    let clock = use_clock();
    let state = reactive(move || {
        let latest = live.viewer().and_then(|viewer| {
            viewer.clusters.into_iter().find(|state| state.name == row.connection.name)
        });
        let (shape, label) = match latest.or_else(|| row.state.clone()) {
            _ if is_overridden => (Shape::Stopped, text.overridden.to_owned()),
            None => (Shape::Wait, text.connecting.to_owned()),
            Some(state)
                if state.ready
                    && state.unreachable_since.is_none()
                    && state.forbidden.is_empty() =>
            {
                (Shape::Ok, text.connected.to_owned())
            }
            Some(state) => (
                Shape::Warn,
                (messages().shell.cluster)(&state, clock.now(now)).unwrap_or_default(),
            ),
        };
        view! { <Badge shape label /> }
    });
    view! {
        <tr>
            <th scope="row">{name}</th>
            <td>{state}</td>
            <td class="opt soft">{if server.is_empty() { "–".to_owned() } else { server }}</td>
            <td class="opt soft">
                {if namespace.is_empty() { text.all_namespaces.to_owned() } else { namespace }}
            </td>
            <td>{settings}</td>
        </tr>
    }
}
