//! An ensemble's clients by pod, with their connections, requests and ephemeral znodes.

use std::collections::BTreeMap;

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName,
    ensemble::client::{ClientSession, Clients as ClientList},
    znode::escape_invisible,
};
use menagerie_routes as routes;

use crate::{
    components::{EnsembleHeading, PageTitle},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name},
    ui::{Dash, Empty, IconName, Loaded, Note, Shape},
};

#[component]
pub fn Clients() -> impl IntoView {
    let text = &messages().clients;
    let name = use_ensemble_name();
    let clients = server_fns::page_resource(move || name.get(), server_fns::list_clients);
    subscribe_layout();
    let body = move |clients: ClientList| view! { <Body clients name=name.get_untracked()/> };
    view! {
        <PageTitle text=text.title/>
        <div class="view clients-page">
            <EnsembleHeading title=text.title name/>
            <Loaded resource=clients now=|clients: &ClientList| Some(clients.at) view=body/>
        </div>
    }
}

#[component]
fn Body(clients: ClientList, name: EnsembleName) -> impl IntoView {
    let text = &messages().clients;
    let unreachable_note = (!clients.unreachable.is_empty())
        .then(|| view! { <Note shape=Shape::Warn title=(text.unlisted)(&clients.unreachable) detail=""/> });
    if clients.sessions.is_empty() {
        return view! { {unreachable_note}<Empty icon=IconName::User title=text.none detail=text.none_detail/> }.into_any();
    }
    let total = clients.sessions.len() as u64;
    let mut by_host: BTreeMap<String, Vec<ClientSession>> = BTreeMap::new();
    for session in clients.sessions {
        by_host.entry(session.host().to_owned()).or_default().push(session);
    }
    let mut hosts: Vec<Vec<ClientSession>> = by_host.into_values().collect();
    hosts.sort_by_key(|sessions| std::cmp::Reverse(total_requests(sessions)));
    let summary = (text.count)(hosts.len() as u64, total);
    let rows = hosts.into_iter().map(|sessions| row(&name, sessions, clients.max_per_address)).collect_view();
    let headings =
        text.columns.iter().enumerate().map(|(index, heading)| view! { <th scope="col" class=(index > 1).then_some("n")>{*heading}</th> });
    view! {
        {unreachable_note}
        <p class="soft">{summary}</p>
        <section class="panel scroll">
            <table class="tbl">
                <caption class="vh">{text.caption}</caption>
                <thead><tr>{headings.collect_view()}</tr></thead>
                <tbody>{rows}</tbody>
            </table>
        </section>
    }
    .into_any()
}

fn total_requests(sessions: &[ClientSession]) -> u64 {
    sessions.iter().map(|session| session.requests).sum()
}

fn row(name: &EnsembleName, sessions: Vec<ClientSession>, max_connections: Option<u32>) -> Option<impl IntoView + use<>> {
    let text = &messages().clients;
    let first = sessions.first()?;
    let (title, workload) = match &first.pod {
        Some(pod) => (format!("{}/{}", pod.namespace, pod.name), pod.workload.clone()),
        None => (first.host().to_owned(), None),
    };
    // Each server applies the connection limit to its own connections.
    let connections =
        sessions.iter().map(|session| sessions.iter().filter(|other| other.member == session.member).count()).max().unwrap_or_default();
    let outstanding: u64 = sessions.iter().map(|session| session.outstanding).sum();
    let watches: Option<u64> = sessions.iter().map(|session| session.watches).sum();
    let latency = sessions.iter().map(|session| session.latency_ms).fold(0.0, f64::max);
    let host = first.host().to_owned();
    let requests = total_requests(&sessions);
    let znodes: Vec<_> = sessions.into_iter().flat_map(|session| session.znodes).collect();
    let count = znodes.len() as u64;
    let links = znodes.into_iter().map(|path| {
        let href = routes::znode(name, path.as_str()).to_string();
        view! { <li><a class="mono" href=href>{escape_invisible(path.as_str())}</a></li> }
    });
    let znodes = match count {
        0 => view! { <Dash/> }.into_any(),
        _ => view! { <details><summary>{(text.znodes)(count)}</summary><ul>{links.collect_view()}</ul></details> }.into_any(),
    };
    Some(view! {
        <tr>
            <th scope="row" class="mono" title=host>{title}</th>
            <td class="soft">{workload}</td>
            <td class="n">{(text.connections)(connections as u64, max_connections)}</td>
            <td class="n">{watches.map(thousands)}{watches.is_none().then(|| view! { <Dash/> })}</td>
            <td class="n">{thousands(requests)}</td>
            <td class="n">{thousands(outstanding)}</td>
            <td class="n">{(text.latency)(latency)}</td>
            <td class="n">{znodes}</td>
        </tr>
    })
}
