//! The quotas that an ensemble had at the time of a portable backup.

use menagerie_model::{EnsembleName, Timestamp, znodes::ZnodePath};

use crate::{Error, Result, Store, error::run_query};

pub struct SavedQuota {
    pub path: ZnodePath,
    /// In the format of ZooKeeper's record.
    pub limits: String,
}

impl Store {
    pub async fn save_backup_quotas(
        &self,
        name: &EnsembleName,
        at: Timestamp,
        quotas: &[SavedQuota],
    ) -> Result<()> {
        let (paths, limits): (Vec<String>, Vec<String>) =
            quotas.iter().map(|quota| (quota.path.to_string(), quota.limits.clone())).unzip();
        let query = sqlx::query!(
            "update backup set quota_paths = $5, quota_limits = $6
             where cluster = $1 and namespace = $2 and ensemble = $3 and began_at = $4",
            name.cluster,
            name.namespace,
            name.name,
            at.to_datetime(),
            &paths,
            &limits,
        );
        run_query("save the quotas of a backup", query.execute(&self.pool)).await.map(drop)
    }

    pub async fn backup_quotas(
        &self,
        name: &EnsembleName,
        at: Timestamp,
    ) -> Result<Vec<SavedQuota>> {
        let query = sqlx::query!(
            "select quota_paths, quota_limits from backup where cluster = $1 and namespace = $2
               and ensemble = $3 and began_at = $4",
            name.cluster,
            name.namespace,
            name.name,
            at.to_datetime(),
        );
        let row = run_query("read the quotas of a backup", query.fetch_one(&self.pool)).await?;
        let mut quotas = Vec::new();
        for (path, limits) in row.quota_paths.into_iter().zip(row.quota_limits) {
            let path = ZnodePath::parse(&path)
                .map_err(|_| Error::Unreadable { what: "a path", value: path })?;
            quotas.push(SavedQuota { path, limits });
        }
        Ok(quotas)
    }
}
