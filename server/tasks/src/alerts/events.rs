//! Follows changes to receivers, and sends them requests, operations and audit rows: at least once,
//! and in order within a topic.
//!
//! With a mail server, the accounts that a request concerns share one more subscription.
//!
//! Every replica takes part. A subscription is leased for one batch at a time, and a failing one
//! waits without holding up the others.

mod stdout;

use std::{
    borrow::Cow,
    slice,
    sync::Arc,
    time::{Duration, Instant},
};

use futures::future::join4;
use menagerie_core::{config::ReceiverConfig, error::Result};
use menagerie_model::{
    access::Scope,
    alerts::{
        Delivery, DeliveryError,
        receiver::{Event, Topic},
    },
};
use menagerie_notify::{Content, Deferrals, Message, events_that_fit, is_paced, is_rate_limit};
use menagerie_service::{Services, alerts::receiver::Receivers, requests::ACCOUNTS_RECEIVER};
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
/// The time between two messages of a topic to a paced receiver. With two topics and an alert every
/// 5 s, it gets 18 in a minute.
const PACED_INTERVAL: Duration = Duration::from_secs(20);

/// Who gets the events of a subscription.
enum Audience {
    Receiver(Box<ReceiverConfig>),
    /// The accounts that each request concerns.
    Accounts,
}

impl Audience {
    fn scopes(&self) -> &[Scope] {
        match self {
            Self::Receiver(receiver) => receiver.scopes(),
            Self::Accounts => &[Scope::Everything],
        }
    }

    async fn receivers(
        &self,
        services: &Services,
        event: &Event,
    ) -> Result<Cow<'_, [ReceiverConfig]>> {
        Ok(match (self, event) {
            (Self::Receiver(receiver), _) => Cow::Borrowed(slice::from_ref(&**receiver)),
            (Self::Accounts, Event::Notice(_, notice)) => {
                Cow::Owned(services.requests().account_receivers(notice).await?)
            }
            (Self::Accounts, _) => Cow::Borrowed(&[]),
        })
    }
}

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
    stop.run_until_cancelled(join4(
        refresh_loop,
        prune_loop,
        dispatch(&services, &mut batches),
        stdout::run(&services),
    ))
    .await;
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
    if services.config.mail.is_some() {
        subscribe(services, ACCOUNTS_RECEIVER, &[Topic::Requests]).await;
    }
    if services.config.log.audit {
        subscribe(services, stdout::SUBSCRIPTION.receiver, &[stdout::SUBSCRIPTION.topic]).await;
    }
}

/// Retries until Postgres has the subscriptions.
async fn subscribe(services: &Services, receiver: &str, topics: &[Topic]) {
    crate::retry::until_ok(POLL_INTERVAL, || services.store.subscribe(receiver, topics)).await;
}

