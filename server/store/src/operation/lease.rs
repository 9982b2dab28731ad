//! Leases: one engine carries out an operation at a time, and a killed one's work is taken up when its lease runs out. Every write of an engine
//! is guarded by its lease, so that one that was thought dead cannot overwrite its successor. They count by the clock
//! of Postgres: those of two replicas differ.

use std::time::Duration;

use menagerie_model::{Operation, OperationId, Timestamp, operation::Trouble};
use sqlx::types::{Json, Uuid};

use super::{Lease, Progress, record};
use crate::{Error, Result, Store, error::ask};

impl Store {
    /// Takes the oldest operation that waits for an engine: queued, running under a lease that ran out or was given back, or paused and asked
    /// to go on or to end. It runs when this returns; a wish to go on is fulfilled by that, a wish to end is left for the engine. Those of other Kubernetes
    /// clusters than these are left to a replica that knows them; ended by a person they can be here, too.
    ///
    /// An operation that this version can't read is left unchanged, for a replica that can.
    pub async fn lease_next(&self, holder: &str, now: Timestamp, lease_for: Duration, clusters: &[String]) -> Result<Option<Operation>> {
        let waiting = sqlx::query_scalar!(
            "select id from operation
             where (cluster = any($1) or wish = 'abort')
               and (state = 'queued'
                 or state = 'running' and (lease_until is null or lease_until < now())
                 or state = 'paused' and wish in ('continue', 'abort'))
             order by asked_at",
            clusters,
        );
        for id in ask("list the waiting operations", waiting.fetch_all(&self.pool)).await? {
            match record::find(self, id).await {
                Ok(_) => {}
                Err(Error::Unreadable { .. }) => continue,
                Err(error) => return Err(error),
            }
            // Checks the conditions again: another engine may have been faster.
            let lease = sqlx::query!(
                "update operation
                 set state = 'running', lease_holder = $1, lease_until = now() + make_interval(secs => $3),
                     started_at = coalesce(started_at, greatest($2, asked_at)),
                     trouble = null, wish = nullif(wish, 'continue')
                 where id = (
                    select id from operation
                    where id = $5 and (cluster = any($4) or wish = 'abort')
                      and (state = 'queued'
                        or state = 'running' and (lease_until is null or lease_until < now())
                        or state = 'paused' and wish in ('continue', 'abort'))
                    for update skip locked)",
                holder,
                now.to_datetime(),
                lease_for.as_secs_f64(),
                clusters,
                id,
            );
            if ask("lease an operation", lease.execute(&self.pool)).await?.rows_affected() == 1 {
                return record::find(self, id).await;
            }
        }
        Ok(None)
    }

    /// Holds on to an operation for some time more.
    pub async fn renew_lease(&self, id: &OperationId, holder: &str, lease_for: Duration) -> Result<Lease> {
        let Some(id) = uuid(id) else { return Ok(Lease::Lost) };
        let renewed = sqlx::query!(
            "update operation set lease_until = now() + make_interval(secs => $3)
             where id = $1 and lease_holder = $2 and state = 'running'
             returning wish",
            id,
            holder,
            lease_for.as_secs_f64(),
        );
        let renewed = ask("renew the lease of an operation", renewed.fetch_optional(&self.pool)).await?;
        Ok(renewed.map_or(Lease::Lost, |row| held(self, id, row.wish)))
    }

    /// Keeps what is known so far.
    pub async fn save_progress(&self, id: &OperationId, holder: &str, progress: &Progress) -> Result<Lease> {
        let Some(id) = uuid(id) else { return Ok(Lease::Lost) };
        let saved = sqlx::query!(
            "update operation
             set steps = $3, steps_done = $4, steps_total = $5, longest_leaderless_ms = $6, elections = $7
             where id = $1 and lease_holder = $2 and state = 'running'
             returning wish",
            id,
            holder,
            Json(&progress.steps) as _,
            progress.done(),
            progress.steps.len() as i16,
            progress.longest_leaderless_ms.map(|ms| ms as i64),
            i32::from(progress.elections),
        );
        let saved = ask("save the progress of an operation", saved.fetch_optional(&self.pool)).await?;
        Ok(saved.map_or(Lease::Lost, |row| held(self, id, row.wish)))
    }

    /// Stops between two steps: a person asked for it (`trouble` is `None`), or a guard no longer passes. Ends the lease and the wish.
    pub async fn pause_operation(&self, id: &OperationId, holder: &str, trouble: Option<&Trouble>) -> Result<Lease> {
        let Some(id) = uuid(id) else { return Ok(Lease::Lost) };
        let paused = sqlx::query!(
            "update operation
             set state = 'paused', lease_holder = null, lease_until = null, trouble = $3, wish = nullif(wish, 'pause')
             where id = $1 and lease_holder = $2 and state = 'running'
             returning wish",
            id,
            holder,
            trouble.map(Json) as _,
        );
        let paused = ask("pause an operation", paused.fetch_optional(&self.pool)).await?;
        Ok(paused.map_or(Lease::Lost, |row| held(self, id, row.wish)))
    }

    /// Gives a running operation back at once, when the panel stops: the next engine need not wait for the lease to run out.
    pub async fn release_lease(&self, id: &OperationId, holder: &str) -> Result<()> {
        let Some(id) = uuid(id) else { return Ok(()) };
        let released = sqlx::query!(
            "update operation set lease_holder = null, lease_until = null where id = $1 and lease_holder = $2 and state = 'running'",
            id,
            holder,
        );
        ask("give an operation back", released.execute(&self.pool)).await.map(drop)
    }
}

fn held(store: &Store, id: Uuid, request: Option<String>) -> Lease {
    Lease::Held { wish: request.map(|key| record::parse_control_request(store, id, &key)) }
}

pub(super) fn uuid(id: &OperationId) -> Option<Uuid> {
    Uuid::parse_str(&id.0).ok()
}
