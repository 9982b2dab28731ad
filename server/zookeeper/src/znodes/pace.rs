//! Throttles bulk requests in favour of the ensemble's own clients.

use std::time::Duration;

use menagerie_model::znode::ZnodePath;
use tokio::time::{Instant, sleep};

use super::ReadError;
use crate::session::Session;

/// An ensemble counts as busy if a trivial request takes this long.
const BUSY: Duration = Duration::from_millis(50);
/// The pause as a multiple of the measured latency. It is capped, because a multi-read loads the ensemble less than one of its own clients
/// does.
const BREATH: u32 = 3;
const LONGEST_BREATH: Duration = Duration::from_millis(500);

impl Session {
    /// Pauses if the ensemble is busy, and returns whether it was.
    pub(super) async fn give_way(&self) -> Result<bool, ReadError> {
        let asked = Instant::now();
        if let Err(error @ ReadError::Lost(_)) = self.stat(&ZnodePath::root()).await {
            return Err(error);
        }
        let took = asked.elapsed();
        if took >= BUSY {
            sleep((took * BREATH).min(LONGEST_BREATH)).await;
        }
        Ok(took >= BUSY)
    }
}
