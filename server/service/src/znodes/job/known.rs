//! Remembers which znodes exist and which a job creates, in bounded memory.

use std::{collections::HashMap, mem, sync::Arc};

use menagerie_core::{
    error::{Error, Result},
    import_file::PathIndex,
};
use menagerie_model::{
    requests::direct_change::common_ancestor,
    znodes::{Acl, ZnodePath, change::ZnodeInputError},
};
use serde::{Deserialize, Serialize};
use tokio::task::spawn_blocking;

use super::upload::invalid_file;

const MAX_RECENT_BYTES: usize = 6 << 20;
const BYTES_PER_ZNODE: usize = 100;
const INDEX_MEMORY_BYTES: usize = 6 << 20;

#[derive(Clone, Serialize, Deserialize)]
pub enum Known {
    Exists,
    /// `checksum` is that of its data, or `None` for a parent that no record has named.
    Planned {
        acl: Arc<[Acl]>,
        checksum: Option<u32>,
    },
}

/// The znodes that were met lately, and their ancestors. In the order of a walk, no other znode
/// comes up again.
pub struct KnownZnodes {
    recent: HashMap<ZnodePath, Known>,
    recent_bytes: usize,
    /// The first of the recent znodes.
    anchor: ZnodePath,
    /// The ancestors of `anchor`, by the length of their paths. The paths themselves would grow
    /// with the square of the depth.
    ancestors: HashMap<usize, Known>,
    keeps_earlier: bool,
    /// The planned znodes before the recent ones. One that exists can be read again.
    earlier: Option<PathIndex>,
}

impl KnownZnodes {
    pub fn new() -> Self {
        Self {
            recent: HashMap::new(),
            recent_bytes: 0,
            anchor: ZnodePath::root(),
            ancestors: HashMap::new(),
            keeps_earlier: false,
            earlier: None,
        }
    }

    /// Never forgets a planned znode, at the price of a temporary file.
    pub fn for_any_order() -> Self {
        Self { keeps_earlier: true, ..Self::new() }
    }

    pub fn get(&self, path: &ZnodePath) -> Result<Option<Known>> {
        let in_memory = match self.recent.get(path) {
            None if path.contains(&self.anchor) => self.ancestors.get(&path.as_str().len()),
            known => known,
        };
        match (in_memory, &self.earlier) {
            // It reads a few pages of a local file, which is less work than a change of threads.
            (None, Some(earlier)) => earlier.get(path.as_str()).map_err(invalid_file),
            (known, _) => Ok(known.cloned()),
        }
    }

    pub async fn insert(&mut self, path: &ZnodePath, known: Known) -> Result<()> {
        if self.recent_bytes > MAX_RECENT_BYTES {
            self.make_room(path).await?;
        }
        self.add_bytes(BYTES_PER_ZNODE + path.as_str().len());
        self.recent.insert(path.clone(), known);
        Ok(())
    }

    /// Counts memory that the recent znodes hold besides their paths.
    pub const fn add_bytes(&mut self, bytes: usize) {
        self.recent_bytes += bytes;
    }

    /// Keeps only the ancestors of `path` in memory.
    async fn make_room(&mut self, path: &ZnodePath) -> Result<()> {
        let shared = common_ancestor(mem::replace(&mut self.anchor, path.clone()), path);
        self.ancestors.retain(|length, _| *length <= shared.as_str().len());
        let mut planned = Vec::new();
        for (znode, known) in self.recent.drain() {
            if znode.contains(path) {
                self.ancestors.insert(znode.as_str().len(), known.clone());
            }
            if self.keeps_earlier && matches!(known, Known::Planned { .. }) {
                planned.push((znode, known));
            }
        }
        self.recent_bytes = 0;
        if !planned.is_empty() {
            let earlier = self.earlier.take();
            let stored = spawn_blocking(move || store(earlier, planned)).await;
            let to_error = |error| Error::internal("could not index znodes").with_source(error);
            self.earlier = Some(stored.map_err(to_error)?.map_err(invalid_file)?);
        }
        Ok(())
    }
}

fn store(
    index: Option<PathIndex>,
    mut znodes: Vec<(ZnodePath, Known)>,
) -> Result<PathIndex, ZnodeInputError> {
    let mut index = index.map_or_else(|| PathIndex::new(INDEX_MEMORY_BYTES), Ok)?;
    // In this order, each page is written once.
    znodes.sort_unstable_by(|(a, _), (b, _)| a.cmp(b));
    index.extend(znodes.iter().map(|(path, known)| (path.as_str(), known)))?;
    Ok(index)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Inserts a small tree into a memory that is always full, and returns what is known after it.
    async fn known_after_overflow(known: &mut KnownZnodes) -> [bool; 6] {
        let path = |text: &str| ZnodePath::parse(text).unwrap();
        for text in ["/a", "/a/b", "/a/b/c", "/a/d", "/a/d/e"] {
            known.add_bytes(MAX_RECENT_BYTES + 1);
            let planned = Known::Planned { acl: Arc::default(), checksum: None };
            known.insert(&path(text), planned).await.unwrap();
        }
        assert_eq!((known.recent.len(), known.ancestors.len()), (1, 2));
        ["/a", "/a/d", "/a/d/e", "/a/b", "/a/b/c", "/x"]
            .map(|text| known.get(&path(text)).unwrap().is_some())
    }

    #[tokio::test]
    async fn walk_keeps_only_ancestors_when_full() {
        let mut known = KnownZnodes::new();
        assert_eq!(known_after_overflow(&mut known).await, [true, true, true, false, false, false]);
        assert!(known.earlier.is_none());
    }

    #[tokio::test]
    async fn any_order_forgets_no_planned_znode() {
        let is_known = known_after_overflow(&mut KnownZnodes::for_any_order()).await;
        assert_eq!(is_known, [true, true, true, true, true, false]);
    }
}
