//! The reason field of forms other than an ensemble's plan. It keeps its input when the form is rejected.

use leptos::prelude::*;

use crate::{adaptations::textarea_text, i18n::messages, state::use_form_error};

#[component]
pub fn ReasonField() -> impl IntoView {
    let text = &messages().publish.action;
    let reason = use_form_error().with_untracked(|form_error| form_error.reason.clone());
    view! {
        <div class="field">
            <label for="reason">{text.reason}</label>
            <textarea class="in" id="reason" name="reason" rows="2" required="" maxlength="500" aria-describedby="reason-note">{textarea_text(&reason)}</textarea>
            <p class="hint" id="reason-note">{text.reason_hint}</p>
        </div>
    }
}
