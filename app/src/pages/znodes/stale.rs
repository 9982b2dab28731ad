//! A notice that znodes on the page have changed since they were read. The content stays until the user refreshes it, so nothing moves
//! while they read.

use leptos::prelude::*;
use menagerie_model::{
    live::{ZnodeState, ZnodeUpdate},
    znode::page::ZnodePage,
};

use crate::{
    i18n::messages,
    ui::{Note, Shape},
};

/// The notice. Renders nothing while the page is up to date.
#[component]
pub fn StaleNotice(page: ZnodePage, latest: RwSignal<Option<ZnodeUpdate>>, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().znodes;
    let message = Memo::new(move |_| {
        let (current, has_marks) = latest.with(|update| {
            update.as_ref().filter(|update| update.path == page.path).map(|update| (update.state.clone(), !update.changed.is_empty()))
        })?;
        match current {
            ZnodeState::Unknown => None,
            ZnodeState::Gone => Some(text.deleted),
            ZnodeState::Exists(stat) => {
                let is_newer = stat.mzxid > page.stat.mzxid || stat.pzxid > page.stat.pzxid || stat.aversion != page.stat.aversion;
                is_newer.then_some(text.outdated).or(has_marks.then_some(text.marked))
            }
        }
    });
    move || {
        message.get().map(|title| {
            let action = move || view! { <button class="btn s" on:click=move |_| refetch.run(())>{text.reload}</button> };
            view! { <div class="newer"><Note shape=Shape::Busy title detail="" action=ViewFn::from(action)/></div> }
        })
    }
}
