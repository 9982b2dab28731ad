//! Human-readable times, with the exact time in a tooltip.
//!
//! The server and hydration both use the page's timestamp, so that they render the same text. After
//! that, the browser's clock is used, aligned with the latest server time.

use leptos::prelude::*;
use menagerie_i18n::time::Span;
use menagerie_model::Timestamp;

use crate::{adaptations::reactive, i18n::messages, state::use_clock};

/// Renders a relative time: `38 min ago`.
#[component]
pub fn Ago(at: Timestamp, now: Timestamp) -> impl IntoView {
    let clock = use_clock();
    let text = reactive(move || (messages().time.ago)(Span::between(at, clock.now(now))));
    view! {
        <time datetime=at.rfc3339() title=at.format_utc()>
            {text}
        </time>
    }
}

/// Renders an age: `38 min`.
#[component]
pub fn Age(at: Timestamp, now: Timestamp) -> impl IntoView {
    let clock = use_clock();
    let text = reactive(move || (messages().time.span)(Span::between(at, clock.now(now))));
    view! {
        <time datetime=at.rfc3339() title=at.format_utc()>
            {text}
        </time>
    }
}

/// Renders a time of day, `14:02:17`, with the date unless it is today.
#[component]
pub fn TimeOfDay(at: Timestamp, now: Timestamp) -> impl IntoView {
    view! {
        <time datetime=at.rfc3339() title=at.format_utc()>
            {(messages().time.timestamp)(at, now)}
        </time>
    }
}

/// Renders a running duration: `21 s so far`.
#[component]
pub fn Elapsed(from: Timestamp, now: Timestamp) -> impl IntoView {
    let clock = use_clock();
    move || (messages().time.so_far)((clock.now(now).ms() - from.ms()).max(0) as u64)
}
