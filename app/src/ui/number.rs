//! Numbers in table cells.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::number::thousands;

use crate::i18n::messages;

/// Renders a dash for an unknown value, which must never appear as zero or as the last known value.
#[component]
pub fn Dash() -> impl IntoView {
    view! {
        <span class="dim">
            <span aria-hidden="true">"–"</span>
            <span class="vh">{messages().shell.unknown}</span>
        </span>
    }
}

/// Renders an integer, or a dash if it is unknown.
#[component]
pub fn Number(value: Option<u64>) -> impl IntoView {
    match value {
        Some(value) => Either::Left(thousands(value)),
        None => Either::Right(view! { <Dash /> }),
    }
}
