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

/// Reloads a page's data at each interval, except while an element matches `in_use`. A reload would
/// clear its input or take its focus.
pub fn use_polling(interval: Duration, in_use: &'static str, refetch: Callback<()>) {
    use_interval(interval, move || {
        if !matches!(document().query_selector(in_use), Ok(Some(_))) {
            refetch.run(());
        }
    });
}
