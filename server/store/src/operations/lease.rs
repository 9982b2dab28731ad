//! Operation leases. One engine runs an operation at a time. If it dies, another takes over when
//! the lease expires.
//!
//! Every write checks the lease, so an engine that was presumed dead can't overwrite its successor.
//! Expiry uses the Postgres clock, because the replicas' clocks differ.
//!
//! # Invariants
//!
//! - An engine leases only operations in clusters that its replica knows.

use std::time::Duration;

use menagerie_model::{Operation, OperationId, Timestamp, operations::FailureReason};
use sqlx::PgConnection;
use sqlx::types::{Json, Uuid};

use super::{Lease, Leaseholder, Progress, record};
use crate::{Error, Result, Store, error::run_query};

/// The kinds of operations that an engine can take more of.
#[derive(Clone, Copy, Debug)]
pub struct Room {
    pub for_members: bool,
    pub for_data: bool,
}

impl Room {
    pub const ANY: Self = Self { for_members: true, for_data: true };
}

impl Store {
    /// Leases the oldest operation that needs an engine, and marks it as running.
    ///
    /// An operation needs an engine if it is queued, running with an expired or released lease, or
    /// paused with a request to continue or abort. Leasing clears a continue request, and leaves an
    /// abort request for the engine.
    ///
    /// Operations outside `clusters` are left to a replica that knows their cluster, unless an
    /// abort was requested. The recreation of a StatefulSet and a restore that has begun may have
    /// left the members without a controller or on hold, so they are left for a day.
    ///
    /// An operation that can't be read is skipped and left unchanged, so that it blocks no other.
    pub async fn lease_next(
        &self,
        holder: &str,
        now: Timestamp,
        ttl: Duration,
        clusters: &[String],
        room: Room,
    ) -> Result<Option<Operation>> {
        let waiting = sqlx::query_scalar!(
            "select id from operation
             where (cluster = any($1) or wish = 'abort' and (asked_at < now() - interval '1 day'
                 or id not in (select r.operation from stateful_set_recreation r)
                   and (action not in ('restore', 'recover') or state = 'queued')))
               and (state = 'queued'
                 or state = 'running' and coalesce(lease_until, retry_at, '-infinity') < now()
                 or state = 'paused' and wish in ('continue', 'abort'))
             and case when locked_host is null then $2::bool else $3::bool end
             order by asked_at",
            clusters,
            room.for_members,
            room.for_data,
        );
        for id in run_query("list the waiting operations", waiting.fetch_all(&self.pool)).await? {
            match record::find(self, id).await {
                Ok(_) => {}
                Err(Error::Unreadable { .. }) => continue,
                Err(error) => return Err(error),
            }
            // Checks the conditions again: another engine may have been faster.
            let lease = sqlx::query!(
                "update operation
                 set state = 'running', lease_holder = $1,
                   lease_until = now() + make_interval(secs => $3),
                     started_at = coalesce(started_at, greatest($2, asked_at)),
                     trouble = null, retry_at = null, wish = nullif(wish, 'continue')
                 where id = (
                    select id from operation
                    where id = $5
                      and (cluster = any($4) or wish = 'abort'
                        and (asked_at < now() - interval '1 day'
                        or id not in (select r.operation from stateful_set_recreation r)
                          and (action not in ('restore', 'recover') or state = 'queued')))
                      and (state = 'queued'
                        or state = 'running' and coalesce(lease_until, retry_at,
                            '-infinity') < now()
                        or state = 'paused' and wish in ('continue', 'abort'))
                    for update skip locked)",
                holder,
                now.to_datetime(),
                ttl.as_secs_f64(),
                clusters,
                id,
            );
            if run_query("lease an operation", lease.execute(&self.pool)).await?.rows_affected()
                == 1
            {
                return record::find(self, id).await;
            }
        }
        Ok(None)
    }

    /// Renews the lease for `ttl` from now.
    pub async fn renew_lease(
        &self,
        id: &OperationId,
        holder: &str,
        ttl: Duration,
    ) -> Result<Lease> {
        let Some(id) = parse_uuid(id) else { return Ok(Lease::Lost) };
        let renewed = sqlx::query!(
            "update operation set lease_until = now() + make_interval(secs => $3)
             where id = $1 and lease_holder = $2 and state = 'running'
             returning wish",
            id,
            holder,
            ttl.as_secs_f64(),
        );
        let renewed =
            run_query("renew the lease of an operation", renewed.fetch_optional(&self.pool))
                .await?;
        Ok(renewed.map_or(Lease::Lost, |row| held_lease(self, id, row.wish)))
    }

