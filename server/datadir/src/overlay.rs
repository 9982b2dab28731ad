//! Replays transactions without the tree in memory: folds them into one patch for each path, and
//! applies those to a streamed snapshot.
//!
//! No patch depends on another, so a caller may keep only some paths, such as a subtree or as many
//! as fit into memory.

mod encoding;

use std::{
    collections::{BTreeMap, HashSet},
    convert::Infallible,
};

use menagerie_model::Zxid;

use crate::{Change, RetainedAcl, Stat, StoredAcl, Transaction, Znode, parent_of};

/// An estimate of what a patch or a distinct ACL costs beside its text and data.
const OVERHEAD_BYTES: usize = 256;

/// The part of a znode's data that a caller keeps.
pub trait Retained {
    fn new(path: &str, data: Option<Vec<u8>>) -> Self;

    fn heap_bytes(&self) -> usize {
        0
    }
}

impl Retained for Option<Vec<u8>> {
    fn new(_: &str, data: Option<Vec<u8>>) -> Self {
        data
    }

    fn heap_bytes(&self) -> usize {
        self.as_ref().map_or(0, Vec::capacity)
    }
}

/// The effect of a series of transactions on a snapshot.
///
/// A session's end removes only the ephemeral znodes that its transaction lists, which is none
/// without `closeSessionTxn.enabled`.
pub struct Overlay<D, A = StoredAcl> {
    patches: BTreeMap<String, Patch<D, A>>,
    acls: HashSet<A>,
    is_past_snapshot: bool,
    bytes: usize,
}

enum Patch<D, A> {
    /// Replaces what the snapshot has. If `is_new`, the snapshot can't have the path.
    Created {
        znode: Znode<D, A>,
        is_new: bool,
    },
    Changed(Changes<D, A>),
    Deleted,
}

/// The last write to each part of a znode.
struct Changes<D, A> {
    data: Option<DataWrite<D>>,
    /// With the new `aversion`.
    acl: Option<(A, i32)>,
    /// The parent's `created_children` after a creation, and its zxid.
    child_created: Option<(i32, Zxid)>,
    child_deleted: Option<Zxid>,
}

struct DataWrite<D> {
    data: D,
    zxid: Zxid,
    time_ms: i64,
    version: i32,
}

impl<D, A> Default for Overlay<D, A> {
    fn default() -> Self {
        Self { patches: BTreeMap::new(), acls: HashSet::new(), is_past_snapshot: false, bytes: 0 }
    }
}

impl<D: Retained, A: RetainedAcl> Overlay<D, A> {
    /// Returns an estimate of the memory in use.
    pub const fn bytes(&self) -> usize {
        self.bytes
    }

    /// Declares that the snapshot has no trace of later transactions. A znode that they create and
    /// delete then costs no memory.
    pub const fn pass_snapshot(&mut self) {
        self.is_past_snapshot = true;
    }

    /// Applies the next transaction to the paths that `keeps` selects.
    pub fn apply(&mut self, transaction: Transaction, keeps: impl Fn(&str) -> bool) {
        let Ok(()) = self.try_apply(transaction, |_, path| Ok::<_, Infallible>(keeps(path)));
    }

