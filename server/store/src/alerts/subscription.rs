//! Each receiver's position in the notices and the audit log.
//!
//! Both logs become visible in the order of their numbers, so a position replaces a queue: a
//! receiver that is down costs no space.
//!
//! # Invariants
//!
//! - A position moves only under a lease, and after the delivery. A killed replica repeats events
//!   and loses none.

use std::time::Duration;

use menagerie_model::{
    access::Scope,
    alerts::receiver::{Event, Topic},
};
use sqlx::{PgExecutor, types::Uuid};

use crate::{Result, Store, error::run_query};

/// The rows that one lease covers. It bounds the search for the events of a narrow scope.
const MAX_SCANNED: i64 = 10_000;
const BATCH_SIZE: usize = 50;

/// A subscription that a replica can serve.
pub struct Subscription<'a> {
    pub receiver: &'a str,
    pub topic: Topic,
    /// The revision of a console receiver. A replica that knows an older one gets no lease.
    pub revision: Option<Uuid>,
}

/// The exclusive right to send a subscription's next events.
#[derive(Debug)]
pub struct SubscriptionLease {
    id: Uuid,
    pub receiver: String,
    pub topic: Topic,
    /// The number of the last row that has been handled.
    pub delivered: i64,
    /// The failed attempts to deliver the next event.
    pub failures: u32,
    /// The number of the last row that the lease covers.
    pub(crate) until: i64,
}

impl SubscriptionLease {
    pub const DURATION: Duration = Duration::from_secs(30);
}

/// A subscription's next events, oldest first.
pub struct EventBatch {
    pub events: Vec<Event>,
    /// The position once all are delivered.
    pub end: i64,
}

/// Adds the missing subscriptions, starting after the newest row. Alerts need none.
pub(crate) async fn subscribe(
    executor: impl PgExecutor<'_>,
    receiver: &str,
    topics: &[Topic],
) -> sqlx::Result<()> {
    let topics: Vec<String> = topics
        .iter()
        .filter(|topic| **topic != Topic::Alerts)
        .map(|topic| topic.into_str().into())
        .collect();
    let query = sqlx::query!(
        "insert into subscription (receiver, topic, delivered)
         select $1, topic,
                coalesce(case topic when 'requests' then (select max(number) from notice)
                  else (select max(number) from audit_event) end, 0)
         from unnest($2::text[]) as t (topic) group by topic
         on conflict (receiver, topic) do update set due_at = greatest(subscription.due_at, now())",
        receiver,
        &topics,
    );
    query.execute(executor).await.map(drop)
}

impl Store {
    /// Subscribes a receiver from the configuration. An existing subscription is renewed, and keeps
    /// its position.
    pub async fn subscribe(&self, receiver: &str, topics: &[Topic]) -> Result<()> {
        run_query("subscribe a receiver", subscribe(&self.pool, receiver, topics)).await
    }

    /// Deletes the subscriptions of configured receivers that haven't been renewed for a week, so
    /// that one that returns gets no backlog.
    pub async fn sweep_subscriptions(&self) -> Result<()> {
        let query = sqlx::query!(
            "delete from subscription s
             where s.due_at < now() - interval '7 days'
               and not exists (select from receiver r where r.name = s.receiver)"
        );
        run_query("delete abandoned subscriptions", query.execute(&self.pool)).await.map(drop)
    }

    /// Leases up to `limit` of these subscriptions that are due and have new rows, the longest
    /// waiting first.
    pub async fn lease_subscriptions(
        &self,
        known: &[Subscription<'_>],
        limit: usize,
    ) -> Result<Vec<SubscriptionLease>> {
        let receivers: Vec<String> =
            known.iter().map(|subscription| subscription.receiver.into()).collect();
        let topics: Vec<String> =
            known.iter().map(|subscription| subscription.topic.into_str().into()).collect();
        let revisions: Vec<Option<Uuid>> =
            known.iter().map(|subscription| subscription.revision).collect();
        let rows = sqlx::query!(
            r#"with known as (
                 select k.receiver, k.topic,
                        case k.topic when 'requests' then (select max(number) from notice)
                          else (select max(number) from audit_event) end as newest
                 from unnest($1::text[], $2::text[], $3::uuid[]) as k (receiver, topic, revision)
                 where k.revision is null or k.revision in (select r.revision from receiver r)
               ), due as (
                 select s.receiver, s.topic, known.newest from subscription s
                 join known using (receiver, topic)
                 where s.due_at <= now() and s.delivered < known.newest
                 order by s.due_at limit $4 for update of s skip locked
               )
               update subscription s
               set lease = gen_random_uuid(), due_at = now() + make_interval(secs => $5)
               from due where s.receiver = due.receiver and s.topic = due.topic
               returning s.lease as "lease!", s.receiver, s.topic, s.delivered, s.failures,
                 due.newest as "newest!""#,
            &receivers,
            &topics,
            &revisions as _,
            limit as i64,
            SubscriptionLease::DURATION.as_secs_f64(),
        );
        let rows = run_query("lease subscriptions", rows.fetch_all(&self.pool)).await?;
        let leases = rows.into_iter().filter_map(|row| {
            Some(SubscriptionLease {
                id: row.lease,
                receiver: row.receiver,
                topic: row.topic.parse().ok()?,
                delivered: row.delivered,
                failures: row.failures.unsigned_abs(),
                until: row.newest.min(row.delivered + MAX_SCANNED),
            })
        });
        Ok(leases.collect())
    }

    /// Reads a subscription's next events within `scopes`. An unreadable notice is recorded and
    /// skipped.
    pub async fn next_events(
        &self,
        lease: &SubscriptionLease,
        scopes: &[Scope],
    ) -> Result<EventBatch> {
        if lease.topic == Topic::Requests {
            let rows = self.notices(scopes, lease.delivered, lease.until, BATCH_SIZE).await?;
            let end = rows.get(BATCH_SIZE - 1).map_or(lease.until, |(number, _)| *number);
            let events = rows
                .into_iter()
                .filter_map(|(number, notice)| Some(Event::Notice(number, notice?)))
                .collect();
            return Ok(EventBatch { events, end });
        }
        let records = self.audit_records(lease, scopes, BATCH_SIZE).await?;
        let end = records.get(BATCH_SIZE - 1).map_or(lease.until, |record| record.number);
        let to_event = if lease.topic == Topic::Audit { Event::Audit } else { Event::Operation };
        Ok(EventBatch { events: records.into_iter().map(to_event).collect(), end })
    }

    /// Stores the lease's progress, and makes the subscription due after `delay`. Does nothing if
    /// another replica has taken over.
    pub async fn release_subscription(
        &self,
        lease: &SubscriptionLease,
        delay: Duration,
    ) -> Result<()> {
        let query = sqlx::query!(
            "update subscription
             set delivered = $3, failures = $4, lease = null,
               due_at = now() + make_interval(secs => $5)
             where receiver = $1 and lease = $2",
            lease.receiver,
            lease.id,
            lease.delivered,
            i32::try_from(lease.failures).unwrap_or(i32::MAX),
            delay.as_secs_f64(),
        );
        run_query("release a subscription", query.execute(&self.pool)).await.map(drop)
    }
}
