//! Migrates the schema and creates the first administrator as soon as Postgres is reachable. Until
//! then, Menagerie is read-only.

use std::{collections::HashMap, sync::atomic::Ordering, time::Duration};

use menagerie_core::error::{Error, Result};
use menagerie_service::Services;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;
use tracing::{info, warn};

const RETRY_DELAY: Duration = Duration::from_secs(2);

/// Migrates the schema, retrying until it succeeds or is cancelled.
pub(crate) async fn migrate_schema(services: &Services, stop: &CancellationToken) {
    retry(stop, || migrate_once(services)).await;
}

async fn migrate_once(services: &Services) -> Result<()> {
    let ready = async {
        services.store.check_connection().await?;
        services.store.migrate().await
    };
    let ready = ready.await;
    let is_blocked = matches!(ready, Err(menagerie_store::Error::EarlierReplicas { .. }));
    services.has_earlier_replicas.store(is_blocked, Ordering::Relaxed);
    let ready = ready.map_err(Error::from);
    services.database_error.send_replace(ready.as_ref().err().map(Error::chain));
    ready?;
    info!("Postgres is ready");
    services.operations_wake.notify_waiters();
    Ok(())
}

/// Creates the first administrator if one is configured, and otherwise logs how to create one.
/// Retries until it succeeds or is cancelled.
pub(crate) async fn ensure_first_admin(services: &Services, stop: &CancellationToken) {
    match &services.config.first_admin {
        Some(admin) => retry(stop, || services.accounts.ensure_first_admin(admin)).await,
        None => retry(stop, || log_setup_link(services)).await,
    };
}

async fn log_setup_link(services: &Services) -> Result<()> {
    if let Some(secret) = services.accounts.create_setup_link().await? {
        let page = menagerie_routes::login_setup(&secret);
        // A warning, so that it shows even with a quiet log level.
        warn!(
            "no account exists yet. Create the first administrator within a day at {}{page}",
            services.config.origin()
        );
    }
    Ok(())
}

/// The minimum time before the same cause is logged again. Refusals and timeouts may alternate
/// while Postgres starts.
const LOG_REPEAT_INTERVAL: Duration = Duration::from_mins(10);

/// Retries until `attempt` succeeds or `stop` is cancelled. Logs each distinct cause, because a
/// server that is reachable again may still refuse.
pub(crate) async fn retry<T, F: Future<Output = Result<T>>>(
    stop: &CancellationToken,
    attempt: impl Fn() -> F,
) -> Option<T> {
    let mut logged_at: HashMap<String, Instant> = HashMap::new();
    loop {
        let cause = match attempt().await {
            Ok(value) => return Some(value),
            Err(error) => error.chain(),
        };
        if logged_at.get(&cause).is_none_or(|at| at.elapsed() > LOG_REPEAT_INTERVAL) {
            warn!("{cause}; trying again every {} s", RETRY_DELAY.as_secs());
            logged_at.insert(cause, Instant::now());
        }
        stop.run_until_cancelled(sleep(RETRY_DELAY)).await?;
    }
}
