//! Debouncing for filter inputs. The timer outlives the list, which may render again in the
//! meantime.

/// Runs `callback` after a short delay, cancelling any call that is still pending.
#[cfg(feature = "hydrate")]
pub fn debounce(callback: impl FnOnce() + 'static) {
    use std::{cell::Cell, time::Duration};

    use leptos::{leptos_dom::helpers::TimeoutHandle, prelude::set_timeout_with_handle};

    /// About the time between two keystrokes.
    const DELAY: Duration = Duration::from_millis(250);
    thread_local!(static PENDING: Cell<Option<TimeoutHandle>> = const { Cell::new(None) });

    let next = set_timeout_with_handle(callback, DELAY).ok();
    if let Some(earlier) = PENDING.replace(next) {
        earlier.clear();
    }
}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
pub fn debounce(callback: impl FnOnce() + 'static) {
    drop(callback);
}
