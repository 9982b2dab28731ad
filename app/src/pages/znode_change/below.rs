//! The subtree that a recursive change affects: its size and first paths.

use leptos::prelude::*;
use menagerie_model::znode::{
    change::{Below, ZnodeDeed},
    visible,
};

use crate::{i18n::words, ui::Panel};

#[component]
pub fn BelowPanel(below: Below, deed: ZnodeDeed) -> impl IntoView {
    let w = &words().znode_change;
    let more = below.count.saturating_sub(below.first.len() as u64);
    let skipped =
        (deed == ZnodeDeed::Copy && below.ephemeral > 0).then(|| view! { <p class="body soft">{(w.skips_ephemeral)(below.ephemeral)}</p> });
    let first = below.first.iter().map(|path| view! { <li>{visible(path.as_str())}</li> }).collect_view();
    view! {
        <Panel id="below" title=w.below note=(w.below_is)(&below)>
            <div class="body paths" tabindex="0" role="region" aria-label=w.below>
                <ul class="mono">
                    {first}
                    {(more > 0).then(|| view! { <li class="soft">{(w.below_more)(more)}</li> })}
                </ul>
            </div>
            {skipped}
        </Panel>
    }
}
