//! Tracks what the user is waiting for. The layout's progress indicator is shown as long as there
//! is anything.

/// A wait, which ends when this is dropped. Does nothing on the server.
#[must_use]
pub struct Busy(());

impl Busy {
    pub fn begin() -> Self {
        #[cfg(feature = "hydrate")]
        add_waits(1);
        Self(())
    }
}

#[cfg(feature = "hydrate")]
impl Drop for Busy {
    fn drop(&mut self) {
        add_waits(-1);
    }
}

/// Changes the document directly, because waits begin before hydration and outlive the page that
/// began them.
#[cfg(feature = "hydrate")]
fn add_waits(change: i32) {
    use std::sync::atomic::{AtomicI32, Ordering};

    static WAITS: AtomicI32 = AtomicI32::new(0);
    let waits = WAITS.fetch_add(change, Ordering::Relaxed) + change;
    if let Some(indicator) = leptos::prelude::document().get_element_by_id("working") {
        // Only an invalid attribute name fails.
        let _ = indicator.toggle_attribute_with_force("hidden", waits == 0);
    }
}
