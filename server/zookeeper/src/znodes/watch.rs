//! Detects data changes and deletions in a set of znodes.
//!
//! Each znode has one watch, which is set again by the first poll after it fires, and removed on drop. So a thousand writes between two
//! polls cost one event.

use std::collections::BTreeMap;

use futures::{
    FutureExt,
    future::{BoxFuture, join_all},
};
use menagerie_model::{Zxid, live::Moved, znode::ZnodePath};
use tokio::task::unconstrained;
use zookeeper_client::SessionId;

use super::{ReadError, answer, convert};
use crate::session::Session;

/// The watches of one page.
pub struct Watches {
    session: Option<SessionId>,
    znodes: BTreeMap<ZnodePath, Watched>,
}

#[derive(Default)]
struct Watched {
    /// The `mzxid` at the first poll.
    first: Option<Zxid>,
    moved: Option<Moved>,
    fired: Option<BoxFuture<'static, ()>>,
}

impl Watches {
    /// Creates the set. No watch is registered until the first poll.
    pub fn of(paths: Vec<ZnodePath>) -> Self {
        Self { session: None, znodes: paths.into_iter().map(|path| (path, Watched::default())).collect() }
    }

    /// Returns the changes since the first poll. Sets no watches on servers before 3.6, because the oldest of them close a session that
    /// removes one.
    pub async fn look(&mut self, session: &Session) -> Result<Vec<(ZnodePath, Moved)>, ReadError> {
        if !session.reads_many {
            return Ok(Vec::new());
        }
        let id = session.client.session_id();
        let is_same = self.session.replace(id) == Some(id);
        let mut due = Vec::new();
        for (path, znode) in &mut self.znodes {
            znode.fired.take_if(|fired| !is_same || unconstrained(fired).now_or_never().is_some());
            if znode.fired.is_none() {
                due.push(znode.watch(session, path));
            }
        }
        join_all(due).await.into_iter().collect::<Result<(), _>>()?;
        Ok(self.znodes.iter().filter_map(|(path, znode)| Some((path.clone(), znode.moved?))).collect())
    }
}

impl Watched {
    async fn watch(&mut self, session: &Session, path: &ZnodePath) -> Result<(), ReadError> {
        let (stat, watcher) = match answer(session.client.check_and_watch_stat(path.as_str())).await {
            Err(ReadError::NoAuth) => {
                self.fired = Some(std::future::pending().boxed());
                return Ok(());
            }
            told => told?,
        };
        self.fired = Some(watcher.changed().map(drop).boxed());
        self.moved = match stat.map(|stat| convert::stat(&stat).mzxid) {
            Some(written) => (*self.first.get_or_insert(written) != written).then_some(Moved::Changed),
            None => Some(Moved::Gone),
        };
        Ok(())
    }
}