    /// Works like [`Self::apply`]. It calls `keeps` right before each change of a path's patch, so
    /// that `keeps` may drain the overlay and restore that patch.
    pub fn try_apply<E>(
        &mut self,
        transaction: Transaction,
        mut keeps: impl FnMut(&mut Self, &str) -> Result<bool, E>,
    ) -> Result<(), E> {
        let Transaction { zxid, time_ms, changes, .. } = transaction;
        for change in changes {
            match change {
                Change::Create { path, data, acl, lifetime, parent_created_children } => {
                    if keeps(self, parent_of(&path))? {
                        self.change(
                            parent_of(&path),
                            Changes {
                                child_created: Some((parent_created_children, zxid)),
                                ..Changes::NONE
                            },
                        );
                    }
                    if keeps(self, &path)? {
                        let stat = Stat::created(zxid, time_ms, lifetime);
                        let znode =
                            Znode { data: D::new(&path, data), acl: Some(self.intern(acl)), stat };
                        let is_new = self.take(&path).is_none() && self.is_past_snapshot;
                        self.put(path, Patch::Created { znode, is_new });
                    }
                }
                Change::Delete { path } => self.delete(path, zxid, &mut keeps)?,
                Change::CloseSession { ephemerals } => {
                    for path in ephemerals.into_iter().flatten() {
                        self.delete(path, zxid, &mut keeps)?;
                    }
                }
                Change::SetData { path, data, version } if keeps(self, &path)? => {
                    let data =
                        Some(DataWrite { data: D::new(&path, data), zxid, time_ms, version });
                    self.change(&path, Changes { data, ..Changes::NONE });
                }
                Change::SetAcl { path, acl, aversion } if keeps(self, &path)? => {
                    let acl = Some((self.intern(acl), aversion));
                    self.change(&path, Changes { acl, ..Changes::NONE });
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Forgets the paths that `keeps` doesn't select.
    pub fn retain(&mut self, keeps: impl Fn(&str) -> bool) {
        self.patches.retain(|path, _| keeps(path));
        self.acls = self.patches.values().filter_map(Patch::acl).cloned().collect();
        let patches = self.patches.iter().map(|(path, patch)| patch.bytes(path));
        self.bytes = patches.chain(self.acls.iter().map(acl_bytes)).sum();
    }

    /// Returns each changed path with its share of the memory. An ACL counts for every path that
    /// has it.
    pub fn sizes(&self) -> impl Iterator<Item = (&str, usize)> {
        self.patches.iter().map(|(path, patch)| {
            (path.as_str(), patch.bytes(path) + patch.acl().map_or(0, acl_bytes))
        })
    }

    /// Returns what has become of one of the snapshot's znodes, or `None` if it was deleted.
    pub fn merge(&mut self, path: &str, znode: Znode<Option<Vec<u8>>, A>) -> Option<Znode<D, A>> {
        let convert = |Znode { data, acl, stat }| Znode { data: D::new(path, data), acl, stat };
        match self.take(path) {
            None => Some(convert(znode)),
            Some(Patch::Created { znode, .. }) => Some(znode),
            Some(Patch::Changed(changes)) => {
                let mut znode = convert(znode);
                changes.apply_to(&mut znode);
                Some(znode)
            }
            Some(Patch::Deleted) => None,
        }
    }

    /// Returns the znodes that the snapshot lacked, with parents first. Call it after all its
    /// znodes were merged.
    pub fn into_created(self) -> impl Iterator<Item = (String, Znode<D, A>)> {
        self.patches.into_iter().filter_map(|(path, patch)| {
            if let Patch::Created { znode, .. } = patch { Some((path, znode)) } else { None }
        })
    }

    fn delete<E>(
        &mut self,
        path: String,
        zxid: Zxid,
        keeps: &mut impl FnMut(&mut Self, &str) -> Result<bool, E>,
    ) -> Result<(), E> {
        if keeps(self, parent_of(&path))? {
            self.change(parent_of(&path), Changes { child_deleted: Some(zxid), ..Changes::NONE });
        }
        if keeps(self, &path)?
            && !matches!(self.take(&path), Some(Patch::Created { is_new: true, .. }))
        {
            self.put(path, Patch::Deleted);
        }
        Ok(())
    }

    fn change(&mut self, path: &str, changes: Changes<D, A>) {
        let Some(patch) = self.patches.get_mut(path) else {
            return self.put(path.to_owned(), Patch::Changed(changes));
        };
        self.bytes -= patch.bytes(path);
        match patch {
            Patch::Created { znode, .. } => changes.apply_to(znode),
            Patch::Changed(earlier) => earlier.extend(changes),
            Patch::Deleted => {}
        }
        self.bytes += patch.bytes(path);
    }

    fn put(&mut self, path: String, patch: Patch<D, A>) {
        self.bytes += patch.bytes(&path);
        self.patches.insert(path, patch);
    }

    fn take(&mut self, path: &str) -> Option<Patch<D, A>> {
        self.patches.remove(path).inspect(|patch| self.bytes -= patch.bytes(path))
    }

    fn intern(&mut self, acl: StoredAcl) -> A {
        let acl = A::new(acl);
        if let Some(known) = self.acls.get(&acl) {
            return known.clone();
        }
        self.bytes += acl_bytes(&acl);
        self.acls.insert(acl.clone());
        acl
    }
}

impl<D: Retained, A> Patch<D, A> {
    fn bytes(&self, path: &str) -> usize {
        let data = match self {
            Self::Created { znode, .. } => Some(&znode.data),
            Self::Changed(changes) => changes.data.as_ref().map(|write| &write.data),
            Self::Deleted => None,
        };
        OVERHEAD_BYTES + path.len() + data.map_or(0, D::heap_bytes)
    }

    fn acl(&self) -> Option<&A> {
        match self {
            Self::Created { znode, .. } => znode.acl.as_ref(),
            Self::Changed(changes) => changes.acl.as_ref().map(|(acl, _)| acl),
            Self::Deleted => None,
        }
    }
}

impl<D, A> Changes<D, A> {
    const NONE: Self = Self { data: None, acl: None, child_created: None, child_deleted: None };

    fn extend(&mut self, later: Self) {
        self.data = later.data.or(self.data.take());
        self.acl = later.acl.or(self.acl.take());
        self.child_created = self.child_created.max(later.child_created);
        self.child_deleted = self.child_deleted.max(later.child_deleted);
    }

    /// Follows the rules of [`Tree::apply`](crate::Tree::apply).
    fn apply_to(self, znode: &mut Znode<D, A>) {
        let stat = &mut znode.stat;
        if let Some(DataWrite { data, zxid, time_ms, version }) = self.data {
            znode.data = data;
            *stat = Stat { mzxid: zxid, mtime_ms: time_ms, version, ..*stat };
        }
        if let Some((acl, aversion)) = self.acl {
            znode.acl = Some(acl);
            stat.aversion = aversion;
        }
        if let Some((count, zxid)) =
            self.child_created.filter(|(count, _)| *count > stat.created_children)
        {
            stat.created_children = count;
            stat.pzxid = zxid;
        }
        stat.pzxid = self.child_deleted.map_or(stat.pzxid, |zxid| zxid.max(stat.pzxid));
    }
}

fn acl_bytes(acl: &impl RetainedAcl) -> usize {
    OVERHEAD_BYTES + acl.heap_bytes()
}