async fn start_batches(
    services: &Services,
    deferrals: &Arc<Deferrals>,
    batches: &mut JoinSet<()>,
) -> Result<()> {
    let receivers = services.alerts().receivers().current();
    let mut known = subscriptions(&receivers);
    known.extend(services.config.mail.is_some().then_some(Subscription {
        receiver: ACCOUNTS_RECEIVER,
        topic: Topic::Requests,
        revision: None,
    }));
    if known.is_empty() {
        return Ok(());
    }
    for lease in
        services.store.lease_subscriptions(&known, MAX_CONCURRENT_BATCHES - batches.len()).await?
    {
        let audience = match receivers.get(&lease.receiver) {
            Some(entry) => Audience::Receiver(Box::new(entry.config.clone())),
            None if lease.receiver == ACCOUNTS_RECEIVER => Audience::Accounts,
            None => continue,
        };
        let services = services.clone();
        let deferrals = deferrals.clone();
        batches.spawn(async move {
            log_failure(send_batch(&services, &audience, &deferrals, lease).await)
        });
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
async fn send_batch(
    services: &Services,
    audience: &Audience,
    deferrals: &Deferrals,
    mut lease: SubscriptionLease,
) -> Result<()> {
    // The rest of the lease is for a message that times out, and for storing the result.
    let deadline = Instant::now() + SubscriptionLease::DURATION / 3;
    let batch = services.store.next_events(&lease, audience.scopes()).await?;
    if let Audience::Receiver(receiver) = audience
        && is_paced(receiver.kind)
        && !batch.events.is_empty()
    {
        return send_digest(services, receiver, &batch.events, deferrals, lease).await;
    }
    for event in &batch.events {
        if Instant::now() > deadline || services.stop.is_cancelled() {
            return Ok(services.store.release_subscription(&lease, Duration::ZERO).await?);
        }
        for receiver in audience.receivers(services, event).await?.iter() {
            if !deliver(
                services,
                receiver,
                Content::Events(slice::from_ref(event)),
                deferrals,
                &lease,
            )
            .await?
            {
                lease.failures += 1;
                return Ok(services
                    .store
                    .release_subscription(&lease, backoff(lease.failures))
                    .await?);
            }
        }
        lease.delivered = event.number();
        lease.failures = 0;
    }
    lease.delivered = batch.end;
    Ok(services.store.release_subscription(&lease, Duration::ZERO).await?)
}

/// Sends as many events as fit into one message. After a failure the first goes alone, so that a
/// rejected text costs no other event.
async fn send_digest(
    services: &Services,
    receiver: &ReceiverConfig,
    events: &[Event],
    deferrals: &Deferrals,
    mut lease: SubscriptionLease,
) -> Result<()> {
    let all = Message {
        receiver,
        content: Content::Events(events),
        origin: services.config.origin(),
        now: services.clock.now(),
    };
    let events = &events[..if lease.failures == 0 { events_that_fit(&all) } else { 1 }];
    if deliver(services, receiver, Content::Events(events), deferrals, &lease).await? {
        lease.delivered = events.last().map_or(lease.delivered, Event::number);
        lease.failures = 0;
    } else {
        lease.failures += 1;
    }
    Ok(services
        .store
        .release_subscription(&lease, PACED_INTERVAL.max(backoff(lease.failures)))
        .await?)
}

/// Makes one attempt, and returns whether the content needs no other.
async fn deliver(
    services: &Services,
    receiver: &ReceiverConfig,
    content: Content<'_>,
    deferrals: &Deferrals,
    lease: &SubscriptionLease,
) -> Result<bool> {
    let message =
        Message { receiver, content, origin: services.config.origin(), now: services.clock.now() };
    let delivery = Delivery { tries: lease.failures + 1, ..message.send_with(deferrals).await };
    // Audit rows that arrive at once would crowd everything else out of the list.
    if lease.topic != Topic::Audit || delivery.error.is_some() || delivery.tries > 1 {
        services.store.save_delivery(&delivery).await?;
    }
    let Some(error) = delivery.error else { return Ok(true) };
    let is_skipped = should_skip(receiver, error, delivery.tries);
    if is_skipped {
        warn!(receiver = receiver.name, "skipped an event: {error:?}");
    } else if delivery.tries == 1 {
        warn!(receiver = receiver.name, "could not send an event: {error:?}");
    }
    Ok(is_skipped)
}

/// Chat services filter content, and one rejected text must not silence a channel. Nothing is
/// skipped for a webhook.
fn should_skip(receiver: &ReceiverConfig, error: DeliveryError, tries: u32) -> bool {
    // All accounts wait in one line, so one user's mistyped address or full mailbox must not hold
    // it up.
    match error {
        DeliveryError::Refused(501 | 550..=553) if receiver.name == ACCOUNTS_RECEIVER => {
            return true;
        }
        DeliveryError::Refused(450..=452 | 454 | 555 | 556)
            if receiver.name == ACCOUNTS_RECEIVER =>
        {
            return tries >= MAX_REJECTIONS;
        }
        DeliveryError::Rejected(code) if is_rate_limit(receiver.kind, code) => return false,
        _ => {}
    }
    let is_rejected =
        matches!(error, DeliveryError::Rejected(_) | DeliveryError::Refused(400 | 413 | 550..=554));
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
        assert_eq!(
            [1, 2, 6, 7, u32::MAX].map(|failures| backoff(failures).as_secs()),
            [1, 2, 32, 60, 60]
        );
    }

    #[test]
    fn only_repeatedly_rejected_chat_messages_are_skipped() {
        for (kind, error, tries, expected) in [
            (ReceiverKind::Dingtalk, DeliveryError::Rejected(310_000), 10, true),
            (ReceiverKind::Dingtalk, DeliveryError::Rejected(310_000), 9, false),
            (ReceiverKind::Dingtalk, DeliveryError::Rejected(410_100), 99, false),
            (ReceiverKind::Wecom, DeliveryError::Rejected(45_009), 99, false),
            (ReceiverKind::Slack, DeliveryError::Refused(503), 99, false),
            (ReceiverKind::Webhook, DeliveryError::Refused(400), 99, false),
        ] {
            assert_eq!(
                should_skip(&ReceiverConfig { kind, ..ReceiverConfig::default() }, error, tries),
                expected,
                "{kind:?} {error:?}"
            );
        }
    }
}
