//! The live indicator, shown only on pages that get updates. It isn't an ARIA live region, because it changes every second.

use leptos::{either::EitherOf3, prelude::*};
use menagerie_i18n::time::Span;

use crate::{
    i18n::messages,
    state::{Connection, use_clock, use_live},
    ui::reactive,
};

/// Shows whether the page is receiving updates. Its space is reserved, so the layout doesn't shift when it appears.
#[component]
pub fn LiveIndicator() -> impl IntoView {
    let text = &messages().shell;
    let (live, clock) = (use_live(), use_clock());
    reactive(move || match (live.connection(), live.last_event_at()) {
        (Connection::Live, Some(last_event)) if live.is_page_live() => {
            let ago = (text.live_ago)(Span::between(last_event, clock.now(last_event)));
            EitherOf3::A(view! {
                <span class="live" title=(text.live_at)(last_event)>
                    {text.live}
                    <span class="w">" · " {ago}</span>
                </span>
            })
        }
        (Connection::Reconnecting | Connection::Lost(_), _) => EitherOf3::B(view! { <span class="live off">{text.reconnecting}</span> }),
        _ => EitherOf3::C(view! { <span class="live off none"></span> }),
    })
}
