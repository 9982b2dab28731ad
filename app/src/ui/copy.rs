//! A button that copies text. It is hidden if the browser offers no clipboard.

use leptos::prelude::*;

use crate::{adaptations::reactive, i18n::messages};

#[component]
pub fn CopyButton(text: String) -> impl IntoView {
    let labels = &messages().shell;
    let is_available = RwSignal::new(false);
    let is_copied = RwSignal::new(false);
    Effect::new(move |_| is_available.set(can_copy()));
    let text = StoredValue::new(text);
    let on_click = move |_| {
        text.with_value(|text| copy(text));
        is_copied.set(true);
    };
    let label = move || if is_copied.get() { labels.copied } else { labels.copy };
    reactive(move || {
        is_available.get().then(|| {
            view! {
                <button type="button" class="btn s" on:click=on_click>
                    {label}
                </button>
            }
        })
    })
}

/// Returns whether the page can write to the clipboard, which browsers offer only in secure
/// contexts.
#[cfg(feature = "hydrate")]
fn can_copy() -> bool {
    window().is_secure_context()
}

/// Copies text to the clipboard. Failures are ignored, because the user can still select the text.
#[cfg(feature = "hydrate")]
fn copy(text: &str) {
    let _ = window().navigator().clipboard().write_text(text);
}

/// Returns `false`: the server has no clipboard.
#[cfg(not(feature = "hydrate"))]
const fn can_copy() -> bool {
    false
}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
const fn copy(_text: &str) {}
