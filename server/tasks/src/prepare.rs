//! Brings the schema up to date and makes the first administrator, as soon as Postgres answers. Until then the panel reads.

use std::{collections::HashMap, time::Duration};

use menagerie_core::error::{Error, Result};
use menagerie_service::Services;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

/// How often Postgres is tried.
const PAUSE: Duration = Duration::from_secs(2);

/// Brings the schema up to date: tries until it is done or told to stop.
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

/// Makes the first administrator, where one is configured, and else says in the log how one is made. Tries until it is done or told to stop.
pub(crate) async fn first_admin(services: &Services, stop: &CancellationToken) {
    match &services.config.first_admin {
        Some(first) => until_done(stop, || services.accounts.ensure_first_admin(first)).await,
        None => until_done(stop, || offer_first(services)).await,
    }
}

async fn offer_first(services: &Services) -> Result<()> {
    if let Some(secret) = services.accounts.offer_first().await? {
        let page = menagerie_routes::login_first(&secret);
        // Whoever logs little must still find it.
        warn!("nobody has an account yet. Make the first administrator within a day at {}{page}", services.config.address());
    }
    Ok(())
}

/// How long a reason is not repeated. One that refuses and one that is silent may take turns while Postgres starts.
const TOLD: Duration = Duration::from_mins(10);

/// Says why not each time that the reason is another one: a server that is back may still refuse.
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
