//! Announcements for screen readers: polite for a changed verdict, assertive for a lost quorum.
//! Each is announced once.

use leptos::prelude::*;

/// The contents of the layout's two ARIA live regions.
#[derive(Clone, Copy)]
pub struct Announcer {
    polite: RwSignal<String>,
    alert: RwSignal<String>,
}

impl Announcer {
    /// Announces a message when the screen reader is idle.
    pub fn announce(self, message: String) {
        self.polite.set(message);
    }

    /// Announces a message immediately.
    pub fn alert(self, message: String) {
        self.alert.set(message);
    }

    /// Returns the polite region's text.
    pub fn polite(self) -> String {
        self.polite.get()
    }

    /// Returns the assertive region's text.
    pub fn urgent(self) -> String {
        self.alert.get()
    }
}

/// Provides the announcer to the whole app.
pub fn provide_announcer() -> Announcer {
    let announcer =
        Announcer { polite: RwSignal::new(String::new()), alert: RwSignal::new(String::new()) };
    provide_context(announcer);
    announcer
}

pub fn use_announcer() -> Announcer {
    use_context().unwrap_or_else(provide_announcer)
}
