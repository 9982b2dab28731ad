//! B-trees for more paths than memory may hold. On disk they have no name, so they vanish with
//! their import, even after a crash.

use std::{
    error::Error,
    io::{Read, Seek, SeekFrom, Write},
};

use menagerie_model::znodes::change::{ImportFileError, ZnodeInputError};
use parking_lot::Mutex;
use redb::{
    BackendError, Database, ReadableDatabase, ReadableTable, StorageBackend, TableDefinition,
};
use serde::{Serialize, de::DeserializeOwned};
use tempfile::SpooledTempFile;

use super::{Result, shorten, too_large};

/// The temporary folder also holds backups.
pub(super) const MAX_TEMP_BYTES: u64 = 4_000_000_000;
const VALUES: TableDefinition<&str, &[u8]> = TableDefinition::new("values");

/// A map from paths to values, which are stored as JSON. Its calls block on a local file.
pub struct PathIndex {
    database: Database,
    bytes: u64,
}

impl PathIndex {
    /// Creates an empty index that takes about this many bytes of memory.
    pub fn new(memory: usize) -> Result<Self> {
        let mut index = Self { database: create_database(memory)?, bytes: 0 };
        // The first write creates the table.
        index.extend::<()>([])?;
        Ok(index)
    }

    pub fn extend<'a, T: Serialize>(
        &mut self,
        entries: impl IntoIterator<Item = (&'a str, T)>,
    ) -> Result<()> {
        let transaction = self.database.begin_write().map_err(spill_error)?;
        let mut table = transaction.open_table(VALUES).map_err(spill_error)?;
        for (path, value) in entries {
            let json = serde_json::to_vec(&value).map_err(spill_error)?;
            self.bytes += (path.len() + json.len()) as u64;
            if self.bytes > MAX_TEMP_BYTES {
                return Err(too_large(MAX_TEMP_BYTES));
            }
            table.insert(path, json.as_slice()).map_err(spill_error)?;
        }
        drop(table);
        transaction.commit().map_err(spill_error)
    }

    pub fn get<T: DeserializeOwned>(&self, path: &str) -> Result<Option<T>> {
        let transaction = self.database.begin_read().map_err(spill_error)?;
        let table = transaction.open_table(VALUES).map_err(spill_error)?;
        let Some(json) = table.get(path).map_err(spill_error)? else { return Ok(None) };
        serde_json::from_slice(json.value()).map(Some).map_err(spill_error)
    }
}

/// Creates a database that moves to a temporary file once it outgrows its share of `memory`.
pub(super) fn create_database(memory: usize) -> Result<Database> {
    Database::builder()
        .set_cache_size(memory / 3 * 2)
        .create_with_backend(IndexFile(Mutex::new(SpooledTempFile::new(memory / 3))))
        .map_err(spill_error)
}

#[derive(Debug)]
struct IndexFile(Mutex<SpooledTempFile>);

impl StorageBackend for IndexFile {
    fn len(&self) -> Result<u64, BackendError> {
        Ok(self.0.lock().seek(SeekFrom::End(0))?)
    }

    fn read(&self, offset: u64, out: &mut [u8]) -> Result<(), BackendError> {
        let mut file = self.0.lock();
        file.seek(SeekFrom::Start(offset))?;
        Ok(file.read_exact(out)?)
    }

    fn set_len(&self, len: u64) -> Result<(), BackendError> {
        Ok(self.0.lock().set_len(len)?)
    }

    fn sync_data(&self) -> Result<(), BackendError> {
        // Nothing has to survive a crash.
        Ok(())
    }

    fn write(&self, offset: u64, data: &[u8]) -> Result<(), BackendError> {
        let mut file = self.0.lock();
        file.seek(SeekFrom::Start(offset))?;
        Ok(file.write_all(data)?)
    }
}

pub(super) fn spill_error(error: impl Error) -> ZnodeInputError {
    ZnodeInputError::File(ImportFileError::TempFile { cause: shorten(&error.to_string()) })
}
