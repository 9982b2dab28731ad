//! The reason field of forms other than an ensemble's plan. It keeps its input when the form is
//! rejected.

use leptos::prelude::*;
use menagerie_view::znodes::reason::ReasonPrompt;

use crate::{adaptations::textarea_text, i18n::messages, state::use_form_error};

#[component]
pub fn ReasonField(#[prop(optional)] prompt: ReasonPrompt) -> impl IntoView {
    let text = &messages().publish.action;
    let reason = use_form_error().with_untracked(|form_error| form_error.reason.clone());
    let reason = if reason.is_empty() { prompt.last } else { reason };
    let hint =
        if prompt.is_optional { messages().policy_editor.reason_hint } else { text.reason_hint };
    let is_required = !prompt.is_optional;
    view! {
        <div class="field">
            <label for="reason">{text.reason}</label>
            <textarea
                class="in"
                id="reason"
                name="reason"
                rows="2"
                required=is_required
                maxlength="500"
                aria-describedby="reason-note"
            >
                {textarea_text(&reason)}
            </textarea>
            <p class="hint" id="reason-note">
                {hint}
            </p>
        </div>
    }
}
