//! An ensemble's clients by pod, with their connections, requests and ephemeral znodes.

use std::collections::BTreeMap;

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{EnsembleName, znodes::escape_invisible};
use menagerie_routes as routes;
use menagerie_routes::ListQuery;
use menagerie_view::ensemble::client::{ClientSession, Clients as ClientList};

use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, figures, list_filter, paginate},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_query},
    ui::{Ago, Badge, Empty, IconName, Loaded, Note, Number, Shape},
};

/// The number of ephemeral znodes listed for one client.
const MAX_ZNODES: usize = 50;

#[component]
pub fn Clients() -> impl IntoView {
    let text = &messages().clients;
    let name = use_ensemble_name();
    let clients = server_fns::page_resource(move || name.get(), server_fns::list_clients);
    let list = use_query::<ListQuery>();
    subscribe_layout();
    let body = move |clients: ClientList| view! { <Body clients list name=name.get_untracked()/> };
    view! {
        <PageTitle text=text.title/>
        <div class="view clients-page">
            <h2 class="page-title">{text.title}</h2>
            <Loaded resource=clients now=|clients: &ClientList| Some(clients.at) view=body/>
        </div>
    }
}

#[component]
fn Body(clients: ClientList, list: Memo<ListQuery>, name: EnsembleName) -> impl IntoView {
    let text = &messages().clients;
    let ClientList { sessions, unreachable, max_per_address, at } = clients;
    let warning = (!unreachable.is_empty()).then(|| view! { <Note shape=Shape::Warn title=(text.unlisted)(&unreachable) detail=""/> });
    let refresh = view! { <a class="btn s" rel="external" href="">{messages().backups.refresh}</a> };
    if sessions.is_empty() {
        // A member that didn't answer may have clients.
        if warning.is_some() {
            return erased(view! { {warning}<div class="row">{refresh}</div> });
        }
        let connect = routes::connect(&name, &Default::default()).to_string();
        return erased(view! {
            <div class="panel">
                <Empty icon=IconName::User title=text.none detail=text.none_detail><a class="btn s" href=connect>{text.how_to_connect}</a>{refresh}</Empty>
            </div>
        });
    }
    let hosts = group_by_host(sessions);
    let total = |value: fn(&ClientSession) -> u64| thousands(hosts.iter().flatten().map(value).sum());
    let [_, sessions, _, _, _, waiting, _, znodes] = text.columns;
    let totals = figures(vec![
        (text.title, thousands(hosts.len() as u64)),
        (sessions, total(|_| 1)),
        (waiting, total(|session| session.outstanding)),
        (znodes, total(|session| session.znodes.len() as u64)),
    ]);
    let filter = list_filter(routes::clients(&name), list, text.filter);
    let table = reactive(move || client_table(&name, &hosts, max_per_address, &list.get()));
    erased(view! {
        {warning}
        {totals}
        <section class="panel">
            {filter}
            {table}
            <footer class="row"><span>{text.limit_note}</span><span class="end"><Ago at now=at/></span>{refresh}</footer>
        </section>
    })
}

/// Groups sessions by client address, most requests first.
fn group_by_host(sessions: Vec<ClientSession>) -> Vec<Vec<ClientSession>> {
    let mut by_host: BTreeMap<String, Vec<ClientSession>> = BTreeMap::new();
    for session in sessions {
        by_host.entry(session.host().to_owned()).or_default().push(session);
    }
    let mut hosts: Vec<Vec<ClientSession>> = by_host.into_values().collect();
    hosts.sort_by_key(|sessions| std::cmp::Reverse(total_requests(sessions)));
    hosts
}

fn total_requests(sessions: &[ClientSession]) -> u64 {
    sessions.iter().map(|session| session.requests).sum()
}

/// Returns a client's name, and what else is known about it.
fn describe(session: &ClientSession) -> [String; 2] {
    let text = &messages().clients;
    let Some(pod) = &session.pod else { return [session.host().to_owned(), text.no_pod.to_owned()] };
    let details = [pod.workload.clone(), Some(session.host().to_owned()), pod.node.as_deref().map(text.on_node)];
    [format!("{}/{}", pod.namespace, pod.name), details.into_iter().flatten().collect::<Vec<_>>().join(" · ")]
}

