//! The page's single event stream. Each page chooses its stream, whose events carry whole rows or
//! views.
//!
//! After 5 seconds without an event, the live indicator shows that it is reconnecting. After 30
//! seconds, everything displayed counts as unknown. The stream reconnects automatically. There is
//! no stream on the server.

#[cfg(feature = "hydrate")]
mod stream;

use leptos::prelude::*;
use menagerie_model::Timestamp;
use menagerie_routes as routes;
use menagerie_routes::Href;
use menagerie_view::{access::viewer::Viewer, live::LiveUpdate};
use serde::de::DeserializeOwned;

/// The stream's connection state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(not(feature = "hydrate"), expect(dead_code, reason = "only a browser has a stream"))]
pub enum Connection {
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
    connection: RwSignal<Connection>,
    last_event_at: RwSignal<Option<Timestamp>>,
    /// The latest data for the layout.
    viewer: RwSignal<Option<Viewer>>,
    /// Whether the stream updates the page's content, and not only the layout.
    is_page_live: RwSignal<bool>,
}

impl Live {
    fn new() -> Self {
        Self {
            connection: RwSignal::default(),
            last_event_at: RwSignal::default(),
            viewer: RwSignal::default(),
            is_page_live: RwSignal::default(),
        }
    }

    // The signals are disposed if the client disconnects during rendering. The getters then return
    // their defaults.

    pub fn connection(self) -> Connection {
        self.connection.try_get().unwrap_or_default()
    }

    /// Returns the time of the last event, by the server's clock.
    pub fn last_event_at(self) -> Option<Timestamp> {
        self.last_event_at.try_get().flatten()
    }

    /// Returns the latest data for the layout, once the stream has sent any.
    pub fn viewer(self) -> Option<Viewer> {
        self.viewer.try_get().flatten()
    }

    /// Returns whether the page's content updates live.
    pub fn is_page_live(self) -> bool {
        self.is_page_live.try_get().unwrap_or_default()
    }

    /// Sets that for a stream that outlasts its pages.
    pub fn set_page_live(self, is_live: bool) {
        self.is_page_live.set(is_live);
    }

    /// Returns the time of the last event if the stream is lost.
    pub fn lost_since(self) -> Option<Timestamp> {
        match self.connection() {
            Connection::Lost(since) => Some(since),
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
pub fn subscribe<P: DeserializeOwned + 'static>(
    url: Href,
    on_update: impl Fn(LiveUpdate<P>) + Clone + 'static,
) {
    open(url, true, on_update);
}

/// Subscribes to layout updates only, for pages such as forms and logs whose content isn't
/// streamed. Does nothing inside an ensemble's frame, whose stream carries them.
pub fn subscribe_layout() {
    if super::use_frame().is_none() {
        subscribe_viewer();
    }
}

/// Opens the stream of layout updates.
pub fn subscribe_viewer() {
    open(routes::server_events(), false, |_: LiveUpdate<()>| {});
}

fn open<P: DeserializeOwned + 'static>(
    url: Href,
    is_page_live: bool,
    on_update: impl Fn(LiveUpdate<P>) + Clone + 'static,
) {
    #[cfg(feature = "hydrate")]
    {
        let live = use_live();
        let clock = super::use_clock();
        Effect::new(move |_| {
            live.is_page_live.set(is_page_live);
            stream::open(url.to_string(), live, clock, on_update.clone());
        });
    }
    #[cfg(not(feature = "hydrate"))]
    drop((url, is_page_live, on_update));
}
