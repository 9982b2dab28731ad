//! The schedules of rehearsals.

use menagerie_model::{EnsembleName, Timestamp, Uid, rehearsal::RehearsalSchedule};
use time::OffsetDateTime;
use uuid::Uuid;

use super::{RehearsalOwner, StoredRehearsalSchedule};
use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query, uid_strings};

/// Scheduled rehearsals wait while this many others are under way.
const MAX_PARALLEL: i64 = 2;

impl Store {
    pub async fn find_rehearsal_schedule(
        &self,
        ensemble_uid: &Uid,
    ) -> Result<Option<RehearsalSchedule>> {
        let query = sqlx::query_as!(
            ScheduleRow,
            "select cluster, namespace, ensemble, ensemble_uid, every_days, target_namespace,
               account, token, set_by, due_at
             from rehearsal_schedule where ensemble_uid = $1",
            ensemble_uid.as_str()
        );
        Ok(run_query("read a rehearsal schedule", query.fetch_optional(&self.pool))
            .await?
            .map(|row| row.into_stored().schedule))
    }

    /// Sets or removes a schedule, and writes its audit rows in the same transaction.
    pub async fn save_rehearsal_schedule(
        &self,
        owner: &RehearsalOwner,
        schedule: Option<&RehearsalSchedule>,
        intent: &AuditIntent,
    ) -> Result<()> {
        let name = &owner.ensemble;
        run_query("save a rehearsal schedule", async {
            let mut tx = self.begin().await?;
            let query = match schedule {
                Some(schedule) => sqlx::query!(
                    "insert into rehearsal_schedule
                         (cluster, namespace, ensemble, ensemble_uid, every_days, target_namespace,
                           account, token, set_by, due_at)
                     values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
                     on conflict (cluster, namespace, ensemble) do update
                     set ensemble_uid = $4, every_days = $5, target_namespace = $6, account = $7,
                       token = $8, set_by = $9, due_at = $10",
                    name.cluster,
                    name.namespace,
                    name.name,
                    owner.ensemble_uid.as_str(),
                    i32::from(schedule.every_days),
                    schedule.namespace,
                    owner.account,
                    owner.token,
                    schedule.set_by,
                    schedule.due_at.to_datetime(),
                ),
                None => sqlx::query!(
                    "delete from rehearsal_schedule where cluster = $1 and namespace = $2
                       and ensemble = $3",
                    name.cluster,
                    name.namespace,
                    name.name,
                ),
            };
            query.execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await
        })
        .await
    }

    /// Claims the schedule that has been due longest among those of `uids`, and makes it due again
    /// at `retry_at`.
    ///
    /// A rehearsal that waits, or that began hours ago, holds up no other.
    pub async fn claim_rehearsal_schedule(
        &self,
        now: Timestamp,
        retry_at: Timestamp,
        uids: &[Uid],
    ) -> Result<Option<StoredRehearsalSchedule>> {
        let query = sqlx::query_as!(
            ScheduleRow,
            "update rehearsal_schedule set due_at = $2
             where (cluster, namespace, ensemble) = (
                 select cluster, namespace, ensemble from rehearsal_schedule
                 where due_at <= $1 and ensemble_uid = any($3)
                 and (select count(*) from rehearsal where stage <> 'ended' and delay is null
                   and began_at > $1 - interval '3 hours') < $4
                 order by due_at limit 1 for update skip locked)
             returning cluster, namespace, ensemble, ensemble_uid, every_days, target_namespace,
               account, token, set_by, due_at",
            now.to_datetime(),
            retry_at.to_datetime(),
            &uid_strings(uids),
            MAX_PARALLEL,
        );
        Ok(run_query("claim a rehearsal schedule", query.fetch_optional(&self.pool))
            .await?
            .map(ScheduleRow::into_stored))
    }
}

struct ScheduleRow {
    cluster: String,
    namespace: String,
    ensemble: String,
    ensemble_uid: String,
    every_days: i32,
    target_namespace: String,
    account: Uuid,
    token: Option<Uuid>,
    set_by: String,
    due_at: OffsetDateTime,
}

impl ScheduleRow {
    fn into_stored(self) -> StoredRehearsalSchedule {
        // The table's check keeps it in range.
        let every_days = u16::try_from(self.every_days).unwrap_or(u16::MAX);
        let ensemble = EnsembleName::new(self.cluster, self.namespace, self.ensemble);
        StoredRehearsalSchedule {
            owner: RehearsalOwner {
                ensemble,
                ensemble_uid: self.ensemble_uid.into(),
                account: self.account,
                token: self.token,
            },
            schedule: RehearsalSchedule {
                every_days,
                namespace: self.target_namespace,
                set_by: self.set_by,
                due_at: self.due_at.into(),
            },
        }
    }
}
