//! Limits the number of open event streams per account. A permit is released when its stream is dropped, for whatever reason.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, PoisonError},
};

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::error::AppError;
use uuid::Uuid;

use super::Services;

/// The number of open streams, by account. Cloning is cheap.
#[derive(Clone, Debug, Default)]
pub struct Streams {
    open: Arc<Mutex<HashMap<Uuid, u32>>>,
}

/// A permit for one open stream.
#[derive(Debug)]
pub struct Seat {
    streams: Streams,
    account: Uuid,
}

impl Services {
    /// Acquires a permit, or fails if the caller's account is at its limit.
    pub fn take_seat(&self, cx: &OpContext) -> Result<Seat> {
        let most = self.config.limits.streams;
        let full = || Error::new(AppError::TooManyStreams { most }, format!("could not open a stream for {}", cx.actor));
        self.streams.seat(cx.account(), most).ok_or_else(full)
    }
}

impl Streams {
    /// Returns the number of open streams across all accounts.
    pub fn open(&self) -> u32 {
        self.open.lock().unwrap_or_else(PoisonError::into_inner).values().sum()
    }

    fn seat(&self, account: Uuid, most: u32) -> Option<Seat> {
        let mut open = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        let taken = open.entry(account).or_default();
        if *taken >= most {
            return None;
        }
        *taken += 1;
        Some(Seat { streams: self.clone(), account })
    }
}

impl Drop for Seat {
    fn drop(&mut self) {
        let mut open = self.streams.open.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(taken) = open.get_mut(&self.account) {
            *taken -= 1;
            if *taken == 0 {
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
        let first = streams.seat(Uuid::nil(), 2).unwrap();
        let second = streams.seat(Uuid::nil(), 2).unwrap();
        assert!(streams.seat(Uuid::nil(), 2).is_none(), "the account is at its limit");
        let other = streams.seat(Uuid::max(), 2);
        assert_eq!((other.is_some(), streams.open()), (true, 3));
        drop((first, other));
        assert!(streams.seat(Uuid::nil(), 2).is_some());
        drop(second);
        assert_eq!(streams.open(), 0, "all permits are released");
    }
}
