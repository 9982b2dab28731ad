//! Repeats a request at a fixed interval.

use std::time::Duration;

use backon::{ConstantBuilder, Retryable};
use futures::TryFutureExt;
use menagerie_core::error::Error;
use tracing::debug;

/// Repeats `attempt` until it succeeds, and logs each failure. Only dropping the future ends it
/// earlier.
pub(crate) async fn until_ok<T, E, F>(delay: Duration, mut attempt: impl FnMut() -> F) -> T
where
    E: Into<Error>,
    F: Future<Output = Result<T, E>>,
{
    let backoff = ConstantBuilder::new().with_delay(delay).without_max_times();
    let logged = || attempt().map_err(|error| debug!("{}", error.into().chain()));
    match logged.retry(backoff).await {
        Ok(value) => value,
        Err(()) => unreachable!("the number of attempts has no limit"),
    }
}
