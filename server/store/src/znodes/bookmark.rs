//! Users' znode bookmarks.

use menagerie_model::{EnsembleName, znodes::ZnodePath};
use uuid::Uuid;

use crate::{Result, Store, error::run_query};

impl Store {
    /// Lists a user's bookmarks in an ensemble, sorted by path.
    pub async fn bookmarks(&self, account: Uuid, name: &EnsembleName) -> Result<Vec<ZnodePath>> {
        let rows = sqlx::query_scalar!(
            "select path from znode_bookmark where account = $1 and cluster = $2 and namespace = $3
               and ensemble = $4 order by path",
            account,
            name.cluster,
            name.namespace,
            name.name,
        );
        let paths = run_query("read bookmarks", rows.fetch_all(&self.pool)).await?;
        let parse = |path: &String| {
            let parsed = ZnodePath::parse(path).map_err(|_| "not a znode path");
            self.unreadable.check("znode_bookmark", format_args!("{path:?} of {name}"), parsed).ok()
        };
        Ok(paths.iter().filter_map(parse).collect())
    }

    /// Adds a bookmark unless it exists.
    pub async fn add_bookmark(
        &self,
        account: Uuid,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Result<()> {
        let query = sqlx::query!(
            "insert into znode_bookmark (account, cluster, namespace, ensemble, path)
             values ($1, $2, $3, $4, $5) on conflict do nothing",
            account,
            name.cluster,
            name.namespace,
            name.name,
            path.as_str(),
        );
        run_query("add a bookmark", query.execute(&self.pool)).await.map(drop)
    }

    /// Removes a bookmark if it exists.
    pub async fn remove_bookmark(
        &self,
        account: Uuid,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Result<()> {
        let query = sqlx::query!(
            "delete from znode_bookmark where account = $1 and cluster = $2 and namespace = $3
               and ensemble = $4 and path = $5",
            account,
            name.cluster,
            name.namespace,
            name.name,
            path.as_str(),
        );
        run_query("remove a bookmark", query.execute(&self.pool)).await.map(drop)
    }
}
