//! Keyboard shortcuts for moving through tables, going to pages and opening plans. A shortcut never does more than a link. Shortcuts are
//! ignored while the user types, and can be disabled.

#[cfg(feature = "hydrate")]
mod listener;

/// Listens for shortcuts for as long as the page lives.
pub fn listen() {
    #[cfg(feature = "hydrate")]
    leptos::prelude::Effect::new(move |_| listener::listen());
}

#[cfg(feature = "hydrate")]
pub use listener::{are_off, arrive, arrive_late, switch};

/// Returns `false` on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn are_off() -> bool {
    false
}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn switch(_off: bool) {}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn arrive() {}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn arrive_late() {}
