//! The ensembles that take tenants.

use menagerie_model::{EnsembleName, Uid, tenants::Sharing};
use uuid::Uuid;

use super::to_quota;
use crate::{AuditIntent, Result, Store, audit::append_done, error::run_query};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredSharing {
    pub host: EnsembleName,
    pub host_uid: Uid,
    pub sharing: Sharing,
    /// The names of the logins follow from this and their number.
    pub login_salt: Uuid,
    /// The logins below this number are used up.
    pub next_login: u32,
}

impl Store {
    /// Lists the shared ensembles by name, also deleted ones: all, or the one with this UID.
    pub async fn sharings(&self, host_uid: Option<&Uid>) -> Result<Vec<StoredSharing>> {
        let query = sqlx::query!(
            "select * from shared_ensemble where $1::text is null or uid = $1
             order by cluster, namespace, name",
            host_uid.map(Uid::as_str),
        );
        let rows = run_query("read the shared ensembles", query.fetch_all(&self.pool)).await?;
        let stored = rows.into_iter().map(|row| StoredSharing {
            sharing: Sharing {
                teams: row
                    .teams
                    .iter()
                    .filter_map(|team| {
                        self.unreadable.check("shared_ensemble", &row.uid, team.parse()).ok()
                    })
                    .collect(),
                default_quota: to_quota(row.default_znodes, row.default_bytes),
                max_quota: to_quota(row.max_znodes, row.max_bytes),
                spare_logins: u16::try_from(row.spare_logins).unwrap_or(u16::MAX),
            },
            host: EnsembleName::new(row.cluster, row.namespace, row.name),
            host_uid: row.uid.into(),
            login_salt: row.login_salt,
            next_login: row.next_login.cast_unsigned(),
        });
        Ok(stored.collect())
    }

    /// Saves and audits an ensemble's terms. Its logins stay as they are.
    pub async fn save_sharing(
        &self,
        host: &EnsembleName,
        host_uid: &Uid,
        sharing: &Sharing,
        intent: &AuditIntent,
    ) -> Result<()> {
        run_query("share an ensemble", async {
            let mut tx = self.begin().await?;
            let teams: Vec<String> = sharing.teams.iter().map(ToString::to_string).collect();
            let upsert = sqlx::query!(
                "insert into shared_ensemble
                     (uid, cluster, namespace, name, teams, default_znodes, default_bytes,
                       max_znodes, max_bytes, spare_logins, login_salt)
                 values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, gen_random_uuid())
                 on conflict (uid) do update
                 set teams = $5, default_znodes = $6, default_bytes = $7, max_znodes = $8,
                   max_bytes = $9, spare_logins = $10",
                host_uid.as_str(),
                host.cluster,
                host.namespace,
                host.name,
                &teams,
                sharing.default_quota.znodes.cast_signed(),
                sharing.default_quota.bytes.cast_signed(),
                sharing.max_quota.znodes.cast_signed(),
                sharing.max_quota.bytes.cast_signed(),
                i32::from(sharing.spare_logins),
            );
            upsert.execute(&mut *tx).await?;
            append_done(&mut tx, intent).await?;
            tx.commit().await
        })
        .await
    }
}
