//! Follows changes to receivers, and sends them requests, operations and audit rows: at least once, and in order within a topic.
//!
//! Every replica takes part. A subscription is leased for one batch at a time, and a failing one waits without holding up the others.

mod stdout;

use std::{
    sync::Arc,
    time::{Duration, Instant},
};

use futures::future::join4;
use menagerie_core::{config::ReceiverConfig, error::Result};
use menagerie_model::alerts::{Delivery, DeliveryError, receiver::Topic};
use menagerie_notify::{Content, Deferrals, Message};
use menagerie_service::{Services, alerts::receiver::Receivers};
use menagerie_store::{Subscription, SubscriptionLease};
use tokio::{
    task::JoinSet,
    time::{sleep, timeout},
};
use tokio_util::sync::CancellationToken;
use tracing::{debug, warn};

const REFRESH_INTERVAL: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_secs(1);
const PRUNE_INTERVAL: Duration = Duration::from_secs(3_600);
const MAX_BACKOFF: Duration = Duration::from_secs(60);
/// The time allowed for running batches to store their progress.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(2);
const MAX_CONCURRENT_BATCHES: usize = 16;
/// The attempts after which a message that a chat service rejects is skipped.
const MAX_REJECTIONS: u32 = 10;

/// Runs until cancelled.
pub(crate) async fn run(services: Services, stop: CancellationToken) {
    let refresh_loop = async {
        loop {
            log_failure(services.alerts().refresh_receivers().await);
            sleep(REFRESH_INTERVAL).await;
        }
    };
    let prune_loop = async {
        loop {
            renew_subscriptions(&services).await;
            drop(services.store.sweep_subscriptions().await);
            sleep(PRUNE_INTERVAL).await;
            drop(services.store.sweep_notices(services.clock.now()).await);
            // Events leave deliveries behind even if the alert task, which prunes them, is off.
            if !services.config.alerts.enabled {
                drop(services.store.sweep_alerts(services.clock.now()).await);
            }
        }
    };
    let mut batches = JoinSet::new();
    stop.run_until_cancelled(join4(refresh_loop, prune_loop, dispatch(&services, &mut batches), stdout::run(&services))).await;
    drop(timeout(SHUTDOWN_TIMEOUT, batches.join_all()).await);
}

async fn dispatch(services: &Services, batches: &mut JoinSet<()>) {
    let deferrals = Arc::new(Deferrals::default());
    loop {
        while batches.try_join_next().is_some() {}
        log_failure(start_batches(services, &deferrals, batches).await);
        tokio::select! {
            Some(_) = batches.join_next() => {}
            () = sleep(POLL_INTERVAL) => {}
        }
    }
}

/// Adds or renews the subscriptions of the configuration file.
async fn renew_subscriptions(services: &Services) {
    for receiver in &services.config.alerts.receivers {
        subscribe(services, &receiver.name, receiver.topics()).await;
    }
    if services.config.log.audit {
        subscribe(services, stdout::SUBSCRIPTION.receiver, &[stdout::SUBSCRIPTION.topic]).await;
    }
}

/// Retries until Postgres has the subscriptions.
async fn subscribe(services: &Services, receiver: &str, topics: &[Topic]) {
    while let Err(error) = services.store.subscribe(receiver, topics).await {
        debug!("{error}");
        sleep(POLL_INTERVAL).await;
    }
}

async fn start_batches(services: &Services, deferrals: &Arc<Deferrals>, batches: &mut JoinSet<()>) -> Result<()> {
    let receivers = services.alerts().receivers().current();
    let known = subscriptions(&receivers);
    if known.is_empty() {
        return Ok(());
    }
    for lease in services.store.lease_subscriptions(&known, MAX_CONCURRENT_BATCHES - batches.len()).await? {
        let Some(entry) = receivers.get(&lease.receiver) else { continue };
        let receiver = entry.config.clone();
        let services = services.clone();
        let deferrals = deferrals.clone();
        batches.spawn(async move { log_failure(send_batch(&services, &receiver, &deferrals, lease).await) });
    }
    Ok(())
}

