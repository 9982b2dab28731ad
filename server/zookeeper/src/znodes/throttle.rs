//! Throttles bulk requests in favour of the ensemble's own clients.

use std::time::Duration;

use menagerie_model::znodes::ZnodePath;
use tokio::time::{Instant, sleep};

use super::ReadError;
use crate::session::Session;

/// An ensemble counts as busy if a trivial request takes this long.
const BUSY_LATENCY: Duration = Duration::from_millis(50);
/// The pause as a multiple of the measured latency. It is capped, because a multi-read loads the
/// ensemble less than one of its own clients does.
const PAUSE_FACTOR: u32 = 3;
const MAX_PAUSE: Duration = Duration::from_millis(500);

impl Session {
    /// Pauses if the ensemble is busy, and returns whether it was.
    pub async fn pause_if_busy(&self) -> Result<bool, ReadError> {
        let start = Instant::now();
        if let Err(error @ ReadError::NoResponse(_)) = self.stat(&ZnodePath::root()).await {
            return Err(error);
        }
        let latency = start.elapsed();
        if latency >= BUSY_LATENCY {
            sleep((latency * PAUSE_FACTOR).min(MAX_PAUSE)).await;
        }
        Ok(latency >= BUSY_LATENCY)
    }
}
