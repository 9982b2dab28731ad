//! The clients that a change would cut off.

use leptos::prelude::*;
use menagerie_view::ensemble::client::Connected;

use crate::{adaptations::erased, i18n::messages};

pub fn connected_clients(title: &'static str, connected: &Connected) -> AnyView {
    let text = &messages().moves;
    let rows = connected.clients.iter().map(|client| {
        view! {
            <li>
                <span class="mono">{client.name.clone()}</span>
                <span class="soft">
                    " · "{(text.sessions)(client.sessions, client.ephemerals)}
                </span>
            </li>
        }
    });
    let list = (!connected.clients.is_empty()).then(|| view! { <ul>{rows.collect_view()}</ul> });
    let note = if connected.is_complete {
        connected.clients.is_empty().then_some(text.none_connected)
    } else {
        Some(text.incomplete)
    };
    erased(view! {
        <h3>{title}</h3>
        {list}
        {note.map(|note| view! { <p>{note}</p> })}
    })
}
