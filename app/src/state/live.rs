//! The page's single event stream. Each page chooses its stream, whose events carry whole rows or views.
//!
//! After 5 seconds without an event, the live indicator shows that it is reconnecting. After 30 seconds, everything displayed counts as
//! unknown. The stream reconnects automatically. There is no stream on the server.

#[cfg(feature = "hydrate")]
mod stream;

use leptos::prelude::*;
use menagerie_model::{Timestamp, Viewer, live::News};
use menagerie_routes as routes;
use menagerie_routes::Address;
use serde::de::DeserializeOwned;

/// The stream's connection state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(not(feature = "hydrate"), expect(dead_code, reason = "only a browser has a stream"))]
pub enum Link {
    /// The page needs no stream, or it hasn't started yet.
    #[default]
    Off,
    /// An event arrived in the last 5 seconds.
    Live,
    /// No event for 5 seconds.
    Reconnecting,
    /// No event for 30 seconds. The state has been unknown since this time.
    Lost(Timestamp),
}

/// The stream's reactive state.
#[derive(Clone, Copy)]
pub struct Live {
    link: RwSignal<Link>,
    heard: RwSignal<Option<Timestamp>>,
    /// The latest data for the layout.
    viewer: RwSignal<Option<Viewer>>,
    /// Whether the stream updates the page's content, and not only the layout.
    page: RwSignal<bool>,
}

impl Live {
    fn new() -> Self {
        Self { link: RwSignal::default(), heard: RwSignal::default(), viewer: RwSignal::default(), page: RwSignal::default() }
    }

    // The signals are disposed if the client disconnects during rendering. The getters then return their defaults.

    /// Returns the connection state.
    pub fn link(self) -> Link {
        self.link.try_get().unwrap_or_default()
    }

    /// Returns the time of the last event, by the server's clock.
    pub fn heard(self) -> Option<Timestamp> {
        self.heard.try_get().flatten()
    }

    /// Returns the latest data for the layout, once the stream has sent any.
    pub fn viewer(self) -> Option<Viewer> {
        self.viewer.try_get().flatten()
    }

    /// Returns whether the page's content updates live.
    pub fn follows(self) -> bool {
        self.page.try_get().unwrap_or_default()
    }

    /// Returns the time of the last event if the stream is lost.
    pub fn lost(self) -> Option<Timestamp> {
        match self.link() {
            Link::Lost(since) => Some(since),
            _ => None,
        }
    }
}

/// Provides the stream's state to the whole app.
pub fn provide_live() {
    provide_context(Live::new());
}

pub fn use_live() -> Live {
    use_context().unwrap_or_else(Live::new)
}

/// Subscribes to a page's event stream until the view is disposed.
pub fn follow<P: DeserializeOwned + 'static>(address: Address, on: impl Fn(News<P>) + Clone + 'static) {
    open(address, true, on);
}

/// Subscribes to layout updates only, for pages such as forms and logs whose content isn't streamed.
pub fn follow_panel() {
    open(routes::panel_events(), false, |_: News<()>| {});
}

fn open<P: DeserializeOwned + 'static>(address: Address, page: bool, on: impl Fn(News<P>) + Clone + 'static) {
    #[cfg(feature = "hydrate")]
    {
        let (live, clock) = (use_live(), super::use_clock());
        Effect::new(move |_| {
            live.page.set(page);
            stream::open(address.to_string(), live, clock, on.clone());
        });
    }
    #[cfg(not(feature = "hydrate"))]
    drop((address, page, on));
}
