//! Reserves capacity for changes that Kubernetes doesn't show yet.
//!
//! One advisory lock orders the reservations of all replicas, so two changes can't each take the
//! last room. Nothing releases a reservation: it counts for as long as the state of its holder says
//! so.

use menagerie_model::{
    EnsembleName, Timestamp,
    self_service::capacity::{Allocation, CapacityClaim, CeilingExceeded, Reservation},
};
use sqlx::{PgConnection, PgExecutor};
use uuid::Uuid;

use crate::{Result, Store, error::run_query};

/// The key of the advisory lock. Only this file takes it.
const LOCK_KEY: i64 = 0x4341_5041_4349_5459;
/// How long a reservation outlives its operation. A replica's view of a reachable cluster can be a
/// minute old, and clocks differ.
const GRACE_MS: i64 = 90_000;
/// How long after its operation a reservation is deleted.
const RETENTION_MS: i64 = 3_600_000;

/// The holder of a reservation.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Holder {
    /// Counts while the request is approved.
    Request(Uuid),
    /// Counts while the operation is open, and for [`GRACE_MS`] more.
    Operation(Uuid),
}

impl Store {
    /// Lists the reservations that a view of the clusters taken at `observed_at` might not include.
    pub async fn reservations(&self, observed_at: Timestamp) -> Result<Vec<Reservation>> {
        run_query("read reserved capacity", list_live(&self.pool, observed_at)).await
    }
}

/// Reserves the claimed size if it fits all ceilings. If it doesn't, the caller must roll back.
///
/// To avoid deadlocks, call this after writing the holder's row and before appending to the audit.
pub(crate) async fn reserve(
    tx: &mut PgConnection,
    claim: &CapacityClaim,
    holder: Holder,
) -> sqlx::Result<Result<(), CeilingExceeded>> {
    if let Err(exceeded) = lock_and_admit(tx, claim).await? {
        return Ok(Err(exceeded));
    }
    let (request, operation) = match holder {
        Holder::Request(id) => (Some(id), None),
        Holder::Operation(id) => (None, Some(id)),
    };
    let prune = sqlx::query!(
        "delete from capacity_reservation r
         where r.request = $1
            or (select state <> 'approved' from change_request where id = r.request)
            or (select ended_at < $2 from operation where id = r.operation)",
        request,
        claim.observed_at.plus_ms(-RETENTION_MS).to_datetime(),
    );
    prune.execute(&mut *tx).await?;
    let signed = |amount: u64| i64::try_from(amount).unwrap_or(i64::MAX);
    let insert = sqlx::query!(
        "insert into capacity_reservation
            (request, operation, cluster, namespace, ensemble, members, member_cpu_milli,
              member_memory_bytes, storage_bytes)
         values ($1, $2, $3, $4, $5, $6, $7, $8, $9)",
        request,
        operation,
        claim.ensemble.cluster,
        claim.ensemble.namespace,
        claim.ensemble.name,
        i32::from(claim.target.members.unwrap_or_default()),
        signed(claim.target.member_cpu_milli),
        signed(claim.target.member_memory_bytes),
        signed(claim.target.storage_bytes),
    );
    insert.execute(tx).await?;
    Ok(Ok(()))
}

/// Checks a claim, and keeps other replicas from doing so until the transaction ends.
pub(crate) async fn lock_and_admit(
    tx: &mut PgConnection,
    claim: &CapacityClaim,
) -> sqlx::Result<Result<(), CeilingExceeded>> {
    sqlx::query!("select pg_advisory_xact_lock($1)", LOCK_KEY).execute(&mut *tx).await?;
    Ok(claim.admit(list_live(tx, claim.observed_at).await?))
}

/// Each tenant's row is its own reservation.
///
/// An operation gets no grace if it never started, or if its ensemble has been deleted since.
async fn list_live(
    db: impl PgExecutor<'_>,
    observed_at: Timestamp,
) -> sqlx::Result<Vec<Reservation>> {
    let query = sqlx::query!(
        r#"select cluster as "cluster!", namespace as "namespace!", name as "ensemble!",
             0 as "members!", 0::bigint as "member_cpu_milli!",
                0::bigint as "member_memory_bytes!", 0::bigint as "storage_bytes!"
         from tenant
         union all
         select cluster, namespace, ensemble, members, member_cpu_milli, member_memory_bytes,
             storage_bytes
         from capacity_reservation r
         where (select state = 'approved' from change_request where id = r.request)
            or (select o.ended_at is null or o.ended_at > $1 and o.started_at is not null
              and not exists (
                    select from operation later
                    where (later.cluster, later.namespace, later.ensemble) =
                      (o.cluster, o.namespace, o.ensemble)
                      and later.asked_at > o.asked_at and later.action = 'delete'
                        and later.state = 'succeeded')
                from operation o where o.id = r.operation)"#,
        observed_at.plus_ms(-GRACE_MS).to_datetime(),
    );
    let reservations = query.fetch_all(db).await?.into_iter().map(|row| {
        let allocation = Allocation {
            members: u16::try_from(row.members).ok(),
            member_cpu_milli: row.member_cpu_milli.unsigned_abs(),
            member_memory_bytes: row.member_memory_bytes.unsigned_abs(),
            storage_bytes: row.storage_bytes.unsigned_abs(),
        };
        (EnsembleName::new(row.cluster, row.namespace, row.ensemble), allocation)
    });
    Ok(reservations.collect())
}
