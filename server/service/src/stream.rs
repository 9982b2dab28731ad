//! Limits the number of open event streams per account. A permit is released when its stream is
//! dropped, for whatever reason.

use std::{collections::HashMap, sync::Arc};

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::error::AppError;
use parking_lot::Mutex;
use uuid::Uuid;

/// The number of open streams, by account. Cloning is cheap.
#[derive(Clone, Debug)]
pub struct Streams {
    open: Arc<Mutex<HashMap<Uuid, u32>>>,
    max_per_account: u32,
}

/// A permit for one open stream.
#[derive(Debug)]
pub struct StreamPermit {
    streams: Streams,
    account: Uuid,
}

impl Streams {
    pub(crate) fn new(max_per_account: u32) -> Self {
        Self { open: Arc::default(), max_per_account }
    }

    /// Acquires a permit, or fails if the caller's account is at its limit.
    pub fn acquire_permit(&self, cx: &RequestContext) -> Result<StreamPermit> {
        self.try_acquire(cx.account()).ok_or_else(|| {
            let kind = AppError::TooManyStreams { max: self.max_per_account };
            Error::new(kind, format!("could not open a stream for {}", cx.actor))
        })
    }

    /// Returns the number of open streams across all accounts.
    pub fn open_count(&self) -> u32 {
        self.open.lock().values().sum()
    }

    fn try_acquire(&self, account: Uuid) -> Option<StreamPermit> {
        let mut open = self.open.lock();
        let count = open.entry(account).or_default();
        if *count >= self.max_per_account {
            return None;
        }
        *count += 1;
        Some(StreamPermit { streams: self.clone(), account })
    }
}

impl Drop for StreamPermit {
    fn drop(&mut self) {
        let mut open = self.streams.open.lock();
        if let Some(count) = open.get_mut(&self.account) {
            *count -= 1;
            if *count == 0 {
                open.remove(&self.account);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dropping_a_permit_releases_it() {
        let streams = Streams::new(2);
        let first = streams.try_acquire(Uuid::nil()).unwrap();
        let second = streams.try_acquire(Uuid::nil()).unwrap();
        assert!(streams.try_acquire(Uuid::nil()).is_none(), "the account is at its limit");
        let other = streams.try_acquire(Uuid::max());
        assert_eq!((other.is_some(), streams.open_count()), (true, 3));
        drop((first, other));
        assert!(streams.try_acquire(Uuid::nil()).is_some());
        drop(second);
        assert_eq!(streams.open_count(), 0, "all permits are released");
    }
}
