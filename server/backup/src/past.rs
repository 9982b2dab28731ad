//! One znode at a point: its state, its children, and the writes to it since the backup.

use std::{
    collections::{BTreeSet, VecDeque},
    sync::Arc,
};

use menagerie_datadir::{Change, Overlay, Retained, SessionId, Znode, parent_of};
use menagerie_model::{Timestamp, Zxid, znode::Acl};

use crate::{Error, Point};

const MAX_EXCERPT_BYTES: usize = 4 << 10;
const MAX_CHILDREN: usize = 200;
const MAX_WRITES: usize = 50;

#[derive(Debug)]
pub struct Past {
    /// The last transaction before the point.
    pub zxid: Zxid,
    pub znode: Option<Znode<Excerpt>>,
    /// The first names, in order.
    pub children: Vec<String>,
    pub child_count: u64,
    /// The last writes, oldest first.
    pub writes: Vec<PastWrite>,
    /// Whether there were more writes since the backup.
    pub has_earlier_writes: bool,
}

/// The start of a znode's data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Excerpt {
    pub start: Vec<u8>,
    /// The whole size, or `None` for null.
    pub bytes: Option<usize>,
}

impl Retained for Excerpt {
    fn new(_: &str, data: Option<Vec<u8>>) -> Self {
        let bytes = data.as_ref().map(Vec::len);
        let mut start = data.unwrap_or_default();
        start.truncate(MAX_EXCERPT_BYTES);
        start.shrink_to_fit();
        Self { start, bytes }
    }

    fn heap_bytes(&self) -> usize {
        self.start.len()
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PastWrite {
    pub zxid: Zxid,
    pub at: Timestamp,
    /// 0 if the server deleted a container or TTL znode.
    pub session: SessionId,
    /// `None` if the znode didn't exist.
    pub before: Option<Version>,
    pub after: Option<Version>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    pub data: Excerpt,
    /// Empty if it is unknown.
    pub acl: Arc<[Acl]>,
}

/// The parts that writes have set. The other parts are as they were before.
#[derive(Clone, Default)]
struct Edit {
    is_deleted: bool,
    data: Option<Excerpt>,
    acl: Option<Arc<[Acl]>>,
}

impl Edit {
    fn from_change(change: &Change, wanted: &str) -> Option<Self> {
        let excerpt = |data: &Option<Vec<u8>>| Some(Excerpt::new(wanted, data.clone()));
        Some(match change {
            Change::Create { path, data, acl, .. } if path == wanted => {
                Self { is_deleted: false, data: excerpt(data), acl: Some(acl.as_slice().into()) }
            }
            Change::SetData { path, data, .. } if path == wanted => Self { data: excerpt(data), ..Self::default() },
            Change::SetAcl { path, acl, .. } if path == wanted => Self { acl: Some(acl.as_slice().into()), ..Self::default() },
            Change::Delete { path } if path == wanted => Self { is_deleted: true, ..Self::default() },
            Change::CloseSession { ephemerals } if ephemerals.iter().any(|path| path == wanted) => {
                Self { is_deleted: true, ..Self::default() }
            }
            _ => return None,
        })
    }

    fn extend(&mut self, later: Self) {
        *self = Self { is_deleted: later.is_deleted, data: later.data.or(self.data.take()), acl: later.acl.or(self.acl.take()) };
    }

    fn apply_to(self, before: Option<&Version>) -> Option<Version> {
        let data = self.data.or_else(|| before.map(|before| before.data.clone())).filter(|_| !self.is_deleted)?;
        Some(Version { data, acl: self.acl.or_else(|| before.map(|before| before.acl.clone())).unwrap_or_default() })
    }
}

impl Point<'_> {
    pub fn read_past(&self, wanted: &str) -> Result<Past, Error> {
        let keeps = |path: &str| path == wanted || parent_of(path) == wanted;
        let mut overlay = Overlay::<Excerpt>::default();
        // The writes that aren't listed. The snapshot is too fuzzy to tell what came before those within the backup.
        let mut earlier = Edit::default();
        let mut listed = VecDeque::new();
        let mut has_earlier_writes = false;
        let reached = self.read_logs(|mut logged| {
            let transaction = &mut logged.transaction;
            // Of the children, only the names are needed.
            for change in &mut transaction.changes {
                if let Change::Create { path, data, .. } | Change::SetData { path, data, .. } = change
                    && path != wanted
                {
                    *data = None;
                }
            }
            for edit in transaction.changes.iter().filter_map(|change| Edit::from_change(change, wanted)) {
                if logged.is_after_backup {
                    listed.push_back((transaction.zxid, transaction.time_ms, transaction.session, edit));
                } else {
                    earlier.extend(edit);
                }
                if listed.len() > MAX_WRITES
                    && let Some((.., oldest)) = listed.pop_front()
                {
                    earlier.extend(oldest);
                    has_earlier_writes = true;
                }
            }
            logged.apply_within_limit(&mut overlay, keeps)
        })?;

        let mut in_snapshot = None;
        let mut znode = None;
        let mut children = BTreeSet::new();
        let mut child_count = 0;
        let mut add = |path: &str, found: Znode<Excerpt>| {
            if path == wanted {
                znode = Some(found);
                return;
            }
            child_count += 1;
            children.insert(path.rsplit('/').next().unwrap_or_default().to_owned());
            if children.len() > MAX_CHILDREN {
                children.pop_last();
            }
        };
        self.read_snapshot(reached.zxid, |path, found| {
            if path == wanted {
                in_snapshot = Some(Version { data: Excerpt::new(path, found.data.clone()), acl: found.acl.clone().unwrap_or_default() });
            }
            if keeps(path)
                && let Some(merged) = overlay.merge(path, found)
            {
                add(path, merged);
            }
            Ok(())
        })?;
        overlay.into_created().for_each(|(path, created)| add(&path, created));

        let mut current = earlier.apply_to(in_snapshot.as_ref());
        let mut writes = Vec::new();
        for (zxid, time_ms, session, edit) in listed {
            let after = edit.apply_to(current.as_ref());
            let before = std::mem::replace(&mut current, after.clone());
            writes.push(PastWrite { zxid, at: Timestamp::from_ms(time_ms), session, before, after });
        }
        Ok(Past { zxid: reached.zxid, znode, children: children.into_iter().collect(), child_count, writes, has_earlier_writes })
    }
}
