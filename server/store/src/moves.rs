//! Moves between ensembles.

use menagerie_model::{Timestamp, Uid, Zxid, moves::Move};
use serde_json::{Value, json};
use sqlx::PgConnection;
use uuid::Uuid;

use crate::{AuditIntent, Error, Result, Store, audit::append_done, error::run_query, uid_strings};

#[derive(Clone, Debug, PartialEq)]
pub struct StoredMove {
    pub state: Move,
    pub source_uid: Uid,
    pub target_uid: Uid,
    /// The account and the token whose permissions the copy uses.
    pub account: Uuid,
    pub token: Option<Uuid>,
    /// `None` while the move writes, and after it was interrupted.
    pub target_mark: Option<TargetMark>,
    /// A save succeeds only while the row has this revision.
    pub revision: Uuid,
    pub progress: u64,
}

/// The target's persistent znodes, as the move has left them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TargetMark {
    pub newest_write: Zxid,
    pub digest: u64,
}

struct Row {
    source_uid: String,
    target_uid: String,
    account: Uuid,
    token: Option<Uuid>,
    state: Value,
    target_zxid: Option<i64>,
    target_digest: Option<i64>,
    revision: Uuid,
    progress: i64,
}

impl Store {
    /// Records a move with its audit rows. Returns `false` if one of its ensembles is part of an
    /// open move.
    ///
    /// Removes the earlier move of its source, and those of the sources in `abandoned`.
    pub async fn begin_move(
        &self,
        new: &StoredMove,
        abandoned: &[Uid],
        intents: &[AuditIntent],
    ) -> Result<bool> {
        run_query("begin a move", async {
            let mut tx = self.begin().await?;
            sqlx::query!("lock table ensemble_move in share row exclusive mode")
                .execute(&mut *tx)
                .await?;
            let open = open_moves(&mut tx, [&new.source_uid, &new.target_uid]).await?;
            let mut replaced = uid_strings(abandoned);
            if open.iter().any(|row| !replaced.contains(&row.source_uid)) {
                return Ok(false);
            }
            replaced.push(new.source_uid.as_str().to_owned());
            sqlx::query!("delete from ensemble_move where source_uid = any($1)", &replaced)
                .execute(&mut *tx)
                .await?;
            let insert = sqlx::query!(
                "insert into ensemble_move (source_uid, target_uid, source_cluster, target_cluster,
                   account, token, stage, state, target_zxid,
                     target_digest, revision)
                 values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11)",
                new.source_uid.as_str(),
                new.target_uid.as_str(),
                new.state.source.cluster,
                new.state.target.cluster,
                new.account,
                new.token,
                new.state.stage.into_str(),
                json!(new.state),
                new.target_mark.map(|mark| mark.newest_write.0.cast_signed()),
                new.target_mark.map(|mark| mark.digest.cast_signed()),
                new.revision,
            );
            insert.execute(&mut *tx).await?;
            for intent in intents {
                append_done(&mut tx, intent).await?;
            }
            tx.commit().await.map(|()| true)
        })
        .await
    }

    /// Lists the open moves out of and into these ensembles.
    pub async fn open_moves(&self, uids: [&Uid; 2]) -> Result<Vec<StoredMove>> {
        let rows = run_query("look for open moves", async {
            open_moves(&mut *self.pool.acquire().await?, uids).await
        })
        .await?;
        rows.into_iter().map(|row| self.to_move(row)).collect()
    }

    pub async fn find_move(&self, source_uid: &Uid) -> Result<Option<StoredMove>> {
        let query = sqlx::query_as!(
            Row,
            "select source_uid, target_uid, account, token, state, target_zxid, target_digest,
               revision, progress from ensemble_move
             where source_uid = $1",
            source_uid.as_str(),
        );
        run_query("read a move", query.fetch_optional(&self.pool))
            .await?
            .map(|row| self.to_move(row))
            .transpose()
    }

    /// Claims a move between two of `clusters` that no replica works on.
    pub async fn claim_move(
        &self,
        now: Timestamp,
        until: Timestamp,
        clusters: &[String],
    ) -> Result<Option<StoredMove>> {
        let query = sqlx::query_as!(
            Row,
            "update ensemble_move set claimed_until = $2, revision = $4, progress = 0
             where source_uid = (
                 select source_uid from ensemble_move
                 where stage in ('rehearsing', 'copying')
                   and (claimed_until is null or claimed_until <= $1)
                     and source_cluster = any($3) and target_cluster = any($3)
                 order by stage limit 1 for update skip locked)
             returning source_uid, target_uid, account, token, state, target_zxid, target_digest,
               revision, progress",
            now.to_datetime(),
            until.to_datetime(),
            clusters,
            Uuid::now_v7(),
        );
        run_query("claim a move", query.fetch_optional(&self.pool))
            .await?
            .map(|row| self.to_move(row))
            .transpose()
    }

    /// Extends a claim. Returns `false` if the move has been cancelled or taken over.
    pub async fn renew_move(
        &self,
        revision: Uuid,
        until: Timestamp,
        progress: u64,
    ) -> Result<bool> {
        let query = sqlx::query!(
            "update ensemble_move set claimed_until = $2, progress = $3 where revision = $1",
            revision,
            until.to_datetime(),
            progress.cast_signed(),
        );
        Ok(run_query("renew the claim of a move", query.execute(&self.pool)).await?.rows_affected()
            > 0)
    }

    /// Saves the progress of the replica that has claimed a move. Returns `false` if it has been
    /// cancelled or taken over.
    pub async fn save_move(&self, stored: &StoredMove) -> Result<bool> {
        let query = sqlx::query!(
            "update ensemble_move set stage = $2, state = $3, target_zxid = $4, target_digest = $5
             where revision = $1",
            stored.revision,
            stored.state.stage.into_str(),
            json!(stored.state),
            stored.target_mark.map(|mark| mark.newest_write.0.cast_signed()),
            stored.target_mark.map(|mark| mark.digest.cast_signed()),
        );
        Ok(run_query("save a move", query.execute(&self.pool)).await?.rows_affected() > 0)
    }

    /// Saves and audits a user's decision, and ends any claim. Returns `false` if the move was
    /// claimed or changed since it was read.
    pub async fn control_move(&self, stored: &StoredMove, intents: &[AuditIntent]) -> Result<bool> {
        run_query("change a move", async {
            let mut tx = self.begin().await?;
            let update = sqlx::query!(
                "update ensemble_move
                 set stage = $2, state = $3, account = $4, token = $5, revision = $6,
                   claimed_until = null, progress = 0
                 where revision = $1",
                stored.revision,
                stored.state.stage.into_str(),
                json!(stored.state),
                stored.account,
                stored.token,
                Uuid::now_v7(),
            );
            if update.execute(&mut *tx).await?.rows_affected() == 0 {
                return Ok(false);
            }
            for intent in intents {
                append_done(&mut tx, intent).await?;
            }
            tx.commit().await.map(|()| true)
        })
        .await
    }

    fn to_move(&self, row: Row) -> Result<StoredMove> {
        let state = self.unreadable.check(
            "ensemble_move",
            &row.source_uid,
            serde_json::from_value(row.state),
        );
        Ok(StoredMove {
            state: state
                .map_err(|_| Error::Unreadable { what: "a move", value: row.source_uid.clone() })?,
            source_uid: row.source_uid.into(),
            target_uid: row.target_uid.into(),
            account: row.account,
            token: row.token,
            target_mark: row.target_zxid.zip(row.target_digest).map(|(zxid, digest)| TargetMark {
                newest_write: Zxid(zxid.cast_unsigned()),
                digest: digest.cast_unsigned(),
            }),
            revision: row.revision,
            progress: row.progress.cast_unsigned(),
        })
    }
}

async fn open_moves(connection: &mut PgConnection, uids: [&Uid; 2]) -> sqlx::Result<Vec<Row>> {
    let query = sqlx::query_as!(
        Row,
        "select source_uid, target_uid, account, token, state, target_zxid, target_digest, revision,
           progress from ensemble_move
         where stage not in ('done', 'cancelled')
           and (source_uid in ($1, $2) or target_uid in ($1, $2))",
        uids[0].as_str(),
        uids[1].as_str(),
    );
    query.fetch_all(connection).await
}
