//! Walks a selection of a point in one pass and bounded memory, however much the logs have changed.
//!
//! An [`Overlay`] folds the logs into one patch for each path. The patches that don't fit into
//! memory move to a temporary file.

mod file;

use std::{collections::BTreeSet, io, mem};

use menagerie_datadir::{Overlay, SnapshotReader, StoredAcl, Znode};

use self::file::{PatchFile, to_io};
use crate::{
    Error, Point,
    point::{acl_budget, read_znodes},
};

const MAX_HELD_BYTES: usize = 8 << 20;
/// An estimate of what a loaded path costs beside its text.
const PATH_BYTES: usize = 64;

type Patches = Overlay<Option<Vec<u8>>>;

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
        let mut overlay = Patches::default();
        let mut spill = Spill { max_bytes, file: None, loaded: BTreeSet::new(), loaded_bytes: 0 };
        let reached = self.read_logs(|logged| {
            logged.try_apply(&mut overlay, |overlay, path| {
                if !keeps(path) {
                    return Ok(false);
                }
                spill.prepare(overlay, path).map(|()| true).map_err(Error::TempFile)
            })
        })?;
        let Some(mut file) = spill.file else {
            return self.walk_overlay(overlay, reached.zxid, keeps, visit);
        };
        file.store(overlay.drain(), spill.loaded).map_err(Error::TempFile)?;

        let max_acl_bytes = acl_budget(&overlay);
        self.with_snapshot(|name, content| {
            let reader = SnapshotReader::<StoredAcl>::with_acls(content, max_acl_bytes, |_| {});
            read_znodes(name, reader, reached.zxid, |path, znode| {
                if !keeps(path) {
                    return Ok(());
                }
                let merged = match file.take(path)? {
                    Some(patch) => overlay_of(path, &patch)?.merge(path, znode),
                    None => Some(znode),
                };
                if let Some(znode) = merged {
                    visit(path, znode)?;
                }
                Ok(())
            })
        })?;
        file.visit_rest(|path, patch| {
            overlay_of(path, patch)?.into_created().try_for_each(|(_, znode)| visit(path, znode))
        })?;
        Ok(())
    }
}

fn overlay_of(path: &str, patch: &[u8]) -> io::Result<Patches> {
    let mut overlay = Patches::default();
    overlay.restore(path, patch).map_err(to_io)?;
    Ok(overlay)
}

/// Moves patches between an overlay and the file.
struct Spill {
    max_bytes: usize,
    file: Option<PatchFile>,
    /// The paths whose entries in the file are outdated, since the overlay has taken them back.
    loaded: BTreeSet<String>,
    loaded_bytes: usize,
}

impl Spill {
    /// Makes room in the overlay, and gives it the path's patch if the file has that.
    fn prepare(&mut self, overlay: &mut Patches, path: &str) -> io::Result<()> {
        if overlay.bytes() + self.loaded_bytes > self.max_bytes {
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
