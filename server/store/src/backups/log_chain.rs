//! Shipped transaction logs. A chain is a series of segments without a gap, and each ensemble has
//! at most one that is open.

use std::ops::Range;

use menagerie_model::{EnsembleName, Timestamp, Uid, Zxid};
use time::OffsetDateTime;

use crate::{Result, Store, error::run_query, sanitize_text};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogChain {
    pub id: i64,
    pub ensemble: EnsembleName,
    pub ensemble_uid: Uid,
    /// It continues the backups from this time on.
    pub began_at: Timestamp,
    /// Every earlier transaction is shipped.
    pub covered_until: Timestamp,
    pub last_zxid: Zxid,
    /// The time of that transaction, on the leader's clock.
    pub last_at: Option<Timestamp>,
    /// The pod that it was read from, with the log's name and the offset in it.
    pub last_member: String,
    pub last_record: Option<(String, u64)>,
    /// If it is later than `last_zxid`, the transactions up to it change no znode, and aren't
    /// shipped.
    pub idle_zxid: Zxid,
    pub is_open: bool,
    pub error: Option<String>,
}

impl LogChain {
    /// Returns the last zxid whose data the chain has.
    pub fn covered_zxid(&self) -> Zxid {
        self.last_zxid.max(self.idle_zxid)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogSegment {
    pub last_zxid: Zxid,
    /// Names the file.
    pub shipped_at: Timestamp,
    pub is_encrypted: bool,
    /// The time of the first transaction.
    pub first_at: Timestamp,
}

struct SegmentRow {
    last_zxid: i64,
    shipped_at: OffsetDateTime,
    is_encrypted: bool,
    first_at: OffsetDateTime,
}

impl From<SegmentRow> for LogSegment {
    fn from(row: SegmentRow) -> Self {
        Self {
            last_zxid: Zxid(row.last_zxid.cast_unsigned()),
            shipped_at: row.shipped_at.into(),
            is_encrypted: row.is_encrypted,
            first_at: row.first_at.into(),
        }
    }
}

impl Store {
    /// Begins a chain, unless the ensemble has an open one. Its `id` is ignored.
    pub async fn open_log_chain(&self, chain: &LogChain) -> Result<()> {
        let (file, offset) = split_record(chain);
        let query = sqlx::query!(
            "insert into log_chain (cluster, namespace, ensemble, ensemble_uid, began_at,
               covered_until, last_zxid, last_at, last_member,
                 last_file, last_offset, claimed_at)
             values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $6) on conflict do nothing",
            chain.ensemble.cluster,
            chain.ensemble.namespace,
            chain.ensemble.name,
            chain.ensemble_uid.as_str(),
            chain.began_at.to_datetime(),
            chain.covered_until.to_datetime(),
            chain.last_zxid.0.cast_signed(),
            chain.last_at.map(Timestamp::to_datetime),
            chain.last_member,
            file,
            offset,
        );
        run_query("begin shipping logs", query.execute(&self.pool)).await.map(drop)
    }

    /// Claims the open chain that has waited longest, if it was last claimed before `due`. Leaves
    /// out those in `busy`.
    pub async fn claim_log_chain(
        &self,
        now: Timestamp,
        due: Timestamp,
        busy: &[i64],
    ) -> Result<Option<LogChain>> {
        let query = sqlx::query_as!(
            Row,
            "update log_chain set claimed_at = $1
             where id = (select id from log_chain where is_open and claimed_at <= $2
               and id <> all($3)
                         order by claimed_at limit 1 for update skip locked)
             returning id, cluster, namespace, ensemble, ensemble_uid, began_at, covered_until,
               last_zxid, last_at, last_member, last_file,
                 last_offset, idle_zxid, is_open, error",
            now.to_datetime(),
            due.to_datetime(),
            busy,
        );
        Ok(run_query("claim logs to ship", query.fetch_optional(&self.pool))
            .await?
            .map(LogChain::from))
    }

