//! Backup metadata. The files themselves are in the archive.

mod earlier;
mod exact;
mod log_chain;
mod mode;
mod quotas;
mod rehearsal;
mod restore;
mod scan;
mod schedule;

use menagerie_model::{
    EnsembleName, Timestamp, Uid,
    backups::{Backup, BackupState},
};
use time::OffsetDateTime;

use super::{Error, Result, Store, error::run_query, sanitize_text};

pub use self::{
    earlier::BackupGroup,
    log_chain::{LogChain, LogSegment},
    mode::BackupModes,
    quotas::SavedQuota,
    rehearsal::{RehearsalOwner, RehearsalWrite, StoredRehearsal, StoredRehearsalSchedule},
    restore::NewRestore,
};

/// The time without progress after which a backup or scan counts as interrupted. Longer than any
/// single step waits.
const HEARTBEAT_TIMEOUT_MS: i64 = 180_000;

/// A replica's claim to back up an ensemble in one time slot.
#[derive(Clone, Debug)]
pub struct BackupClaim {
    pub name: EnsembleName,
    /// The ensemble's UID.
    pub uid: Uid,
    /// The start of the time slot. Each slot has one backup.
    pub slot_ms: i64,
    /// The time at which the backup started.
    pub at: Timestamp,
}

impl Store {
    /// Claims a backup and returns whether this replica got it. A failed or running backup is taken
    /// over if its last heartbeat is older than `stale_before`.
    pub async fn begin_backup(&self, claim: &BackupClaim, stale_before: Timestamp) -> Result<bool> {
        let query = sqlx::query!(
            "insert into backup as known (cluster, namespace, ensemble, span, began_at, alive_at,
               state, ensemble_uid)
             values ($1, $2, $3, $4, $5, $5, 'running', $7)
             on conflict (cluster, namespace, ensemble, span) do update
             set began_at = excluded.began_at, alive_at = excluded.alive_at, state = 'running',
               why = null, znodes = 0, bytes = 0, denied = 0,
                 hidden_digests = 0, is_over_limit = false, ensemble_uid = $7
             where known.state <> 'done' and known.alive_at < $6",
            claim.name.cluster,
            claim.name.namespace,
            claim.name.name,
            claim.slot_ms,
            claim.at.to_datetime(),
            stale_before.to_datetime(),
            claim.uid.as_str(),
        );
        Ok(run_query("begin a backup", query.execute(&self.pool)).await?.rows_affected() == 1)
    }

    /// Saves a backup's progress and state. Returns whether the claim is still held.
    pub async fn update_backup(
        &self,
        claim: &BackupClaim,
        now: Timestamp,
        backup: &Backup,
    ) -> Result<bool> {
        let reason = backup.state.failure_reason().map(|reason| sanitize_text(reason, 300));
        let query = sqlx::query!(
            "update backup set alive_at = $6, state = $7, znodes = $8, bytes = $9, denied = $10,
               why = $11, hidden_digests = $12,
                 is_over_limit = $13, is_encrypted = $14, is_checked = true
             where cluster = $1 and namespace = $2 and ensemble = $3 and span = $4 and began_at = $5
               and state = 'running'",
            claim.name.cluster,
            claim.name.namespace,
            claim.name.name,
            claim.slot_ms,
            claim.at.to_datetime(),
            now.to_datetime(),
            backup.state.into_str(),
            backup.znodes.cast_signed(),
            backup.bytes.cast_signed(),
            backup.denied.cast_signed(),
            reason,
            backup.hidden_digests.cast_signed(),
            backup.is_over_limit,
            backup.is_encrypted,
        );
        Ok(run_query("save a backup's progress", query.execute(&self.pool)).await?.rows_affected()
            == 1)
    }

    /// Lists an ensemble's backups, newest first.
    pub async fn backups(&self, name: &EnsembleName) -> Result<Vec<Backup>> {
        let rows = sqlx::query_as!(
            Row,
            "select cluster, namespace, ensemble, span, began_at, state, znodes, bytes, denied,
               hidden_digests, precedes_drop, why, ensemble_uid,
                is_over_limit, is_encrypted
             from backup where cluster = $1 and namespace = $2 and ensemble = $3
             order by began_at desc",
            name.cluster,
            name.namespace,
            name.name,
        );
        let rows = run_query("read the backups of an ensemble", rows.fetch_all(&self.pool)).await?;
        rows.iter().map(|row| self.require_row("backup", row.to_backup())).collect()
    }

    /// Returns the newest backup for each ensemble, state and completeness, with its time slot.
    /// Sorted oldest first.
    pub async fn newest_backups(&self) -> Result<Vec<(EnsembleName, i64, Backup)>> {
        let rows = sqlx::query_as!(
            Row,
            "select distinct on (cluster, namespace, ensemble, state, denied + hidden_digests = 0)
                cluster, namespace, ensemble, span, began_at, state, znodes, bytes, denied,
                  hidden_digests, precedes_drop, why, ensemble_uid,
                is_over_limit, is_encrypted
             from backup order by cluster, namespace, ensemble, state, denied + hidden_digests = 0,
               began_at desc"
        );
        let mut rows = run_query("read the newest backups", rows.fetch_all(&self.pool)).await?;
        rows.sort_by_key(|row| row.began_at);
        let backups = rows.into_iter().map(|row| {
            let backup = self.require_row("backup", row.to_backup())?;
            Ok((EnsembleName::new(row.cluster, row.namespace, row.ensemble), row.span, backup))
        });
        backups.collect()
    }

    /// Returns the backups whose hidden digests weren't counted, newest first.
    pub async fn unchecked_backups(&self) -> Result<Vec<(EnsembleName, Timestamp)>> {
        let rows = sqlx::query!(
            "select cluster, namespace, ensemble, began_at from backup
             where state = 'done' and not is_checked order by began_at desc"
        );
        let rows = run_query("read the unchecked backups", rows.fetch_all(&self.pool)).await?;
        Ok(rows
            .into_iter()
            .map(|row| {
                (EnsembleName::new(row.cluster, row.namespace, row.ensemble), row.began_at.into())
            })
            .collect())
    }

    /// Stores the hidden digests that were counted in a backup's file.
    pub async fn mark_backup_checked(
        &self,
        name: &EnsembleName,
        at: Timestamp,
        hidden_digests: u64,
    ) -> Result<()> {
        let query = sqlx::query!(
            "update backup set is_checked = true, hidden_digests = $5
             where cluster = $1 and namespace = $2 and ensemble = $3 and began_at = $4",
            name.cluster,
            name.namespace,
            name.name,
            at.to_datetime(),
            hidden_digests.cast_signed(),
        );
        run_query("mark a backup as checked", query.execute(&self.pool)).await.map(drop)
    }

    /// Records that the next backup was much smaller, which protects this one from retention.
    pub async fn mark_backup_before_drop(&self, name: &EnsembleName, at: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "update backup set precedes_drop = true where cluster = $1 and namespace = $2
               and ensemble = $3 and began_at = $4",
            name.cluster,
            name.namespace,
            name.name,
            at.to_datetime(),
        );
        run_query("protect a backup from retention", query.execute(&self.pool)).await.map(drop)
    }

    /// Removes the row of a backup whose file was deleted.
    pub async fn remove_backup(&self, name: &EnsembleName, at: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "delete from backup where cluster = $1 and namespace = $2 and ensemble = $3
               and began_at = $4",
            name.cluster,
            name.namespace,
            name.name,
            at.to_datetime(),
        );
        run_query("remove an old backup", query.execute(&self.pool)).await.map(drop)
    }

    /// Marks backups and scans as failed if their heartbeat has stopped.
    pub async fn sweep_backups(&self, now: Timestamp) -> Result<()> {
        let query = sqlx::query!(
            "with backups as (update backup set state = 'failed', why = $2
               where state = 'running' and alive_at < $1),
             exact as (update exact_backup set state = 'failed', error = $2
               where state = 'running' and alive_at < $1)
             update backup_scan set state = 'failed', error = $2
             where state = 'running' and alive_at < $1",
            now.plus_ms(-HEARTBEAT_TIMEOUT_MS).to_datetime(),
            BackupState::INTERRUPTED,
        );
        run_query("end interrupted backups", query.execute(&self.pool)).await.map(drop)
    }
}

