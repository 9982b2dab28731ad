//! Periodic tasks that run while the page is visible.

use std::time::Duration;

use leptos::prelude::*;

/// Calls `task` at each interval until the view is disposed, except while the tab is hidden.
pub fn use_interval(interval: Duration, task: impl Fn() + Clone + 'static) {
    Effect::new(move |_| {
        let task = task.clone();
        let run_if_visible = move || {
            if !document().hidden() {
                task();
            }
        };
        if let Ok(timer) = set_interval_with_handle(run_if_visible, interval) {
            on_cleanup(move || timer.clear());
        }
    });
}
