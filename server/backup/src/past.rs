//! One znode at a point: its state, its children, and the writes to it since the backup.

use std::collections::{BTreeSet, VecDeque};

use menagerie_datadir::{
    Change, Overlay, Retained, SessionId, SnapshotReader, StoredAcl, Znode, parent_of,
};
use menagerie_model::{
    Timestamp, Zxid,
    backups::past::{ChangeKind, ChangeSeries},
    znodes::ZnodePath,
};

use crate::{
    Error, Point,
    point::{acl_budget, read_znodes},
    series::{SeriesList, kind_of},
};

const MAX_EXCERPT_BYTES: usize = 4 << 10;
const MAX_CHILDREN: usize = 200;
const MAX_WRITES: usize = 50;
/// So many of the last deletions stay listed, whatever is written after them.
const MAX_KEPT_DELETIONS: usize = 10;

#[derive(Debug)]
pub struct Past {
    /// The last transaction before the point.
    pub zxid: Zxid,
    pub znode: Option<Znode<Excerpt>>,
    /// The first names, in order.
    pub children: Vec<String>,
    pub child_count: u64,
    /// The last writes of the wanted kind and the last deletions among them, oldest first.
    pub writes: Vec<PastWrite>,
    /// The time from which those are complete, if there were more since the backup.
    pub complete_from: Option<Timestamp>,
    /// The series of changes to the znode and those below it, as a [`SeriesList`] orders them.
    pub series: Vec<ChangeSeries>,
    /// The earliest point that the backup's own logs lead to, if any before their end.
    pub earliest: Option<Zxid>,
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
    /// Whether the znode has been deleted by this write or a later one, listed or not.
    pub is_of_deleted: bool,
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

/// The writes to the wanted znode that are listed, and what the others have set.
#[derive(Default)]
struct WriteList {
    listed: VecDeque<Listed>,
    /// The writes after the last listed one.
    unlisted: Option<Edit>,
    complete_from: Option<Timestamp>,
}

struct Listed {
    /// The writes between the listed one before it and this one.
    unlisted: Option<Edit>,
    write: PastWrite,
    edit: Edit,
}

impl WriteList {
    fn add(&mut self, mut edit: Edit, write: Option<PastWrite>) {
        if edit.is_deleted {
            self.listed.iter_mut().for_each(|listed| listed.write.is_of_deleted = true);
        }
        let Some(write) = write else {
            self.unlisted = merge([self.unlisted.take(), Some(edit)]);
            return;
        };
        edit.share_acl(self.listed.iter().map(|listed| &listed.edit));
        self.listed.push_back(Listed { unlisted: self.unlisted.take(), write, edit });
        if self.listed.len() <= MAX_WRITES {
            return;
        }
        let deletions = self.listed.iter().filter(|listed| listed.edit.is_deleted).count();
        let may_go = |listed: &Listed| !listed.edit.is_deleted || deletions > MAX_KEPT_DELETIONS;
        let index = self.listed.iter().position(may_go).unwrap_or(0);
        if let Some(dropped) = self.listed.remove(index)
            && let Some(next) = self.listed.get_mut(index)
        {
            next.unlisted = merge([dropped.unlisted, Some(dropped.edit), next.unlisted.take()]);
            self.complete_from = self.complete_from.max(Some(next.write.at));
        }
    }

    /// Gives each write its versions. `current` is the one in the snapshot.
    fn into_writes(self, mut current: Option<Version>) -> Vec<PastWrite> {
        let mut writes = Vec::new();
        for Listed { unlisted, write, edit } in self.listed {
            if let Some(unlisted) = unlisted {
                current = unlisted.apply_to(current.as_ref());
            }
            let after = edit.apply_to(current.as_ref());
            let before = std::mem::replace(&mut current, after.clone());
            writes.push(PastWrite { before, after, ..write });
        }
        writes
    }
}

fn merge<const N: usize>(edits: [Option<Edit>; N]) -> Option<Edit> {
    edits.into_iter().flatten().reduce(|earlier, later| Edit {
        is_deleted: later.is_deleted,
        data: later.data.or(earlier.data),
        acl: later.acl.or(earlier.acl),
    })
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
    /// Lists only the writes and series of one `kind`, if that is given.
    pub fn read_past(&self, path: &ZnodePath, kind: Option<ChangeKind>) -> Result<Past, Error> {
        let wanted = path.as_str();
        let keeps = |path: &str| path == wanted || parent_of(path) == wanted;
        let mut overlay = Overlay::<Excerpt>::default();
        let mut writes = WriteList::default();
        let mut series = SeriesList::new(path, kind);
        let reached = self.read_logs(|mut logged| {
            series.add(logged.previous, &logged.transaction);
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
            for change in &transaction.changes {
                let Some(edit) = Edit::from_change(change, wanted) else { continue };
                // The snapshot is too fuzzy to tell what came before the writes within the backup.
                let is_listed =
                    logged.is_after_backup && kind.is_none_or(|kind| kind_of(change) == Some(kind));
                let whole_at = series.before_deletions(transaction.session);
                let write = PastWrite {
                    zxid: transaction.zxid,
                    at: Timestamp::from_ms(transaction.time_ms),
                    session: transaction.session,
                    before: None,
                    after: None,
                    whole_at: edit.is_deleted.then(|| whole_at.unwrap_or(logged.previous)),
                    is_of_deleted: edit.is_deleted,
                };
                writes.add(edit, is_listed.then_some(write));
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
        let snapshot = self.with_snapshot(|name, content| {
            read_znodes(
                name,
                SnapshotReader::with_acls(content, max_acl_bytes, |_| {}),
                &reached,
                &mut visit,
            )
        })?;
        overlay.into_created().for_each(|(path, created)| family.add(wanted, &path, created));

        Ok(Past {
            zxid: reached.zxid,
            znode: family.znode,
            children: family.children.into_iter().collect(),
            child_count: family.child_count,
            complete_from: writes.complete_from,
            writes: writes.into_writes(in_snapshot),
            series: series.finish(),
            earliest: snapshot.end,
        })
    }
}