pub(super) fn parse_state(state: &str, reason: Option<String>) -> Result<BackupState> {
    match state {
        "running" => Ok(BackupState::Running),
        "done" => Ok(BackupState::Done),
        "failed" => Ok(BackupState::Failed { reason: reason.unwrap_or_default() }),
        _ => Err(Error::Unreadable { what: "the state of a backup", value: state.to_owned() }),
    }
}

struct Row {
    cluster: String,
    namespace: String,
    ensemble: String,
    span: i64,
    began_at: OffsetDateTime,
    state: String,
    znodes: i64,
    bytes: i64,
    denied: i64,
    hidden_digests: i64,
    precedes_drop: bool,
    is_over_limit: bool,
    is_encrypted: bool,
    why: Option<String>,
    ensemble_uid: Option<String>,
}

impl Row {
    fn to_backup(&self) -> Result<Backup> {
        let [znodes, bytes, denied, hidden_digests] =
            [self.znodes, self.bytes, self.denied, self.hidden_digests].map(i64::cast_unsigned);
        let state = parse_state(&self.state, self.why.clone())?;
        Ok(Backup {
            at: self.began_at.into(),
            state,
            znodes,
            bytes,
            denied,
            hidden_digests,
            precedes_drop: self.precedes_drop,
            is_over_limit: self.is_over_limit,
            is_encrypted: self.is_encrypted,
            ensemble_uid: self.ensemble_uid.clone().map(Uid::from),
        })
    }
}
