//! A notice that znodes on the page have changed since they were read. The content stays until the user refreshes it, so nothing moves
//! while they read.

use leptos::prelude::*;
use menagerie_model::{
    live::{ZnodeNews, ZnodeNow},
    znode::page::ZnodePage,
};

use crate::{
    i18n::words,
    ui::{Note, Shape},
};

/// The notice. Renders nothing while the page is up to date.
#[component]
pub fn Newer(page: ZnodePage, heard: RwSignal<Option<ZnodeNews>>, again: Callback<()>) -> impl IntoView {
    let w = &words().znodes;
    let newer = Memo::new(move |_| {
        let (now, has_marks) = heard
            .with(|news| news.as_ref().filter(|news| news.path == page.path).map(|news| (news.now.clone(), !news.moved.is_empty())))?;
        match now {
            ZnodeNow::Unknown => None,
            ZnodeNow::Gone => Some(w.gone),
            ZnodeNow::There(stat) => {
                let is_newer = stat.mzxid > page.stat.mzxid || stat.pzxid > page.stat.pzxid || stat.aversion != page.stat.aversion;
                is_newer.then_some(w.newer).or(has_marks.then_some(w.marked))
            }
        }
    });
    move || {
        newer.get().map(|what| {
            let act = move || view! { <button class="btn s" on:click=move |_| again.run(())>{w.show_newer}</button> };
            view! { <div class="newer"><Note shape=Shape::Busy what so="" act=ViewFn::from(act)/></div> }
        })
    }
}
