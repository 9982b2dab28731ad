//! The clipboard, which browsers offer only in secure contexts.

/// Returns whether the page can write to the clipboard.
#[cfg(feature = "hydrate")]
pub fn can_copy() -> bool {
    leptos::prelude::window().is_secure_context()
}

/// Copies text to the clipboard. Failures are ignored, because the user can still select the text.
#[cfg(feature = "hydrate")]
pub fn copy(text: &str) {
    let _ = leptos::prelude::window().navigator().clipboard().write_text(text);
}

/// Returns `false`: the server has no clipboard.
#[cfg(not(feature = "hydrate"))]
pub const fn can_copy() -> bool {
    false
}

/// Does nothing on the server.
#[cfg(not(feature = "hydrate"))]
pub const fn copy(_text: &str) {}
