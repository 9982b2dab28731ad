//! The temporary folder of an upload. Its files aren't encrypted yet, so no other user may open it,
//! and it must not outlast a crash.

use std::{
    env,
    fs::{self, File, Permissions},
    io,
    os::unix::fs::PermissionsExt,
    path::Path,
};

use menagerie_core::error::LogError;
use tempfile::TempDir;

use crate::boxed;

const PREFIX: &str = "menagerie-upload-";

/// A folder that is deleted when it is dropped.
pub(super) struct UploadFolder {
    folder: TempDir,
    /// Tells other replicas on this machine that the folder is in use. The lock ends with the
    /// process.
    _lock: File,
}

impl UploadFolder {
    pub fn create_in(parent: &Path) -> io::Result<Self> {
        let folder = tempfile::Builder::new()
            .prefix(PREFIX)
            .permissions(Permissions::from_mode(0o700))
            .tempdir_in(parent)?;
        let lock = File::open(folder.path())?;
        lock.lock()?;
        Ok(Self { folder, _lock: lock })
    }

    pub fn path(&self) -> &Path {
        self.folder.path()
    }
}

/// Deletes the uploads of replicas that have crashed.
#[boxed]
pub async fn remove_abandoned_uploads() {
    let removal =
        async { tokio::task::spawn_blocking(|| remove_abandoned(&env::temp_dir())).await? };
    removal.await.ok_or_warn("could not look for abandoned uploads");
}

fn remove_abandoned(parent: &Path) -> io::Result<()> {
    for entry in fs::read_dir(parent)? {
        let entry = entry?;
        if entry.file_name().to_string_lossy().starts_with(PREFIX) && entry.file_type()?.is_dir() {
            // Those of other users can't be opened.
            remove_unless_in_use(&entry.path()).ok_or_debug("could not remove an abandoned upload");
        }
    }
    Ok(())
}

fn remove_unless_in_use(folder: &Path) -> io::Result<()> {
    // An empty folder may be about to get its lock.
    if fs::read_dir(folder)?.next().is_some() && File::open(folder)?.try_lock().is_ok() {
        fs::remove_dir_all(folder)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folder_is_closed_to_other_users() {
        let folder = UploadFolder::create_in(&env::temp_dir()).unwrap();
        assert_eq!(folder.path().metadata().unwrap().permissions().mode() & 0o777, 0o700);
    }

    #[test]
    fn only_an_upload_without_a_lock_is_removed() {
        let parent = tempfile::tempdir().unwrap();
        let running = UploadFolder::create_in(parent.path()).unwrap();
        let folders = [
            running.path().to_owned(),
            parent.path().join("other"),
            parent.path().join(format!("{PREFIX}crashed")),
        ];
        for folder in &folders {
            fs::create_dir_all(folder).unwrap();
            fs::write(folder.join("snapshot.0"), "secret").unwrap();
        }
        remove_abandoned(parent.path()).unwrap();
        assert_eq!(folders.map(|folder| folder.exists()), [true, true, false]);
    }
}
