//! Writes the audit to standard output as JSON lines. The replicas share one subscription, so a
//! collector gets each row from one of them.

use std::{
    io::{self, Write},
    thread,
    time::Duration,
};

use menagerie_core::error::Result;
use menagerie_model::{
    access::Scope,
    alerts::receiver::{Event, Topic},
};
use menagerie_service::Services;
use menagerie_store::Subscription;
use tokio::{sync::oneshot, time::sleep};
use tracing::warn;

use super::{MAX_BACKOFF, POLL_INTERVAL, log_failure};

/// No receiver can have this name.
pub(super) const SUBSCRIPTION: Subscription<'static> =
    Subscription { receiver: "(stdout)", topic: Topic::Audit, revision: None };

pub(super) async fn run(services: &Services) {
    if !services.config.log.audit {
        return;
    }
    loop {
        log_failure(print_new_rows(services).await);
        sleep(POLL_INTERVAL).await;
    }
}

async fn print_new_rows(services: &Services) -> Result<()> {
    while let Some(mut lease) = services.store.lease_subscriptions(&[SUBSCRIPTION], 1).await?.pop()
    {
        let batch = services.store.next_events(&lease, &[Scope::Everything]).await?;
        if let Err(error) = print(batch.events).await {
            warn!("could not write the audit to standard output: {error}");
            return Ok(services.store.release_subscription(&lease, MAX_BACKOFF).await?);
        }
        lease.delivered = batch.end;
        services.store.release_subscription(&lease, Duration::ZERO).await?;
    }
    Ok(())
}

/// Writes on a thread of its own, because the runtime would wait at shutdown for a blocking task
/// that is stuck on a full pipe.
async fn print(events: Vec<Event>) -> io::Result<()> {
    let (sender, result) = oneshot::channel();
    thread::Builder::new().spawn(move || sender.send(write_lines(&events)))?;
    result.await.map_err(io::Error::other)?
}

fn write_lines(events: &[Event]) -> io::Result<()> {
    let mut stdout = io::stdout().lock();
    for event in events {
        if let Event::Audit(record) = event {
            // One write per line keeps the log out of it, if both share a pipe.
            let line = format!("{}\n", record.to_json());
            stdout.write_all(line.as_bytes())?;
        }
    }
    stdout.flush()
}
