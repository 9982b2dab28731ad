//! The queue of a lock or an election: the first contender, those waiting, and when each joined.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Timestamp,
    znode::page::{Queue, QueuePlace},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Ago, Panel},
};

#[component]
pub fn QueuePanel(name: EnsembleName, queue: Queue, now: Timestamp) -> impl IntoView {
    let w = &words().znodes;
    let [title, first] = (w.queue)(queue.kind);
    let more = queue.total.saturating_sub(queue.places.len() as u64);
    let row = move |(index, place): (usize, QueuePlace)| {
        let href = routes::znode(&name, place.path.as_str()).to_string();
        let client = place.client.map(|client| client.pod.map_or(client.address, |pod| format!("{}/{}", pod.namespace, pod.name)));
        view! {
            <li>
                <div>
                    <strong>{if index == 0 { first } else { w.waits }}</strong>
                    " "
                    <a class="mono" href=href>{client.unwrap_or(place.session)}</a>
                    <p class="soft">{w.joined}" "<Ago at=place.since now/></p>
                </div>
            </li>
        }
    };
    view! {
        <Panel id="queue" title=title>
            <ol class="changes">{queue.places.into_iter().enumerate().map(row).collect_view()}</ol>
            {(more > 0).then(|| view! { <p class="more">{(w.wait_too)(more)}</p> })}
        </Panel>
    }
}
