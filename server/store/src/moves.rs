//! Moves between ensembles.
//!
//! A move is read together with its operation. If that has ended without recording a result, as
//! after an abort, the move is back at a stage from which its user can go on.

use menagerie_model::{
    OperationId, Uid, Zxid,
    error::AppError,
    moves::{Move, MoveBlocker},
    requests::Cause,
};
use serde_json::{Value, json};
use sqlx::PgConnection;
use uuid::Uuid;

use crate::{
    AuditIntent, Error, Leaseholder, Result, Store,
    audit::append_done,
    error::run_query,
    operations::{Written, is_held, refused},
    uid_strings,
};

#[derive(Clone, Debug, PartialEq)]
pub struct StoredMove {
    pub state: Move,
    pub source_uid: Uid,
    pub target_uid: Uid,
    /// The operation of the newest rehearsal or copy.
    pub operation: Option<OperationId>,
    /// `None` while the move writes, and after it was interrupted.
    pub target_mark: Option<TargetMark>,
    /// A save succeeds only while the row has this revision.
    pub revision: Uuid,
    /// The znodes that its operation has reported.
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
    operation: Option<Uuid>,
    is_running: bool,
    state: Value,
    target_zxid: Option<i64>,
    target_digest: Option<i64>,
    revision: Uuid,
    progress: i64,
}

/// What the beginning of an operation writes to its move.
#[derive(Clone, Debug)]
pub enum MoveWrite {
    /// Removes the earlier move of its source, and those of the sources in `abandoned`. Refused if
    /// one of its ensembles is part of another open move.
    Begin { new: StoredMove, abandoned: Vec<Uid> },
    /// Refused if the move has changed since it was read.
    Continue(StoredMove),
}

impl MoveWrite {
    pub(crate) async fn apply(&self, tx: &mut PgConnection, operation: Uuid) -> Written {
        let (is_written, blocker) = match self {
            Self::Begin { new, abandoned } => {
                (insert(tx, new, abandoned, operation).await?, MoveBlocker::AlreadyMoving)
            }
            Self::Continue(stored) => {
                (decide(tx, stored, Some(operation)).await?, MoveBlocker::WrongStage)
            }
        };
        if is_written { Ok(Ok(())) } else { refused(AppError::MoveBlocked { blocker }) }
    }
}

