//! Lists the znode changes made through Menagerie, and the actions that a user may take on a znode.

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    znode::{
        ZnodePath,
        change::{ZnodeChanged, ZnodeDeed},
    },
};
use tokio::time::timeout;

use super::{
    super::{PATIENCE, parse},
    prepare,
};
use crate::Services;

const SHOWN: i64 = 10;

impl Services {
    /// Lists the latest changes at and below a znode that are visible to the caller.
    pub async fn list_znode_changes(&self, cx: &OpContext, name: &EnsembleName, path: &str) -> Result<Vec<ZnodeChanged>> {
        let path = parse(path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        let rights = cx.rights();
        let mut changes = self.store.znode_changes(name, &self.incarnation(&rights, name), &path, SHOWN).await?;
        for change in &mut changes {
            change.undoable &= rights.may_at(Verb::ZnodeWrite, name, &change.path) || rights.may_at(Verb::ZnodeDelete, name, &change.path);
        }
        Ok(changes)
    }

    /// Like [`Self::list_znode_changes`], but returns `None` if Postgres is unavailable, so that the page still loads.
    pub(in crate::znode) async fn changes_of(&self, cx: &OpContext, name: &EnsembleName, path: &ZnodePath) -> Option<Vec<ZnodeChanged>> {
        timeout(PATIENCE, self.list_znode_changes(cx, name, path.as_str())).await.ok()?.ok()
    }

    /// Returns the actions that the caller may take on a znode.
    pub(in crate::znode) fn deeds_on(&self, cx: &OpContext, name: &EnsembleName, path: &ZnodePath) -> Vec<ZnodeDeed> {
        let rights = cx.rights();
        let writes = !rights.paths(Verb::ZnodeWrite, name).is_empty();
        let may = |deed: &ZnodeDeed| writes && rights.may_at(deed.verb(), name, path) && !prepare::is_kept_from(*deed, path);
        ZnodeDeed::ALL.into_iter().filter(may).collect()
    }
}
