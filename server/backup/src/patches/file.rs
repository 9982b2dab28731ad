//! A B-tree from paths to patches, in a temporary file.
//!
//! The file has no name, so it vanishes even after a crash. Its paths are plain. The patches are
//! encrypted with a key that only exists in memory.

use std::{
    collections::BTreeMap,
    fmt::Display,
    fs::File,
    io::{self, Read, Seek, SeekFrom, Write},
    sync::{Mutex, MutexGuard, PoisonError},
};

use redb::{
    BackendError, Database, ReadOnlyTable, ReadableDatabase, ReadableTable, StorageBackend,
    TableDefinition,
};
use ring::{
    aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey},
    rand::{SecureRandom, SystemRandom},
};

use super::Patch;

const CACHE_BYTES: usize = 8 << 20;
/// The file takes up to about twice this, and the temporary folder also holds backups.
const MAX_STORED_BYTES: u64 = 4_000_000_000;
const PATCHES: TableDefinition<&str, &[u8]> = TableDefinition::new("patches");

pub(super) struct PatchFile {
    /// The last commit. It must be dropped before the database.
    table: ReadOnlyTable<&'static str, &'static [u8]>,
    database: Database,
    key: LessSafeKey,
    /// Each stored patch gets a new number, which is also its nonce.
    next_number: u64,
    stored_bytes: u64,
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
        Ok(Self { table, database, key, next_number: 0, stored_bytes: 0, taken: Vec::new() })
    }

    /// Replaces the patches of these paths. An empty one removes its path.
    pub(super) fn store(&mut self, patches: BTreeMap<String, Patch>) -> io::Result<()> {
        let transaction = self.database.begin_write().map_err(to_io)?;
        let mut table = transaction.open_table(PATCHES).map_err(to_io)?;
        for (path, patch) in patches {
            let earlier = if patch.is_empty() {
                table.remove(path.as_str()).map_err(to_io)?
            } else {
                let sealed = self.seal(&path, &patch)?;
                self.stored_bytes += (path.len() + sealed.len()) as u64;
                table.insert(path.as_str(), sealed.as_slice()).map_err(to_io)?
            };
            if let Some(earlier) = earlier {
                self.stored_bytes -= (path.len() + earlier.value().len()) as u64;
            }
        }
        drop(table);
        if self.stored_bytes > MAX_STORED_BYTES {
            return Err(io::Error::other(format!("they exceed {MAX_STORED_BYTES} bytes")));
        }
        transaction.commit().map_err(to_io)?;
        self.table = open_table(&self.database)?;
        Ok(())
    }

    /// Returns an empty patch if the path has none.
    pub(super) fn get(&self, path: &str) -> io::Result<Patch> {
        let Some(sealed) = self.table.get(path).map_err(to_io)? else {
            return Ok(Patch::default());
        };
        self.unseal(path, sealed.value())
    }

    /// Works like [`Self::get`], and hides the patch from [`Self::visit_rest`]. It doesn't write,
    /// so a full disk can't end a walk that has begun.
    pub(super) fn take(&mut self, path: &str) -> io::Result<Patch> {
        let patch = self.get(path)?;
        if let Some(number) = patch.number {
            self.taken.resize(self.next_number.div_ceil(64) as usize, 0);
            self.taken[(number / 64) as usize] |= 1 << (number % 64);
        }
        Ok(patch)
    }

    pub(super) fn visit_rest(
        &self,
        mut visit: impl FnMut(&str, Patch) -> io::Result<()>,
    ) -> io::Result<()> {
        for entry in self.table.iter().map_err(to_io)? {
            let (path, sealed) = entry.map_err(to_io)?;
            let patch = self.unseal(path.value(), sealed.value())?;
            if patch.number.is_some_and(|number| self.is_taken(number)) {
                continue;
            }
            visit(path.value(), patch)?;
        }
        Ok(())
    }

    fn is_taken(&self, number: u64) -> bool {
        self.taken.get((number / 64) as usize).is_some_and(|bits| (bits >> (number % 64)) & 1 == 1)
    }

    /// Encrypts the patch as JSON and, unless its data is null, a line feed and the data. The
    /// number follows in plain.
    fn seal(&mut self, path: &str, patch: &Patch) -> io::Result<Vec<u8>> {
        let mut bytes = serde_json::to_vec(patch)?;
        if let Some(data) = &patch.data {
            bytes.push(b'\n');
            bytes.extend_from_slice(data);
        }
        let number = self.next_number.to_be_bytes();
        self.next_number += 1;
        self.key
            .seal_in_place_append_tag(nonce(number), Aad::from(path.as_bytes()), &mut bytes)
            .map_err(to_io)?;
        bytes.extend_from_slice(&number);
        Ok(bytes)
    }

    fn unseal(&self, path: &str, sealed: &[u8]) -> io::Result<Patch> {
        let (encrypted, number) = sealed.split_last_chunk::<8>().ok_or_else(damaged)?;
        let mut bytes = encrypted.to_vec();
        let plain = self
            .key
            .open_in_place(nonce(*number), Aad::from(path.as_bytes()), &mut bytes)
            .map_err(|_| damaged())?;
        let mut parts = plain.splitn(2, |byte| *byte == b'\n');
        let patch: Patch = serde_json::from_slice(parts.next().ok_or_else(damaged)?)?;
        let data = parts.next().map(<[u8]>::to_vec);
        Ok(Patch { data, number: Some(u64::from_be_bytes(*number)), ..patch })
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

fn to_io(error: impl Display) -> io::Error {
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
    fn stored_data_is_encrypted_and_keeps_null_apart_from_empty() {
        let mut file = PatchFile::new().unwrap();
        for data in [None, Some(Vec::new()), Some(b"\nthe password\n".to_vec())] {
            let patch = Patch { data: data.clone(), acl: Some((0, 0)), ..Patch::default() };
            file.store(BTreeMap::from([("/a".to_owned(), patch)])).unwrap();
            assert_eq!(file.get("/a").unwrap().data, data);
            let sealed = file.table.get("/a").unwrap().unwrap();
            assert!(!String::from_utf8_lossy(sealed.value()).contains("password"));
        }
    }
}
