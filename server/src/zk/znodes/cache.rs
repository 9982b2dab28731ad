//! The names of children, sorted, for as long as nothing was made or deleted among them: paging through 20,000 asks for the list once.

use std::sync::Arc;

use app::model::{EnsembleName, Zxid, znode::ZnodePath};
use moka::future::Cache;

use super::{ReadError, Session, Stat};
use crate::zk::{
    name_list::{NameList, NameRange, Selection},
    session::KnownAs,
};

/// Bytes of names kept, over all ensembles.
const KEPT_BYTES: u64 = 64 * 1024 * 1024;
/// The memory for the names of one parent.
const MAX_LIST_BYTES: usize = 24 << 20;
/// How long they are kept at most.
const KEPT_FOR: std::time::Duration = std::time::Duration::from_secs(30);

/// The names of a znode's children.
#[derive(Debug)]
pub struct Names {
    pub sorted: NameList,
    pzxid: Zxid,
    czxid: Zxid,
}

impl Names {
    /// Whether they still are its children: making and deleting one moves `pzxid`, making the parent anew moves `czxid`.
    fn hold(&self, stat: &Stat) -> bool {
        (self.pzxid, self.czxid) == (stat.pzxid, stat.czxid)
    }
}

/// Lists of names by ensemble, by whom the ensemble knows who reads them, and by path.
#[derive(Debug)]
pub struct NamesCache {
    lists: Cache<(EnsembleName, KnownAs, ZnodePath), Arc<Names>>,
}

impl Default for NamesCache {
    fn default() -> Self {
        let lists = Cache::builder()
            .weigher(|_, names: &Arc<Names>| names.sorted.memory_bytes() as u32)
            .max_capacity(KEPT_BYTES)
            .time_to_live(KEPT_FOR)
            .build();
        Self { lists }
    }
}

impl NamesCache {
    /// The names of the children of a znode whose stat was just read.
    pub async fn get(&self, ensemble: &EnsembleName, session: &Session, path: &ZnodePath, stat: &Stat) -> Result<Arc<Names>, ReadError> {
        let key = (ensemble.clone(), session.known_as.clone(), path.clone());
        if let Some(names) = self.lists.get(&key).await.filter(|names| names.hold(stat)) {
            return Ok(names);
        }
        let (selection, stat) = session.list_into(path, Selection::new(NameRange::default(), MAX_LIST_BYTES)).await?;
        let names = Arc::new(Names { sorted: selection.finish(), pzxid: stat.pzxid, czxid: stat.czxid });
        self.lists.insert(key, names.clone()).await;
        Ok(names)
    }
}
