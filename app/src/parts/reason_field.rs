//! The reason field of forms other than an ensemble's plan. It keeps its input when the form is rejected.

use leptos::prelude::*;

use crate::{i18n::words, state::use_returned, ui::textarea_text};

#[component]
pub fn ReasonField() -> impl IntoView {
    let w = &words().publish.deed;
    let typed = use_returned().with_untracked(|returned| returned.reason.clone());
    view! {
        <div class="field">
            <label for="reason">{w.reason}</label>
            <textarea class="in" id="reason" name="reason" rows="2" required="" maxlength="500" aria-describedby="reason-note">{textarea_text(&typed)}</textarea>
            <p class="hint" id="reason-note">{w.reason_hint}</p>
        </div>
    }
}
