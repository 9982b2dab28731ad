//! Queues denied requests for the audit log, so that authorisation doesn't wait for Postgres.
//! Repeats within a minute are dropped.

use std::{
    collections::HashMap,
    sync::Arc,
    time::{Duration, Instant},
};

use menagerie_model::{EnsembleName, access::Verb};
use parking_lot::Mutex;
use tokio::sync::mpsc;
use uuid::Uuid;

/// Time after which an identical denial is recorded again.
const DEDUP_WINDOW: Duration = Duration::from_secs(60);
/// Maximum number of denials waiting to be written. Further ones are dropped with a warning.
const QUEUE_CAPACITY: usize = 256;
const MAX_RECENT: usize = 4_096;

type Key = (Uuid, Verb, Option<EnsembleName>);

/// A denied request.
#[derive(Clone, Debug)]
pub struct Denial {
    /// The account's name.
    pub actor: String,
    /// The label of the token, if one was used.
    pub token: Option<String>,
    pub verb: Verb,
    pub ensemble: Option<EnsembleName>,
    /// The client's address.
    pub origin: String,
    pub request_id: String,
}

/// The sending side of the denial queue. Cheap to clone, since every request context has one.
#[derive(Clone, Debug)]
pub struct Denials(Arc<Inner>);

#[derive(Debug)]
struct Inner {
    sender: mpsc::Sender<Denial>,
    recent: Mutex<HashMap<Key, Instant>>,
}

impl Denials {
    pub fn channel() -> (Self, mpsc::Receiver<Denial>) {
        let (sender, receiver) = mpsc::channel(QUEUE_CAPACITY);
        (Self(Arc::new(Inner { sender, recent: Mutex::default() })), receiver)
    }

    /// Queues a denial unless an identical one was queued recently. Returns whether it was queued.
    pub fn record(&self, account: Uuid, denial: Denial) -> bool {
        let key = (account, denial.verb, denial.ensemble.clone());
        self.is_new(key, Instant::now())
            && self
                .0
                .sender
                .try_send(denial)
                .inspect_err(|_| {
                    tracing::warn!("a denied request was not audited: the queue is full")
                })
                .is_ok()
    }

    fn is_new(&self, key: Key, now: Instant) -> bool {
        let mut recent = self.0.recent.lock();
        recent.retain(|_, at| now.duration_since(*at) < DEDUP_WINDOW);
        if recent.len() >= MAX_RECENT || recent.contains_key(&key) {
            return false;
        }
        recent.insert(key, now);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn denial(verb: Verb) -> Denial {
        Denial {
            actor: "mei".into(),
            token: None,
            verb,
            ensemble: None,
            origin: String::new(),
            request_id: String::new(),
        }
    }

    #[test]
    fn repeated_denial_is_recorded_once() {
        let (denials, mut receiver) = Denials::channel();
        assert_eq!(
            (0..1000).filter(|_| denials.record(Uuid::nil(), denial(Verb::AuditRead))).count(),
            1
        );
        assert!(
            denials.record(Uuid::nil(), denial(Verb::Admin))
                && denials.record(Uuid::max(), denial(Verb::Admin))
        );
        assert_eq!(std::iter::from_fn(|| receiver.try_recv().ok()).count(), 3);
    }

    #[test]
    fn continuing_denial_is_recorded_once_per_window() {
        let (denials, _receiver) = Denials::channel();
        let start = Instant::now();
        let is_new = |seconds| {
            denials.is_new((Uuid::nil(), Verb::Admin, None), start + Duration::from_secs(seconds))
        };
        assert_eq!([0, 30, 60, 90, 120].map(is_new), [true, false, true, false, true]);
    }
}
