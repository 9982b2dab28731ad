//! Runs a request with an `Idempotency-Key` only once. The first request claims the key, and duplicates wait for its response.

use std::time::Duration;

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{OperationId, error::AppError};
use menagerie_store::Kept;
pub use menagerie_store::KeptAnswer;
use tokio::time::{Instant, sleep};

use crate::Services;

/// The longest that a duplicate waits for the first request.
const PATIENCE: Duration = Duration::from_secs(20);

/// The outcome of an earlier request with the same key.
pub enum Earlier {
    Answered(KeptAnswer),
    /// The request started an operation, but its replica stopped before storing the response.
    Begun(OperationId),
}

impl Services {
    /// Claims a key for the request with this hash. Returns `None` if the caller should run the request.
    pub async fn take_key(&self, cx: &OpContext, key: &str, hash: &[u8; 32]) -> Result<Option<Earlier>> {
        let until = Instant::now() + PATIENCE;
        loop {
            match self.store.take_key(cx.account(), key, hash, &cx.request_id, self.clock.now()).await? {
                Kept::Mine => return Ok(None),
                Kept::Answered(answer) => return Ok(Some(Earlier::Answered(answer))),
                Kept::Begun(id) => return Ok(Some(Earlier::Begun(id))),
                Kept::Other => return Err(Error::new(AppError::KeyReused, "could not use an Idempotency-Key for another request")),
                Kept::UnderWay if Instant::now() > until => {
                    return Err(Error::new(AppError::NotNow, "could not wait longer for the same request"));
                }
                Kept::UnderWay => sleep(Duration::from_millis(100)).await,
            }
        }
    }

    /// Stores the response for replay to duplicates.
    pub async fn keep_answer(&self, cx: &OpContext, key: &str, answer: &KeptAnswer) -> Result<()> {
        Ok(self.store.keep_answer(cx.account(), key, answer).await?)
    }

    /// Releases a key after a failure that a retry might overcome.
    pub async fn give_key_back(&self, cx: &OpContext, key: &str) -> Result<()> {
        Ok(self.store.give_key_back(cx.account(), key).await?)
    }
}
