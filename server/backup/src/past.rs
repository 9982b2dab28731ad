//! One znode at a point: its state, its children, and the writes to it since the backup.

use std::collections::{BTreeSet, VecDeque};

use menagerie_datadir::{
    Change, Overlay, Retained, SessionId, SnapshotReader, StoredAcl, Znode, parent_of,
};
use menagerie_model::{Timestamp, Zxid, backups::past::ChangeSeries};

use crate::{
    Error, Point,
    point::{acl_budget, read_znodes},
    series::SeriesFinder,
};

const MAX_EXCERPT_BYTES: usize = 4 << 10;
const MAX_CHILDREN: usize = 200;
const MAX_WRITES: usize = 50;
const MAX_SERIES: usize = 10;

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
    /// The series of changes to the znode and those below it that began last, oldest first.
    pub series: Vec<ChangeSeries>,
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
    /// If the write is a deletion, the last transaction at which the subtree was whole. A recursive
    /// delete removes its root last.
    pub whole_at: Option<Zxid>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    pub data: Excerpt,
    /// Empty if it is unknown.
    pub acl: StoredAcl,
}

/// The parts that writes have set. The other parts are as they were before.
#[derive(Clone, Default)]
struct Edit {
    is_deleted: bool,
    data: Option<Excerpt>,
    acl: Option<StoredAcl>,
}

impl Edit {
    fn from_change(change: &Change, wanted: &str) -> Option<Self> {
        let excerpt = |data: &Option<Vec<u8>>| Some(Excerpt::new(wanted, data.clone()));
        Some(match change {
            Change::Create { path, data, acl, .. } if path == wanted => {
                Self { is_deleted: false, data: excerpt(data), acl: Some(acl.clone()) }
            }
            Change::SetData { path, data, .. } if path == wanted => {
                Self { data: excerpt(data), ..Self::default() }
            }
            Change::SetAcl { path, acl, .. } if path == wanted => {
                Self { acl: Some(acl.clone()), ..Self::default() }
            }
            Change::Delete { path } if path == wanted => {
                Self { is_deleted: true, ..Self::default() }
            }
            Change::CloseSession { ephemerals }
                if ephemerals.iter().flatten().any(|path| path == wanted) =>
            {
                Self { is_deleted: true, ..Self::default() }
            }
            _ => return None,
        })
    }

    /// Shares the memory of an equal ACL, because the limit counts each distinct one once.
    fn share_acl<'a>(&mut self, mut others: impl Iterator<Item = &'a Self>) {
        if let Some(other) = others.find(|other| other.acl == self.acl) {
            self.acl.clone_from(&other.acl);
        }
    }

    fn extend(&mut self, later: Self) {
        *self = Self {
            is_deleted: later.is_deleted,
            data: later.data.or(self.data.take()),
            acl: later.acl.or(self.acl.take()),
        };
    }

    fn apply_to(self, before: Option<&Version>) -> Option<Version> {
        if self.is_deleted {
            return None;
        }
        let data = self.data.or_else(|| before.map(|before| before.data.clone()))?;
        Some(Version {
            data,
            acl: self.acl.or_else(|| before.map(|before| before.acl.clone())).unwrap_or_default(),
        })
    }
}

/// The wanted znode and its children, as they turn up.
#[derive(Default)]
struct Family {
    znode: Option<Znode<Excerpt>>,
    /// The first names.
    children: BTreeSet<String>,
    child_count: u64,
}

impl Family {
    fn add(&mut self, wanted: &str, path: &str, found: Znode<Excerpt>) {
        if path == wanted {
            self.znode = Some(found);
            return;
        }
        self.child_count += 1;
        self.children.insert(path.rsplit('/').next().unwrap_or_default().to_owned());
        if self.children.len() > MAX_CHILDREN {
            self.children.pop_last();
        }
    }
}

