//! Lists the znode changes made through Menagerie, and the actions that a user may take on a znode.

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleKind, EnsembleName, IntoEnumIterator, Verb, audit::znode_change::ZnodeChangeRecord,
    znodes::ZnodePath,
};
use menagerie_view::znodes::change::action::ZnodeAction;
use tokio::time::timeout;

use super::{
    super::{DATABASE_TIMEOUT, parse_path},
    prepare,
};
use crate::{boxed, znodes::ZnodeService};

const MAX_LISTED_CHANGES: i64 = 10;

impl ZnodeService {
    /// Lists the latest changes at and below a znode that are visible to the caller.
    #[boxed]
    pub async fn list_znode_changes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &str,
    ) -> Result<Vec<ZnodeChangeRecord>> {
        let path = parse_path(path)?;
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        let rights = cx.rights();
        let mut changes = self
            .store
            .znode_changes(name, &self.lookup.incarnation(&rights, name), &path, MAX_LISTED_CHANGES)
            .await?;
        for change in &mut changes {
            change.undoable &= rights.may_at(Verb::ZnodeWrite, name, &change.path)
                || rights.may_at(Verb::ZnodeDelete, name, &change.path);
        }
        Ok(changes)
    }

    /// Like [`Self::list_znode_changes`], but returns `None` if Postgres is unavailable, so that
    /// the page still loads.
    pub(in crate::znodes) async fn try_list_znode_changes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Option<Vec<ZnodeChangeRecord>> {
        timeout(DATABASE_TIMEOUT, self.list_znode_changes(cx, name, path.as_str()))
            .await
            .ok_or_debug("could not list a znode's changes in time")?
            .ok_or_debug("could not list a znode's changes")
    }

    /// Returns the actions that the caller may take on a znode.
    pub(in crate::znodes) fn allowed_znode_actions(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        path: &ZnodePath,
    ) -> Vec<ZnodeAction> {
        let rights = cx.rights();
        if rights.paths(Verb::ZnodeWrite, name).is_empty() {
            return Vec::new();
        }
        let takes_quotas = match name.kind() {
            EnsembleKind::Kubernetes | EnsembleKind::ByAddress => true,
            EnsembleKind::Tenant => false,
        };
        ZnodeAction::iter()
            .filter(|action| rights.may_at(action.verb(), name, path))
            .filter(|action| !prepare::is_forbidden(*action, path))
            .filter(|action| takes_quotas || *action != ZnodeAction::Quota)
            .collect()
    }
}
