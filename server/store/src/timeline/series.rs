//! Time series of member metrics. Rows are immutable. As they age they are merged into a row of the
//! next tier, and a read merges all rows that overlap its time range.
//!
//! # Invariants
//!
//! - Merging loses no peak, even for a concurrent reader.
//! - A clock that jumps ahead deletes nothing.

use std::fmt::Display;

use menagerie_model::{
    EnsembleName, Timestamp,
    timeline::series::Series,
    timestamp::{DAY, HOUR, MINUTE},
};
use time::OffsetDateTime;

use super::PackedSeries;
use crate::{Result, Store, error::run_query, sanitize_text};

/// The compaction rule of a tier: once a span has been over for `age_ms`, its rows become one row
/// with a point every `step_ms`.
struct MergeRule {
    tier: i16,
    span_ms: i64,
    step_ms: i64,
    age_ms: i64,
}

const MERGE_RULES: [MergeRule; 3] = [
    MergeRule { tier: 0, span_ms: HOUR, step_ms: 10_000, age_ms: 2 * MINUTE },
    MergeRule { tier: 1, span_ms: DAY, step_ms: MINUTE, age_ms: DAY },
    MergeRule { tier: 2, span_ms: DAY, step_ms: 10 * MINUTE, age_ms: 7 * DAY },
];
const LAST_TIER: i16 = 3;
const RETENTION_MS: i64 = 366 * DAY;
const DELETE_BATCH_SIZE: i64 = 2_000;

struct Row {
    starts_at: OffsetDateTime,
    ends_at: OffsetDateTime,
    packed: Vec<u8>,
}

impl Store {
    /// Stores one-minute series of ensembles.
    pub async fn save_series(&self, minutes: &[(EnsembleName, PackedSeries)]) -> Result<()> {
        let columns = |(name, row): &(EnsembleName, PackedSeries)| {
            (
                name.to_string(),
                row.span.start.to_datetime(),
                row.span.end.to_datetime(),
                row.bytes.clone(),
            )
        };
        let (names, starts, ends, bytes): (Vec<_>, Vec<_>, Vec<_>, Vec<_>) =
            minutes.iter().map(columns).collect();
        let query = sqlx::query!(
            "insert into series (tier, ensemble, starts_at, ends_at, packed) select 0, *
             from unnest($1::text[], $2::timestamptz[], $3::timestamptz[], $4::bytea[])",
            &names,
            &starts,
            &ends,
            &bytes,
        );
        run_query("save member metrics", query.execute(&self.pool)).await.map(drop)
    }

    /// Fills an empty series with the stored values for its time range.
    pub async fn read_series(&self, name: &EnsembleName, empty: Series) -> Result<Series> {
        self.read_series_by_key(&name.to_string(), empty).await
    }

    pub(super) async fn read_series_by_key(&self, key: &str, empty: Series) -> Result<Series> {
        let rows = sqlx::query_as!(
            Row,
            "select starts_at, ends_at, packed from series where ensemble = $1 and ends_at > $2
               and starts_at > $2 - interval '24 hours' and starts_at < $3",
            sanitize_text(key, 900),
            empty.from.to_datetime(),
            empty.span().end.to_datetime(),
        );
        Ok(self
            .merge_series_rows(
                key,
                empty,
                run_query("read member metrics", rows.fetch_all(&self.pool)).await?,
            )
            .await
            .0)
    }

