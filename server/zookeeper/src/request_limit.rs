//! Probes the largest request size that an ensemble accepts, its `jute.maxbuffer`.
//!
//! Servers don't report the limit, and it can be set in many ways. So it is probed with a read,
//! which has no side effects.

use std::{
    sync::atomic::{AtomicUsize, Ordering},
    time::Duration,
};

use tokio::time::timeout;
use zookeeper_client::Error;

use super::{session::Session, znodes::ReadError};

/// The default of `jute.maxbuffer`.
pub const DEFAULT_BYTES: usize = 0xf_ffff;
/// Requests up to this size are sent without a probe.
const ASSUMED_BYTES: usize = 16 << 10;
/// The header of an `exists` request, the length of its path, and its watch flag.
const EXISTS_BYTES: usize = 13;
const TIMEOUT: Duration = Duration::from_secs(15);

/// The bounds found so far. They are dropped with the session, which ends when the member restarts.
pub struct RequestLimit {
    accepted: AtomicUsize,
    refused: AtomicUsize,
}

impl Default for RequestLimit {
    fn default() -> Self {
        Self { accepted: ASSUMED_BYTES.into(), refused: usize::MAX.into() }
    }
}

impl RequestLimit {
    /// Returns the largest size that is known to be accepted.
    pub fn accepted_bytes(&self) -> usize {
        self.accepted.load(Ordering::Relaxed)
    }

    /// Returns whether a request of this size is accepted, or `None` if that needs a probe.
    pub fn accepts(&self, bytes: usize) -> Option<bool> {
        if bytes <= self.accepted_bytes() {
            Some(true)
        } else {
            (bytes >= self.refused.load(Ordering::Relaxed)).then_some(false)
        }
    }

    /// Probes a size. A server refuses by closing the connection, so `spare` must be a session that
    /// nothing else uses.
    pub async fn try_size(&self, spare: &Session, bytes: usize) -> Result<bool, ReadError> {
        let prefix = "/zookeeper/";
        let path = prefix.to_owned()
            + &"x".repeat(bytes.saturating_sub(EXISTS_BYTES + prefix.len()).max(1));
        match timeout(TIMEOUT, spare.client.check_stat(&path))
            .await
            .map_err(|_| ReadError::NoResponse(None))?
        {
            Ok(_) | Err(Error::NoAuth) => {
                self.accepted.fetch_max(bytes, Ordering::Relaxed);
                Ok(true)
            }
            Err(Error::ConnectionLoss | Error::Custom(_)) => {
                self.refused.fetch_min(bytes, Ordering::Relaxed);
                Ok(false)
            }
            Err(error) => Err(ReadError::NoResponse(Some(error))),
        }
    }
}
