//! Whoever reads much gives way to an ensemble's own clients.

use std::time::Duration;

use menagerie_model::znode::ZnodePath;
use tokio::time::{Instant, sleep};

use super::ReadError;
use crate::session::Session;

/// An ensemble that takes longer for the smallest question has enough to do.
const BUSY: Duration = Duration::from_millis(50);
/// Then it gets so many times as long to breathe, up to a limit: a request for many znodes is less work for it than one of its own clients.
const BREATH: u32 = 3;
const LONGEST_BREATH: Duration = Duration::from_millis(500);

impl Session {
    /// Leaves the ensemble alone for a while if it is busy. Answers whether it was.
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