impl Store {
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
            r#"select source_uid, target_uid, operation, state, target_zxid, target_digest,
                 revision,
                 exists (select from operation o where o.id = m.operation and o.ended_at is null)
                   as "is_running!",
                 coalesce((select (o.steps -> 0 -> 'count' ->> 'done')::bigint from operation o
                           where o.id = m.operation), 0) as "progress!"
               from ensemble_move m
               where source_uid = $1"#,
            source_uid.as_str(),
        );
        run_query("read a move", query.fetch_optional(&self.pool))
            .await?
            .map(|row| self.to_move(row))
            .transpose()
    }

    /// Returns `false` if a user has decided on the move since it was read.
    pub async fn save_move(&self, stored: &StoredMove) -> Result<bool> {
        run_query("save a move", async { save(&mut *self.pool.acquire().await?, stored).await })
            .await
    }

    /// Like [`Self::save_move`], but also returns `false` if the engine has lost the operation.
    pub async fn save_running_move(
        &self,
        lease: &Leaseholder,
        stored: &StoredMove,
    ) -> Result<bool> {
        run_query("save a move", async {
            let mut tx = self.begin().await?;
            let is_saved = is_held(&mut tx, lease).await? && save(&mut tx, stored).await?;
            tx.commit().await.map(|()| is_saved)
        })
        .await
    }

    /// Saves and audits that a user has finished or cancelled a move. Returns `false` if it has
    /// changed since it was read.
    pub async fn end_move(&self, stored: &StoredMove, intents: &[AuditIntent]) -> Result<bool> {
        run_query("end a move", async {
            let mut tx = self.begin().await?;
            if !decide(&mut tx, stored, None).await? {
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
        let mut state: Move = state
            .map_err(|_| Error::Unreadable { what: "a move", value: row.source_uid.clone() })?;
        let operation = row.operation.map(|id| OperationId(id.to_string()));
        if state.stage.is_working() && !row.is_running {
            state.fail(match operation.clone() {
                Some(operation) => AppError::OperationStopped { operation }.into(),
                None => Cause::Interrupted,
            });
        }
        Ok(StoredMove {
            state,
            source_uid: row.source_uid.into(),
            target_uid: row.target_uid.into(),
            operation,
            target_mark: row.target_zxid.zip(row.target_digest).map(|(zxid, digest)| TargetMark {
                newest_write: Zxid(zxid.cast_unsigned()),
                digest: digest.cast_unsigned(),
            }),
            revision: row.revision,
            progress: row.progress.cast_unsigned(),
        })
    }
}

async fn insert(
    tx: &mut PgConnection,
    new: &StoredMove,
    abandoned: &[Uid],
    operation: Uuid,
) -> sqlx::Result<bool> {
    sqlx::query!("lock table ensemble_move in share row exclusive mode").execute(&mut *tx).await?;
    let open = open_moves(tx, [&new.source_uid, &new.target_uid]).await?;
    let mut replaced = uid_strings(abandoned);
    if open.iter().any(|row| !replaced.contains(&row.source_uid)) {
        return Ok(false);
    }
    replaced.push(new.source_uid.as_str().to_owned());
    sqlx::query!("delete from ensemble_move where source_uid = any($1)", &replaced)
        .execute(&mut *tx)
        .await?;
    let insert = sqlx::query!(
        "insert into ensemble_move
           (source_uid, target_uid, operation, stage, state, target_zxid, target_digest, revision)
         values ($1, $2, $3, $4, $5, $6, $7, $8)",
        new.source_uid.as_str(),
        new.target_uid.as_str(),
        operation,
        new.state.stage.into_str(),
        json!(new.state),
        new.target_mark.map(|mark| mark.newest_write.0.cast_signed()),
        new.target_mark.map(|mark| mark.digest.cast_signed()),
        new.revision,
    );
    insert.execute(tx).await.map(|_| true)
}

/// Saves a user's decision under a new revision, which stops the saves of an earlier operation.
async fn decide(
    tx: &mut PgConnection,
    stored: &StoredMove,
    operation: Option<Uuid>,
) -> sqlx::Result<bool> {
    let update = sqlx::query!(
        "update ensemble_move
         set stage = $2, state = $3, operation = coalesce($4, operation), revision = $5
         where revision = $1",
        stored.revision,
        stored.state.stage.into_str(),
        json!(stored.state),
        operation,
        Uuid::now_v7(),
    );
    Ok(update.execute(tx).await?.rows_affected() > 0)
}

async fn save(connection: &mut PgConnection, stored: &StoredMove) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "update ensemble_move set stage = $2, state = $3, target_zxid = $4, target_digest = $5
         where revision = $1",
        stored.revision,
        stored.state.stage.into_str(),
        json!(stored.state),
        stored.target_mark.map(|mark| mark.newest_write.0.cast_signed()),
        stored.target_mark.map(|mark| mark.digest.cast_signed()),
    );
    Ok(query.execute(connection).await?.rows_affected() > 0)
}

async fn open_moves(connection: &mut PgConnection, uids: [&Uid; 2]) -> sqlx::Result<Vec<Row>> {
    let query = sqlx::query_as!(
        Row,
        r#"select source_uid, target_uid, operation, state, target_zxid, target_digest, revision,
             exists (select from operation o where o.id = m.operation and o.ended_at is null)
               as "is_running!",
             coalesce((select (o.steps -> 0 -> 'count' ->> 'done')::bigint from operation o
                       where o.id = m.operation), 0) as "progress!"
           from ensemble_move m
           where stage not in ('done', 'cancelled')
             and (source_uid in ($1, $2) or target_uid in ($1, $2))"#,
        uids[0].as_str(),
        uids[1].as_str(),
    );
    query.fetch_all(connection).await
}
