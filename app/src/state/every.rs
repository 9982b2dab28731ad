//! Periodic tasks that run while the page is visible.

use std::time::Duration;

use leptos::prelude::*;

/// Calls `task` at each interval until the view is disposed, except while the tab is hidden.
pub fn every(interval: Duration, deed: impl Fn() + Clone + 'static) {
    Effect::new(move |_| {
        let deed = deed.clone();
        let if_seen = move || {
            if !document().hidden() {
                deed();
            }
        };
        if let Ok(timer) = set_interval_with_handle(if_seen, interval) {
            on_cleanup(move || timer.clear());
        }
    });
}
