//! An ensemble's clients by pod, with their connections, requests and ephemeral znodes.

use std::collections::BTreeMap;

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName,
    ensemble::client::{ClientSession, Clients as Connected},
    znode::visible,
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::{EnsembleHeading, PageTitle},
    server_fns,
    state::{follow_panel, use_ensemble_name},
    ui::{Dash, Empty, IconName, Loaded, Note, Shape},
};

#[component]
pub fn Clients() -> impl IntoView {
    let w = &words().clients;
    let name = use_ensemble_name();
    let clients = server_fns::ask(move || name.get(), server_fns::list_clients);
    follow_panel();
    let body = move |clients: Connected| view! { <Body clients name=name.get_untracked()/> };
    view! {
        <PageTitle text=w.title/>
        <div class="view clients-page">
            <EnsembleHeading title=w.title name/>
            <Loaded resource=clients now=|clients: &Connected| Some(clients.at) view=body/>
        </div>
    }
}

#[component]
fn Body(clients: Connected, name: EnsembleName) -> impl IntoView {
    let w = &words().clients;
    let silent = (!clients.silent.is_empty()).then(|| view! { <Note shape=Shape::Warn what=(w.silent)(&clients.silent) so=""/> });
    if clients.sessions.is_empty() {
        return view! { {silent}<Empty icon=IconName::User title=w.none why=w.none_why/> }.into_any();
    }
    let all = clients.sessions.len() as u64;
    let mut by_host: BTreeMap<String, Vec<ClientSession>> = BTreeMap::new();
    for session in clients.sessions {
        by_host.entry(session.host().to_owned()).or_default().push(session);
    }
    let mut hosts: Vec<Vec<ClientSession>> = by_host.into_values().collect();
    hosts.sort_by_key(|sessions| std::cmp::Reverse(requests(sessions)));
    let said = (w.count)(hosts.len() as u64, all);
    let rows = hosts.into_iter().map(|sessions| row(&name, sessions, clients.most_per_address)).collect_view();
    let heads = w.columns.iter().enumerate().map(|(at, head)| view! { <th scope="col" class=(at > 1).then_some("n")>{*head}</th> });
    view! {
        {silent}
        <p class="soft">{said}</p>
        <section class="panel scroll">
            <table class="tbl">
                <caption class="vh">{w.caption}</caption>
                <thead><tr>{heads.collect_view()}</tr></thead>
                <tbody>{rows}</tbody>
            </table>
        </section>
    }
    .into_any()
}

fn requests(sessions: &[ClientSession]) -> u64 {
    sessions.iter().map(|session| session.requests).sum()
}

fn row(name: &EnsembleName, sessions: Vec<ClientSession>, most: Option<u32>) -> Option<impl IntoView + use<>> {
    let w = &words().clients;
    let first = sessions.first()?;
    let (title, workload) = match &first.pod {
        Some(pod) => (format!("{}/{}", pod.namespace, pod.name), pod.workload.clone()),
        None => (first.host().to_owned(), None),
    };
    // Each server applies the connection limit to its own connections.
    let most_at_one =
        sessions.iter().map(|own| sessions.iter().filter(|other| other.member == own.member).count()).max().unwrap_or_default();
    let waiting: u64 = sessions.iter().map(|session| session.outstanding).sum();
    let watches: Option<u64> = sessions.iter().map(|session| session.watches).sum();
    let latency = sessions.iter().map(|session| session.latency_ms).fold(0.0, f64::max);
    let (host, requests) = (first.host().to_owned(), requests(&sessions));
    let znodes: Vec<_> = sessions.into_iter().flat_map(|session| session.znodes).collect();
    let count = znodes.len() as u64;
    let links = znodes.into_iter().map(|path| {
        let href = routes::znode(name, path.as_str()).to_string();
        view! { <li><a class="mono" href=href>{visible(path.as_str())}</a></li> }
    });
    let znodes = match count {
        0 => view! { <Dash/> }.into_any(),
        _ => view! { <details><summary>{(w.znodes)(count)}</summary><ul>{links.collect_view()}</ul></details> }.into_any(),
    };
    Some(view! {
        <tr>
            <th scope="row" class="mono" title=host>{title}</th>
            <td class="soft">{workload}</td>
            <td class="n">{(w.of)(most_at_one as u64, most)}</td>
            <td class="n">{watches.map(thousands)}{watches.is_none().then(|| view! { <Dash/> })}</td>
            <td class="n">{thousands(requests)}</td>
            <td class="n">{thousands(waiting)}</td>
            <td class="n">{(w.latency)(latency)}</td>
            <td class="n">{znodes}</td>
        </tr>
    })
}
