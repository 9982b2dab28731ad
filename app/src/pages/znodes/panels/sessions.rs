//! The sessions behind the selected znode: its ephemeral owner, and those that queue below it.

use leptos::prelude::*;
use menagerie_i18n::znodes::QueueLabels;
use menagerie_model::{EnsembleName, Timestamp, znodes::escape_invisible};
use menagerie_routes as routes;
use menagerie_view::znodes::page::{Queue, QueueEntry, SessionOwner, ZnodePage};

use crate::{
    i18n::messages,
    ui::{Ago, Panel},
};

/// The queue of a lock or an election: the first contender, those waiting, and when each joined.
#[component]
pub fn QueuePanel(name: EnsembleName, queue: Queue, now: Timestamp) -> impl IntoView {
    let text = &messages().znodes;
    let QueueLabels { title, first } = (text.queue)(queue.kind);
    let more = queue.total.saturating_sub(queue.entries.len() as u64);
    let row = move |(index, entry): (usize, QueueEntry)| {
        let href = routes::znode(&name, entry.path.as_str()).to_string();
        let client = if entry.client.is_some() || entry.is_unseen {
            (messages().clients.known_client)(&entry.session, entry.client.as_ref())
        } else {
            (messages().clients.unknown_client)(&entry.session)
        };
        view! {
            <li>
                <div>
                    <strong>{if index == 0 { first } else { text.waiting }}</strong>
                    " "
                    <a class="mono" href=href data-noscroll="">
                        {client}
                    </a>
                    <p class="soft">{text.joined}" "<Ago at=entry.since now /></p>
                </div>
            </li>
        }
    };
    view! {
        <Panel id="queue" title=title>
            <ol class="changes">{queue.entries.into_iter().enumerate().map(row).collect_view()}</ol>
            {(more > 0).then(|| view! { <p class="more">{(text.more_waiting)(more)}</p> })}
        </Panel>
    }
}

/// The owner of an ephemeral znode: its session, client and pod, and the znodes that would
/// disappear with that session. Renders nothing for a persistent znode.
#[component]
pub fn EphemeralOwner(page: ZnodePage) -> impl IntoView {
    let text = &messages().znodes;
    let client_text = &messages().clients;
    let session = page.stat.ephemeral_owner?;
    let (rows, footer) = match page.ephemeral_owner {
        SessionOwner::Unknown => (vec![stat_row(text.session, session, None)], None),
        SessionOwner::Unlisted { is_disconnected, last_seen } => {
            let mut rows = vec![stat_row(text.session, session.clone(), None)];
            if let Some(client) = last_seen {
                let client = (client_text.known_client)(&session, Some(&client));
                let note = client_text.last_seen.to_owned();
                rows.push(stat_row(client_text.client, client, Some(note)));
            }
            (rows, is_disconnected.then(|| client_text.disconnected.to_owned()))
        }
        SessionOwner::Client { client, znodes } => {
            let mut rows = vec![
                stat_row(
                    text.session,
                    session,
                    Some((client_text.session_timeout)(client.timeout_ms)),
                ),
                stat_row(
                    client_text.client,
                    client.address.clone(),
                    Some((client_text.connected_to)(&client.member)),
                ),
            ];
            if let Some(user) = client.user.as_deref() {
                rows.push(stat_row(client_text.user, escape_invisible(user), None));
            }
            if let Some(pod) = &client.pod {
                rows.push(stat_row(
                    client_text.pod,
                    format!("{}/{}", pod.namespace, pod.name),
                    pod.node.as_deref().map(client_text.on_node),
                ));
                if let Some(workload) = pod.workload.clone() {
                    rows.push(stat_row(client_text.workload, workload, None));
                }
            }
            (rows, Some((client_text.expiry_note)(znodes, client.timeout_ms)))
        }
    };
    Some(view! {
        <Panel id="holder" title=text.holder note=text.holder_note>
            <ol class="chain">{rows}</ol>
            {footer.map(|footer| view! { <p class="more">{footer}</p> })}
        </Panel>
    })
}

fn stat_row(label: &'static str, value: String, note: Option<String>) -> impl IntoView {
    view! {
        <li>
            <span class="dim">{label}</span>
            <b class="mono">{value}</b>
            <span class="soft">{note}</span>
        </li>
    }
}
