//! The data that ensembles have lost, and the samples of their trees that show it.

use std::collections::HashMap;

use menagerie_model::{
    Timestamp, Uid,
    ensemble::data_loss::{DataLoss, TreeSample},
    timestamp::DAY,
};
use serde_json::json;
use sqlx::types::Json;

use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query};

/// How long an ensemble is remembered after it last served. It may be stopped for that long.
const RETENTION_MS: i64 = 400 * DAY;

impl Store {
    /// Saves each sample, unless another replica has saved a later one.
    pub async fn save_tree_samples(&self, samples: &[(Uid, TreeSample)]) -> Result<()> {
        let uids: Vec<String> = samples.iter().map(|(uid, _)| uid.to_string()).collect();
        let times: Vec<_> = samples.iter().map(|(_, sample)| sample.at.to_datetime()).collect();
        let values: Vec<_> = samples.iter().map(|(_, sample)| json!(sample)).collect();
        // Replicas lock the rows in the same order, so they can't deadlock.
        let query = sqlx::query!(
            "insert into tree_sample as old (ensemble_uid, at, sample)
             select distinct on (uid) uid, at, sample
             from unnest($1::text[], $2::timestamptz[], $3::jsonb[]) as rows (uid, at, sample)
             order by uid
             on conflict (ensemble_uid) do update set at = excluded.at, sample = excluded.sample
             where old.at < excluded.at",
            &uids,
            &times,
            &values,
        );
        run_query("save the sizes of trees", query.execute(&self.pool)).await.map(drop)
    }

    pub async fn tree_samples(&self) -> Result<Vec<(Uid, TreeSample)>> {
        let query = sqlx::query!(
            r#"select ensemble_uid, sample as "sample: Json<TreeSample>" from tree_sample"#
        );
        let query = query.map(|row| (Uid::from(row.ensemble_uid), row.sample.0));
        run_query("read the sizes of trees", query.fetch_all(&self.pool)).await
    }

    /// Records a loss, unless it is known. While an earlier one is open, that stays, because its
    /// backup has more.
    pub async fn save_data_loss(&self, uid: &Uid, loss: &DataLoss) -> Result<()> {
        let query = sqlx::query!(
            "insert into data_loss as old (ensemble_uid, noticed_at, loss) values ($1, $2, $3)
             on conflict (ensemble_uid) do update
             set noticed_at = excluded.noticed_at, loss = excluded.loss, ended_at = null
             where old.ended_at is not null and old.noticed_at <= $4",
            uid.as_str(),
            loss.after.at.to_datetime(),
            json!(loss),
            loss.before.at.to_datetime(),
        );
        run_query("save a loss of data", query.execute(&self.pool)).await.map(drop)
    }

    pub async fn open_data_losses(&self) -> Result<HashMap<Uid, DataLoss>> {
        let query = sqlx::query!(
            r#"select ensemble_uid, loss as "loss: Json<DataLoss>" from data_loss
               where ended_at is null"#
        );
        let rows = run_query("read the losses of data", query.fetch_all(&self.pool)).await?;
        Ok(rows.into_iter().map(|row| (row.ensemble_uid.into(), row.loss.0)).collect())
    }

    /// Ends the open loss that was noticed then, together with the audit row of its `acceptance`.
    /// Returns whether it was open.
    pub async fn end_data_loss(
        &self,
        uid: &Uid,
        noticed_at: Timestamp,
        acceptance: Option<&AuditIntent>,
        now: Timestamp,
    ) -> Result<bool> {
        run_query("end a loss of data", async {
            let mut tx = self.begin().await?;
            let query = sqlx::query!(
                "update data_loss set ended_at = $3
                 where ensemble_uid = $1 and noticed_at = $2 and ended_at is null",
                uid.as_str(),
                noticed_at.to_datetime(),
                now.to_datetime(),
            );
            let was_open = query.execute(&mut *tx).await?.rows_affected() == 1;
            if let (Some(intent), true) = (acceptance, was_open) {
                append_done(&mut tx, intent).await?;
            }
            tx.commit().await?;
            Ok(was_open)
        })
        .await
    }

    /// Forgets the ensembles that are past retention.
    pub async fn sweep_tree_samples(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "with gone as (delete from tree_sample where at < $1 returning ensemble_uid)
             delete from data_loss where ensemble_uid in (select ensemble_uid from gone)",
            now.plus_ms(-RETENTION_MS).to_datetime()
        );
        run_query("delete old sizes of trees", query.execute(&self.pool)).await.map(drop)
    }
}
