//! The clock for relative times. On the server and during hydration, it shows the time when the
//! page's data was read. In the browser, it then ticks once a second, synchronised with the server,
//! so a wrong browser clock does no harm.

use leptos::prelude::*;
use menagerie_model::Timestamp;

/// The page's clock.
#[derive(Clone, Copy)]
pub struct Clock {
    tick: RwSignal<Option<Timestamp>>,
    offset_ms: StoredValue<Option<i64>>,
}

impl Clock {
    /// Returns the current time, but no earlier than `loaded_at`, when the displayed data was read.
    ///
    /// Tolerates a disposed signal, which occurs if the client disconnects during rendering.
    pub fn now(self, loaded_at: Timestamp) -> Timestamp {
        self.tick.try_get().flatten().map_or(loaded_at, |tick| tick.max(loaded_at))
    }

    /// Synchronises the clock with the server's time.
    pub fn sync(self, server: Timestamp) {
        if let Some(browser) = browser_ms() {
            self.offset_ms.set_value(Some(server.ms() - browser));
        }
    }

    /// Estimates the server's time. Returns `None` on the server, and before the first
    /// synchronisation.
    pub fn server_time(self) -> Option<Timestamp> {
        Some(Timestamp::from_ms(browser_ms()? + self.offset_ms.get_value()?))
    }
}

/// Provides the clock to the whole app.
pub fn provide_clock() -> Clock {
    let clock = Clock { tick: RwSignal::new(None), offset_ms: StoredValue::new(None) };
    provide_context(clock);
    Effect::new(move |_| {
        set_interval(move || clock.tick.set(clock.server_time()), std::time::Duration::from_secs(1))
    });
    clock
}

pub fn use_clock() -> Clock {
    use_context().unwrap_or_else(provide_clock)
}

#[cfg(feature = "hydrate")]
fn browser_ms() -> Option<i64> {
    Some(web_sys::js_sys::Date::now() as i64)
}

#[cfg(not(feature = "hydrate"))]
const fn browser_ms() -> Option<i64> {
    None
}
