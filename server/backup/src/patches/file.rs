//! A B-tree from paths to encoded patches, in a temporary file.
//!
//! The file has no name, so it vanishes even after a crash. Its paths are plain. The patches are
//! encrypted with a key that only exists in memory.

use std::{
    collections::BTreeSet,
    fmt::Display,
    fs::File,
    io::{self, Read, Seek, SeekFrom, Write},
    sync::{
        Mutex, MutexGuard, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
};

use redb::{
    BackendError, Database, ReadOnlyTable, ReadableDatabase, ReadableTable, StorageBackend,
    TableDefinition,
};
use ring::{
    aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey},
    rand::{SecureRandom, SystemRandom},
};

const CACHE_BYTES: usize = 8 << 20;
/// The limit for all files of the process. They take up to about twice this, and the temporary
/// folder also holds backups.
const MAX_STORED_BYTES: u64 = 4_000_000_000;
const PATCHES: TableDefinition<&str, &[u8]> = TableDefinition::new("patches");

static STORED_BYTES: AtomicU64 = AtomicU64::new(0);

/// One file's part of [`STORED_BYTES`].
#[derive(Default)]
struct Share(u64);

impl Share {
    fn grow(&mut self, bytes: usize) -> io::Result<()> {
        let bytes = bytes as u64;
        self.0 += bytes;
        if STORED_BYTES.fetch_add(bytes, Ordering::Relaxed) + bytes > MAX_STORED_BYTES {
            return Err(io::Error::other(format!("they exceed {MAX_STORED_BYTES} bytes")));
        }
        Ok(())
    }

    fn shrink(&mut self, bytes: usize) {
        self.0 -= bytes as u64;
        STORED_BYTES.fetch_sub(bytes as u64, Ordering::Relaxed);
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        STORED_BYTES.fetch_sub(self.0, Ordering::Relaxed);
    }
}

pub(super) struct PatchFile {
    /// The last commit. It must be dropped before the database.
    table: ReadOnlyTable<&'static str, &'static [u8]>,
    database: Database,
    key: LessSafeKey,
    /// Each stored patch gets a new number, which is also its nonce.
    next_number: u64,
    share: Share,
    /// One bit for each number.
    taken: Vec<u64>,
}

impl PatchFile {
    pub(super) fn new() -> io::Result<Self> {
        let mut secret = [0; 32];
        SystemRandom::new().fill(&mut secret).map_err(to_io)?;
        let key = LessSafeKey::new(UnboundKey::new(&AES_256_GCM, &secret).map_err(to_io)?);
        let database = Database::builder()
            .set_cache_size(CACHE_BYTES)
            .create_with_backend(Backend(Mutex::new(tempfile::tempfile()?)))
            .map_err(to_io)?;
        let transaction = database.begin_write().map_err(to_io)?;
        drop(transaction.open_table(PATCHES).map_err(to_io)?);
        transaction.commit().map_err(to_io)?;
        let table = open_table(&database)?;
        Ok(Self {
            table,
            database,
            key,
            next_number: 0,
            share: Share::default(),
            taken: Vec::new(),
        })
    }

    /// Replaces the patches of these paths, and removes the `outdated` ones that get no new patch.
    pub(super) fn store(
        &mut self,
        patches: impl IntoIterator<Item = (String, Vec<u8>)>,
        mut outdated: BTreeSet<String>,
    ) -> io::Result<()> {
        let transaction = self.database.begin_write().map_err(to_io)?;
        let mut table = transaction.open_table(PATCHES).map_err(to_io)?;
        for (path, patch) in patches {
            outdated.remove(&path);
            let sealed = self.seal(&path, patch)?;
            self.share.grow(path.len() + sealed.len())?;
            if let Some(earlier) = table.insert(path.as_str(), sealed.as_slice()).map_err(to_io)? {
                self.share.shrink(path.len() + earlier.value().len());
            }
        }
        for path in outdated {
            if let Some(earlier) = table.remove(path.as_str()).map_err(to_io)? {
                self.share.shrink(path.len() + earlier.value().len());
            }
        }
        drop(table);
        transaction.commit().map_err(to_io)?;
        self.table = open_table(&self.database)?;
        Ok(())
    }

    pub(super) fn get(&self, path: &str) -> io::Result<Option<Vec<u8>>> {
        Ok(self.find(path)?.map(|(_, patch)| patch))
    }

