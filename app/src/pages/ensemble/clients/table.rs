//! The table of workloads, with the pods and sessions of those that are open.

use leptos::prelude::*;
use menagerie_i18n::number::{rate, thousands};
use menagerie_model::{EnsembleName, znodes::escape_invisible};
use menagerie_routes as routes;
use menagerie_view::ensemble::{
    client::ClientSession,
    client_load::{ClientHost, ClientLoad, ClientOwner, LoadFigures, LoadQuery, Workload},
};

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Badge, Dash, Icon, IconName, Number, Shape},
};

/// Renders a table whose columns, but for the first, hold numbers.
pub fn frame(caption: &'static str, columns: &[&'static str], rows: AnyView) -> AnyView {
    let headings = columns.iter().enumerate().map(|(index, heading)| {
        view! {
            <th scope="col" class=(index > 0).then_some("n")>
                {*heading}
            </th>
        }
    });
    erased(view! {
        <div class="scroll" tabindex="0" role="group" aria-label=caption>
            <table class="tbl">
                <caption class="vh">{caption}</caption>
                <thead>
                    <tr>{headings.collect::<Vec<_>>()}</tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
    })
}

pub fn client_table(name: &EnsembleName, query: &LoadQuery, load: &ClientLoad) -> AnyView {
    let text = &messages().clients;
    let mut rows = Vec::new();
    for workload in &load.workloads {
        rows.push(workload_row(name, query, workload, load.max_per_address));
        for host in &workload.hosts {
            if !matches!(workload.owner, ClientOwner::Address(_)) {
                rows.push(host_row(host, load.max_per_address));
            }
            rows.extend(host.sessions.iter().map(|session| session_row(name, session)));
            rows.extend(more_row("session", host.figures.sessions - host.sessions.len() as u64));
        }
        if !workload.hosts.is_empty() {
            rows.extend(more_row("host", workload.host_count - workload.hosts.len() as u64));
        }
    }
    rows.extend(more_row("workload", load.more_workloads));
    let columns = &text.columns;
    let headings = [
        columns.client,
        columns.sessions,
        columns.requests,
        columns.writes,
        columns.waiting,
        columns.latency,
        columns.data_watches,
        columns.ephemerals,
        columns.reconnects,
    ];
    frame(text.caption, &headings, erased(rows))
}

fn workload_row(
    name: &EnsembleName,
    query: &LoadQuery,
    workload: &Workload,
    limit: Option<u32>,
) -> AnyView {
    let text = &messages().clients;
    let (title, details) = match &workload.owner {
        ClientOwner::Controller { namespace, name } => {
            (name.clone(), format!("{namespace} · {}", (text.pods)(workload.host_count)))
        }
        ClientOwner::Address(address) => (address.clone(), text.no_pod.to_owned()),
        ClientOwner::Menagerie => (workload.key(), text.own.to_owned()),
    };
    let is_open = !workload.hosts.is_empty();
    let open = if is_open { String::new() } else { workload.key() };
    let href = routes::clients_with(
        name,
        &LoadQuery { open, count_watches: String::new(), q: query.q.clone() },
    )
    .to_string();
    let title = view! {
        <a href=href aria-expanded=is_open.to_string() data-noscroll="">
            <Icon name=IconName::Right />
            {title}
        </a>
    };
    let heading = erased(view! {
        {title}
        <span class="why">{details}</span>
        {near_limit(workload.most_on_member, limit)}
    });
    row("workload", heading, &workload.figures, None)
}

fn host_row(host: &ClientHost, limit: Option<u32>) -> AnyView {
    let title = host.pod.as_ref().map_or(&host.address, |pod| &pod.name).clone();
    let node =
        host.pod.as_ref().and_then(|pod| pod.node.as_deref()).map(messages().clients.on_node);
    let details = [host.pod.as_ref().map(|_| host.address.clone()), node]
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(" · ");
    let heading = view! {
        <span class="mono">{title}</span>
        <span class="why">{details}</span>
        {near_limit(host.most_on_member, limit)}
    };
    row("host", erased(heading), &host.figures, None)
}

fn session_row(name: &EnsembleName, session: &ClientSession) -> AnyView {
    let text = &messages().clients;
    let user = session
        .user
        .as_deref()
        .map(|user| format!("{} · ", escape_invisible(user)))
        .unwrap_or_default();
    let details = format!(
        "{user}{} · {}",
        (text.connected_to)(&session.member),
        (text.session_timeout)(session.timeout_ms)
    );
    let heading = view! {
        <span class="mono">{session.session.clone()}</span>
        <span class="why">{details}</span>
    };
    row(
        "session",
        erased(heading),
        &LoadFigures::sum([session].into_iter()),
        ephemerals(name, session),
    )
}

fn row(
    level: &'static str,
    heading: AnyView,
    figures: &LoadFigures,
    ephemerals: Option<AnyView>,
) -> AnyView {
    erased(view! {
        <tr class=level>
            <th scope="row" class="nb">
                {heading}
            </th>
            <td class="n">{thousands(figures.sessions)}</td>
            <td class="n">{rate_or_dash(figures.rate)}</td>
            <td class="n">{rate_or_dash(figures.write_rate)}</td>
            <td class="n">{thousands(figures.outstanding)}</td>
            <td class="n nb">{(messages().clients.latency)(figures.latency_ms)}</td>
            <td class="n">
                <Number value=figures.watches />
            </td>
            <td class="n">
                {ephemerals
                    .unwrap_or_else(|| erased(view! { <Number value=figures.ephemerals /> }))}
            </td>
            <td class="n">{thousands(figures.reconnects)}</td>
        </tr>
    })
}

fn rate_or_dash(value: Option<f64>) -> AnyView {
    match value {
        Some(value) => erased(rate(value)),
        None => erased(view! { <Dash /> }),
    }
}

fn more_row(level: &'static str, count: u64) -> Option<AnyView> {
    (count > 0).then(|| {
        erased(view! {
            <tr class=level>
                <td colspan="9" class="soft">
                    {(messages().clients.more)(count)}
                </td>
            </tr>
        })
    })
}

/// Warns from 80% of `maxClientCnxns`, where 0 means no limit.
fn near_limit(connections: u64, limit: Option<u32>) -> Option<AnyView> {
    let limit = limit.filter(|limit| *limit > 0 && connections * 100 >= u64::from(*limit) * 80)?;
    let label = (messages().clients.connections)(connections, limit);
    Some(erased(view! { <Badge shape=Shape::Warn label /> }))
}

/// Lists the first ephemeral znodes of a session, if it has any.
fn ephemerals(name: &EnsembleName, session: &ClientSession) -> Option<AnyView> {
    let text = &messages().clients;
    let count = session.ephemerals.filter(|count| *count > 0)?;
    let links = session.znodes.iter().map(|path| {
        let href = routes::znode(name, path.as_str()).to_string();
        view! {
            <li>
                <a class="mono" href=href>
                    {escape_invisible(path.as_str())}
                </a>
            </li>
        }
    });
    let links: Vec<_> = links.collect();
    let more =
        (count > links.len() as u64).then(|| view! { <p class="dim">{text.more_znodes}</p> });
    Some(erased(view! {
        <details>
            <summary class="btn s">{(text.znodes)(count)}</summary>
            <ul>{links}</ul>
            {more}
        </details>
    }))
}
