//! Runs the rehearsals and copies of moves. Every replica takes part.

use std::time::Duration;

use menagerie_core::error::LogError;
use menagerie_service::Services;
use tokio::{task::JoinSet, time::sleep};
use tokio_util::sync::CancellationToken;

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Each holds a few batches of two trees.
const MAX_PARALLEL: usize = 3;

pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let mut running = JoinSet::new();
    let claim = async {
        loop {
            while running.try_join_next().is_some() {}
            if running.len() < MAX_PARALLEL
                && let Some(Some(claimed)) =
                    services.moves().claim_move().await.ok_or_debug("could not look for moves")
            {
                let services = services.clone();
                running.spawn(async move {
                    services
                        .moves()
                        .run_move(claimed)
                        .await
                        .ok_or_warn("could not record the result of a move")
                });
            }
            sleep(POLL_INTERVAL).await;
        }
    };
    stop.run_until_cancelled(claim).await;
}
