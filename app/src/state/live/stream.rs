//! A wrapper around the browser's `EventSource`. That reconnects by itself after a broken connection, but gives up after an error response
//! (an expired session, a replica being replaced), so this module reopens it.

use std::{cell::RefCell, rc::Rc, time::Duration};

use leptos::{leptos_dom::helpers::IntervalHandle, prelude::*};
use menagerie_model::{
    Timestamp,
    live::{LiveEvent, News},
};
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{EventSource, MessageEvent, js_sys::Date};

use super::{Link, Live};
use crate::{server_fns::json, state::clock::Clock};

/// After this long without a heartbeat, the live indicator shows that it is reconnecting.
const QUIET_MS: f64 = 5_000.0;
/// After this long without a heartbeat, everything displayed counts as unknown.
const LOST_MS: f64 = 30_000.0;
/// The delay before a rejected stream is reopened.
const AGAIN_MS: f64 = 3_000.0;

type Hear = Closure<dyn FnMut(MessageEvent)>;

struct Stream {
    address: String,
    source: Option<EventSource>,
    hear: Hear,
    heard_ms: f64,
    opened_ms: f64,
    /// The server's time of the last event or, before the first, of the page.
    last: Option<Timestamp>,
}

/// Opens a stream that closes when the current reactive owner is disposed.
pub fn open<P: DeserializeOwned>(address: String, live: Live, clock: Clock, on: impl Fn(News<P>) + 'static) {
    let cell: Rc<RefCell<Option<Stream>>> = Rc::default();
    let shared = cell.clone();
    let hear = Closure::new(move |message: MessageEvent| {
        let read = |text: String| json::read::<LiveEvent<P>>(&text).ok();
        let Some(LiveEvent { now, news }) = message.data().as_string().and_then(read) else { return };
        clock.align(now);
        if let Some(stream) = shared.borrow_mut().as_mut() {
            stream.heard_ms = Date::now();
            stream.last = Some(now);
        }
        live.heard.set(Some(now));
        if live.link.get_untracked() != Link::Live {
            live.link.set(Link::Live);
        }
        match news {
            News::Viewer(viewer) => live.viewer.set(Some(*viewer)),
            news => on(news),
        }
    });
    let mut stream = Stream { address, source: None, hear, heard_ms: Date::now(), opened_ms: 0.0, last: clock.read() };
    stream.connect();
    *cell.borrow_mut() = Some(stream);
    let watched = cell.clone();
    let watch = set_interval_with_handle(
        move || {
            if let Some(stream) = watched.borrow_mut().as_mut() {
                stream.look(live);
            }
        },
        Duration::from_secs(1),
    );
    end_with_owner(cell, watch.ok(), live);
}

fn end_with_owner(cell: Rc<RefCell<Option<Stream>>>, watch: Option<IntervalHandle>, live: Live) {
    let cell = StoredValue::new_local(cell);
    on_cleanup(move || {
        if let Some(watch) = watch {
            watch.clear();
        }
        cell.with_value(|cell| {
            if let Some(source) = cell.borrow_mut().take().and_then(|stream| stream.source) {
                source.close();
            }
        });
        live.link.set(Link::Off);
    });
}

impl Stream {
    fn connect(&mut self) {
        if let Some(old) = self.source.take() {
            old.close();
        }
        self.opened_ms = Date::now();
        self.source = EventSource::new(&self.address).ok();
        if let Some(source) = &self.source {
            source.set_onmessage(Some(self.hear.as_ref().unchecked_ref()));
        }
    }

    fn look(&mut self, live: Live) {
        let silent_ms = Date::now() - self.heard_ms;
        let link = match self.last {
            _ if silent_ms < QUIET_MS => return,
            Some(last) if silent_ms > LOST_MS => Link::Lost(last),
            _ => Link::Reconnecting,
        };
        if live.link.get_untracked() != link {
            live.link.set(link);
        }
        let refused = self.source.as_ref().is_none_or(|s| s.ready_state() == EventSource::CLOSED);
        if refused && Date::now() - self.opened_ms > AGAIN_MS {
            self.connect();
        }
    }
}
