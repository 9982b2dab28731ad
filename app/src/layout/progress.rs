//! The indicator for slow navigations and forms. A style rule delays it, so that quick ones don't
//! flash.

use std::time::Duration;

use leptos::{ev, prelude::*, web_sys::Element};

use crate::{busy::Busy, i18n::messages};

/// No event tells a page that the user has stopped a submission, so its indicator expires.
const MAX_SUBMIT_DURATION: Duration = Duration::from_secs(120);
/// Forms whose response doesn't replace the document.
const STAYS_ON_PAGE: &str = "[method=dialog], [target], [data-download]";

#[component]
pub fn Progress() -> impl IntoView {
    Effect::new(|_| track_submissions());
    let label = messages().shell.working;
    view! {
        <div class="working" id="working" role="progressbar" aria-label=label hidden="">
            <span class="float">{label}</span>
        </div>
    }
}

fn track_submissions() {
    let submission = StoredValue::new(None::<Busy>);
    let end = move || {
        submission.try_set_value(None);
    };
    let submits = window_event_listener(ev::submit, move |event| {
        if !event.default_prevented()
            && !event_target::<Element>(&event).matches(STAYS_ON_PAGE).unwrap_or_default()
        {
            submission.try_set_value(Some(Busy::begin()));
            set_timeout(end, MAX_SUBMIT_DURATION);
        }
    });
    // Back may restore the document as it was left.
    let restores = window_event_listener_untyped("pageshow", move |_| end());
    on_cleanup(move || {
        submits.remove();
        restores.remove();
    });
}
