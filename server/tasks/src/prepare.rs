//! Migrates the schema and creates the first administrator as soon as Postgres is reachable. Until then, Menagerie is read-only.

use std::{collections::HashMap, time::Duration};

use menagerie_core::error::{Error, Result};
use menagerie_service::Services;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

const PAUSE: Duration = Duration::from_secs(2);

/// Migrates the schema, retrying until it succeeds or is cancelled.
pub(crate) async fn schema(services: &Services, stop: &CancellationToken) {
    let ready = || async {
        services.store.reach().await?;
        services.store.migrate().await
    };
    let migrate = || async {
        let ready = ready().await.map_err(Error::from);
        services.database_fault.send_replace(ready.as_ref().err().map(Error::chain));
        ready?;
        info!("Postgres is ready");
        services.operations_changed();
        Ok(())
    };
    until_done(stop, migrate).await;
}

/// Creates the first administrator if one is configured, and otherwise logs how to create one. Retries until it succeeds or is cancelled.
pub(crate) async fn first_admin(services: &Services, stop: &CancellationToken) {
    match &services.config.first_admin {
        Some(first) => until_done(stop, || services.accounts.ensure_first_admin(first)).await,
        None => until_done(stop, || offer_first(services)).await,
    }
}

async fn offer_first(services: &Services) -> Result<()> {
    if let Some(secret) = services.accounts.offer_first().await? {
        let page = menagerie_routes::login_first(&secret);
        // A warning, so that it shows even with a quiet log level.
        warn!("no account exists yet. Create the first administrator within a day at {}{page}", services.config.address());
    }
    Ok(())
}

/// The minimum time before the same cause is logged again. Refusals and timeouts may alternate while Postgres starts.
const TOLD: Duration = Duration::from_mins(10);

/// Retries until `attempt` succeeds or `stop` is cancelled. Logs each distinct cause, because a server that is reachable again may still
/// refuse.
async fn until_done<F: Future<Output = Result<()>>>(stop: &CancellationToken, attempt: impl Fn() -> F) {
    let mut told: HashMap<String, Instant> = HashMap::new();
    while let Err(error) = attempt().await {
        let why = error.chain();
        if told.get(&why).is_none_or(|at| at.elapsed() > TOLD) {
            warn!("{why}; trying again every {} s", PAUSE.as_secs());
            told.insert(why, Instant::now());
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(PAUSE) => {}
        }
    }
}
