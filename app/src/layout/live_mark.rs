//! The live indicator, shown only on pages that get updates. It isn't an ARIA live region, because it changes every second.

use leptos::{either::EitherOf3, prelude::*};
use menagerie_i18n::time::Span;

use crate::{
    i18n::words,
    state::{Link, use_clock, use_live},
    ui::drawn,
};

/// Shows whether the page is receiving updates. Its space is reserved, so the layout doesn't shift when it appears.
#[component]
pub fn LiveMark() -> impl IntoView {
    let w = &words().shell;
    let (live, clock) = (use_live(), use_clock());
    drawn(move || match (live.link(), live.heard()) {
        (Link::Live, Some(heard)) if live.follows() => {
            let ago = (w.live_ago)(Span::between(heard, clock.now(heard)));
            EitherOf3::A(view! {
                <span class="live" title=(w.live_at)(heard)>
                    {w.live}
                    <span class="w">" · " {ago}</span>
                </span>
            })
        }
        (Link::Reconnecting | Link::Lost(_), _) => EitherOf3::B(view! { <span class="live off">{w.reconnecting}</span> }),
        _ => EitherOf3::C(view! { <span class="live off none"></span> }),
    })
}
