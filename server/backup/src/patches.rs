//! Walks a selection of a point in one pass and bounded memory, however much the logs have changed.
//!
//! The logs are folded into one patch for each path, by the rules of
//! [`Overlay`](menagerie_datadir::Overlay). The patches that don't fit into memory move to a
//! temporary file.

mod file;

use std::{
    collections::{BTreeMap, HashMap},
    io, mem,
};

use menagerie_datadir::{
    Change, Lifetime, RetainedAcl, SnapshotReader, Stat, StoredAcl, Transaction, Znode, parent_of,
};
use menagerie_model::Zxid;
use serde::{Deserialize, Serialize};

use self::file::PatchFile;
use crate::{
    Error, Point,
    point::{Logged, MAX_CHANGES_MIB, MIN_ACL_BYTES, read_znodes},
    replay::ENTRY_BYTES,
};

const MAX_HELD_BYTES: usize = 8 << 20;
/// An estimate of what a patch costs in memory beside its path and data.
const PATCH_BYTES: usize = 384;

impl Point<'_> {
    /// Visits the same znodes in the same order as [`Self::walk`], but keeps the changed ones in a
    /// temporary file once they exceed a few MiB.
    ///
    /// [`Error::TempFile`] only occurs before the first visit.
    pub fn walk_spilling(
        &self,
        keeps: impl Fn(&str) -> bool + Sync,
        visit: impl FnMut(&str, Znode) -> io::Result<()> + Send,
    ) -> Result<(), Error> {
        self.walk_within(MAX_HELD_BYTES, keeps, visit)
    }

    pub(crate) fn walk_within(
        &self,
        max_bytes: usize,
        keeps: impl Fn(&str) -> bool + Sync,
        mut visit: impl FnMut(&str, Znode) -> io::Result<()> + Send,
    ) -> Result<(), Error> {
        let mut patches = Patches::default();
        let mut acls = Acls::default();
        let reached = self.read_logs(|logged| {
            patches.apply(logged, &mut acls, &keeps).map_err(Error::TempFile)?;
            if acls.bytes > MAX_CHANGES_MIB << 20 {
                return Err(Error::TooLarge(MAX_CHANGES_MIB));
            }
            if patches.held_bytes > max_bytes {
                patches.spill().map_err(Error::TempFile)?;
            }
            Ok(())
        })?;
        if patches.file.is_some() {
            patches.spill().map_err(Error::TempFile)?;
        }

        let max_acl_bytes = (MAX_CHANGES_MIB << 20).saturating_sub(acls.bytes).max(MIN_ACL_BYTES);
        self.with_snapshot(|name, content| {
            let reader = SnapshotReader::<StoredAcl>::with_acls(content, max_acl_bytes, |_| {});
            read_znodes(name, reader, reached.zxid, |path, znode| {
                if keeps(path)
                    && let Some(znode) = patches.take(path)?.apply_to(Some(znode), &acls)
                {
                    visit(path, znode)?;
                }
                Ok(())
            })
        })?;
        patches.visit_rest(|path, patch| match patch.apply_to(None, &acls) {
            Some(znode) => visit(path, znode),
            None => Ok(()),
        })?;
        Ok(())
    }
}

#[derive(Default)]
struct Patches {
    /// These replace the ones in the file.
    held: BTreeMap<String, Patch>,
    held_bytes: usize,
    file: Option<PatchFile>,
}

impl Patches {
    fn apply(
        &mut self,
        logged: Logged,
        acls: &mut Acls,
        keeps: &impl Fn(&str) -> bool,
    ) -> io::Result<()> {
        let is_after_backup = logged.is_after_backup;
        let Transaction { zxid, time_ms, changes, .. } = logged.transaction;
        for change in changes {
            match change {
                Change::Create { path, data, acl, lifetime, parent_created_children } => {
                    self.update(parent_of(&path), keeps, |patch| {
                        let created = Some((parent_created_children, zxid));
                        patch.child_created = patch.child_created.max(created);
                    })?;
                    self.update(&path, keeps, |patch| {
                        let is_new = is_after_backup && patch.is_empty();
                        let owner = lifetime.to_owner();
                        patch.reset(Base::Created { zxid, time_ms, owner, is_new });
                        patch.data = data;
                        patch.data_write = Some(DataWrite { zxid, time_ms, version: 0 });
                        patch.acl = Some((acls.intern(acl), 0));
                    })?;
                }
                Change::Delete { path } => self.delete(&path, zxid, keeps)?,
                Change::CloseSession { ephemerals } => {
                    for path in ephemerals.into_iter().flatten() {
                        self.delete(&path, zxid, keeps)?;
                    }
                }
                Change::SetData { path, data, version } => self.update(&path, keeps, |patch| {
                    patch.data = data;
                    patch.data_write = Some(DataWrite { zxid, time_ms, version });
                })?,
                Change::SetAcl { path, acl, aversion } => self.update(&path, keeps, |patch| {
                    patch.acl = Some((acls.intern(acl), aversion));
                })?,
                Change::Check { .. } | Change::CreateSession { .. } | Change::Refused { .. } => {}
            }
        }
        Ok(())
    }

    fn delete(&mut self, path: &str, zxid: Zxid, keeps: &impl Fn(&str) -> bool) -> io::Result<()> {
        self.update(parent_of(path), keeps, |patch| patch.child_deleted = Some(zxid))?;
        self.update(path, keeps, |patch| {
            let is_new = matches!(patch.base, Base::Created { is_new: true, .. });
            patch.reset(if is_new { Base::Snapshot } else { Base::Deleted });
        })
    }

