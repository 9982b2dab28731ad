//! Keeps a replica's claim on a row whose work another replica takes over once the claim has
//! expired.

use std::time::Duration;

use tokio::time::{Instant, sleep, timeout_at};

const RENEWAL_INTERVAL: Duration = Duration::from_secs(1);

/// Returns once `renew` yields `Some(false)`, or hasn't succeeded for `timeout`. It yields `None`
/// on failure.
///
/// `timeout` must be well below the duration of a claim, so that the work stops before another
/// replica begins it.
pub async fn renew_until_lost<F: Future<Output = Option<bool>>>(
    timeout: Duration,
    renew: impl Fn() -> F,
) {
    let mut deadline = Instant::now() + timeout;
    loop {
        sleep(RENEWAL_INTERVAL).await;
        let asked_at = Instant::now();
        match timeout_at(deadline, renew()).await {
            Ok(Some(true)) => deadline = asked_at + timeout,
            Ok(None) if Instant::now() < deadline => {}
            _ => return,
        }
    }
}
