//! Detects data changes and deletions in a set of znodes.
//!
//! Each znode has one watch, which is set again by the first poll after it fires, and removed on
//! drop. So a thousand writes between two polls cost one event.

use std::collections::BTreeMap;

use futures::{
    FutureExt,
    future::{BoxFuture, join_all},
};
use menagerie_model::{
    Zxid,
    znodes::{ZnodePath, ZnodeRowChange},
};
use tokio::task::unconstrained;
use zookeeper_client::SessionId;

use super::{ReadError, convert, with_timeout};
use crate::session::Session;

/// The watches of one page.
pub struct Watches {
    session: Option<SessionId>,
    znodes: BTreeMap<ZnodePath, WatchState>,
}

#[derive(Default)]
struct WatchState {
    /// The `mzxid` at the first poll.
    initial_mzxid: Option<Zxid>,
    change: Option<ZnodeRowChange>,
    event: Option<BoxFuture<'static, ()>>,
}

impl Watches {
    /// Creates the set. No watch is registered until the first poll.
    pub fn new(paths: Vec<ZnodePath>) -> Self {
        Self {
            session: None,
            znodes: paths.into_iter().map(|path| (path, WatchState::default())).collect(),
        }
    }

    /// Returns the changes since the first poll. Sets no watches on servers before 3.6, because the
    /// oldest of them close a session that removes one.
    pub async fn poll(
        &mut self,
        session: &Session,
    ) -> Result<Vec<(ZnodePath, ZnodeRowChange)>, ReadError> {
        if !session.supports_multi_read {
            return Ok(Vec::new());
        }
        let id = session.client.session_id();
        let is_same_session = self.session.replace(id) == Some(id);
        let mut requests = Vec::new();
        for (path, znode) in &mut self.znodes {
            znode
                .event
                .take_if(|event| !is_same_session || unconstrained(event).now_or_never().is_some());
            if znode.event.is_none() {
                requests.push(znode.watch(session, path));
            }
        }
        join_all(requests).await.into_iter().collect::<Result<(), _>>()?;
        Ok(self
            .znodes
            .iter()
            .filter_map(|(path, znode)| Some((path.clone(), znode.change?)))
            .collect())
    }
}

impl WatchState {
    async fn watch(&mut self, session: &Session, path: &ZnodePath) -> Result<(), ReadError> {
        let (stat, watcher) =
            match with_timeout(session.client.check_and_watch_stat(path.as_str())).await {
                Err(ReadError::NoAuth) => {
                    self.event = Some(std::future::pending().boxed());
                    return Ok(());
                }
                result => result?,
            };
        self.event = Some(watcher.changed().map(drop).boxed());
        self.change = match stat.map(|stat| convert::stat(&stat).mzxid) {
            Some(mzxid) => (*self.initial_mzxid.get_or_insert(mzxid) != mzxid)
                .then_some(ZnodeRowChange::Changed),
            None => Some(ZnodeRowChange::Gone),
        };
        Ok(())
    }
}
