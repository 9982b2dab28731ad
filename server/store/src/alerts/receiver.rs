//! Console receivers and their allowed hosts. Each change is one transaction with its audit rows.

use menagerie_model::alerts::receiver::{AllowedHost, ReceiverSettings};
use serde_json::json;
use sqlx::{PgConnection, types::Uuid};

use crate::{
    AuditIntent, Result, Store, alerts::subscription::subscribe, audit::append_done,
    error::run_query,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredReceiver {
    pub settings: ReceiverSettings,
    /// New with every write.
    pub revision: Uuid,
    /// The URL and the secret.
    pub encrypted: String,
}

#[derive(Clone, Copy, Debug)]
pub enum ReceiverChange<'a> {
    Add(&'a StoredReceiver),
    Replace {
        old: &'a StoredReceiver,
        new: &'a StoredReceiver,
    },
    Remove(&'a StoredReceiver),
    /// Adds a host, or replaces the one with the same pattern.
    AllowHost(&'a AllowedHost),
    RemoveHost(&'a AllowedHost),
}

impl Store {
    /// Lists the console receivers by name.
    pub async fn receivers(&self) -> Result<Vec<StoredReceiver>> {
        let rows =
            sqlx::query!("select name, revision, body, encrypted from receiver order by name");
        let rows = run_query("read receivers", rows.fetch_all(&self.pool)).await?;
        let receivers = rows.into_iter().filter_map(|row| {
            let settings = self.read_json("receiver", &row.name, &row.body)?;
            Some(StoredReceiver { settings, revision: row.revision, encrypted: row.encrypted })
        });
        Ok(receivers.collect())
    }

    pub async fn allowed_hosts(&self) -> Result<Vec<AllowedHost>> {
        let rows = sqlx::query!("select pattern, is_internal from receiver_host order by pattern");
        let rows = run_query("read allowed hosts", rows.fetch_all(&self.pool)).await?;
        let hosts = rows.into_iter().filter_map(|row| {
            let pattern =
                self.unreadable.check("receiver_host", &row.pattern, row.pattern.parse()).ok()?;
            Some(AllowedHost { pattern, is_internal: row.is_internal })
        });
        Ok(hosts.collect())
    }

    /// Applies and audits a change atomically. Returns false if the row is no longer as the caller
    /// read it.
    pub async fn change_receivers(
        &self,
        change: ReceiverChange<'_>,
        intent: &AuditIntent,
    ) -> Result<bool> {
        run_query("change receivers", async {
            let mut tx = self.begin().await?;
            let query = match change {
                ReceiverChange::Add(new) => sqlx::query!(
                    "insert into receiver (name, revision, body, encrypted, created_at)
                     values ($1, $2, $3, $4, $5) on conflict do nothing",
                    new.settings.name,
                    new.revision,
                    json!(new.settings).to_string(),
                    new.encrypted,
                    intent.at.to_datetime(),
                ),
                ReceiverChange::Replace { old, new } => sqlx::query!(
                    "update receiver set revision = $3, body = $4, encrypted = $5
                     where name = $1 and revision = $2",
                    old.settings.name,
                    old.revision,
                    new.revision,
                    json!(new.settings).to_string(),
                    new.encrypted,
                ),
                ReceiverChange::Remove(old) => {
                    sqlx::query!(
                        "delete from receiver where name = $1 and revision = $2",
                        old.settings.name,
                        old.revision
                    )
                }
                ReceiverChange::AllowHost(host) => sqlx::query!(
                    "insert into receiver_host (pattern, is_internal) values ($1, $2)
                     on conflict (pattern) do update set is_internal = $2",
                    host.pattern.to_string(),
                    host.is_internal,
                ),
                ReceiverChange::RemoveHost(host) => sqlx::query!(
                    "delete from receiver_host where pattern = $1",
                    host.pattern.to_string()
                ),
            };
            if query.execute(&mut *tx).await?.rows_affected() == 0 {
                return Ok(false);
            }
            update_subscriptions(&mut tx, change).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await.map(|()| true)
        })
        .await
    }
}

/// A replaced receiver keeps its positions, so that correcting a URL loses nothing. A new one
/// inherits none from a namesake.
async fn update_subscriptions(
    tx: &mut PgConnection,
    change: ReceiverChange<'_>,
) -> sqlx::Result<()> {
    let (settings, kept): (_, Vec<String>) = match change {
        ReceiverChange::Add(receiver) | ReceiverChange::Remove(receiver) => {
            (&receiver.settings, Vec::new())
        }
        ReceiverChange::Replace { new, .. } => (
            &new.settings,
            new.settings.topics.iter().map(|topic| topic.into_str().into()).collect(),
        ),
        ReceiverChange::AllowHost(_) | ReceiverChange::RemoveHost(_) => return Ok(()),
    };
    sqlx::query!(
        "delete from subscription where receiver = $1 and topic <> all($2)",
        settings.name,
        &kept
    )
    .execute(&mut *tx)
    .await?;
    if matches!(change, ReceiverChange::Remove(_)) {
        Ok(())
    } else {
        subscribe(tx, &settings.name, &settings.topics).await
    }
}
