//! The queue of a lock or an election: the first contender, those waiting, and when each joined.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Timestamp,
    znode::page::{Queue, QueueEntry},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Ago, Panel},
};

#[component]
pub fn QueuePanel(name: EnsembleName, queue: Queue, now: Timestamp) -> impl IntoView {
    let text = &messages().znodes;
    let [title, first] = (text.queue)(queue.kind);
    let more = queue.total.saturating_sub(queue.entries.len() as u64);
    let row = move |(index, entry): (usize, QueueEntry)| {
        let href = routes::znode(&name, entry.path.as_str()).to_string();
        let client = entry.client.map(|client| client.pod.map_or(client.address, |pod| format!("{}/{}", pod.namespace, pod.name)));
        view! {
            <li>
                <div>
                    <strong>{if index == 0 { first } else { text.waiting }}</strong>
                    " "
                    <a class="mono" href=href>{client.unwrap_or(entry.session)}</a>
                    <p class="soft">{text.joined}" "<Ago at=entry.since now/></p>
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