    /// Saves the progress if the lease is still held.
    pub async fn save_progress(
        &self,
        id: &OperationId,
        holder: &str,
        progress: &Progress,
    ) -> Result<Lease> {
        let Some(id) = parse_uuid(id) else { return Ok(Lease::Lost) };
        let saved = sqlx::query!(
            "update operation
             set steps = $3, steps_done = $4, steps_total = $5, longest_leaderless_ms = $6,
               elections = $7
             where id = $1 and lease_holder = $2 and state = 'running'
             returning wish",
            id,
            holder,
            Json(&progress.steps) as _,
            progress.steps_done(),
            progress.steps.len() as i16,
            progress.longest_leaderless_ms.map(|ms| ms as i64),
            i32::from(progress.elections),
        );
        let saved =
            run_query("save the progress of an operation", saved.fetch_optional(&self.pool))
                .await?;
        Ok(saved.map_or(Lease::Lost, |row| held_lease(self, id, row.wish)))
    }

    /// Pauses between steps, at a user's request (`failure` is `None`) or because a guard no longer
    /// passes. Releases the lease and clears the pause request.
    pub async fn pause_operation(
        &self,
        id: &OperationId,
        holder: &str,
        failure: Option<&FailureReason>,
    ) -> Result<Lease> {
        let Some(id) = parse_uuid(id) else { return Ok(Lease::Lost) };
        let paused = sqlx::query!(
            "update operation
             set state = 'paused', lease_holder = null, lease_until = null, trouble = $3,
               wish = nullif(wish, 'pause')
             where id = $1 and lease_holder = $2 and state = 'running'
             returning wish",
            id,
            holder,
            failure.map(Json) as _,
        );
        let paused = run_query("pause an operation", paused.fetch_optional(&self.pool)).await?;
        Ok(paused.map_or(Lease::Lost, |row| held_lease(self, id, row.wish)))
    }

    /// Gives up the lease of an operation whose step waits. No engine takes it before `delay` has
    /// passed, unless a user pauses or aborts it meanwhile.
    pub async fn defer_operation(
        &self,
        id: &OperationId,
        holder: &str,
        delay: Duration,
    ) -> Result<Lease> {
        let Some(id) = parse_uuid(id) else { return Ok(Lease::Lost) };
        let deferred = sqlx::query!(
            "update operation set lease_holder = null, lease_until = null,
                 retry_at = now() + make_interval(secs => case when wish is null then $3
                     else least($3::float8, 2) end)
             where id = $1 and lease_holder = $2 and state = 'running' returning wish",
            id,
            holder,
            delay.as_secs_f64(),
        );
        let deferred = run_query("defer an operation", deferred.fetch_optional(&self.pool)).await?;
        Ok(deferred.map_or(Lease::Lost, |row| held_lease(self, id, row.wish)))
    }

    /// Releases a lease on shutdown, so that the next engine needn't wait for it to expire.
    pub async fn release_lease(&self, id: &OperationId, holder: &str) -> Result<()> {
        let Some(id) = parse_uuid(id) else { return Ok(()) };
        let query = sqlx::query!(
            "update operation set lease_holder = null, lease_until = null
             where id = $1 and lease_holder = $2 and state = 'running'",
            id,
            holder,
        );
        run_query("release an operation's lease", query.execute(&self.pool)).await.map(drop)
    }
}

fn held_lease(store: &Store, id: Uuid, request: Option<String>) -> Lease {
    Lease::Held {
        control_request: request.map(|key| record::parse_control_request(store, id, &key)),
    }
}

/// Returns whether the engine still holds the operation, which then can't end before the
/// transaction does.
pub(crate) async fn is_held(tx: &mut PgConnection, lease: &Leaseholder) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "select id from operation where id = $1 and lease_holder = $2 for share",
        parse_uuid(&lease.operation),
        lease.holder,
    );
    Ok(query.fetch_optional(tx).await?.is_some())
}

pub(crate) fn parse_uuid(id: &OperationId) -> Option<Uuid> {
    Uuid::parse_str(&id.0).ok()
}
