//! Rehearsals of restores.

mod schedule;

use menagerie_model::{
    EnsembleName, OperationId, Timestamp, Uid,
    backups::BackupBlocker,
    error::AppError,
    rehearsal::{Proof, Rehearsal, RehearsalSchedule, RehearsalStage},
    requests::Cause,
};
use serde_json::{Value, json};
use sqlx::PgConnection;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::{
    Error, Leaseholder, Result, Store,
    error::run_query,
    operations::{Written, is_held, parse_uuid, refused},
};

/// The number of rehearsals that are kept for each ensemble, beside its last proven one.
const KEPT_REHEARSALS: i64 = 10;

/// The ensemble that is rehearsed, and the account and token whose permissions are used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RehearsalOwner {
    pub ensemble: EnsembleName,
    pub ensemble_uid: Uid,
    pub account: Uuid,
    pub token: Option<Uuid>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StoredRehearsal {
    pub id: Uuid,
    pub owner: RehearsalOwner,
    pub rehearsal: Rehearsal,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredRehearsalSchedule {
    pub owner: RehearsalOwner,
    pub schedule: RehearsalSchedule,
}

/// What the beginning of an operation writes to its rehearsal.
#[derive(Clone, Debug)]
pub struct RehearsalWrite {
    /// A new rehearsal, or an open one that has no open operation.
    pub stored: StoredRehearsal,
    /// The time to which its schedule moves.
    pub next_due: Option<Timestamp>,
}

impl RehearsalWrite {
    /// Refuses if the ensemble's last rehearsal still runs.
    pub(crate) async fn apply(
        &self,
        tx: &mut PgConnection,
        operation: Uuid,
        now: Timestamp,
    ) -> Written {
        let StoredRehearsal { id, owner, rehearsal } = &self.stored;
        let resume = sqlx::query!(
            "update rehearsal set own_operation = $2, advanced_at = $3
             where id = $1 and stage <> 'ended' and own_operation is not distinct from $4",
            id,
            operation,
            now.to_datetime(),
            rehearsal.own_operation.as_ref().and_then(parse_uuid),
        );
        if resume.execute(&mut *tx).await?.rows_affected() > 0 {
            return Ok(Ok(()));
        }
        let insert = sqlx::query!(
            "insert into rehearsal (id, cluster, namespace, ensemble, ensemble_uid, began_at,
               account, token, requested_by, target_namespace, target_name, stage, advanced_at,
               own_operation)
             values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, 'create', $6, $12)
             on conflict do nothing",
            id,
            owner.ensemble.cluster,
            owner.ensemble.namespace,
            owner.ensemble.name,
            owner.ensemble_uid.as_str(),
            rehearsal.began_at.to_datetime(),
            owner.account,
            owner.token,
            rehearsal.requested_by,
            rehearsal.target.namespace,
            rehearsal.target.name,
            operation,
        );
        if insert.execute(&mut *tx).await?.rows_affected() == 0 {
            return refused(AppError::BackupBlocked { blocker: BackupBlocker::RehearsalRunning });
        }
        let tidy = sqlx::query!(
            "with moved as (update rehearsal_schedule set due_at = $2
               where ensemble_uid = $1 and $2::timestamptz is not null)
             delete from rehearsal where ensemble_uid = $1 and stage = 'ended'
             and id not in (select id from rehearsal where ensemble_uid = $1
               order by began_at desc limit $3)
             and id not in (select id from rehearsal
               where ensemble_uid = $1 and point is not null order by began_at desc limit 1)",
            owner.ensemble_uid.as_str(),
            self.next_due.map(Timestamp::to_datetime),
            KEPT_REHEARSALS,
        );
        tidy.execute(tx).await.map(|_| Ok(()))
    }
}

