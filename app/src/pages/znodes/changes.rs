//! Changes made through Menagerie to the selected subtree, with buttons that undo them.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Timestamp,
    znode::{change::ZnodeChangeRecord, escape_invisible},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Ago, Panel},
};

/// The list. Renders nothing if there are no changes.
#[component]
pub fn Changes(name: EnsembleName, changes: Vec<ZnodeChangeRecord>, now: Timestamp) -> impl IntoView {
    let text = &messages().znode_change;
    let row = move |change: ZnodeChangeRecord| {
        let href = routes::znode(&name, change.path.as_str()).to_string();
        let undo = change.undoable.then(|| {
            let action = routes::undo_znode_change(&name, change.number).to_string();
            view! { <form method="post" action=action><button class="btn s">{text.undo}</button></form> }
        });
        view! {
            <li>
                <div>
                    <strong>{(text.change_label)(change.action, change.result)}</strong>
                    " "
                    <a class="mono" href=href>{escape_invisible(change.path.as_str())}</a>
                    <p class="soft">{(text.by)(&change.actor)}", "<Ago at=change.at now/></p>
                </div>
                {undo}
                {change.undone.then(|| view! { <span class="tag">{text.undone}</span> })}
            </li>
        }
    };
    (!changes.is_empty()).then(|| {
        view! {
            <Panel id="changes" title=text.changes note=text.changes_note>
                <ul class="changes">{changes.into_iter().map(row).collect_view()}</ul>
            </Panel>
        }
    })
}