impl Point<'_> {
    pub fn read_past(&self, wanted: &str) -> Result<Past, Error> {
        let keeps = |path: &str| path == wanted || parent_of(path) == wanted;
        let mut overlay = Overlay::<Excerpt>::default();
        // The writes that aren't listed. The snapshot is too fuzzy to tell what came before those
        // within the backup.
        let mut earlier = Edit::default();
        let mut listed: VecDeque<(PastWrite, Edit)> = VecDeque::new();
        let mut has_earlier_writes = false;
        let mut finder = SeriesFinder::new();
        let mut series = Vec::new();
        let subtree = |path: &str| is_within(path, wanted).then_some(());
        let reached = self.read_logs(|mut logged| {
            finder.add(&logged.transaction, logged.previous, subtree, |extended, _| {
                keep_recent(&mut series, extended)
            });
            let transaction = &mut logged.transaction;
            // Of the children, only the names are needed.
            for change in &mut transaction.changes {
                if let Change::Create { path, data, .. } | Change::SetData { path, data, .. } =
                    change
                    && path != wanted
                {
                    *data = None;
                }
            }
            for mut edit in
                transaction.changes.iter().filter_map(|change| Edit::from_change(change, wanted))
            {
                if logged.is_after_backup {
                    edit.share_acl(listed.iter().map(|(_, edit)| edit));
                    let session = transaction.session;
                    let whole_at = if edit.is_deleted {
                        Some(finder.before_deletions(session, ()).unwrap_or(logged.previous))
                    } else {
                        None
                    };
                    let at = Timestamp::from_ms(transaction.time_ms);
                    listed.push_back((
                        PastWrite {
                            zxid: transaction.zxid,
                            at,
                            session,
                            before: None,
                            after: None,
                            whole_at,
                        },
                        edit,
                    ));
                } else {
                    earlier.extend(edit);
                }
                if listed.len() > MAX_WRITES
                    && let Some((_, oldest)) = listed.pop_front()
                {
                    earlier.extend(oldest);
                    has_earlier_writes = true;
                }
            }
            logged.apply_within_limit(&mut overlay, keeps)
        })?;

        let mut in_snapshot = None;
        let mut family = Family::default();
        let max_acl_bytes = acl_budget(&overlay);
        let mut visit = |path: &str, found: Znode| {
            if path == wanted {
                in_snapshot = Some(Version {
                    data: Excerpt::new(path, found.data.clone()),
                    acl: found.acl.clone().unwrap_or_default(),
                });
            }
            if keeps(path)
                && let Some(merged) = overlay.merge(path, found)
            {
                family.add(wanted, path, merged);
            }
            Ok(())
        };
        self.with_snapshot(|name, content| {
            read_znodes(
                name,
                SnapshotReader::with_acls(content, max_acl_bytes, |_| {}),
                reached.zxid,
                &mut visit,
            )
        })?;
        overlay.into_created().for_each(|(path, created)| family.add(wanted, &path, created));

        let mut current = earlier.apply_to(in_snapshot.as_ref());
        let mut writes = Vec::new();
        for (write, edit) in listed {
            let after = edit.apply_to(current.as_ref());
            let before = std::mem::replace(&mut current, after.clone());
            writes.push(PastWrite { before, after, ..write });
        }
        Ok(Past {
            zxid: reached.zxid,
            znode: family.znode,
            children: family.children.into_iter().collect(),
            child_count: family.child_count,
            writes,
            has_earlier_writes,
            series,
        })
    }
}

fn is_within(path: &str, root: &str) -> bool {
    let Some(rest) = path.strip_prefix(root) else { return false };
    root == "/" || rest.is_empty() || rest.starts_with('/')
}

/// Adds a series that has begun, or updates one that is still listed.
fn keep_recent(recent: &mut Vec<ChangeSeries>, series: &ChangeSeries) {
    if series.changes == 1 {
        recent.push(series.clone());
        recent.drain(..recent.len().saturating_sub(MAX_SERIES));
    } else if let Some(listed) = recent.iter_mut().find(|listed| listed.before == series.before) {
        listed.clone_from(series);
    }
}
