//! Alerts and their notification deliveries.

mod change;
pub(crate) mod notice;
pub(crate) mod receiver;
pub(crate) mod subscription;

use std::ops::Range;

use menagerie_model::{
    Timestamp,
    access::Scope,
    alerts::{Alert, Delivery},
    timestamp::DAY,
};
use serde::de::DeserializeOwned;
use serde_json::json;

use super::{Result, Store, error::run_query};

pub use change::AlertChange;

const RETENTION_MS: i64 = 90 * DAY;
/// The maximum number of resolved alerts, or of deliveries, to list.
const MAX_LISTED: i64 = 50;
/// The maximum number of resolved alerts to read for a time range.
const MAX_SEARCHED: u16 = 2_000;

pub struct ResolvedAlerts {
    pub alerts: Vec<Alert>,
    /// Whether there might be more.
    pub is_truncated: bool,
}

impl Store {
    /// Inserts or updates alerts. A resolved alert stays resolved, even if a replica that was
    /// disconnected still considers it firing.
    pub async fn save_alerts(&self, alerts: &[Alert]) -> Result<()> {
        let columns = |alert: &Alert| {
            (
                alert.id.clone(),
                alert.scope.to_string(),
                alert.resolved_at.map(Timestamp::to_datetime),
                alert.is_settled(),
                json!(alert).to_string(),
            )
        };
        let (ids, scopes, ends, settled, bodies): (Vec<_>, Vec<_>, Vec<_>, Vec<_>, Vec<_>) =
            alerts.iter().map(columns).collect();
        let query = sqlx::query!(
            "insert into alert as old (id, scope, resolved_at, is_settled, body)
             select * from unnest($1::text[], $2::text[], $3::timestamptz[], $4::boolean[],
               $5::text[])
             on conflict (id) do update
             set resolved_at = excluded.resolved_at, is_settled = excluded.is_settled,
               body = excluded.body
             where not old.is_settled
               and (old.resolved_at is null or excluded.resolved_at is not null)",
            &ids,
            &scopes,
            &ends as &[Option<time::OffsetDateTime>],
            &settled,
            &bodies,
        );
        run_query("save alerts", query.execute(&self.pool)).await.map(drop)
    }

    /// Lists the alerts that are firing, or whose resolution hasn't reached every receiver.
    pub async fn unsettled_alerts(&self) -> Result<Vec<Alert>> {
        let rows = sqlx::query!(
            "select id, body, acknowledged_by from alert where not is_settled order by id"
        );
        Ok(run_query("read alerts", rows.fetch_all(&self.pool))
            .await?
            .into_iter()
            .filter_map(|row| {
                Some(Alert {
                    acknowledged_by: row.acknowledged_by,
                    ..self.read_json("alert", &row.id, &row.body)?
                })
            })
            .collect())
    }

