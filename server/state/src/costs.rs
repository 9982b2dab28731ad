//! Measures the polling traffic of each ensemble, per minute.

use std::collections::HashMap;

use menagerie_model::{EnsembleName, Timestamp, ensemble::polling::Traffic, timestamp::MINUTE};
use parking_lot::Mutex;

/// Each ensemble's traffic in the current and the previous minute.
#[derive(Debug, Default)]
pub struct PollCosts(Mutex<HashMap<EnsembleName, Minutes>>);

#[derive(Debug)]
struct Minutes {
    started: Timestamp,
    current: Traffic,
    previous: Option<Traffic>,
}

impl PollCosts {
    /// Adds the traffic of one poll.
    pub fn add(&self, name: &EnsembleName, traffic: Traffic, now: Timestamp) {
        let mut all = self.0.lock();
        let Some(minutes) = all.get_mut(name) else {
            all.insert(name.clone(), Minutes { started: now, current: traffic, previous: None });
            return;
        };
        if !(0..MINUTE).contains(&(now.ms() - minutes.started.ms())) {
            *minutes = Minutes {
                started: now,
                current: Traffic::default(),
                previous: Some(minutes.current),
            };
        }
        minutes.current.requests += traffic.requests;
        minutes.current.connections += traffic.connections;
        minutes.current.bytes += traffic.bytes;
    }

    /// Returns the traffic of the last complete minute, if the ensemble is still being polled.
    pub fn last_minute(&self, name: &EnsembleName, now: Timestamp) -> Option<Traffic> {
        self.0
            .lock()
            .get(name)
            .filter(|minutes| now < minutes.started.plus_ms(2 * MINUTE))?
            .previous
    }

    pub(super) fn forget(&self, name: &EnsembleName) {
        self.0.lock().remove(name);
    }
}
