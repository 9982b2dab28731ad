//! Changes made through Menagerie to the selected subtree, with buttons that undo them.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Timestamp,
    znode::{change::ZnodeChanged, visible},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Ago, Panel},
};

/// The list. Renders nothing if there are no changes.
#[component]
pub fn Changes(name: EnsembleName, changes: Vec<ZnodeChanged>, now: Timestamp) -> impl IntoView {
    let w = &words().znode_change;
    let row = move |change: ZnodeChanged| {
        let href = routes::znode(&name, change.path.as_str()).to_string();
        let undo = change.undoable.then(|| {
            let action = routes::undo_znode_change(&name, change.number).to_string();
            view! { <form method="post" action=action><button class="btn s">{w.undo}</button></form> }
        });
        view! {
            <li>
                <div>
                    <strong>{(w.changed)(change.action, change.result)}</strong>
                    " "
                    <a class="mono" href=href>{visible(change.path.as_str())}</a>
                    <p class="soft">{(w.by)(&change.actor)}", "<Ago at=change.at now/></p>
                </div>
                {undo}
                {change.undone.then(|| view! { <span class="tag">{w.undone}</span> })}
            </li>
        }
    };
    (!changes.is_empty()).then(|| {
        view! {
            <Panel id="changes" title=w.changes note=w.changes_note>
                <ul class="changes">{changes.into_iter().map(row).collect_view()}</ul>
            </Panel>
        }
    })
}