    /// Saves a chain's new end, with the segment that leads there from `after`. Returns `false` if
    /// the chain has changed meanwhile.
    pub async fn extend_log_chain(
        &self,
        chain: &LogChain,
        after: Zxid,
        segment: Option<LogSegment>,
    ) -> Result<bool> {
        let (file, offset) = split_record(chain);
        let query = sqlx::query_scalar!(
            r#"with extended as (
                   update log_chain set covered_until = greatest(covered_until, $3), last_zxid = $4,
                     last_at = $5, last_member = $6,
                       last_file = $7, last_offset = $8, idle_zxid = greatest(idle_zxid, $12),
                         error = null
                   where id = $1 and is_open and last_zxid = $2 returning id
               ), added as (
                   insert into log_segment (chain, last_zxid, shipped_at, is_encrypted, first_at)
                   select id, $4, $9, $10, $11 from extended where $9::timestamptz is not null
               )
               select exists (select from extended) as "is_extended!""#,
            chain.id,
            after.0.cast_signed(),
            chain.covered_until.to_datetime(),
            chain.last_zxid.0.cast_signed(),
            chain.last_at.map(Timestamp::to_datetime),
            chain.last_member,
            file,
            offset,
            segment.map(|segment| segment.shipped_at.to_datetime()),
            segment.map(|segment| segment.is_encrypted),
            segment.map(|segment| segment.first_at.to_datetime()),
            chain.idle_zxid.0.cast_signed(),
        );
        run_query("record shipped logs", query.fetch_one(&self.pool)).await
    }

    /// Adds segments that a scan has found, as a closed chain. With `continues_from`, appends them
    /// to `chain` if it still ends there.
    ///
    /// Returns `false` if another scan was faster.
    pub async fn add_found_logs(
        &self,
        chain: &LogChain,
        continues_from: Option<Zxid>,
        segments: &[LogSegment],
    ) -> Result<bool> {
        let last_zxids: Vec<i64> =
            segments.iter().map(|segment| segment.last_zxid.0.cast_signed()).collect();
        let shipped: Vec<OffsetDateTime> =
            segments.iter().map(|segment| segment.shipped_at.to_datetime()).collect();
        let encrypted: Vec<bool> = segments.iter().map(|segment| segment.is_encrypted).collect();
        let firsts: Vec<OffsetDateTime> =
            segments.iter().map(|segment| segment.first_at.to_datetime()).collect();
        let query = sqlx::query!(
            "with begun as (
                 insert into log_chain (cluster, namespace, ensemble, ensemble_uid, began_at,
                   covered_until, last_zxid, last_at, last_member,
                     is_open, claimed_at)
                 select $1, $2, $3, $4, $5, $6, $7, $8, '', false, $6 where $9::bigint is null
                 on conflict do nothing returning id
             ), extended as (
                 update log_chain set covered_until = greatest(covered_until, $6), last_zxid = $7,
                   last_at = $8, last_file = null,
                     last_offset = null, error = null
                 where id = $10 and last_zxid = $9 returning id
             )
             insert into log_segment (chain, last_zxid, shipped_at, is_encrypted, first_at)
             select chain.id, found.*
             from (select id from begun union all select id from extended) as chain,
                 unnest($11::bigint[], $12::timestamptz[], $13::boolean[],
                   $14::timestamptz[]) as found",
            chain.ensemble.cluster,
            chain.ensemble.namespace,
            chain.ensemble.name,
            chain.ensemble_uid.as_str(),
            chain.began_at.to_datetime(),
            chain.covered_until.to_datetime(),
            chain.last_zxid.0.cast_signed(),
            chain.last_at.map(Timestamp::to_datetime),
            continues_from.map(|zxid| zxid.0.cast_signed()),
            chain.id,
            &last_zxids,
            &shipped,
            &encrypted,
            &firsts,
        );
        Ok(run_query("add found logs", query.execute(&self.pool)).await?.rows_affected() > 0)
    }

    /// Records why an open chain wasn't extended, and whether that is final.
    pub async fn fail_log_chain(&self, chain: &LogChain, error: &str, closes: bool) -> Result<()> {
        let query = sqlx::query!(
            "update log_chain set error = $3, is_open = not $4
             where id = $1 and is_open and last_zxid = $2",
            chain.id,
            chain.last_zxid.0.cast_signed(),
            sanitize_text(error, 600),
            closes,
        );
        run_query("record why logs weren't shipped", query.execute(&self.pool)).await.map(drop)
    }

    /// Ends an ensemble's open chain, whose transactions the next ones won't continue.
    pub async fn close_log_chain(&self, ensemble_uid: &Uid) -> Result<()> {
        let query = sqlx::query!(
            "update log_chain set is_open = false, error = null
             where ensemble_uid = $1 and is_open",
            ensemble_uid.as_str()
        );
        run_query("stop shipping logs", query.execute(&self.pool)).await.map(drop)
    }

    /// Lists the chains of all ensembles that have had this name, newest first.
    pub async fn log_chains(&self, name: &EnsembleName) -> Result<Vec<LogChain>> {
        let query = sqlx::query_as!(
            Row,
            "select id, cluster, namespace, ensemble, ensemble_uid, began_at, covered_until,
               last_zxid, last_at, last_member, last_file,
                 last_offset, idle_zxid, is_open, error
             from log_chain where cluster = $1 and namespace = $2 and ensemble = $3
             order by id desc",
            name.cluster,
            name.namespace,
            name.name,
        );
        Ok(run_query("read the shipped logs of an ensemble", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(LogChain::from)
            .collect())
    }

    /// Lists the segments that end after one zxid and no later than another, oldest first.
    pub async fn log_segments(
        &self,
        chain: i64,
        after: Zxid,
        until: Zxid,
    ) -> Result<Vec<LogSegment>> {
        let query = sqlx::query_as!(
            SegmentRow,
            "select last_zxid, shipped_at, is_encrypted, first_at from log_segment
             where chain = $1 and last_zxid > $2 and last_zxid <= $3
             order by last_zxid",
            chain,
            after.0.cast_signed(),
            until.0.cast_signed(),
        );
        Ok(run_query("read log segments", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(LogSegment::from)
            .collect())
    }

    /// Lists the segments that may have transactions of a period, oldest first.
    pub async fn log_segments_during(
        &self,
        chain: i64,
        period: Range<Timestamp>,
    ) -> Result<Vec<LogSegment>> {
        let query = sqlx::query_as!(
            SegmentRow,
            "select last_zxid, shipped_at, is_encrypted, first_at from log_segment
             where chain = $1 and first_at < $3
               and last_zxid >= coalesce((select max(last_zxid) from log_segment
                 where chain = $1 and first_at < $2), 0)
             order by last_zxid",
            chain,
            period.start.to_datetime(),
            period.end.to_datetime(),
        );
        Ok(run_query("read log segments", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(LogSegment::from)
            .collect())
    }

    /// Stops offering a chain for the backups before `began_at`. Call it before their segments are
    /// removed.
    pub async fn shorten_log_chain(&self, chain: i64, began_at: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "update log_chain set began_at = greatest(began_at, $2) where id = $1",
            chain,
            began_at.to_datetime()
        );
        run_query("shorten the shipped logs", query.execute(&self.pool)).await.map(drop)
    }

    /// Removes the row of a segment whose file was deleted.
    pub async fn remove_log_segment(&self, chain: i64, last_zxid: Zxid) -> Result<()> {
        let query = sqlx::query!(
            "delete from log_segment where chain = $1 and last_zxid = $2",
            chain,
            last_zxid.0.cast_signed()
        );
        run_query("remove a log segment", query.execute(&self.pool)).await.map(drop)
    }

    /// Removes a closed chain that has no segments left.
    pub async fn remove_log_chain(&self, chain: i64) -> Result<()> {
        let query = sqlx::query!("delete from log_chain where id = $1 and not is_open", chain);
        run_query("remove shipped logs", query.execute(&self.pool)).await.map(drop)
    }
}

fn split_record(chain: &LogChain) -> (Option<&str>, Option<i64>) {
    chain.last_record.as_ref().map(|(file, offset)| (file.as_str(), offset.cast_signed())).unzip()
}

struct Row {
    id: i64,
    cluster: String,
    namespace: String,
    ensemble: String,
    ensemble_uid: String,
    began_at: OffsetDateTime,
    covered_until: OffsetDateTime,
    last_zxid: i64,
    last_at: Option<OffsetDateTime>,
    last_member: String,
    last_file: Option<String>,
    last_offset: Option<i64>,
    idle_zxid: i64,
    is_open: bool,
    error: Option<String>,
}

impl From<Row> for LogChain {
    fn from(row: Row) -> Self {
        Self {
            id: row.id,
            ensemble: EnsembleName::new(row.cluster, row.namespace, row.ensemble),
            ensemble_uid: row.ensemble_uid.into(),
            began_at: row.began_at.into(),
            covered_until: row.covered_until.into(),
            last_zxid: Zxid(row.last_zxid.cast_unsigned()),
            last_at: row.last_at.map(Timestamp::from),
            last_member: row.last_member,
            last_record: row.last_file.zip(row.last_offset.map(i64::cast_unsigned)),
            idle_zxid: Zxid(row.idle_zxid.cast_unsigned()),
            is_open: row.is_open,
            error: row.error,
        }
    }
}
