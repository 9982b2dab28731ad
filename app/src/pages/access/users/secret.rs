//! A newly created secret. One click selects all of it.

use leptos::prelude::*;

use crate::ui::{CopyButton, Mark, Shape};

/// The secret, with a hint on how to use it.
#[component]
pub fn SecretNote(
    #[prop(into)] title: String,
    hint: &'static str,
    secret: String,
) -> impl IntoView {
    view! {
        <div class="note new" data-s="ok" role="status">
            <Mark shape=Shape::Ok />
            <div class="stack tight">
                <span>
                    <strong id="fresh">{title}</strong>
                    " "
                    <span class="soft">{hint}</span>
                </span>
                <span class="row">
                    <code class="secret" tabindex="0" aria-labelledby="fresh">
                        {secret.clone()}
                    </code>
                    <CopyButton text=secret />
                </span>
            </div>
        </div>
    }
}
