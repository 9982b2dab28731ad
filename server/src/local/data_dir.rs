//! The data directory of `menagerie local`, and its lock.

use std::{
    fs::{self, File, OpenOptions, TryLockError},
    io::{self, Write},
    os::unix::fs::OpenOptionsExt,
    path::{Path, PathBuf},
};

const ADDRESS_FILE: &str = "address";

/// The data directory, locked until this value is dropped.
pub(super) struct DataDir {
    path: PathBuf,
    _lock: File,
}

impl DataDir {
    /// Opens `~/.local/share/menagerie` or the platform's equivalent. Only one process can have it
    /// open.
    pub(super) fn open() -> Result<Self, String> {
        Self::open_at(
            &dirs::data_local_dir()
                .ok_or("could not find a home folder to store data in")?
                .join("menagerie"),
        )
    }

    /// Opens and locks a directory, creating it if needed.
    pub(super) fn open_at(path: &Path) -> Result<Self, String> {
        let path = std::path::absolute(path)
            .map_err(|error| format!("could not find the folder {}: {error}", path.display()))?;
        let map_error = |error| format!("could not use the folder {}: {error}", path.display());
        fs::create_dir_all(&path).map_err(map_error)?;
        let lock = File::create(path.join("lock")).map_err(map_error)?;
        match lock.try_lock() {
            Ok(()) => {
                // The address of an earlier run would mislead a second instance.
                fs::write(path.join(ADDRESS_FILE), "").map_err(map_error)?;
                Ok(Self { path, _lock: lock })
            }
            Err(TryLockError::WouldBlock) => {
                let address = fs::read_to_string(path.join(ADDRESS_FILE)).unwrap_or_default();
                Err(if address.is_empty() {
                    "already running, but not listening yet".into()
                } else {
                    format!("already running: {address}")
                })
            }
            Err(TryLockError::Error(error)) => Err(map_error(error)),
        }
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Returns the file with the key that encrypts passwords in the database, creating it on first
    /// use.
    pub(super) fn key_file(&self) -> Result<PathBuf, String> {
        let path = self.path.join("key");
        if !path.exists() {
            write_key(&path)
                .map_err(|error| format!("could not write {}: {error}", path.display()))?;
        }
        Ok(path)
    }

    /// Returns the file with the running server's URL, which a second instance reports.
    pub(super) fn address_file(&self) -> PathBuf {
        self.path.join(ADDRESS_FILE)
    }
}

/// Writes a new key under another name first, so that a full disk or a crash never leaves an empty
/// one.
fn write_key(path: &Path) -> io::Result<()> {
    let unfinished = path.with_extension("new");
    let mut file =
        OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&unfinished)?;
    file.write_all(hex::encode(rand::random::<[u8; 32]>()).as_bytes())?;
    file.sync_all()?;
    fs::rename(unfinished, path)
}
