//! Help for keyboard shortcuts: hints in the footer, and a dialog that lists them all.

use leptos::prelude::*;
use menagerie_model::Language;
use menagerie_routes::{PageKind, page_kind};

use crate::{
    i18n::{language, words},
    state::{are_off, here, switch},
    ui::{Kept, drawn, kept},
};

/// Server-rendered HTML of the footer and the dialog, which depends only on the language and the kind of page.
static LINE: Kept<(Language, PageKind), ()> = Kept::new();
static LIST: Kept<Language, ()> = Kept::new();

/// The footer with the current page's shortcuts.
#[component]
pub fn KeyLine() -> impl IntoView {
    let path = here();
    drawn(move || {
        let kind = path.with(|path| page_kind(path));
        kept(&LINE, (language(), kind), (), |()| line(kind))
    })
}

fn line(kind: PageKind) -> impl IntoView {
    let w = &words().shell;
    let keys = (w.key_line)(kind).iter().map(|(keys, does)| view! { <span>{caps(keys)} " " {*does}</span> }).collect_view();
    view! {
        <footer class="keys" aria-label=w.keys>
            {keys}
            <span class="end"><kbd>"?"</kbd> " " {w.all_keys}</span>
        </footer>
    }
}

/// The dialog that lists all shortcuts. `?` opens it.
#[component]
pub fn KeyList() -> impl IntoView {
    let w = &words().shell;
    let rows = || w.key_list.iter().map(|(keys, does)| view! { <dt>{caps(keys)}</dt><dd>{*does}</dd> }).collect_view();
    let off = NodeRef::<leptos::html::Input>::new();
    Effect::new(move |_| off.get().into_iter().for_each(|input| input.set_checked(are_off())));
    kept(&LIST, language(), (), |()| {
        view! {
            <dialog id="keys" class="float dialog" aria-labelledby="keys-title">
                <h2 id="keys-title">{w.keys}</h2>
                <dl class="kv">{rows()}</dl>
                <label class="check">
                    <input type="checkbox" node_ref=off on:change:target=move |ev| switch(ev.target().checked())/>
                    {w.keys_off}
                </label>
                <form method="dialog"><button class="btn">{w.close}</button></form>
            </dialog>
        }
    })
}

fn caps(keys: &'static [&'static str]) -> impl IntoView {
    keys.iter().map(|key| view! { <kbd>{*key}</kbd> }).collect_view()
}
