//! What polling cost each ensemble, a minute at a time.

use std::{
    collections::HashMap,
    sync::{Mutex, MutexGuard, PoisonError},
};

use menagerie_model::{EnsembleName, Timestamp, ensemble::polling::Traffic, timestamp::MINUTE};

/// The running minute of each, and the one before.
#[derive(Debug, Default)]
pub struct Costs(Mutex<HashMap<EnsembleName, Minutes>>);

#[derive(Debug)]
struct Minutes {
    began: Timestamp,
    running: Traffic,
    last: Option<Traffic>,
}

impl Costs {
    /// Counts a visit.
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

    /// The last whole minute, while it is polled.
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
