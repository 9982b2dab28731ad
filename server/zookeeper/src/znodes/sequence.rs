//! Advances sequence counters. A client can only do that by creating children, so each step creates
//! a child and deletes it in the same transaction.

use std::time::Duration;

use menagerie_model::znodes::ZnodePath;
use tokio::time::timeout;
use zookeeper_client::{Acls, CreateMode, Error};

use super::{ReadError, StatResult, map_error};
use crate::session::Session;

const TIMEOUT: Duration = Duration::from_secs(15);
const STEPS_PER_TRANSACTION: usize = 500;
/// The request size of one create and one delete, excluding their paths.
const STEP_BYTES: usize = 80;

/// The minimum number for a parent's next sequential child.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counter {
    pub parent: ZnodePath,
    pub next: u32,
}

impl Session {
    /// Returns how many steps each counter is behind. A missing or unreadable parent counts as
    /// being at zero.
    pub async fn missing_steps(&self, counters: &[Counter]) -> Result<Vec<u32>, ReadError> {
        let parents: Vec<ZnodePath> =
            counters.iter().map(|counter| counter.parent.clone()).collect();
        let missing = |(counter, result): (&Counter, StatResult)| match result {
            StatResult::Stat(stat) => counter.next.saturating_sub(stat.next_sequence()),
            StatResult::Denied | StatResult::NotFound => counter.next,
        };
        Ok(counters.iter().zip(self.stats_in_bulk(&parents).await?).map(missing).collect())
    }

    /// Advances a counter by `steps`, and returns whether it has reached its target. No client ever
    /// sees the children.
    pub async fn advance(&self, counter: &Counter, steps: u32) -> Result<bool, ReadError> {
        if self.lacks_create2 {
            return Ok(false);
        }
        let child = counter.parent.child(&format!("menagerie-{:08x}", rand::random::<u32>()));
        let step_bytes = STEP_BYTES + 2 * child.as_str().len();
        let per_transaction = (self.request_limit.accepted_bytes() / step_bytes)
            .saturating_sub(1)
            .clamp(1, STEPS_PER_TRANSACTION);
        let mut remaining = steps as usize;
        while remaining > 0 {
            let steps = remaining.min(per_transaction);
            match timeout(TIMEOUT, self.create_and_delete(&child, steps))
                .await
                .map_err(|_| ReadError::NoResponse(None))?
                .map_err(map_error)
            {
                Ok(()) => remaining -= steps,
                Err(error @ ReadError::NoResponse(_)) => return Err(error),
                Err(_) => return Ok(false),
            }
            self.pause_if_busy().await?;
        }
        Ok(self.missing_steps(std::slice::from_ref(counter)).await? == [0])
    }

    async fn create_and_delete(&self, child: &ZnodePath, times: usize) -> Result<(), Error> {
        let mut writer = self.client.new_multi_writer();
        for _ in 0..times {
            writer.add_create(
                child.as_str(),
                b"",
                &CreateMode::Persistent.with_acls(Acls::anyone_all()),
            )?;
            writer.add_delete(child.as_str(), None)?;
        }
        writer.commit().await?;
        Ok(())
    }
}
