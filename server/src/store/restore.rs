//! Restores of backups, and how far they are.

use app::model::{EnsembleName, access::Scope, backup::Restore};

use super::{Error, Result, Store, backup::state_of, error::ask, storable};

/// Restores that are listed of an ensemble.
const LISTED: i64 = 20;

impl Store {
    /// Keeps a restore of an ensemble's backup as it is now.
    pub async fn note_restore(&self, name: &EnsembleName, restore: &Restore) -> Result<()> {
        let row = sqlx::query!(
            "insert into restore (number, cluster, namespace, ensemble, backup_at, target, actor, alive_at, state, written, same, different, why)
             values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)
             on conflict (number) do update set alive_at = $8, state = $9, written = $10, same = $11, different = $12, why = $13",
            restore.number,
            name.cluster,
            name.namespace,
            name.name,
            restore.backup_at.to_datetime(),
            restore.into.to_string(),
            restore.actor,
            restore.at.to_datetime(),
            restore.state.key(),
            restore.written.cast_signed(),
            restore.same.cast_signed(),
            restore.different.cast_signed(),
            restore.state.why().map(|why| storable(why, 300)),
        );
        ask("say how far a restore is", row.execute(&self.pool)).await.map(drop)
    }

    /// The newest restores of an ensemble's backups.
    pub async fn restores(&self, name: &EnsembleName) -> Result<Vec<Restore>> {
        let rows = sqlx::query!(
            "select number, backup_at, target, actor, alive_at, state, written, same, different, why from restore
             where cluster = $1 and namespace = $2 and ensemble = $3 order by number desc limit $4",
            name.cluster,
            name.namespace,
            name.name,
            LISTED,
        );
        let rows = ask("read the restores of an ensemble", rows.fetch_all(&self.pool)).await?;
        let read = rows.into_iter().map(|row| {
            let Ok(Scope::Ensemble(into)) = row.target.parse() else {
                return Err(Error::Unreadable { what: "the ensemble of a restore", value: row.target });
            };
            let [written, same, different] = [row.written, row.same, row.different].map(i64::cast_unsigned);
            let (backup_at, at, state) = (row.backup_at.into(), row.alive_at.into(), state_of(&row.state, row.why)?);
            Ok(Restore { number: row.number, backup_at, into, actor: row.actor, at, state, written, same, different })
        });
        self.all_or_error("restore", read)
    }
}
