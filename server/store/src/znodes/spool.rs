//! Spools, which hold an uploaded file, or the writes and the undo of a change to znodes, in parts.

use menagerie_model::{OperationId, Timestamp, Uid};
use serde_json::Value;
use sqlx::types::Uuid;
use strum::IntoStaticStr;

use super::change::UNDO_RETENTION_MS;
use crate::{Leaseholder, Result, Store, error::run_query, operations::is_held};

#[derive(Clone, Debug)]
pub struct Spool {
    pub id: Uuid,
    pub ensemble_uid: Uid,
    pub account: Uuid,
    /// The spool that this one reads, and so keeps from expiring.
    pub source: Option<Uuid>,
    /// `None` in an upload, and once it has expired.
    pub selection: Option<String>,
    pub state: Value,
    /// `None` once all but its undo is removed.
    pub expires_at: Option<Timestamp>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum PartKind {
    Records,
    Writes,
    Finishing,
    Undo,
    /// The writes that were left out, and so aren't undone.
    Skipped,
}

#[derive(Clone, Copy, Debug)]
pub struct PartId {
    pub spool: Uuid,
    pub kind: PartKind,
    pub number: u32,
}

/// Has either `content` or `file`.
#[derive(Debug)]
pub struct StoredPart {
    pub content: Option<Vec<u8>>,
    /// Its key in the backup store.
    pub file: Option<String>,
    pub is_encrypted: bool,
}

/// A part that is to be removed, its file first.
#[derive(Debug)]
pub struct UnusedPart {
    pub file: Option<String>,
    spool: Uuid,
    kind: String,
    number: i32,
}

impl Store {
    pub async fn insert_spool(&self, spool: &Spool, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "insert into znode_spool (id, ensemble_uid, account, source, selection, state,
             changed_at, expires_at)
             values ($1, $2, $3, $4, $5, $6, $7, $8)",
            spool.id,
            spool.ensemble_uid.as_str(),
            spool.account,
            spool.source,
            spool.selection,
            spool.state,
            now.to_datetime(),
            spool.expires_at.map(Timestamp::to_datetime),
        );
        run_query("store a selection of znodes", query.execute(&self.pool)).await.map(drop)
    }

    pub async fn find_spool(&self, id: Uuid) -> Result<Option<Spool>> {
        let query = sqlx::query!(
            "select ensemble_uid, account, source, selection, state, expires_at
             from znode_spool where id = $1",
            id
        );
        let row = run_query("read a selection of znodes", query.fetch_optional(&self.pool)).await?;
        Ok(row.map(|row| Spool {
            id,
            ensemble_uid: row.ensemble_uid.into(),
            account: row.account,
            source: row.source,
            selection: row.selection,
            state: row.state,
            expires_at: row.expires_at.map(Timestamp::from),
        }))
    }

    /// Returns `false`, with nothing saved, if `lease` is no longer held.
    pub async fn save_spool_state(
        &self,
        id: Uuid,
        state: &Value,
        lease: Option<&Leaseholder>,
        now: Timestamp,
    ) -> Result<bool> {
        run_query("save the progress of a change to znodes", async {
            let mut tx = self.begin().await?;
            if let Some(lease) = lease
                && !is_held(&mut tx, lease).await?
            {
                return Ok(false);
            }
            let update = sqlx::query!(
                "update znode_spool set state = $2, changed_at = $3 where id = $1",
                id,
                state,
                now.to_datetime()
            );
            update.execute(&mut *tx).await?;
            tx.commit().await.map(|()| true)
        })
        .await
    }

    /// Returns `false`, with nothing saved, if `lease` is no longer held.
    pub async fn save_part(
        &self,
        id: PartId,
        part: &StoredPart,
        lease: Option<&Leaseholder>,
    ) -> Result<bool> {
        run_query("store a part of a change to znodes", async {
            let mut tx = self.begin().await?;
            if let Some(lease) = lease
                && !is_held(&mut tx, lease).await?
            {
                return Ok(false);
            }
            let insert = sqlx::query!(
                "insert into znode_part (spool, kind, number, content, file, is_encrypted)
                 values ($1, $2, $3, $4, $5, $6)
                 on conflict (spool, kind, number) do update
                     set content = $4, file = $5, is_encrypted = $6",
                id.spool,
                id.kind.into_str(),
                id.number.cast_signed(),
                part.content,
                part.file,
                part.is_encrypted,
            );
            insert.execute(&mut *tx).await?;
            tx.commit().await.map(|()| true)
        })
        .await
    }

    /// Returns the open operation that runs the job of this spool.
    pub async fn open_operation_of_spool(&self, spool: Uuid) -> Result<Option<OperationId>> {
        let query = sqlx::query_scalar!(
            "select id from operation where ended_at is null
             and plan #>> '{intent,change,znodes,job}' = $1",
            spool.to_string()
        );
        let id = run_query(
            "look for the operation of a change to znodes",
            query.fetch_optional(&self.pool),
        )
        .await?;
        Ok(id.map(|id| OperationId(id.to_string())))
    }

    pub async fn holds_lease(&self, lease: &Leaseholder) -> Result<bool> {
        run_query("check the lease of an operation", async {
            is_held(&mut *self.pool.acquire().await?, lease).await
        })
        .await
    }

    pub async fn find_part(&self, id: PartId) -> Result<Option<StoredPart>> {
        let query = sqlx::query_as!(
            StoredPart,
            "select content, file, is_encrypted from znode_part
             where spool = $1 and kind = $2 and number = $3",
            id.spool,
            id.kind.into_str(),
            id.number.cast_signed(),
        );
        run_query("read a part of a change to znodes", query.fetch_optional(&self.pool)).await
    }

    /// Lists the parts of a spool, unless `lease` is no longer held.
    pub async fn parts_of(&self, spool: Uuid, lease: &Leaseholder) -> Result<Vec<UnusedPart>> {
        run_query("list the parts of a change to znodes", async {
            let mut tx = self.begin().await?;
            if !is_held(&mut tx, lease).await? {
                return Ok(Vec::new());
            }
            let query = sqlx::query_as!(
                UnusedPart,
                "select file, spool, kind, number from znode_part where spool = $1",
                spool
            );
            let parts = query.fetch_all(&mut *tx).await?;
            tx.commit().await.map(|()| parts)
        })
        .await
    }

    pub async fn delete_part(&self, part: &UnusedPart) -> Result<()> {
        let query = sqlx::query!(
            "delete from znode_part where spool = $1 and kind = $2 and number = $3",
            part.spool,
            part.kind,
            part.number
        );
        run_query("remove a part of a change to znodes", query.execute(&self.pool)).await.map(drop)
    }

    /// Lets a spool expire as soon as nothing needs it.
    pub async fn expire_spool(&self, id: Uuid, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "update znode_spool set expires_at = $2 where id = $1 and expires_at > $2",
            id,
            now.to_datetime()
        );
        run_query("release an upload", query.execute(&self.pool)).await.map(drop)
    }

    /// Lets all but the `kept` newest uploads of an account expire.
    pub async fn expire_uploads(&self, account: Uuid, kept: u32, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "update znode_spool set expires_at = $3 where id in (
                 select id from znode_spool where account = $1 and selection is null
                     and expires_at > $3
                 order by id desc offset $2)",
            account,
            i64::from(kept),
            now.to_datetime()
        );
        run_query("release old uploads", query.execute(&self.pool)).await.map(drop)
    }

    /// Ends the spools that have expired, and lists up to `limit` of the parts that nothing needs.
    pub async fn sweep_spools(&self, now: Timestamp, limit: u32) -> Result<Vec<UnusedPart>> {
        let undo_until = now.plus_ms(-UNDO_RETENTION_MS).to_datetime();
        run_query("remove old uploads and undo data", async {
            let expire = sqlx::query!(
                "update znode_spool set expires_at = null, selection = null
                 where expires_at <= $1 and id not in (select id from znode_spool_in_use)",
                now.to_datetime()
            );
            expire.execute(&self.pool).await?;
            let forget = sqlx::query!(
                "delete from znode_spool s where expires_at is null and changed_at < $1
                     and not exists (select from znode_part where spool = s.id)",
                undo_until
            );
            forget.execute(&self.pool).await?;
            let unused = sqlx::query_as!(
                UnusedPart,
                "select p.file, p.spool, p.kind, p.number from znode_part p
                 join znode_spool s on s.id = p.spool
                 where s.expires_at is null and s.id not in (select id from znode_spool_in_use)
                   and (p.kind not in ('undo', 'skipped') or s.changed_at < $1
                        or not exists (select from znode_change where undo_spool = s.id))
                 limit $2",
                undo_until,
                i64::from(limit)
            );
            unused.fetch_all(&self.pool).await
        })
        .await
    }
}
