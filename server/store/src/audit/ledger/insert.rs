//! Inserts an audit row whose number and hash are already computed.

use menagerie_model::Timestamp;
use sqlx::{PgConnection, types::Uuid};

use crate::audit::chain::{Entry, Hash, IntentEntry, OutcomeEntry};

pub(super) async fn entry(tx: &mut PgConnection, number: i64, entry: &Entry, previous: &Hash, hash: &Hash) -> sqlx::Result<()> {
    match entry {
        Entry::Intent(entry) => insert_intent(tx, number, entry, previous, hash).await,
        Entry::Outcome(entry) => insert_outcome(tx, number, entry, previous, hash).await,
    }
}

async fn insert_intent(tx: &mut PgConnection, number: i64, entry: &IntentEntry, previous: &Hash, hash: &Hash) -> sqlx::Result<()> {
    let (cluster, namespace, name) = match &entry.ensemble {
        Some((cluster, namespace, name)) => (Some(cluster), Some(namespace), Some(name)),
        None => (None, None, None),
    };
    sqlx::query!(
        "insert into audit_event
            (number, kind, at, actor, action, cluster, namespace, ensemble, reason, origin, request_id, operation, before_state, after_state,
             previous_hash, hash, token)
         values ($1, 'intent', $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16)",
        number,
        Timestamp::from_ms(entry.at_ms).to_datetime(),
        entry.actor,
        entry.action,
        cluster,
        namespace,
        name,
        entry.reason,
        entry.origin,
        entry.request_id,
        entry.operation.as_deref().and_then(|id| Uuid::parse_str(id).ok()),
        entry.before,
        entry.after,
        &previous[..],
        &hash[..],
        entry.token,
    )
    .execute(tx)
    .await
    .map(drop)
}

async fn insert_outcome(tx: &mut PgConnection, number: i64, entry: &OutcomeEntry, previous: &Hash, hash: &Hash) -> sqlx::Result<()> {
    sqlx::query!(
        "insert into audit_event (number, kind, at, intent, result, refusal, after_state, previous_hash, hash)
         values ($1, 'outcome', $2, $3, $4, $5, $6, $7, $8)",
        number,
        Timestamp::from_ms(entry.at_ms).to_datetime(),
        entry.intent,
        entry.result,
        entry.refusal,
        entry.after,
        &previous[..],
        &hash[..],
    )
    .execute(tx)
    .await
    .map(drop)
}
