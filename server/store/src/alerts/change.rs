//! User actions on alerts, mutes and thresholds. Each is one transaction with its audit rows.

use std::collections::HashMap;

use menagerie_model::{
    Timestamp,
    alerts::{Mute, Threshold},
};
use serde_json::json;

use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query, sanitize_text};

/// A user's change to alerting.
#[derive(Clone, Copy, Debug)]
pub enum AlertChange<'a> {
    /// Acknowledges the alert with this ID in the actor's name.
    Acknowledge(&'a str),
    /// Adds a mute.
    Mute(&'a Mute),
    /// Removes the mute with this ID.
    Unmute(&'a str),
    /// Adds a threshold, replacing any for the same rule, scope and labels.
    SetThreshold(&'a Threshold),
    /// Removes the threshold with this ID.
    RemoveThreshold(&'a str),
    /// Audits a test notification and changes nothing else.
    Test,
}

impl Store {
    /// Applies and audits a change atomically. Returns false if there was nothing to change.
    pub async fn change_alerts(
        &self,
        change: AlertChange<'_>,
        intent: &AuditIntent,
    ) -> Result<bool> {
        run_query("change alerts", async {
            let mut tx = self.begin().await?;
            let query = match change {
                AlertChange::Acknowledge(id) => sqlx::query!(
                    "update alert set acknowledged_by = $2 where id = $1 and resolved_at is null",
                    id,
                    sanitize_text(&intent.actor, 100)
                )
                .into(),
                AlertChange::Mute(mute) => sqlx::query!(
                    "insert into alert_mute values ($1, $2, $3)",
                    mute.id,
                    mute.until.to_datetime(),
                    json!(mute).to_string()
                )
                .into(),
                AlertChange::Unmute(id) => {
                    sqlx::query!("delete from alert_mute where id = $1", id).into()
                }
                AlertChange::SetThreshold(threshold) => Some(sqlx::query!(
                    "insert into alert_threshold values ($1, sha256($2), $3)
                     on conflict (target) do update set id = excluded.id, body = excluded.body,
                         written_at = now()",
                    threshold.id,
                    format!("{} {} {}", threshold.rule.key(), threshold.scope, threshold.labels)
                        .into_bytes(),
                    json!(threshold).to_string(),
                )),
                AlertChange::RemoveThreshold(id) => {
                    sqlx::query!("delete from alert_threshold where id = $1", id).into()
                }
                AlertChange::Test => None,
            };
            if let Some(query) = query
                && query.execute(&mut *tx).await?.rows_affected() == 0
            {
                return Ok(false);
            }
            append_done(&mut tx, intent).await?;
            tx.commit().await.map(|()| true)
        })
        .await
    }

    /// Lists the mutes that haven't expired.
    pub async fn mutes(&self, now: Timestamp) -> Result<Vec<Mute>> {
        let rows = sqlx::query!(
            "select id, body from alert_mute where ends_at > $1 order by ends_at",
            now.to_datetime()
        );
        let rows = run_query("read mutes", rows.fetch_all(&self.pool)).await?;
        Ok(rows.iter().filter_map(|row| self.read_json("alert_mute", &row.id, &row.body)).collect())
    }

    /// Returns when each mute and threshold was written, by its ID.
    pub async fn alert_setting_times(&self) -> Result<HashMap<String, Timestamp>> {
        let rows = sqlx::query!(
            r#"select id as "id!", written_at as "written_at!" from alert_mute union all
               select id, written_at from alert_threshold"#
        );
        let rows =
            run_query("read the times of mutes and thresholds", rows.fetch_all(&self.pool)).await?;
        Ok(rows.into_iter().map(|row| (row.id, row.written_at.into())).collect())
    }

    /// Lists all thresholds, oldest first.
    pub async fn thresholds(&self) -> Result<Vec<Threshold>> {
        let rows = run_query(
            "read thresholds",
            sqlx::query!("select id, body from alert_threshold order by id").fetch_all(&self.pool),
        )
        .await?;
        Ok(rows
            .iter()
            .filter_map(|row| self.read_json("alert_threshold", &row.id, &row.body))
            .collect())
    }
}