fn is_match(session: &ClientSession, list: &ListQuery) -> bool {
    let [title, details] = describe(session);
    list.matches(&[&title, &details, &session.address, &session.session])
        || session.znodes.iter().any(|path| list.matches(&[path.as_str()]))
}

fn client_table(name: &EnsembleName, hosts: &[Vec<ClientSession>], limit: Option<u32>, list: &ListQuery) -> AnyView {
    let text = &messages().clients;
    let matching: Vec<_> = hosts.iter().filter(|sessions| sessions.iter().any(|session| is_match(session, list))).collect();
    let (shown, pager) = paginate(&matching, &routes::clients(name), list);
    let rows: Vec<_> = shown.iter().filter_map(|sessions| row(name, sessions, limit, list)).collect();
    let headings = text.columns.into_iter().enumerate().map(|(index, heading)| {
        let class = (index > 0).then_some("n");
        view! { <th scope="col" class=class>{heading}</th> }
    });
    erased(view! {
        <div class="scroll" tabindex="0" role="group" aria-label=text.caption>
            <table class="tbl">
                <caption class="vh">{text.caption}</caption>
                <thead><tr>{headings.collect_view()}</tr></thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
        {pager}
    })
}

fn row(name: &EnsembleName, sessions: &[ClientSession], limit: Option<u32>, list: &ListQuery) -> Option<AnyView> {
    let text = &messages().clients;
    let [title, details] = describe(sessions.first()?);
    let outstanding: u64 = sessions.iter().map(|session| session.outstanding).sum();
    let watches: Option<u64> = sessions.iter().map(|session| session.watches).sum();
    let latency = sessions.iter().map(|session| session.latency_ms).fold(0.0, f64::max);
    Some(erased(view! {
        <tr>
            <th scope="row" class="nb"><span class="mono">{title}</span><span class="why">{details}</span></th>
            <td class="n">{thousands(sessions.len() as u64)}</td>
            <td class="n"><span>{connections(sessions, limit)}</span></td>
            <td class="n"><Number value=watches/></td>
            <td class="n">{thousands(total_requests(sessions))}</td>
            <td class="n">{thousands(outstanding)}</td>
            <td class="n nb">{(text.latency)(latency)}</td>
            <td class="n">{ephemerals(name, sessions, list)}</td>
        </tr>
    }))
}

/// Renders the connections to the busiest member, because each member applies the limit to its own. Warns from 80% of it.
fn connections(sessions: &[ClientSession], limit: Option<u32>) -> AnyView {
    let mut by_member: BTreeMap<&str, u64> = BTreeMap::new();
    for session in sessions {
        *by_member.entry(&session.member).or_default() += 1;
    }
    let most = by_member.into_values().max().unwrap_or_default();
    let label = (messages().clients.connections)(most, limit);
    let is_near_limit = limit.is_some_and(|limit| limit > 0 && most * 100 >= u64::from(limit) * 80);
    if is_near_limit { erased(view! { <Badge shape=Shape::Warn label/> }) } else { erased(label) }
}

/// Lists a client's ephemeral znodes, those that match the filter first.
fn ephemerals(name: &EnsembleName, sessions: &[ClientSession], list: &ListQuery) -> AnyView {
    let text = &messages().clients;
    let paths = sessions.iter().flat_map(|session| &session.znodes).map(|path| path.as_str());
    let (matching, others): (Vec<&str>, Vec<&str>) = paths.partition(|path| list.matches(&[*path]));
    let count = matching.len() + others.len();
    if count == 0 {
        return erased("0");
    }
    let links = matching.into_iter().chain(others).take(MAX_ZNODES).map(|path| {
        let href = routes::znode(name, path).to_string();
        view! { <li><a class="mono" href=href>{escape_invisible(path)}</a></li> }
    });
    let links: Vec<_> = links.collect();
    let more = (count > MAX_ZNODES).then(|| view! { <p class="dim">{text.more_znodes}</p> });
    erased(view! { <details><summary class="btn s">{(text.znodes)(count as u64)}</summary><ul>{links}</ul>{more}</details> })
}
