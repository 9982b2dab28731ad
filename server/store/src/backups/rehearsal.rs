//! Rehearsals of restores.

mod schedule;

use menagerie_model::{
    EnsembleName, OperationId, Timestamp, Uid,
    rehearsal::{Proof, Rehearsal, RehearsalSchedule, RehearsalStage},
    requests::Cause,
};
use serde_json::{Value, json};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::{AuditIntent, Error, Result, Store, audit::append_done, error::run_query};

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

impl Store {
    /// Records a rehearsal with its audit row, and moves its schedule to `next_due`. Returns
    /// `false` if the last one hasn't ended.
    pub async fn begin_rehearsal(
        &self,
        new: &StoredRehearsal,
        next_due: Option<Timestamp>,
        intent: &AuditIntent,
    ) -> Result<bool> {
        let StoredRehearsal { id, owner, rehearsal } = new;
        run_query("begin a rehearsal", async {
            let mut tx = self.begin().await?;
            let insert = sqlx::query!(
                "insert into rehearsal (id, cluster, namespace, ensemble, ensemble_uid, began_at,
                   account, token, requested_by,
                     target_namespace, target_name, stage, due_at)
                 values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, 'create', $6)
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
            );
            if insert.execute(&mut *tx).await?.rows_affected() == 0 {
                return Ok(false);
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
                next_due.map(Timestamp::to_datetime),
                KEPT_REHEARSALS,
            );
            tidy.execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await.map(|()| true)
        })
        .await
    }

    /// Lists an ensemble's rehearsals, newest first.
    pub async fn rehearsals(&self, ensemble_uid: &Uid) -> Result<Vec<StoredRehearsal>> {
        let query = sqlx::query_as!(
            Row,
            "select id, cluster, namespace, ensemble, ensemble_uid, began_at, account, token,
               requested_by, target_namespace, target_name,
                 stage, operation, point, duration_ms, failure, delay, has_leftovers
             from rehearsal where ensemble_uid = $1 order by began_at desc",
            ensemble_uid.as_str(),
        );
        run_query("read the rehearsals of an ensemble", query.fetch_all(&self.pool))
            .await?
            .into_iter()
            .map(Row::into_stored)
            .collect()
    }

    /// Claims a due rehearsal in one of `clusters`. Other replicas leave it alone before `until`.
    pub async fn claim_rehearsal(
        &self,
        now: Timestamp,
        until: Timestamp,
        clusters: &[String],
    ) -> Result<Option<StoredRehearsal>> {
        let query = sqlx::query_as!(
            Row,
            "update rehearsal set due_at = $2
             where id = (select id from rehearsal where stage <> 'ended' and due_at <= $1
               and cluster = any($3)
                         order by due_at limit 1 for update skip locked)
             returning id, cluster, namespace, ensemble, ensemble_uid, began_at, account, token,
               requested_by, target_namespace,
                 target_name, stage, operation, point, duration_ms, failure, delay, has_leftovers",
            now.to_datetime(),
            until.to_datetime(),
            clusters,
        );
        run_query("claim a rehearsal", query.fetch_optional(&self.pool))
            .await?
            .map(Row::into_stored)
            .transpose()
    }

    /// Saves a rehearsal's progress, unless another replica has taken over the claim that lasted
    /// until `claimed_until`.
    pub async fn save_rehearsal(
        &self,
        stored: &StoredRehearsal,
        claimed_until: Timestamp,
        due_at: Timestamp,
    ) -> Result<()> {
        let rehearsal = &stored.rehearsal;
        let query = sqlx::query!(
            "update rehearsal
             set stage = $3, due_at = $4, operation = $5, point = $6, duration_ms = $7,
               failure = $8, delay = $9,
                 has_leftovers = $10
             where id = $1 and due_at = $2",
            stored.id,
            claimed_until.to_datetime(),
            rehearsal.stage.into_str(),
            (rehearsal.stage != RehearsalStage::Ended).then(|| due_at.to_datetime()),
            rehearsal.operation.as_ref().map(|id| id.0.as_str()),
            rehearsal.proof.map(|proof| proof.point.to_datetime()),
            rehearsal.proof.map(|proof| proof.duration_ms.cast_signed()),
            rehearsal.failure.as_ref().map(|cause| json!(cause)),
            rehearsal.delay.as_ref().map(|cause| json!(cause)),
            rehearsal.has_leftovers,
        );
        run_query("save a rehearsal", query.execute(&self.pool)).await.map(drop)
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
