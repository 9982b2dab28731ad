//! The owner of an ephemeral znode: its session, client and pod, and the znodes that would disappear with that session. The top byte of a
//! session ID is the ID of the server that created it.

use leptos::prelude::*;
use menagerie_model::znode::page::{Held, ZnodePage};

use crate::{i18n::words, ui::Panel};

/// The panel. Renders nothing for a persistent znode.
#[component]
pub fn Holder(page: ZnodePage) -> impl IntoView {
    let (w, c) = (&words().znodes, &words().clients);
    let session = page.stat.ephemeral_owner?;
    let server =
        u64::from_str_radix(session.trim_start_matches("0x"), 16).ok().and_then(|id| u8::try_from(id >> 56).ok()).filter(|id| *id > 0);
    let by = server.map(w.session_by);
    let row = |label: &'static str, text: String, note: Option<String>| {
        view! { <li><span class="dim">{label}</span><b class="mono">{text}</b><span class="soft">{note}</span></li> }
    };
    let (rows, end) = match page.held {
        Held::Unknown => (vec![row(w.session, session, by)], None),
        Held::ByNobody => (vec![row(w.session, session, by)], Some(c.gone.to_owned())),
        Held::By { client, znodes } => {
            let mut rows = vec![
                row(w.session, session, Some((c.lasts)(client.timeout_ms))),
                row(c.client, client.address.clone(), Some((c.via)(&client.member))),
            ];
            if let Some(pod) = &client.pod {
                rows.push(row(c.pod, format!("{}/{}", pod.namespace, pod.name), pod.node.as_deref().map(c.on_node)));
                rows.extend(pod.workload.clone().map(|workload| row(c.workload, workload, None)));
            }
            (rows, Some((c.vanish)(znodes, client.timeout_ms)))
        }
    };
    Some(view! {
        <Panel id="holder" title=w.holder note=w.holder_note>
            <ol class="chain">{rows}</ol>
            {end.map(|end| view! { <p class="more">{end}</p> })}
        </Panel>
    })
}
