//! The owner of an ephemeral znode: its session, client and pod, and the znodes that would disappear with that session. The top byte of a
//! session ID is the ID of the server that created it.

use leptos::prelude::*;
use menagerie_model::znode::page::{SessionOwner, ZnodePage};

use crate::{i18n::messages, ui::Panel};

/// The panel. Renders nothing for a persistent znode.
#[component]
pub fn EphemeralOwner(page: ZnodePage) -> impl IntoView {
    let text = &messages().znodes;
    let client_text = &messages().clients;
    let session = page.stat.ephemeral_owner?;
    let server =
        u64::from_str_radix(session.trim_start_matches("0x"), 16).ok().and_then(|id| u8::try_from(id >> 56).ok()).filter(|id| *id > 0);
    let created_by = server.map(text.session_origin);
    let row = |label: &'static str, value: String, note: Option<String>| {
        view! { <li><span class="dim">{label}</span><b class="mono">{value}</b><span class="soft">{note}</span></li> }
    };
    let (rows, footer) = match page.ephemeral_owner {
        SessionOwner::Unknown => (vec![row(text.session, session, created_by)], None),
        SessionOwner::Disconnected => (vec![row(text.session, session, created_by)], Some(client_text.disconnected.to_owned())),
        SessionOwner::Client { client, znodes } => {
            let mut rows = vec![
                row(text.session, session, Some((client_text.session_timeout)(client.timeout_ms))),
                row(client_text.client, client.address.clone(), Some((client_text.connected_to)(&client.member))),
            ];
            if let Some(pod) = &client.pod {
                rows.push(row(client_text.pod, format!("{}/{}", pod.namespace, pod.name), pod.node.as_deref().map(client_text.on_node)));
                rows.extend(pod.workload.clone().map(|workload| row(client_text.workload, workload, None)));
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
