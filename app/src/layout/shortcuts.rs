//! Help for keyboard shortcuts: hints in the footer, and a dialog that lists them all.

use leptos::prelude::*;
use menagerie_model::EnsembleName;
use menagerie_routes::{PageKind, page_kind};

use crate::{
    adaptations::reactive,
    i18n::messages,
    state::{are_shortcuts_off, set_shortcuts_off, use_path},
};

/// The footer with the current page's shortcuts.
#[component]
pub fn ShortcutHints() -> impl IntoView {
    let path = use_path();
    reactive(move || hints(path.with(|path| kind_for_hints(path))))
}

/// An ensemble without pods has none of the actions that an overview's keys start.
fn kind_for_hints(path: &str) -> PageKind {
    match (page_kind(path), &path.split('/').collect::<Vec<_>>()[..]) {
        (PageKind::Ensemble, [_, _, cluster, namespace, name, ..])
            if !EnsembleName::new(*cluster, *namespace, *name).kind().has_pods() =>
        {
            PageKind::Other
        }
        (kind, _) => kind,
    }
}

fn hints(kind: PageKind) -> impl IntoView {
    let text = &messages().shell;
    let keys = (text.footer_shortcuts)(kind)
        .iter()
        .map(|(keys, description)| {
            let caps = key_caps(keys);
            view! { <span class:letter=is_letter(keys)>{caps} " " {*description}</span> }
        })
        .collect_view();
    view! {
        <footer class="keys" aria-label=text.shortcuts>
            {keys}
            <span class="end">
                <kbd>"?"</kbd>
                " "
                {text.all_shortcuts}
            </span>
        </footer>
    }
}

/// The dialog that lists all shortcuts. `?` opens it.
#[component]
pub fn ShortcutDialog() -> impl IntoView {
    let text = &messages().shell;
    let rows = text
        .shortcut_list
        .iter()
        .map(|(keys, description)| {
            view! {
                <dt>{key_caps(keys)}</dt>
                <dd>{*description}</dd>
            }
        })
        .collect_view();
    let checkbox = NodeRef::<leptos::html::Input>::new();
    Effect::new(move |_| {
        checkbox.get().into_iter().for_each(|input| input.set_checked(are_shortcuts_off()))
    });
    view! {
        <dialog id="keys" class="float dialog" aria-labelledby="keys-title">
            <h2 id="keys-title">{text.shortcuts}</h2>
            <dl class="kv">{rows}</dl>
            <label class="check">
                <input
                    type="checkbox"
                    node_ref=checkbox
                    on:change:target=move |ev| set_shortcuts_off(ev.target().checked())
                />
                {text.disable_shortcuts}
            </label>
            <form method="dialog">
                <button class="btn">{text.close}</button>
            </form>
        </dialog>
    }
}

/// The tree of znodes takes letters to find a name, so the footer hides them while it has the
/// focus.
fn is_letter(keys: &[&str]) -> bool {
    matches!(keys, [key] if key.len() == 1 && key.bytes().all(|byte| byte.is_ascii_alphabetic()))
}

fn key_caps(keys: &'static [&'static str]) -> impl IntoView {
    keys.iter().map(|key| view! { <kbd>{*key}</kbd> }).collect_view()
}