fn subscriptions(receivers: &Receivers) -> Vec<Subscription<'_>> {
    let of_topic = |topic| {
        receivers.subscribed_to(topic).map(move |entry| Subscription {
            receiver: &entry.config.name,
            topic,
            revision: entry.stored.as_ref().map(|stored| stored.revision),
        })
    };
    [Topic::Requests, Topic::Operations, Topic::Audit].into_iter().flat_map(of_topic).collect()
}

/// Sends the next events, up to the first failure.
async fn send_batch(services: &Services, receiver: &ReceiverConfig, deferrals: &Deferrals, mut lease: SubscriptionLease) -> Result<()> {
    // The rest of the lease is for a message that times out, and for storing the result.
    let deadline = Instant::now() + SubscriptionLease::DURATION / 3;
    let batch = services.store.next_events(&lease, receiver.scopes()).await?;
    for event in &batch.events {
        if Instant::now() > deadline || services.stop.is_cancelled() {
            return Ok(services.store.release_subscription(&lease, Duration::ZERO).await?);
        }
        let message = Message { receiver, content: Content::Event(event), origin: services.config.origin(), now: services.clock.now() };
        let delivery = Delivery { tries: lease.failures + 1, ..message.send_with(deferrals).await };
        // Audit rows that arrive at once would crowd everything else out of the list.
        if lease.topic != Topic::Audit || delivery.error.is_some() || delivery.tries > 1 {
            services.store.save_delivery(&delivery).await?;
        }
        match delivery.error {
            None => {}
            Some(error) if should_skip(receiver, error, delivery.tries) => warn!(receiver = receiver.name, "skipped an event: {error:?}"),
            Some(error) => {
                if delivery.tries == 1 {
                    warn!(receiver = receiver.name, "could not send an event: {error:?}");
                }
                lease.failures = delivery.tries;
                return Ok(services.store.release_subscription(&lease, backoff(lease.failures)).await?);
            }
        }
        lease.delivered = event.number();
        lease.failures = 0;
    }
    lease.delivered = batch.end;
    Ok(services.store.release_subscription(&lease, Duration::ZERO).await?)
}

/// Chat services filter content, and one rejected text must not silence a channel. Nothing is skipped for a webhook.
fn should_skip(receiver: &ReceiverConfig, error: DeliveryError, tries: u32) -> bool {
    let is_rejected = matches!(error, DeliveryError::Rejected(_) | DeliveryError::Refused(400 | 413 | 550..=554));
    receiver.kind.is_for_people() && is_rejected && tries >= MAX_REJECTIONS
}

fn backoff(failures: u32) -> Duration {
    MAX_BACKOFF.min(POLL_INTERVAL * 2_u32.saturating_pow(failures.saturating_sub(1)))
}

/// Logs quietly, because an outage of Postgres is reported elsewhere.
fn log_failure<T>(result: Result<T>) {
    if let Err(error) = result {
        debug!("{}", error.chain());
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::alerts::receiver::ReceiverKind;

    use super::*;

    #[test]
    fn backoff_doubles_up_to_a_minute() {
        assert_eq!([1, 2, 6, 7, u32::MAX].map(|failures| backoff(failures).as_secs()), [1, 2, 32, 60, 60]);
    }

    #[test]
    fn only_repeatedly_rejected_chat_messages_are_skipped() {
        for (kind, error, tries, expected) in [
            (ReceiverKind::Dingtalk, DeliveryError::Rejected(310_000), 10, true),
            (ReceiverKind::Dingtalk, DeliveryError::Rejected(310_000), 9, false),
            (ReceiverKind::Slack, DeliveryError::Refused(503), 99, false),
            (ReceiverKind::Webhook, DeliveryError::Refused(400), 99, false),
        ] {
            assert_eq!(should_skip(&ReceiverConfig { kind, ..ReceiverConfig::default() }, error, tries), expected, "{kind:?} {error:?}");
        }
    }
}
