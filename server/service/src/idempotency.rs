//! A request under the caller's own key is carried out once: who takes the key carries it out, who comes second waits for its answer.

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

/// How long the second of two at once waits for the first.
const PATIENCE: Duration = Duration::from_secs(20);

/// What became of the same request before.
pub enum Earlier {
    /// It was answered.
    Answered(KeptAnswer),
    /// It has begun an operation, and its panel ended before the answer was kept.
    Begun(OperationId),
}

impl Services {
    /// Takes a key for the request of this hash. Nothing: it is the caller's to carry out.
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

    /// Keeps the answer for whoever asks the same again.
    pub async fn keep_answer(&self, cx: &OpContext, key: &str, answer: &KeptAnswer) -> Result<()> {
        Ok(self.store.keep_answer(cx.account(), key, answer).await?)
    }

    /// Gives a key back: trying again may end better.
    pub async fn give_key_back(&self, cx: &OpContext, key: &str) -> Result<()> {
        Ok(self.store.give_key_back(cx.account(), key).await?)
    }
}
