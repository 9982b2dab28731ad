//! Clicks that come while the page's program is still on its way: the router hears them already, and would show another page than the one that is being
//! taken over. Until it is, they do what they do without scripts.

use std::sync::atomic::{AtomicBool, Ordering};

use leptos::prelude::*;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::Event;

static IS_ACTIVE: AtomicBool = AtomicBool::new(false);

/// Keeps clicks from the router.
pub struct Early(Closure<dyn Fn(Event)>);

impl Early {
    /// From now on.
    pub fn begin() -> Self {
        let keep = Closure::new(|click: Event| click.stop_immediate_propagation());
        // Where the browser refuses, the window is short.
        let _ = window().add_event_listener_with_callback_and_bool("click", keep.as_ref().unchecked_ref(), true);
        IS_ACTIVE.store(true, Ordering::Relaxed);
        Self(keep)
    }

    /// Whether the page that the server rendered is still being hydrated.
    pub fn is_active() -> bool {
        IS_ACTIVE.load(Ordering::Relaxed)
    }

    /// No longer.
    pub fn end(self) {
        IS_ACTIVE.store(false, Ordering::Relaxed);
        let _ = window().remove_event_listener_with_callback_and_bool("click", self.0.as_ref().unchecked_ref(), true);
    }
}
