//! Text that is being edited. It outlives the page, but stays in memory: browser storage would keep
//! secrets after a sign-out.

use std::sync::Arc;

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::znodes::change::form::ZnodeForm;

use super::{Editing, remounted};
use crate::{adaptations::reactive, i18n::messages};

#[derive(Clone)]
pub struct Draft {
    pub(super) name: EnsembleName,
    pub(super) path: ZnodePath,
    /// The data, version and `czxid` when editing began.
    pub(super) base: Arc<ZnodeForm>,
    pub(super) text: ArcRwSignal<String>,
    /// The editor's name for the syntax. Empty until it has detected one.
    pub(super) syntax: ArcRwSignal<String>,
    /// A pointer, so that the page doesn't include the editor's code.
    pub(super) render: fn(Editing, Draft) -> AnyView,
}

impl PartialEq for Draft {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.base, &other.base)
    }
}

pub(super) fn drafts() -> ArcRwSignal<Vec<Draft>> {
    thread_local!(static DRAFTS: ArcRwSignal<Vec<Draft>> = ArcRwSignal::default());
    // A thread of the server renders for many users.
    if cfg!(feature = "ssr") { ArcRwSignal::default() } else { DRAFTS.with(Clone::clone) }
}

impl Draft {
    pub fn find(name: &EnsembleName, path: &ZnodePath) -> Option<Self> {
        drafts().with(|drafts| {
            drafts.iter().find(|draft| draft.name == *name && draft.path == *path).cloned()
        })
    }

    pub fn editor(self, editing: Editing) -> AnyView {
        remounted(move || (self.render)(editing, self.clone()))
    }

    pub(super) fn is_modified(&self) -> bool {
        self.text.with_untracked(|text| *text != self.base.data)
    }

    pub(super) fn remove(&self) {
        if drafts().with_untracked(|drafts| drafts.contains(self)) {
            drafts().update(|drafts| drafts.retain(|draft| draft != self));
        }
    }
}

/// The editor for a znode that can't be read any more. Renders nothing without a draft.
#[component]
pub fn UnsavedDraft(path: ZnodePath) -> impl IntoView {
    let editing = expect_context::<Editing>();
    let draft = Memo::new(move |_| Draft::find(&editing.name.get(), &path));
    reactive(move || {
        draft.get().map(|draft| view! { <div class="panel">{draft.editor(editing)}</div> })
    })
}

/// Links to the ensemble's other znodes that have unsaved text.
#[component]
pub fn OtherDrafts(name: EnsembleName, path: ZnodePath) -> impl IntoView {
    reactive(move || {
        let others = drafts()
            .get()
            .into_iter()
            .filter(|draft| draft.name == name && draft.path != path && draft.is_modified());
        let link = |draft: Draft| {
            let href = routes::znode(&name, draft.path.as_str()).to_string();
            view! {
                <a class="mono" href=href>
                    {escape_invisible(draft.path.as_str())}
                </a>
            }
        };
        let links: Vec<_> = others.map(link).collect();
        (!links.is_empty()).then(|| {
            view! {
                <p class="row znode-drafts">
                    <b>{messages().znode_change.unsaved}</b>
                    {links}
                </p>
            }
        })
    })
}
