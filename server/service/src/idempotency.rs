//! Runs a request with an `Idempotency-Key` only once. The first request claims the key, and
//! duplicates wait for its response.
//!
//! # Invariants
//!
//! - A request runs only once even after a lost connection or a restart.

use std::time::Duration;

use menagerie_core::{
    clock::Clock,
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{OperationId, error::AppError};
use menagerie_store::{KeyState, Store};
use menagerie_view::requests::page::Submitted;
use tokio::time::{Instant, sleep};
use typed_builder::TypedBuilder;

use crate::boxed;

pub use menagerie_store::StoredResponse;

/// The longest that a duplicate waits for the first request.
const WAIT_TIMEOUT: Duration = Duration::from_secs(20);

/// The outcome of an earlier request with the same key.
pub enum PriorOutcome {
    Completed(StoredResponse),
    /// The request started an operation or filed a change request, but its replica stopped before
    /// storing the response.
    Accepted(Submitted<OperationId>),
}

/// Claims the keys of requests, and stores their responses.
#[derive(TypedBuilder)]
pub struct IdempotencyService {
    clock: Clock,
    store: Store,
}

impl IdempotencyService {
    /// Claims a key for the request with this hash. Returns `None` if the caller should run the
    /// request.
    #[boxed]
    pub async fn claim_idempotency_key(
        &self,
        cx: &RequestContext,
        key: &str,
        hash: &[u8; 32],
    ) -> Result<Option<PriorOutcome>> {
        let deadline = Instant::now() + WAIT_TIMEOUT;
        loop {
            match self
                .store
                .acquire_idempotency_key(cx.account(), key, hash, &cx.request_id, self.clock.now())
                .await?
            {
                KeyState::Acquired => return Ok(None),
                KeyState::Completed(response) => {
                    return Ok(Some(PriorOutcome::Completed(response)));
                }
                KeyState::OperationStarted(id) => {
                    return Ok(Some(PriorOutcome::Accepted(Submitted::Started(id))));
                }
                KeyState::RequestFiled(id) => {
                    return Ok(Some(PriorOutcome::Accepted(Submitted::Requested(id))));
                }
                KeyState::Mismatch => {
                    return Err(Error::new(
                        AppError::KeyReused,
                        "could not use an Idempotency-Key for another request",
                    ));
                }
                KeyState::InProgress if Instant::now() > deadline => {
                    return Err(Error::new(
                        AppError::InvalidState,
                        "could not wait longer for the same request",
                    ));
                }
                KeyState::InProgress => sleep(Duration::from_millis(100)).await,
            }
        }
    }

    /// Stores the response for replay to duplicates.
    #[boxed]
    pub async fn save_idempotent_response(
        &self,
        cx: &RequestContext,
        key: &str,
        response: &StoredResponse,
    ) -> Result<()> {
        Ok(self.store.save_response(cx.account(), key, response).await?)
    }

    /// Releases a key after a failure that a retry might overcome.
    #[boxed]
    pub async fn release_idempotency_key(&self, cx: &RequestContext, key: &str) -> Result<()> {
        Ok(self.store.release_idempotency_key(cx.account(), key).await?)
    }
}
