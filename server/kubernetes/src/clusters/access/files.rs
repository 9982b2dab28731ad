//! Detects changes to a kubeconfig and the files it references. Also detects the symlink swap with
//! which Kubernetes updates mounted files.

use std::{
    fs,
    path::{Path, PathBuf},
    time::SystemTime,
};

#[derive(Debug, Default)]
pub(super) struct WatchedFiles(Vec<(PathBuf, Stamp)>);

/// Modification time and size; `None` if the file doesn't exist.
type Stamp = Option<(SystemTime, u64)>;

impl WatchedFiles {
    /// Starts tracking a file. Call this before reading it, so that no change is missed.
    pub(super) fn add(&mut self, path: impl Into<PathBuf>) {
        let path = path.into();
        let stamp = stamp(&path);
        self.0.push((path, stamp));
    }

    pub(super) fn has_changed(&self) -> bool {
        self.0.iter().any(|(path, previous)| stamp(path) != *previous)
    }
}

fn stamp(path: &Path) -> Stamp {
    let metadata = fs::metadata(path).ok()?;
    Some((metadata.modified().ok()?, metadata.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn creation_write_and_removal_are_detected() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("token");
        let watch = || {
            let mut files = WatchedFiles::default();
            files.add(&path);
            files
        };
        let absent = watch();
        assert!(!absent.has_changed());
        fs::write(&path, "one").unwrap();
        assert!(absent.has_changed());
        let created = watch();
        assert!(!created.has_changed());
        fs::write(&path, "three").unwrap();
        assert!(created.has_changed());
        let modified = watch();
        fs::remove_file(&path).unwrap();
        assert!(modified.has_changed());
    }
}
