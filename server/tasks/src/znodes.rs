//! Measures the znode tree of every healthy ensemble once a day, one at a time, so that its growth
//! is known before a user asks.

use std::{collections::HashSet, time::Duration};

use menagerie_model::Health;
use menagerie_service::Services;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::debug;

/// The delay before each pass, including the first: a new replica has more urgent requests to make.
const PASS_INTERVAL: Duration = Duration::from_secs(900);
/// The delay between ensembles.
const ENSEMBLE_DELAY: Duration = Duration::from_secs(2);

/// Measures trees until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    if services.config.znodes.measure_daily {
        stop.run_until_cancelled(measure(&services)).await;
    }
}

async fn measure(services: &Services) {
    let mut tried = HashSet::new();
    loop {
        sleep(PASS_INTERVAL).await;
        let today = services.clock.now().to_datetime().date();
        tried.retain(|(day, _)| *day == today);
        for name in services.state.names() {
            let is_healthy = services
                .lookup()
                .status_of(&name)
                .is_ok_and(|status| status.health == Health::Healthy);
            if is_healthy && tried.insert((today, name.clone())) {
                if let Err(error) = services.znodes().measure_daily(&name).await {
                    debug!("{}", error.chain());
                }
                sleep(ENSEMBLE_DELAY).await;
            }
        }
    }
}