    fn update(
        &mut self,
        path: &str,
        keeps: &impl Fn(&str) -> bool,
        change: impl FnOnce(&mut Patch),
    ) -> io::Result<()> {
        if !keeps(path) {
            return Ok(());
        }
        let mut patch = match (self.held.remove(path), &self.file) {
            (Some(patch), _) => {
                self.held_bytes -= patch.bytes(path);
                patch
            }
            (None, Some(file)) => file.get(path)?,
            (None, None) => Patch::default(),
        };
        change(&mut patch);
        if !patch.is_empty() || patch.number.is_some() {
            self.held_bytes += patch.bytes(path);
            self.held.insert(path.to_owned(), patch);
        }
        Ok(())
    }

    fn spill(&mut self) -> io::Result<()> {
        let file = match self.file.take() {
            Some(file) => file,
            None => PatchFile::new()?,
        };
        self.held_bytes = 0;
        self.file.insert(file).store(mem::take(&mut self.held))
    }

    /// Returns a path's patch, which may be empty. If there is a file, it must have all patches.
    fn take(&mut self, path: &str) -> io::Result<Patch> {
        match &mut self.file {
            Some(file) => file.take(path),
            None => Ok(self.held.remove(path).unwrap_or_default()),
        }
    }

    /// Visits the patches that weren't taken, by path and so with parents first.
    fn visit_rest(self, mut visit: impl FnMut(&str, Patch) -> io::Result<()>) -> io::Result<()> {
        match self.file {
            Some(file) => file.visit_rest(visit),
            None => self.held.into_iter().try_for_each(|(path, patch)| visit(&path, patch)),
        }
    }
}

/// The last write to each part of a znode. The default changes nothing.
#[derive(Default, Serialize, Deserialize)]
struct Patch {
    base: Base,
    /// The data of `data_write`.
    #[serde(skip)]
    data: Option<Vec<u8>>,
    data_write: Option<DataWrite>,
    /// An index into [`Acls`], with the new `aversion`.
    acl: Option<(usize, i32)>,
    /// The znode's `created_children` after a creation, and its zxid.
    child_created: Option<(i32, Zxid)>,
    child_deleted: Option<Zxid>,
    /// The number of this path's entry in the file, if it has one.
    #[serde(skip)]
    number: Option<u64>,
}

/// What the writes of a patch apply to.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
enum Base {
    #[default]
    Snapshot,
    /// If `is_new`, the snapshot can't have the path, so a deletion leaves no patch.
    Created {
        zxid: Zxid,
        time_ms: i64,
        owner: u64,
        is_new: bool,
    },
    Deleted,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
struct DataWrite {
    zxid: Zxid,
    time_ms: i64,
    version: i32,
}

impl Patch {
    fn is_empty(&self) -> bool {
        matches!(self.base, Base::Snapshot)
            && self.data_write.is_none()
            && self.acl.is_none()
            && self.child_created.is_none()
            && self.child_deleted.is_none()
    }

    fn bytes(&self, path: &str) -> usize {
        PATCH_BYTES + path.len() + self.data.as_ref().map_or(0, Vec::capacity)
    }

    fn reset(&mut self, base: Base) {
        *self = Self { base, number: self.number, ..Self::default() };
    }

    /// Returns what has become of the snapshot's znode, or `None` if the path doesn't exist.
    fn apply_to(self, in_snapshot: Option<Znode>, acls: &Acls) -> Option<Znode> {
        let mut znode = match self.base {
            Base::Snapshot => in_snapshot?,
            Base::Created { zxid, time_ms, owner, .. } => {
                let stat = Stat {
                    czxid: zxid,
                    mzxid: zxid,
                    pzxid: zxid,
                    ctime_ms: time_ms,
                    mtime_ms: time_ms,
                    version: 0,
                    created_children: 0,
                    aversion: 0,
                    lifetime: Lifetime::from_owner(owner),
                };
                Znode { data: None, acl: None, stat }
            }
            Base::Deleted => return None,
        };
        if let Some(DataWrite { zxid, time_ms, version }) = self.data_write {
            znode.data = self.data;
            znode.stat = Stat { mzxid: zxid, mtime_ms: time_ms, version, ..znode.stat };
        }
        if let Some((index, aversion)) = self.acl {
            znode.acl = Some(acls.all[index].clone());
            znode.stat.aversion = aversion;
        }
        if let Some((count, zxid)) = self.child_created
            && count > znode.stat.created_children
        {
            znode.stat.created_children = count;
            znode.stat.pzxid = zxid;
        }
        if let Some(zxid) = self.child_deleted {
            znode.stat.pzxid = zxid.max(znode.stat.pzxid);
        }
        Some(znode)
    }
}

/// The distinct ACLs that the logs give to the selected znodes.
#[derive(Default)]
struct Acls {
    all: Vec<StoredAcl>,
    indexes: HashMap<StoredAcl, usize>,
    bytes: usize,
}

impl Acls {
    fn intern(&mut self, acl: StoredAcl) -> usize {
        if let Some(index) = self.indexes.get(&acl) {
            return *index;
        }
        let index = self.all.len();
        self.bytes += ENTRY_BYTES + acl.heap_bytes();
        self.all.push(acl.clone());
        self.indexes.insert(acl, index);
        index
    }
}
