//! Keyboard shortcuts for moving through tables, going to pages and opening plans. A shortcut never
//! does more than a link. Shortcuts are ignored while the user types, and can be disabled.

#[cfg(feature = "hydrate")]
mod listener;

/// Listens for shortcuts for as long as the page lives.
pub fn listen_for_shortcuts() {
    #[cfg(feature = "hydrate")]
    leptos::prelude::Effect::new(move |_| listener::listen());
}

#[cfg(feature = "hydrate")]
pub use listener::{are_shortcuts_off, focus_lazy_page, focus_page, set_shortcuts_off};

/// Returns `false` on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn are_shortcuts_off() -> bool {
    false
}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn set_shortcuts_off(_off: bool) {}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn focus_page() {}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn focus_lazy_page() {}