    /// Merges aged rows and deletes history that is over a year old. Both are irreversible, so it
    /// uses the earlier of `now` and the Postgres clock.
    pub async fn compact_history(&self, now: Timestamp) -> Result<()> {
        let db_now = run_query(
            "read the clock",
            sqlx::query_scalar!(r#"select now() as "now!""#).fetch_one(&self.pool),
        )
        .await?;
        let now = now.min(db_now.into());
        for rule in &MERGE_RULES {
            while self.merge_oldest(rule, now).await? {}
        }
        loop {
            let query = sqlx::query_scalar!(
                r#"with numbers as (
                     delete from series where tier = 3 and starts_at < $1
                       and id in (select id from series where tier = 3 and starts_at < $1 limit $2)
                       returning 1
                   ), events as (delete from timeline
                   where ctid in (select ctid from timeline where at < $1 limit $2) returning 1),
                   paths as (delete from series_path where last_at < $1)
                   select exists (select from numbers) or exists (select from events) as "any!""#,
                now.plus_ms(-RETENTION_MS).to_datetime(),
                DELETE_BATCH_SIZE,
            );
            if !run_query("delete old history", query.fetch_one(&self.pool)).await? {
                return Ok(());
            }
        }
    }

    /// Merges the oldest span that is due. Returns false if there is none, or another replica is
    /// merging.
    async fn merge_oldest(&self, rule: &MergeRule, now: Timestamp) -> Result<bool> {
        run_query("merge member metrics", async {
            let mut tx = self.begin().await?;
            let oldest = sqlx::query!(
                "select ensemble, starts_at from series
                 where (select pg_try_advisory_xact_lock(hashtextextended('series', 1)))
                   and tier = $1 and starts_at < $2
                 order by starts_at limit 1",
                rule.tier,
                now.plus_ms(-rule.age_ms).floor(rule.span_ms).to_datetime(),
            );
            let Some(oldest) = oldest.fetch_optional(&mut *tx).await? else {
                return tx.commit().await.map(|()| false);
            };
            let empty = Series::new(
                Timestamp::from(oldest.starts_at).floor(rule.span_ms),
                rule.span_ms,
                rule.step_ms,
            );
            let from = empty.from.to_datetime();
            let to = empty.span().end.to_datetime();
            let rows = sqlx::query_as!(
                Row,
                "delete from series where tier = $1 and ensemble = $2 and starts_at >= $3
                   and starts_at < $4 returning starts_at, ends_at, packed",
                rule.tier,
                oldest.ensemble,
                from,
                to,
            );
            let (series, unreadable) = self
                .merge_series_rows(&oldest.ensemble, empty, rows.fetch_all(&mut *tx).await?)
                .await;
            let merged = PackedSeries::pack(&series).map(|packed| (rule.tier + 1, packed));
            // Rows that this version can't read move unchanged to the last tier, which is never
            // merged.
            for (tier, packed) in
                merged.into_iter().chain(unreadable.into_iter().map(|packed| (LAST_TIER, packed)))
            {
                let query = sqlx::query!(
                    "insert into series (tier, ensemble, starts_at, ends_at, packed)
                     values ($1, $2, $3, $4, $5)",
                    tier,
                    oldest.ensemble,
                    packed.span.start.to_datetime(),
                    packed.span.end.to_datetime(),
                    packed.bytes,
                );
                query.execute(&mut *tx).await?;
            }
            tx.commit().await.map(|()| true)
        })
        .await
    }

    /// Merges rows into a series. Also returns those that could not be read completely, which leave
    /// a gap.
    async fn merge_series_rows(
        &self,
        ensemble: impl Display,
        mut series: Series,
        rows: Vec<Row>,
    ) -> (Series, Vec<PackedSeries>) {
        let mut unreadable = Vec::new();
        for Row { starts_at, ends_at, packed } in rows {
            let packed = PackedSeries { span: starts_at.into()..ends_at.into(), bytes: packed };
            let unpacked = packed.unpack();
            if let Some((other, _)) = &unpacked {
                series.merge(other);
            }
            if !unpacked.is_some_and(|(_, is_complete)| is_complete) {
                self.unreadable.record(
                    "series",
                    format_args!("{ensemble} at {starts_at}"),
                    "it is damaged, or has an unknown metric",
                );
                unreadable.push(packed);
            }
            tokio::task::yield_now().await;
        }
        (series, unreadable)
    }
}
