//! Tracks changes to the znodes that a page shows.

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    EnsembleName, Verb,
    live::{Moved, ZnodeNow},
    znode::{ZnodePath, ZnodeQuery},
};
use menagerie_zookeeper::{
    session::Session,
    znodes::{ReadError, Watches},
};

use super::{Trouble, first_readable, levels, parse};
use crate::Services;

/// The maximum number of watched rows per page. Rows nearest to the selected znode come first.
const WATCHED: usize = 600;

/// A subscription to the znodes on one page.
pub struct Following {
    /// The selected znode.
    pub path: ZnodePath,
    query: ZnodeQuery,
    watches: Option<Watches>,
}

impl Services {
    /// Subscribes to the znodes on a page.
    pub fn follow_znode(&self, cx: &OpContext, name: &EnsembleName, query: ZnodeQuery) -> Result<Following> {
        let asked = parse(&query.path)?;
        let path = first_readable(cx, name, &asked).unwrap_or(asked);
        cx.authorize_at(Verb::ZnodeRead, name, &path)?;
        self.status_of(name)?;
        Ok(Following { path, query, watches: None })
    }

    /// Returns the current state of the selected znode and the changes to the rows around it.
    pub async fn znode_now(
        &self,
        cx: &OpContext,
        name: &EnsembleName,
        page: &mut Following,
    ) -> Result<(ZnodeNow, Vec<(ZnodePath, Moved)>)> {
        let Following { path, query, watches } = page;
        let reach = cx.rights().paths(Verb::ZnodeRead, name);
        let read = async {
            let session = self.session(cx, name, path).await?;
            let now = match session.stat(path).await {
                Err(ReadError::NoNode) => ZnodeNow::Gone,
                stat => ZnodeNow::There(stat?),
            };
            let watches = match watches {
                Some(watches) => watches,
                None => watches.insert(Watches::of(self.rows(name, &session, (path, query), &reach).await?)),
            };
            let mut moved = watches.look(&session).await?;
            moved.retain(|(path, _)| reach.iter().any(|own| own.holds(path)));
            Ok((now, moved))
        };
        read.await.map_err(|trouble: Trouble| trouble.into_error(name, path))
    }

    async fn rows(
        &self,
        name: &EnsembleName,
        session: &Session,
        (path, query): (&ZnodePath, &ZnodeQuery),
        reach: &[ZnodePath],
    ) -> Result<Vec<ZnodePath>, ReadError> {
        let ancestry = path.ancestry();
        let stats = session.stats(&ancestry).await?;
        let levels = levels::read(self, name, session, (&ancestry, &stats, reach), query).await?;
        Ok(levels.iter().rev().flat_map(|level| level.children.iter().map(|child| level.path.child(&child.name))).take(WATCHED).collect())
    }
}
