//! A button that copies text. It is hidden if the browser offers no clipboard.

use leptos::prelude::*;

use super::reactive;
use crate::{
    i18n::messages,
    state::{can_copy, copy},
};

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
    reactive(move || is_available.get().then(|| view! { <button type="button" class="btn s" on:click=on_click>{label}</button> }))
}
