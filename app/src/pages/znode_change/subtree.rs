//! The subtree that a recursive change affects: its size and first paths.

use leptos::prelude::*;
use menagerie_model::znode::{
    change::{SubtreeSummary, ZnodeAction},
    escape_invisible,
};

use crate::{i18n::messages, ui::Panel};

#[component]
pub fn SubtreePanel(subtree: SubtreeSummary, action: ZnodeAction) -> impl IntoView {
    let text = &messages().znode_change;
    let more = subtree.count.saturating_sub(subtree.first.len() as u64);
    let skipped = (action == ZnodeAction::Copy && subtree.ephemeral > 0)
        .then(|| view! { <p class="body soft">{(text.skips_ephemeral)(subtree.ephemeral)}</p> });
    let paths = subtree.first.iter().map(|path| view! { <li>{escape_invisible(path.as_str())}</li> }).collect_view();
    view! {
        <Panel id="below" title=text.subtree note=(text.subtree_summary)(&subtree)>
            <div class="body paths" tabindex="0" role="region" aria-label=text.subtree>
                <ul class="mono">
                    {paths}
                    {(more > 0).then(|| view! { <li class="soft">{(text.subtree_more)(more)}</li> })}
                </ul>
            </div>
            {skipped}
        </Panel>
    }
}