    /// Works like [`Self::get`], and hides the patch from [`Self::visit_rest`]. It doesn't write,
    /// so a full disk can't end a walk that has begun.
    pub(super) fn take(&mut self, path: &str) -> io::Result<Option<Vec<u8>>> {
        let Some((number, patch)) = self.find(path)? else { return Ok(None) };
        self.taken.resize(self.next_number.div_ceil(64) as usize, 0);
        self.taken[(number / 64) as usize] |= 1 << (number % 64);
        Ok(Some(patch))
    }

    /// Visits the patches that weren't taken, by path and so with parents first.
    pub(super) fn visit_rest(
        &self,
        mut visit: impl FnMut(&str, &[u8]) -> io::Result<()>,
    ) -> io::Result<()> {
        for entry in self.table.iter().map_err(to_io)? {
            let (path, sealed) = entry.map_err(to_io)?;
            let (number, patch) = self.unseal(path.value(), sealed.value())?;
            if !self.is_taken(number) {
                visit(path.value(), &patch)?;
            }
        }
        Ok(())
    }

    fn find(&self, path: &str) -> io::Result<Option<(u64, Vec<u8>)>> {
        let Some(sealed) = self.table.get(path).map_err(to_io)? else { return Ok(None) };
        self.unseal(path, sealed.value()).map(Some)
    }

    fn is_taken(&self, number: u64) -> bool {
        self.taken.get((number / 64) as usize).is_some_and(|bits| (bits >> (number % 64)) & 1 == 1)
    }

    /// Encrypts a patch. Its number follows in plain.
    fn seal(&mut self, path: &str, mut bytes: Vec<u8>) -> io::Result<Vec<u8>> {
        let number = self.next_number.to_be_bytes();
        self.next_number += 1;
        self.key
            .seal_in_place_append_tag(nonce(number), Aad::from(path.as_bytes()), &mut bytes)
            .map_err(to_io)?;
        bytes.extend_from_slice(&number);
        Ok(bytes)
    }

    /// Returns the number and the patch.
    fn unseal(&self, path: &str, sealed: &[u8]) -> io::Result<(u64, Vec<u8>)> {
        let (encrypted, number) = sealed.split_last_chunk::<8>().ok_or_else(damaged)?;
        let mut bytes = encrypted.to_vec();
        let length = self
            .key
            .open_in_place(nonce(*number), Aad::from(path.as_bytes()), &mut bytes)
            .map_err(|_| damaged())?
            .len();
        bytes.truncate(length);
        Ok((u64::from_be_bytes(*number), bytes))
    }
}

fn open_table(database: &Database) -> io::Result<ReadOnlyTable<&'static str, &'static [u8]>> {
    let transaction = database.begin_read().map_err(to_io)?;
    transaction.open_table(PATCHES).map_err(to_io)
}

fn nonce(number: [u8; 8]) -> Nonce {
    let mut nonce = [0; NONCE_LEN];
    nonce[..8].copy_from_slice(&number);
    Nonce::assume_unique_for_key(nonce)
}

fn damaged() -> io::Error {
    io::Error::other("the temporary file is damaged")
}

pub(super) fn to_io(error: impl Display) -> io::Error {
    io::Error::other(error.to_string())
}

#[derive(Debug)]
struct Backend(Mutex<File>);

impl Backend {
    fn file(&self) -> MutexGuard<'_, File> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl StorageBackend for Backend {
    fn len(&self) -> Result<u64, BackendError> {
        Ok(self.file().seek(SeekFrom::End(0))?)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        let mut file = self.file();
        file.seek(SeekFrom::Start(offset))?;
        Ok(file.read_exact(out)?)
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        Ok(self.file().set_len(len)?)
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        // Nothing has to survive a crash.
        Ok(())
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        let mut file = self.file();
        file.seek(SeekFrom::Start(offset))?;
        Ok(file.write_all(data)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_patch_is_encrypted() {
        let mut file = PatchFile::new().unwrap();
        let patch = b"the password".to_vec();
        file.store([("/a".to_owned(), patch.clone())], BTreeSet::new()).unwrap();
        assert_eq!(file.get("/a").unwrap(), Some(patch));
        let sealed = file.table.get("/a").unwrap().unwrap();
        assert!(!String::from_utf8_lossy(sealed.value()).contains("password"));
    }

    #[test]
    fn outdated_patch_is_replaced_or_removed() {
        let mut file = PatchFile::new().unwrap();
        let paths = ["/a", "/b"].map(str::to_owned);
        file.store(paths.clone().map(|path| (path, vec![1])), BTreeSet::new()).unwrap();
        file.store([("/a".to_owned(), vec![2])], BTreeSet::from(paths)).unwrap();
        assert_eq!(file.get("/a").unwrap(), Some(vec![2]));
        assert_eq!(file.get("/b").unwrap(), None);
    }
}
