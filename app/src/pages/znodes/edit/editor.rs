//! The editor that takes the place of a znode's data.

use std::sync::{Arc, Once};

use futures::future::join;
use leptos::{
    ev,
    prelude::*,
    web_sys::{Element, Event, SubmitEvent},
};
use menagerie_model::{EnsembleName, znodes::ZnodePath};
use menagerie_routes as routes;
use menagerie_view::znodes::change::{
    action::ZnodeAction,
    form::{InputFormat, ZnodeForm},
};

use super::{
    Changed, Draft, Editing, code_mirror, dialog,
    draft::drafts,
    focus_once_rendered,
    post::{Failure, preview},
};
use crate::{adaptations::erased, busy::Busy, i18n::messages};

/// Starts a draft unless there is one, and selects its znode.
pub async fn open(editing: Editing, name: EnsembleName, path: ZnodePath) {
    let is_new = || untrack(|| Draft::find(&name, &path)).is_none();
    if is_new() {
        match load(&name, &path).await {
            // A second click may have been faster.
            Ok(base) if is_new() => add_draft(name.clone(), path.clone(), base),
            Ok(_) => {}
            Err(failure) => return editing.show_toast(move || failure.note()),
        }
    }
    editing.toast.try_set(None);
    editing.notify(&name, Changed { paths: Vec::new(), select: path });
    focus_once_rendered("znode-editor");
}

/// Reads the data again, because the page's text may be indented, decoded or truncated.
async fn load(name: &EnsembleName, path: &ZnodePath) -> Result<ZnodeForm, Failure> {
    let _busy = Busy::begin();
    let text = &messages().znode_change;
    let (page, script) = join(preview(name, ZnodeAction::Write, path), code_mirror::load()).await;
    let page = page?;
    let message = match script {
        _ if page.form.needs_file() => {
            (text.file_only)(page.stat.data_length.unsigned_abs().into())
        }
        None => text.editor_not_loaded.to_owned(),
        Some(()) => return Ok(page.form),
    };
    let form_url = routes::znode_change(name, ZnodeAction::Write, path.as_str()).to_string();
    Err(Failure { message, link: Some((text.edit_in_form, form_url)), ..Failure::default() })
}

fn add_draft(name: EnsembleName, path: ZnodePath, base: ZnodeForm) {
    static WARN_BEFORE_UNLOAD: Once = Once::new();
    WARN_BEFORE_UNLOAD.call_once(|| {
        // Never removed, because drafts outlive the page.
        let _ = window_event_listener(ev::beforeunload, |event| {
            if drafts().with_untracked(|drafts| drafts.iter().any(Draft::is_modified)) {
                event.prevent_default();
            }
        });
    });
    let syntax = if matches!(base.format(), InputFormat::Json | InputFormat::Hex) {
        base.format.clone()
    } else {
        String::new()
    };
    let text = ArcRwSignal::new(base.data.clone());
    let draft =
        Draft { name, path, base: Arc::new(base), text, syntax: ArcRwSignal::new(syntax), render };
    drafts().update(|drafts| drafts.push(draft));
}

/// Ends editing, and returns the focus to the button that began it.
pub fn close(draft: &Draft) {
    draft.remove();
    focus_once_rendered("main [data-key='e']");
}

fn render(editing: Editing, draft: Draft) -> AnyView {
    let text = &messages().znode_change;
    let config =
        code_mirror::config(&draft, text.data, &draft.base.data, &draft.text.get_untracked());
    let version = (text.editing_version)(&draft.base.version);
    let stored = StoredValue::new(draft.clone());
    // A draft that the user only comes back to leaves the focus in the tree.
    if !draft.is_modified() {
        focus_once_rendered("znode-editor");
    }
    // An untouched draft would hide newer data when the user comes back.
    on_cleanup(move || {
        if !draft.is_modified() {
            draft.remove();
        }
    });
    let on_change = move |event: Event| {
        let Some(draft) = stored.try_get_value() else { return };
        draft.text.set(event_target_value(&event));
        draft
            .syntax
            .set(event_target::<Element>(&event).get_attribute("data-syntax").unwrap_or_default());
    };
    let review = move |event: SubmitEvent| {
        event.prevent_default();
        let Some(draft) = stored.try_get_value() else { return };
        let paths = vec![draft.path.clone()];
        dialog::open(
            editing,
            dialog::Subject {
                name: draft.name.clone(),
                action: ZnodeAction::Write,
                paths,
                draft: Some(draft),
            },
        );
    };
    let cancel = move |_| {
        let Some(draft) = stored.try_get_value() else { return };
        if !draft.is_modified()
            || window().confirm_with_message(text.confirm_discard).unwrap_or(false)
        {
            close(&draft);
        }
    };
    erased(view! {
        <form class="znode-editor" on:submit=review>
            <znode-editor prop:config=config on:change=on_change></znode-editor>
            <div class="row">
                <button class="btn primary" aria-keyshortcuts="Control+S Meta+S">
                    {text.review}
                </button>
                <button type="button" class="btn plain" on:click=cancel>
                    {text.cancel}
                </button>
                <span class="dim end">{version}</span>
            </div>
        </form>
    })
}