impl Store {
    /// Lists an ensemble's rehearsals, newest first.
    pub async fn rehearsals(&self, ensemble_uid: &Uid) -> Result<Vec<StoredRehearsal>> {
        let query = sqlx::query_as!(
            Row,
            "select id, cluster, namespace, ensemble, ensemble_uid, began_at, account, token,
               requested_by, target_namespace, target_name, stage, own_operation, operation, point,
               duration_ms, failure, delay, has_leftovers
             from rehearsal where ensemble_uid = $1 order by began_at desc",
            ensemble_uid.as_str(),
        );
        run_query("read the rehearsals of an ensemble", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(Row::into_stored)
            .collect()
    }

    /// Lists the open rehearsals that have no open operation.
    pub async fn stranded_rehearsals(&self) -> Result<Vec<StoredRehearsal>> {
        let query = sqlx::query_as!(
            Row,
            "select id, cluster, namespace, ensemble, ensemble_uid, began_at, account, token,
               requested_by, target_namespace, target_name, stage, own_operation, operation, point,
               duration_ms, failure, delay, has_leftovers
             from rehearsal r where stage <> 'ended' and not exists (
               select from operation o where o.id = r.own_operation and o.ended_at is null)",
        );
        run_query("look for stranded rehearsals", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(Row::into_stored)
            .collect()
    }

    /// Lists the operations of the rehearsals that have been paused since before this time, each
    /// with its ensemble.
    pub async fn paused_rehearsals(
        &self,
        before: Timestamp,
    ) -> Result<Vec<(OperationId, EnsembleName)>> {
        let query = sqlx::query!(
            "select o.id, o.cluster, o.namespace, o.ensemble
             from rehearsal r join operation o on o.id = r.own_operation
             where r.stage <> 'ended' and r.advanced_at < $1
               and o.state = 'paused' and o.wish is null",
            before.to_datetime(),
        );
        let rows = run_query("look for paused rehearsals", query.fetch_all(&self.pool)).await?;
        let paused = rows.into_iter().map(|row| {
            let ensemble = EnsembleName::new(row.cluster, row.namespace, row.ensemble);
            (OperationId(row.id.to_string()), ensemble)
        });
        Ok(paused.collect())
    }

    /// Saves a rehearsal's progress, unless the engine no longer holds its operation.
    pub async fn save_rehearsal(
        &self,
        lease: &Leaseholder,
        rehearsal: &Rehearsal,
        now: Timestamp,
    ) -> Result<()> {
        run_query("save a rehearsal", async {
            let mut tx = self.begin().await?;
            if !is_held(&mut tx, lease).await? {
                return Ok(());
            }
            let query = sqlx::query!(
                "update rehearsal
                 set stage = $2, advanced_at = $3, operation = $4, point = $5, duration_ms = $6,
                   failure = $7, delay = $8, has_leftovers = $9
                 where own_operation = $1",
                parse_uuid(&lease.operation),
                rehearsal.stage.into_str(),
                now.to_datetime(),
                rehearsal.operation.as_ref().map(|id| id.0.as_str()),
                rehearsal.proof.map(|proof| proof.point.to_datetime()),
                rehearsal.proof.map(|proof| proof.duration_ms.cast_signed()),
                rehearsal.failure.as_ref().map(|cause| json!(cause)),
                rehearsal.delay.as_ref().map(|cause| json!(cause)),
                rehearsal.has_leftovers,
            );
            query.execute(&mut *tx).await?;
            tx.commit().await
        })
        .await
    }

    /// Returns the newest operation that a rehearsal has started.
    pub async fn last_rehearsal_operation(
        &self,
        stored: &StoredRehearsal,
    ) -> Result<Option<OperationId>> {
        let target = &stored.rehearsal.target;
        let query = sqlx::query_scalar!(
            "select id from operation where cluster = $1 and namespace = $2 and ensemble = $3
               and request_id = $4 order by id desc limit 1",
            target.cluster,
            target.namespace,
            target.name,
            stored.id.to_string(),
        );
        Ok(run_query("read the operations of a rehearsal", query.fetch_optional(&self.pool))
            .await?
            .map(|id| OperationId(id.to_string())))
    }

    /// Returns for the UID of each ensemble with a schedule when its last proven rehearsal began.
    pub async fn last_proven_rehearsals(&self) -> Result<Vec<(Uid, Option<Timestamp>)>> {
        let query = sqlx::query!(
            "select s.ensemble_uid, (select max(began_at) from rehearsal r
               where r.ensemble_uid = s.ensemble_uid and point is not null) as at
             from rehearsal_schedule s"
        );
        let rows =
            run_query("read the last proven rehearsals", query.fetch_all(&self.pool)).await?;
        Ok(rows
            .into_iter()
            .map(|row| (row.ensemble_uid.into(), row.at.map(Timestamp::from)))
            .collect())
    }
}

struct Row {
    id: Uuid,
    cluster: String,
    namespace: String,
    ensemble: String,
    ensemble_uid: String,
    began_at: OffsetDateTime,
    account: Uuid,
    token: Option<Uuid>,
    requested_by: String,
    target_namespace: String,
    target_name: String,
    stage: String,
    own_operation: Option<Uuid>,
    operation: Option<String>,
    point: Option<OffsetDateTime>,
    duration_ms: Option<i64>,
    failure: Option<Value>,
    delay: Option<Value>,
    has_leftovers: bool,
}

impl Row {
    fn into_stored(self) -> Result<StoredRehearsal> {
        // A cause only explains, so the row is of use without an unreadable one.
        let cause = |json: Option<Value>| serde_json::from_value::<Cause>(json?).ok();
        let stage: Option<RehearsalStage> = self.stage.parse().ok();
        let rehearsal = Rehearsal {
            began_at: self.began_at.into(),
            requested_by: self.requested_by,
            target: EnsembleName::new(
                self.cluster.clone(),
                self.target_namespace,
                self.target_name,
            ),
            stage: stage
                .ok_or(Error::Unreadable { what: "the stage of a rehearsal", value: self.stage })?,
            own_operation: self.own_operation.map(|id| OperationId(id.to_string())),
            operation: self.operation.map(OperationId),
            proof: self
                .point
                .zip(self.duration_ms)
                .map(|(point, ms)| Proof { point: point.into(), duration_ms: ms.cast_unsigned() }),
            failure: cause(self.failure),
            delay: cause(self.delay),
            has_leftovers: self.has_leftovers,
        };
        let ensemble = EnsembleName::new(self.cluster, self.namespace, self.ensemble);
        let owner = RehearsalOwner {
            ensemble,
            ensemble_uid: self.ensemble_uid.into(),
            account: self.account,
            token: self.token,
        };
        Ok(StoredRehearsal { id: self.id, owner, rehearsal })
    }
}
