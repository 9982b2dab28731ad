//! Caches sorted child names until a child is created or deleted, so that paging through 20,000
//! children lists them only once.

use std::{sync::Arc, time::Duration};

use menagerie_model::{EnsembleName, znodes::ZnodePath};
use moka::future::Cache;
use tokio::time::Instant;

use super::{ReadError, Session, Stat};
use crate::{
    name_list::{NameList, NameRange, Selection},
    session::CredentialIds,
};

/// The capacity for all ensembles together.
const CACHE_BYTES: u64 = 64 * 1024 * 1024;
/// The memory limit for the child names of one parent.
pub const MAX_CHILD_LIST_BYTES: usize = 24 << 20;
const CACHE_IDLE: Duration = Duration::from_secs(30);
const CACHE_TTL: Duration = Duration::from_secs(300);
/// The rate at which open pages may have one changing parent listed: 300,000 children every 30 s.
const RELISTED_NAMES_PER_SECOND: u32 = 10_000;

/// The result of listing a znode's children.
#[derive(Clone, Debug)]
struct CacheEntry {
    listing: Listing,
    /// The parent's stat at the time of the listing.
    stat: Stat,
    listed_at: Instant,
}

#[derive(Clone, Debug)]
enum Listing {
    Complete(Arc<NameList>),
    /// The names take more than this many bytes.
    Exceeds(usize),
}

impl CacheEntry {
    /// Returns whether the entry is still valid. Creating or deleting a child changes `pzxid`, and
    /// recreating the parent changes `czxid`.
    fn is_current(&self, stat: &Stat) -> bool {
        self.stat.pzxid == stat.pzxid && self.has_same_parent_and_acl(stat)
    }

    fn has_same_parent_and_acl(&self, stat: &Stat) -> bool {
        self.stat.czxid == stat.czxid
            && self.stat.ctime == stat.ctime
            && self.stat.aversion == stat.aversion
    }

    fn memory_bytes(&self) -> usize {
        match &self.listing {
            Listing::Complete(list) => size_of::<Self>() + list.memory_bytes(),
            Listing::Exceeds(_) => size_of::<Self>(),
        }
    }
}

/// Child names by ensemble, session credentials and path.
#[derive(Debug)]
pub struct NamesCache {
    lists: Cache<(EnsembleName, CredentialIds, ZnodePath), CacheEntry>,
}

impl Default for NamesCache {
    fn default() -> Self {
        let lists = Cache::builder()
            .weigher(|(_, _, path): &(_, _, ZnodePath), entry: &CacheEntry| {
                (path.as_str().len() + entry.memory_bytes()) as u32
            })
            .max_capacity(CACHE_BYTES)
            .time_to_idle(CACHE_IDLE)
            .time_to_live(CACHE_TTL)
            .build();
        Self { lists }
    }
}

impl NamesCache {
    /// Returns the stat at which a large parent was listed, if that was too recent to list it again
    /// for a page that only follows it. With that stat, [`Self::get`] returns the cached names.
    pub async fn recent_stat(
        &self,
        ensemble: &EnsembleName,
        session: &Session,
        path: &ZnodePath,
        stat: &Stat,
    ) -> Option<Stat> {
        let entry = self
            .lists
            .get(&(ensemble.clone(), session.credential_ids.clone(), path.clone()))
            .await?;
        let max_age = Duration::from_secs(
            (stat.num_children.unsigned_abs() / RELISTED_NAMES_PER_SECOND).into(),
        );
        let is_recent = entry.has_same_parent_and_acl(stat) && entry.listed_at.elapsed() < max_age;
        is_recent.then_some(entry.stat)
    }

    /// Returns the names of the children of a znode whose stat was just read, or `None` if they
    /// take more than `max_bytes`.
    pub async fn get(
        &self,
        ensemble: &EnsembleName,
        session: &Session,
        path: &ZnodePath,
        stat: &Stat,
        max_bytes: usize,
    ) -> Result<Option<Arc<NameList>>, ReadError> {
        let key = (ensemble.clone(), session.credential_ids.clone(), path.clone());
        match self
            .lists
            .get(&key)
            .await
            .filter(|entry| entry.is_current(stat))
            .map(|entry| entry.listing)
        {
            Some(Listing::Complete(list)) => {
                return Ok((list.memory_bytes() <= max_bytes).then_some(list));
            }
            Some(Listing::Exceeds(bytes)) if bytes >= max_bytes => return Ok(None),
            _ => {}
        }
        let (selection, stat) =
            session.list_into(path, Selection::new(NameRange::default(), max_bytes)).await?;
        let list = selection.finish();
        let fits = list.rest().is_none() && list.memory_bytes() <= max_bytes;
        let list = fits.then(|| Arc::new(list));
        let listing = list.clone().map_or(Listing::Exceeds(max_bytes), Listing::Complete);
        self.lists.insert(key, CacheEntry { listing, stat, listed_at: Instant::now() }).await;
        Ok(list)
    }
}
