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

use super::Services;

/// The number of open streams, by account. Cloning is cheap.
#[derive(Clone, Debug, Default)]
pub struct Streams {
    open: Arc<Mutex<HashMap<Uuid, u32>>>,
}

/// A permit for one open stream.
#[derive(Debug)]
pub struct StreamPermit {
    streams: Streams,
    account: Uuid,
}

impl Services {
    /// Acquires a permit, or fails if the caller's account is at its limit.
    pub fn acquire_stream_permit(&self, cx: &RequestContext) -> Result<StreamPermit> {
        let max = self.config.limits.streams;
        let too_many = || {
            Error::new(
                AppError::TooManyStreams { max },
                format!("could not open a stream for {}", cx.actor),
            )
        };
        self.streams.try_acquire(cx.account(), max).ok_or_else(too_many)
    }
}

impl Streams {
    /// Returns the number of open streams across all accounts.
    pub fn open_count(&self) -> u32 {
        self.open.lock().values().sum()
    }

    fn try_acquire(&self, account: Uuid, max: u32) -> Option<StreamPermit> {
        let mut open = self.open.lock();
        let count = open.entry(account).or_default();
        if *count >= max {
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
        let streams = Streams::default();
        let first = streams.try_acquire(Uuid::nil(), 2).unwrap();
        let second = streams.try_acquire(Uuid::nil(), 2).unwrap();
        assert!(streams.try_acquire(Uuid::nil(), 2).is_none(), "the account is at its limit");
        let other = streams.try_acquire(Uuid::max(), 2);
        assert_eq!((other.is_some(), streams.open_count()), (true, 3));
        drop((first, other));
        assert!(streams.try_acquire(Uuid::nil(), 2).is_some());
        drop(second);
        assert_eq!(streams.open_count(), 0, "all permits are released");
    }
}
