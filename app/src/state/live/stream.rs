//! A wrapper around the browser's `EventSource`. That reconnects by itself after a broken
//! connection, but gives up after an error response (an expired session, a replica being replaced),
//! so this module reopens it.

use std::{cell::RefCell, rc::Rc, time::Duration};

use leptos::{leptos_dom::helpers::IntervalHandle, prelude::*};
use menagerie_model::Timestamp;
use menagerie_view::live::{LiveEvent, LiveUpdate};
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{EventSource, MessageEvent, js_sys::Date};

use super::{Connection, Live};
use crate::{adaptations::json, state::clock::Clock};

/// After this long without a heartbeat, the live indicator shows that it is reconnecting.
const RECONNECTING_AFTER_MS: f64 = 5_000.0;
/// After this long without a heartbeat, everything displayed counts as unknown.
const LOST_AFTER_MS: f64 = 30_000.0;
/// The delay before a rejected stream is reopened.
const RETRY_DELAY_MS: f64 = 3_000.0;

type MessageHandler = Closure<dyn FnMut(MessageEvent)>;

struct Stream {
    url: String,
    source: Option<EventSource>,
    on_message: MessageHandler,
    received_ms: f64,
    opened_ms: f64,
    /// The server's time of the last event or, before the first, of the page.
    last_event_at: Option<Timestamp>,
}

/// Opens a stream that closes when the current reactive owner is disposed.
pub fn open<P: DeserializeOwned>(
    url: String,
    live: Live,
    clock: Clock,
    on_update: impl Fn(LiveUpdate<P>) + 'static,
) {
    let slot: Rc<RefCell<Option<Stream>>> = Rc::default();
    let shared = slot.clone();
    let on_message = Closure::new(move |message: MessageEvent| {
        let parse = |text: String| json::from_str::<LiveEvent<P>>(&text).ok();
        let Some(LiveEvent { now, update }) = message.data().as_string().and_then(parse) else {
            return;
        };
        clock.sync(now);
        if let Some(stream) = shared.borrow_mut().as_mut() {
            stream.received_ms = Date::now();
            stream.last_event_at = Some(now);
        }
        live.last_event_at.set(Some(now));
        if live.connection.get_untracked() != Connection::Live {
            live.connection.set(Connection::Live);
        }
        match update {
            LiveUpdate::Viewer(viewer) => live.viewer.set(Some(*viewer)),
            update => on_update(update),
        }
    });
    let mut stream = Stream {
        url,
        source: None,
        on_message,
        received_ms: Date::now(),
        opened_ms: 0.0,
        last_event_at: clock.server_time(),
    };
    stream.connect();
    *slot.borrow_mut() = Some(stream);
    let watched = slot.clone();
    let timer = set_interval_with_handle(
        move || {
            if let Some(stream) = watched.borrow_mut().as_mut() {
                stream.check_connection(live);
            }
        },
        Duration::from_secs(1),
    );
    close_on_cleanup(slot, timer.ok(), live);
}

fn close_on_cleanup(slot: Rc<RefCell<Option<Stream>>>, timer: Option<IntervalHandle>, live: Live) {
    let slot = StoredValue::new_local(slot);
    on_cleanup(move || {
        if let Some(timer) = timer {
            timer.clear();
        }
        slot.with_value(|slot| {
            if let Some(source) = slot.borrow_mut().take().and_then(|stream| stream.source) {
                source.close();
            }
        });
        live.connection.set(Connection::Off);
    });
}

impl Stream {
    fn connect(&mut self) {
        if let Some(old) = self.source.take() {
            old.close();
        }
        self.opened_ms = Date::now();
        self.source = EventSource::new(&self.url).ok();
        if let Some(source) = &self.source {
            source.set_onmessage(Some(self.on_message.as_ref().unchecked_ref()));
        }
    }

    fn check_connection(&mut self, live: Live) {
        let idle_ms = Date::now() - self.received_ms;
        let connection = match self.last_event_at {
            _ if idle_ms < RECONNECTING_AFTER_MS => return,
            Some(last_event_at) if idle_ms > LOST_AFTER_MS => Connection::Lost(last_event_at),
            _ => Connection::Reconnecting,
        };
        if live.connection.get_untracked() != connection {
            live.connection.set(connection);
        }
        let is_closed = self.source.as_ref().is_none_or(|s| s.ready_state() == EventSource::CLOSED);
        if is_closed && Date::now() - self.opened_ms > RETRY_DELAY_MS {
            self.connect();
        }
    }
}
