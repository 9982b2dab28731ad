//! Tracks changes to the znodes that a page shows.
//!
//! # Invariants
//!
//! - Watches are removed when their page closes.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    znodes::{ZnodePath, ZnodeRowChange},
};
use menagerie_view::{live::ZnodeState, znodes::ZnodeQuery};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Watches},
};

use super::{ZnodeAccessError, ZnodeService, first_readable, levels, parse_path};
use crate::boxed;

/// The maximum number of watched rows per page. Rows nearest to the selected znode come first.
const MAX_WATCHED_ROWS: usize = 600;

/// A subscription to the znodes on one page.
pub struct ZnodeSubscription {
    /// The selected znode.
    pub path: ZnodePath,
    query: ZnodeQuery,
    watches: Option<Watches>,
}

impl ZnodeService {
    /// Subscribes to the znodes on a page.
    pub fn follow_znode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        query: ZnodeQuery,
    ) -> Result<ZnodeSubscription> {
        let requested = parse_path(&query.path)?;
        let path = first_readable(cx, name, &requested).unwrap_or(requested);
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        self.lookup.status_of(name)?;
        Ok(ZnodeSubscription { path, query, watches: None })
    }

    /// Returns the current state of the selected znode and the changes to the rows around it.
    #[boxed]
    pub async fn poll_znode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        subscription: &mut ZnodeSubscription,
    ) -> Result<(ZnodeState, Vec<(ZnodePath, ZnodeRowChange)>)> {
        let ZnodeSubscription { path, query, watches } = subscription;
        let readable_roots = cx.rights().paths(Verb::ZnodeRead, name);
        let read = async {
            let session = self.sessions.session(cx, name, path).await?;
            let current = match session.stat(path).await {
                Err(ReadError::NoNode) => ZnodeState::Gone,
                stat => ZnodeState::Exists(stat?),
            };
            let watches = match watches {
                Some(watches) => watches,
                None => watches.insert(Watches::new(
                    self.paths_to_watch(name, &session, path, query, &readable_roots).await?,
                )),
            };
            let mut changes = watches.poll(&session).await?;
            changes.retain(|(path, _)| readable_roots.iter().any(|root| root.contains(path)));
            Ok((current, changes))
        };
        read.await.map_err(|error: ZnodeAccessError| error.into_error(name, path))
    }

    async fn paths_to_watch(
        &self,
        name: &EnsembleName,
        session: &Session,
        path: &ZnodePath,
        query: &ZnodeQuery,
        readable_roots: &[ZnodePath],
    ) -> Result<Vec<ZnodePath>, ReadError> {
        let ancestry = path.ancestry();
        let stats = session.stats(&ancestry).await?;
        let levels =
            levels::read(self, name, session, &ancestry, &stats, readable_roots, query).await?;
        Ok(levels
            .iter()
            .rev()
            .flat_map(|level| level.children.iter().map(|child| level.path.child(&child.name)))
            .take(MAX_WATCHED_ROWS)
            .collect())
    }
}
