//! Measures the polling traffic of each ensemble, per minute.

use std::{
    collections::HashMap,
    sync::{Mutex, MutexGuard, PoisonError},
};

use menagerie_model::{EnsembleName, Timestamp, ensemble::polling::Traffic, timestamp::MINUTE};

/// Each ensemble's traffic in the current and the previous minute.
#[derive(Debug, Default)]
pub struct Costs(Mutex<HashMap<EnsembleName, Minutes>>);

#[derive(Debug)]
struct Minutes {
    began: Timestamp,
    running: Traffic,
    last: Option<Traffic>,
}

impl Costs {
    /// Adds the traffic of one poll.
    pub fn add(&self, name: &EnsembleName, traffic: Traffic, now: Timestamp) {
        let mut all = self.lock();
        let Some(minutes) = all.get_mut(name) else {
            all.insert(name.clone(), Minutes { began: now, running: traffic, last: None });
            return;
        };
        if !(0..MINUTE).contains(&(now.ms() - minutes.began.ms())) {
            *minutes = Minutes { began: now, running: Traffic::default(), last: Some(minutes.running) };
        }
        minutes.running.requests += traffic.requests;
        minutes.running.connections += traffic.connections;
        minutes.running.bytes += traffic.bytes;
    }

    /// Returns the traffic of the last complete minute, if the ensemble is still being polled.
    pub fn last(&self, name: &EnsembleName, now: Timestamp) -> Option<Traffic> {
        self.lock().get(name).filter(|minutes| now < minutes.began.plus_ms(2 * MINUTE))?.last
    }

    pub(super) fn forget(&self, name: &EnsembleName) {
        self.lock().remove(name);
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<EnsembleName, Minutes>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
