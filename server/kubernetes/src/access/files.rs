//! Detects changes to a kubeconfig and the files it references. Also detects the symlink swap with which Kubernetes updates mounted files.

use std::{
    fs,
    path::{Path, PathBuf},
    time::SystemTime,
};

#[derive(Debug, Default)]
pub(super) struct Files(Vec<(PathBuf, Stamp)>);

/// Modification time and size; `None` if the file doesn't exist.
type Stamp = Option<(SystemTime, u64)>;

impl Files {
    /// Starts tracking a file. Call this before reading it, so that no change is missed.
    pub(super) fn add(&mut self, path: impl Into<PathBuf>) {
        let path = path.into();
        let stamp = stamp(&path);
        self.0.push((path, stamp));
    }

    pub(super) fn changed(&self) -> bool {
        self.0.iter().any(|(path, before)| stamp(path) != *before)
    }
}

fn stamp(path: &Path) -> Stamp {
    let found = fs::metadata(path).ok()?;
    Some((found.modified().ok()?, found.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn creation_write_and_removal_are_detected() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("token");
        let seen = || {
            let mut files = Files::default();
            files.add(&path);
            files
        };
        let none = seen();
        assert!(!none.changed());
        fs::write(&path, "one").unwrap();
        assert!(none.changed());
        let one = seen();
        assert!(!one.changed());
        fs::write(&path, "three").unwrap();
        assert!(one.changed());
        let three = seen();
        fs::remove_file(&path).unwrap();
        assert!(three.changed());
    }
}
