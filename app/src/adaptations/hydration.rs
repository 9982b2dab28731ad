//! Handles clicks during hydration. The router is already listening while the page's code
//! downloads, and would navigate away from the page being hydrated. Until hydration ends, clicks
//! behave as they do without scripts.

use std::sync::atomic::{AtomicBool, Ordering};

use leptos::prelude::*;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::Event;

static IS_ACTIVE: AtomicBool = AtomicBool::new(false);

/// Stops clicks from reaching the router.
pub struct HydrationGuard(Closure<dyn Fn(Event)>);

impl HydrationGuard {
    /// Starts intercepting clicks.
    pub fn begin() -> Self {
        let listener = Closure::new(|click: Event| click.stop_immediate_propagation());
        // A failure is tolerable, because hydration is brief.
        let _ = window().add_event_listener_with_callback_and_bool(
            "click",
            listener.as_ref().unchecked_ref(),
            true,
        );
        IS_ACTIVE.store(true, Ordering::Relaxed);
        Self(listener)
    }

    /// Returns whether the server-rendered page is still being hydrated.
    pub fn is_active() -> bool {
        IS_ACTIVE.load(Ordering::Relaxed)
    }

    /// Stops intercepting clicks.
    pub fn end(self) {
        IS_ACTIVE.store(false, Ordering::Relaxed);
        let _ = window().remove_event_listener_with_callback_and_bool(
            "click",
            self.0.as_ref().unchecked_ref(),
            true,
        );
    }
}
