//! A button that copies text. It is hidden if the browser offers no clipboard.

use leptos::prelude::*;

use super::drawn;
use crate::{
    i18n::words,
    state::{can_copy, copy},
};

#[component]
pub fn CopyButton(text: String) -> impl IntoView {
    let w = &words().shell;
    let (can, done) = (RwSignal::new(false), RwSignal::new(false));
    Effect::new(move |_| can.set(can_copy()));
    let text = StoredValue::new(text);
    let on_click = move |_| {
        text.with_value(|text| copy(text));
        done.set(true);
    };
    let word = move || if done.get() { w.copied } else { w.copy };
    drawn(move || can.get().then(|| view! { <button type="button" class="btn s" on:click=on_click>{word}</button> }))
}
