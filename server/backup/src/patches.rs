//! Walks a selection of a point in one pass and bounded memory, however much the logs have changed.
//!
//! An [`Overlay`] folds the logs into one patch for each path. The patches that don't fit into
//! memory move to a temporary file.

mod file;

use std::{collections::BTreeSet, io, mem};

use menagerie_datadir::{Overlay, SnapshotReader, StoredAcl, Transaction, Znode};

use self::file::{PatchFile, to_io};
use crate::{
    Error, Point,
    point::{acl_budget, read_znodes},
};

const MAX_HELD_BYTES: usize = 8 << 20;
/// An estimate of what a loaded path costs beside its text.
const PATH_BYTES: usize = 64;

type HeldPatches = Overlay<Option<Vec<u8>>>;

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
        let mut patches = Patches { max_bytes, ..Patches::default() };
        let reached = self.read_logs(|logged| {
            if logged.is_after_backup {
                patches.held.pass_snapshot();
            }
            patches.apply(logged.transaction, &keeps).map_err(Error::TempFile)
        })?;
        let mut merger = patches.finish().map_err(Error::TempFile)?;
        let max_acl_bytes = acl_budget(&merger.held);
        self.with_snapshot(|name, content| {
            let reader = SnapshotReader::<StoredAcl>::with_acls(content, max_acl_bytes, |_| {});
            read_znodes(name, reader, &reached, |path, znode| {
                if keeps(path)
                    && let Some(merged) = merger.merge(path, znode)?
                {
                    visit(path, merged)?;
                }
                Ok(())
            })
        })?;
        Ok(merger.visit_created(visit)?)
    }
}

/// The effect of any number of transactions on a snapshot.
pub struct Patches {
    held: HeldPatches,
    max_bytes: usize,
    spill: Spill,
}

impl Default for Patches {
    fn default() -> Self {
        Self { held: HeldPatches::default(), max_bytes: MAX_HELD_BYTES, spill: Spill::default() }
    }
}

impl Patches {
    /// Applies the next transaction to the paths that `keeps` selects.
    pub fn apply(
        &mut self,
        transaction: Transaction,
        keeps: impl Fn(&str) -> bool,
    ) -> io::Result<()> {
        self.held.try_apply(transaction, |held, path| {
            if !keeps(path) {
                return Ok(false);
            }
            self.spill.prepare(held, self.max_bytes, path).map(|()| true)
        })
    }

    /// Ends the transactions. Nothing is written to the file after this.
    pub fn finish(self) -> io::Result<Merger> {
        let Self { mut held, spill: Spill { mut file, loaded, .. }, .. } = self;
        if let Some(file) = &mut file {
            file.store(held.drain(), loaded)?;
        }
        Ok(Merger { held, file })
    }
}

/// Applies [`Patches`] to a snapshot that streams past.
pub struct Merger {
    held: HeldPatches,
    /// If there is one, it has all patches.
    file: Option<PatchFile>,
}

impl Merger {
    /// Returns what has become of one of the snapshot's znodes, or `None` if it was deleted.
    pub fn merge(&mut self, path: &str, znode: Znode) -> io::Result<Option<Znode>> {
        let Some(file) = &mut self.file else { return Ok(self.held.merge(path, znode)) };
        Ok(match file.take(path)? {
            Some(patch) => overlay_of(path, &patch)?.merge(path, znode),
            None => Some(znode),
        })
    }

    /// Visits the znodes that the snapshot lacked, with parents first.
    pub fn visit_created(
        self,
        mut visit: impl FnMut(&str, Znode) -> io::Result<()>,
    ) -> io::Result<()> {
        let mut visit_all = |patches: HeldPatches| {
            patches.into_created().try_for_each(|(path, znode)| visit(&path, znode))
        };
        match self.file {
            Some(file) => file.visit_rest(|path, patch| visit_all(overlay_of(path, patch)?)),
            None => visit_all(self.held),
        }
    }
}

fn overlay_of(path: &str, patch: &[u8]) -> io::Result<HeldPatches> {
    let mut overlay = HeldPatches::default();
    overlay.restore(path, patch).map_err(to_io)?;
    Ok(overlay)
}

/// Moves patches between an overlay and the file.
#[derive(Default)]
struct Spill {
    file: Option<PatchFile>,
    /// The paths whose entries in the file are outdated, since the overlay has taken them back.
    loaded: BTreeSet<String>,
    loaded_bytes: usize,
}

impl Spill {
    /// Makes room in the overlay, and gives it the path's patch if the file has that.
    fn prepare(
        &mut self,
        overlay: &mut HeldPatches,
        max_bytes: usize,
        path: &str,
    ) -> io::Result<()> {
        if overlay.bytes() + self.loaded_bytes > max_bytes {
            let file = match self.file.take() {
                Some(file) => file,
                None => PatchFile::new()?,
            };
            self.file.insert(file).store(overlay.drain(), mem::take(&mut self.loaded))?;
            self.loaded_bytes = 0;
        }
        if let Some(file) = &self.file
            && !self.loaded.contains(path)
            && let Some(patch) = file.get(path)?
        {
            overlay.restore(path, &patch).map_err(to_io)?;
            self.loaded.insert(path.to_owned());
            self.loaded_bytes += PATH_BYTES + path.len();
        }
        Ok(())
    }
}
