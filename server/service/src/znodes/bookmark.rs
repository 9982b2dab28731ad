//! A user's bookmarks in an ensemble. They outlive their znodes, because an ephemeral znode may
//! come back.

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{EnsembleName, Verb, znodes::ZnodePath};
use tokio::time::timeout;

use super::{DATABASE_TIMEOUT, ZnodeService, parse_path};
use crate::boxed;

impl ZnodeService {
    /// Sets a bookmark, or removes it.
    #[boxed]
    pub async fn bookmark_znode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &str,
        is_set: bool,
    ) -> Result<()> {
        let path = parse_path(path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        self.lookup.status_of(name)?;
        if is_set {
            self.store.add_bookmark(cx.account(), name, &path).await?;
        } else {
            self.store.remove_bookmark(cx.account(), name, &path).await?;
        }
        Ok(())
    }

    /// Returns the bookmarks that the caller may still read, or `None` if Postgres is unavailable.
    pub(super) async fn bookmarks(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Option<Vec<ZnodePath>> {
        let all = timeout(DATABASE_TIMEOUT, self.store.bookmarks(cx.account(), name))
            .await
            .ok_or_debug("could not list the bookmarks in time")?
            .ok_or_debug("could not list the bookmarks")?;
        let rights = cx.rights();
        Some(all.into_iter().filter(|path| rights.may_at(Verb::ZnodeRead, name, path)).collect())
    }
}
