//! Which backups of ensembles there are. The files themselves are in the archive.

use app::model::{
    EnsembleName, Timestamp,
    backup::{Backup, BackupState},
};

use super::{Error, Result, Store, error::ask, storable};

/// Longer than any one step of a backup or restore waits.
const SILENT_MS: i64 = 180_000;

/// A backup that somebody makes: the ensemble, the span of time that it is for, and when it was begun.
#[derive(Clone, Debug)]
pub struct Claim {
    /// Of which ensemble.
    pub name: EnsembleName,
    /// When its span of time begins, in milliseconds: there is one for each.
    pub span: i64,
    /// When it was begun.
    pub at: Timestamp,
}

impl Store {
    /// Begins a backup. Only one of several replicas may; one that failed, or whose maker has not been heard of since, is begun again.
    pub async fn begin_backup(&self, claim: &Claim, given_up: Timestamp) -> Result<bool> {
        let row = sqlx::query!(
            "insert into backup as known (cluster, namespace, ensemble, span, began_at, alive_at, state)
             values ($1, $2, $3, $4, $5, $5, 'running')
             on conflict (cluster, namespace, ensemble, span) do update
             set began_at = excluded.began_at, alive_at = excluded.alive_at, state = 'running', why = null, znodes = 0, bytes = 0, denied = 0
             where known.state <> 'done' and known.alive_at < $6",
            claim.name.cluster,
            claim.name.namespace,
            claim.name.name,
            claim.span,
            claim.at.to_datetime(),
            given_up.to_datetime(),
        );
        Ok(ask("begin a backup", row.execute(&self.pool)).await?.rows_affected() == 1)
    }

    /// Says how far it is. Answers whether it is still one's own.
    pub async fn note_backup(&self, claim: &Claim, now: Timestamp, backup: &Backup) -> Result<bool> {
        let why = backup.state.why().map(|why| storable(why, 300));
        let row = sqlx::query!(
            "update backup set alive_at = $6, state = $7, znodes = $8, bytes = $9, denied = $10, why = $11
             where cluster = $1 and namespace = $2 and ensemble = $3 and span = $4 and began_at = $5 and state = 'running'",
            claim.name.cluster,
            claim.name.namespace,
            claim.name.name,
            claim.span,
            claim.at.to_datetime(),
            now.to_datetime(),
            backup.state.key(),
            backup.znodes.cast_signed(),
            backup.bytes.cast_signed(),
            backup.denied.cast_signed(),
            why,
        );
        Ok(ask("say how far a backup is", row.execute(&self.pool)).await?.rows_affected() == 1)
    }

    /// Those of an ensemble, newest first.
    pub async fn backups(&self, name: &EnsembleName) -> Result<Vec<Backup>> {
        let rows = sqlx::query!(
            "select began_at, state, znodes, bytes, denied, why from backup
             where cluster = $1 and namespace = $2 and ensemble = $3 order by span desc",
            name.cluster,
            name.namespace,
            name.name,
        );
        let rows = ask("read the backups of an ensemble", rows.fetch_all(&self.pool)).await?;
        rows.into_iter()
            .map(|row| self.required("backup", read(row.began_at.into(), &row.state, [row.znodes, row.bytes, row.denied], row.why)))
            .collect()
    }

    /// The newest of every ensemble in each state, with the span that it is for.
    pub async fn newest_backups(&self) -> Result<Vec<(EnsembleName, i64, Backup)>> {
        let rows = sqlx::query!(
            "select distinct on (cluster, namespace, ensemble, state)
                cluster, namespace, ensemble, span, began_at, state, znodes, bytes, denied, why
             from backup order by cluster, namespace, ensemble, state, span desc"
        );
        let rows = ask("read the newest backups", rows.fetch_all(&self.pool)).await?;
        let read = rows.into_iter().map(|row| {
            let backup = self.required("backup", read(row.began_at.into(), &row.state, [row.znodes, row.bytes, row.denied], row.why))?;
            Ok((EnsembleName::new(row.cluster, row.namespace, row.ensemble), row.span, backup))
        });
        read.collect()
    }

    /// When those were begun that come before the newest whole ones.
    pub async fn old_backups(&self, name: &EnsembleName, kept: u32) -> Result<Vec<Timestamp>> {
        let rows = sqlx::query!(
            "select began_at from backup where cluster = $1 and namespace = $2 and ensemble = $3 and span <=
                (select span from backup where cluster = $1 and namespace = $2 and ensemble = $3 and state = 'done'
                 order by span desc offset $4 limit 1)
             order by span",
            name.cluster,
            name.namespace,
            name.name,
            i64::from(kept),
        );
        let rows = ask("find old backups", rows.fetch_all(&self.pool)).await?;
        Ok(rows.into_iter().map(|row| row.began_at.into()).collect())
    }

    /// Forgets one whose file is gone.
    pub async fn forget_backup(&self, name: &EnsembleName, at: Timestamp) -> Result<()> {
        let row = sqlx::query!(
            "delete from backup where cluster = $1 and namespace = $2 and ensemble = $3 and began_at = $4",
            name.cluster,
            name.namespace,
            name.name,
            at.to_datetime(),
        );
        ask("forget an old backup", row.execute(&self.pool)).await.map(drop)
    }

    /// Ends backups and restores of which nothing is heard any more.
    pub async fn sweep_backups(&self, now: Timestamp) -> Result<()> {
        let silent = sqlx::query!(
            "with backups as (update backup set state = 'failed', why = $2 where state = 'running' and alive_at < $1)
             update restore set state = 'failed', why = $2 where state = 'running' and alive_at < $1",
            now.plus_ms(-SILENT_MS).to_datetime(),
            "Menagerie stopped before it was finished",
        );
        ask("end interrupted backups and restores", silent.execute(&self.pool)).await.map(drop)
    }
}

pub(super) fn state_of(state: &str, why: Option<String>) -> Result<BackupState> {
    match state {
        "running" => Ok(BackupState::Running),
        "done" => Ok(BackupState::Done),
        "failed" => Ok(BackupState::Failed { why: why.unwrap_or_default() }),
        _ => Err(Error::Unreadable { what: "the state of a backup", value: state.to_owned() }),
    }
}

fn read(at: Timestamp, state: &str, counts: [i64; 3], why: Option<String>) -> Result<Backup> {
    let [znodes, bytes, denied] = counts.map(i64::cast_unsigned);
    Ok(Backup { at, state: state_of(state, why)?, znodes, bytes, denied })
}
