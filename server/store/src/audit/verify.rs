//! Verifies the hash chain from the first row to the last, in batches. Never changes or repairs
//! rows.

use menagerie_model::Timestamp;
use sqlx::types::{Uuid, time::OffsetDateTime};

use super::chain::{Entry, GENESIS_HASH, Hash, IntentEntry, OutcomeEntry};
use crate::{Result, Store, error::run_query};

/// Rows held in memory at once.
const BATCH_SIZE: i64 = 1_000;

/// The result of verifying the chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChainState {
    /// Every row is present, in order and unchanged.
    Verified { rows: i64, last_hash: String },
    /// The first row that is missing, altered, or does not follow the one before.
    Broken { number: i64 },
}

struct StoredRow {
    number: i64,
    kind: String,
    at: OffsetDateTime,
    actor: Option<String>,
    action: Option<String>,
    cluster: Option<String>,
    namespace: Option<String>,
    ensemble: Option<String>,
    reason: Option<String>,
    origin: Option<String>,
    request_id: Option<String>,
    operation: Option<Uuid>,
    before_state: Option<String>,
    intent: Option<i64>,
    result: Option<String>,
    refusal: Option<String>,
    after_state: Option<String>,
    previous_hash: Vec<u8>,
    hash: Vec<u8>,
    token: Option<String>,
}

impl Store {
    /// Checks the whole chain.
    pub async fn verify_chain(&self) -> Result<ChainState> {
        let mut last: i64 = 0;
        let mut previous: Hash = GENESIS_HASH;
        loop {
            let rows = self.chain_rows_after(last).await?;
            if rows.is_empty() {
                return Ok(ChainState::Verified { rows: last, last_hash: hex::encode(previous) });
            }
            for row in rows {
                let number = last + 1;
                let Some(hash) = verify_row(row, number, &previous) else {
                    return Ok(ChainState::Broken { number });
                };
                last = number;
                previous = hash;
            }
        }
    }

    async fn chain_rows_after(&self, after: i64) -> Result<Vec<StoredRow>> {
        let rows = sqlx::query_as!(
            StoredRow,
            "select number, kind, at, actor, action, cluster, namespace, ensemble, reason, origin,
               request_id, operation, before_state,
                    intent, result, refusal, after_state, previous_hash, hash, token
             from audit_event where number > $1 order by number limit $2",
            after,
            BATCH_SIZE,
        );
        run_query("read the audit chain", rows.fetch_all(&self.pool)).await
    }
}

/// Returns the row's hash if the row is unchanged and has the expected number and previous hash.
fn verify_row(row: StoredRow, number: i64, previous: &Hash) -> Option<Hash> {
    let stored: Hash = row.hash.as_slice().try_into().ok()?;
    if row.number != number || row.previous_hash != previous {
        return None;
    }
    (to_entry(row)?.hash(number, previous) == stored).then_some(stored)
}

fn to_entry(row: StoredRow) -> Option<Entry> {
    let at_ms = exact_ms(row.at)?;
    match row.kind.as_str() {
        "intent" => Some(Entry::Intent(Box::new(IntentEntry {
            at_ms,
            actor: row.actor?,
            action: row.action?,
            ensemble: match (row.cluster, row.namespace, row.ensemble) {
                (Some(cluster), Some(namespace), Some(name)) => Some((cluster, namespace, name)),
                (None, None, None) => None,
                _ => return None,
            },
            reason: row.reason,
            origin: row.origin?,
            request_id: row.request_id?,
            operation: row.operation.map(|id| id.to_string()),
            before: row.before_state,
            after: row.after_state,
            token: row.token,
        }))),
        "outcome" => Some(Entry::Outcome(OutcomeEntry {
            at_ms,
            intent: row.intent?,
            result: row.result?,
            refusal: row.refusal,
            after: row.after_state,
        })),
        _ => None,
    }
}

/// Returns `None` for a time with sub-millisecond precision, which Menagerie never writes.
fn exact_ms(at: OffsetDateTime) -> Option<i64> {
    let ms = Timestamp::from(at).ms();
    (Timestamp::from_ms(ms).to_datetime() == at).then_some(ms)
}