    /// Lists the latest resolved alerts whose scope is within or contains one of `scopes`, newest
    /// first.
    pub async fn resolved_alerts(&self, scopes: &[Scope]) -> Result<Vec<Alert>> {
        let scopes: Vec<String> = scopes.iter().map(Scope::to_string).collect();
        let rows = sqlx::query!(
            "select id, body, acknowledged_by from alert where resolved_at is not null and exists (
               select from unnest($1::text[]) as own
               where '*' in (own, scope) or starts_with(scope || '/', own || '/')
                 or starts_with(own || '/', scope || '/'))
             order by resolved_at desc limit $2",
            &scopes,
            MAX_LISTED,
        );
        Ok(run_query("read resolved alerts", rows.fetch_all(&self.pool))
            .await?
            .into_iter()
            .filter_map(|row| {
                Some(Alert {
                    acknowledged_by: row.acknowledged_by,
                    ..self.read_json("alert", &row.id, &row.body)?
                })
            })
            .collect())
    }

    /// Lists the resolved alerts of `scopes` that fired during `range`, newest first.
    pub async fn resolved_alerts_within(
        &self,
        scopes: &[Scope],
        range: &Range<Timestamp>,
    ) -> Result<ResolvedAlerts> {
        let scopes: Vec<String> = scopes.iter().map(Scope::to_string).collect();
        // The start is only in the body. So read those that ended in the range first, then those
        // that ended soonest after it.
        let rows = sqlx::query!(
            "select id, body, acknowledged_by from alert where resolved_at >= $2 and exists (
               select from unnest($1::text[]) as own
               where '*' in (own, scope) or starts_with(scope || '/', own || '/')
                 or starts_with(own || '/', scope || '/'))
             order by greatest(resolved_at, $3::timestamptz), resolved_at desc, id limit $4",
            &scopes,
            range.start.to_datetime(),
            range.end.to_datetime(),
            i64::from(MAX_SEARCHED),
        );
        let rows = run_query("read resolved alerts", rows.fetch_all(&self.pool)).await?;
        let is_truncated = rows.len() == usize::from(MAX_SEARCHED);
        let mut alerts: Vec<Alert> = rows
            .into_iter()
            .filter_map(|row| {
                Some(Alert {
                    acknowledged_by: row.acknowledged_by,
                    ..self.read_json("alert", &row.id, &row.body)?
                })
            })
            .filter(|alert| alert.since < range.end)
            .collect();
        alerts.sort_by_key(|alert| std::cmp::Reverse(alert.resolved_at));
        Ok(ResolvedAlerts { alerts, is_truncated })
    }

    /// Records a delivery attempt.
    pub async fn save_delivery(&self, delivery: &Delivery) -> Result<()> {
        let query = sqlx::query!(
            "insert into alert_delivery as old (id, at, tries, body, receiver)
             values ($1, $2, $3, $4, $5)
             on conflict (id) do update
             set at = excluded.at, tries = greatest(old.tries, excluded.tries),
               body = excluded.body",
            delivery.id,
            delivery.at.to_datetime(),
            i32::try_from(delivery.tries).unwrap_or(i32::MAX),
            json!(delivery).to_string(),
            delivery.receiver,
        );
        run_query("save a delivery", query.execute(&self.pool)).await.map(drop)
    }

    /// Lists the latest deliveries, newest first: all, or those to the receivers that have these
    /// names now.
    pub async fn deliveries(&self, receivers: Option<&[String]>) -> Result<Vec<Delivery>> {
        let rows = sqlx::query!(
            "select id, body, tries from alert_delivery d
             where $2::text[] is null
                or (d.receiver = any($2)
                  and not exists (select from receiver r
                    where r.name = d.receiver and r.created_at > d.at))
             order by at desc limit $1",
            MAX_LISTED,
            receivers,
        );
        let rows = run_query("read deliveries", rows.fetch_all(&self.pool)).await?.into_iter();
        Ok(rows
            .filter_map(|row| {
                Some(Delivery {
                    tries: row.tries.unsigned_abs(),
                    ..self.read_json("alert_delivery", &row.id, &row.body)?
                })
            })
            .collect())
    }

    /// Deletes alerts, deliveries, mutes and status links that are past retention. Deletion is
    /// irreversible, so it uses the earlier of `now` and the Postgres clock.
    pub async fn sweep_alerts(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "with old as (select least($1::timestamptz,
               now()) - $2::bigint * interval '1 ms' as at),
               alerts as (delete from alert where resolved_at < (select at from old)),
               deliveries as (delete from alert_delivery where at < (select at from old)),
               mutes as (delete from alert_mute where ends_at < (select at from old))
             delete from status_link where ends_at < (select at from old)",
            now.to_datetime(),
            RETENTION_MS,
        );
        run_query("delete old alerts", query.execute(&self.pool)).await.map(drop)
    }

    /// Parses the body of a row. A row that this version can't read is recorded and skipped.
    pub(crate) fn read_json<T: DeserializeOwned>(
        &self,
        table: &'static str,
        id: &str,
        body: &str,
    ) -> Option<T> {
        self.unreadable.check(table, id, serde_json::from_str(body)).ok()
    }
}
