//! Sorts znodes by path in bounded memory. A parent is a prefix of its children, so it sorts before
//! them.
//!
//! The znodes are appended to one file, and a B-tree in another maps each path to its place there.
//! Both stay in memory while they are small. On disk they have no name, so they vanish with the
//! import, even after a crash.

use std::io::{self, BufWriter, Read, Seek, SeekFrom, Write};

use menagerie_model::znodes::{
    PathError, ZnodePath,
    change::{ImportFileError, ZnodeInputError},
};
use redb::{
    Database, OwnedRange, ReadOnlyTable, ReadableDatabase, ReadableTable, Table, TableDefinition,
};
use serde_json::{Value, json};
use tempfile::SpooledTempFile;

use super::{
    ImportFile, Limits, Result,
    index::{MAX_TEMP_BYTES, create_database, spill_error},
    json, shorten, too_large, until_error,
};

const MAX_LISTED_SKIPPED: usize = 10;
/// The B-tree holds several paths in memory. By default, ZooKeeper refuses longer ones anyway.
const MAX_PATH_BYTES: u64 = 1 << 20;
const INDEX: TableDefinition<&str, Place> = TableDefinition::new("places");

/// The start and the end of a znode in [`Records`]. A parent that is only implied has none.
type Place = Option<(u64, u64)>;

/// Returns the znodes that `fill` inserts, parents first. Fails if none can be imported.
pub fn sort(
    limits: Limits,
    fill: impl FnOnce(&mut Tree) -> Result<()>,
) -> Result<ImportFile<'static>> {
    let file_memory = limits.sort_memory / 4;
    let database = create_database(3 * file_memory)?;
    let mut records = Records { file: BufWriter::new(SpooledTempFile::new(file_memory)), end: 0 };
    let transaction = database.begin_write().map_err(spill_error)?;
    fill(&mut Tree {
        index: transaction.open_table(INDEX).map_err(spill_error)?,
        records: &mut records,
        implied_bytes: 0,
        max_bytes: limits.total.min(MAX_TEMP_BYTES),
    })?;
    transaction.commit().map_err(spill_error)?;

    let transaction = database.begin_read().map_err(spill_error)?;
    let index = transaction.open_table(INDEX).map_err(spill_error)?;
    let skipped = list_reserved(&index).map_err(spill_error)?;
    let places = index.range_owned(..).map_err(spill_error)?;
    let mut znodes = until_error(Sorted { places, records, _database: database }).peekable();
    if znodes.peek().is_none() {
        return Err(ZnodeInputError::File(ImportFileError::Empty));
    }
    Ok(ImportFile { znodes: Box::new(znodes), skipped })
}

fn list_reserved(index: &ReadOnlyTable<&'static str, Place>) -> redb::Result<Vec<String>> {
    let mut paths = Vec::new();
    // `0` follows `/`.
    for entry in index.range("/zookeeper".."/zookeeper0")? {
        let (path, _) = entry?;
        if ZnodePath::is_reserved(path.value()) && paths.len() < MAX_LISTED_SKIPPED {
            paths.push(shorten(path.value()));
        }
    }
    Ok(paths)
}

/// The znodes that have been read so far.
pub struct Tree<'a> {
    index: Table<'a, &'static str, Place>,
    records: &'a mut Records,
    /// The total length of implied paths. One long line can imply thousands of them.
    implied_bytes: u64,
    max_bytes: u64,
}

/// A moment between two insertions.
#[derive(Clone, Copy)]
pub struct Position(u64);

impl Tree<'_> {
    pub const fn position(&self) -> Position {
        Position(self.records.end)
    }

    /// Checks and adds a znode, and returns its path.
    ///
    /// Fails if the path already has other contents, unless it got them after `replaces_since`.
    pub fn insert(&mut self, znode: &Value, replaces_since: Option<Position>) -> Result<ZnodePath> {
        let path = json::validate(znode)?;
        let bytes = path.as_str().len() as u64;
        if bytes > MAX_PATH_BYTES {
            return Err(ZnodeInputError::TooLong { bytes, max: MAX_PATH_BYTES });
        }
        let place = self.records.append(znode).map_err(spill_error)?;
        if place.1 > MAX_TEMP_BYTES {
            return Err(too_large(MAX_TEMP_BYTES));
        }
        let earlier = self.index.insert(path.as_str(), Some(place)).map_err(spill_error)?;
        if let Some((start, end)) = earlier.and_then(|earlier| earlier.value())
            && replaces_since.is_none_or(|since| start < since.0)
            && self.records.read(start, end).map_err(spill_error)? != *znode
        {
            let path = shorten(path.as_str());
            return Err(ZnodeInputError::File(ImportFileError::Duplicate { path }));
        }
        Ok(path)
    }

    /// Adds the ancestors of `path` up to the first that exists, except the root. A later znode may
    /// replace them.
    pub fn imply_parents(&mut self, path: &ZnodePath) -> Result<()> {
        let mut next = path.parent();
        let mut count = 0;
        while let Some(parent) = next
            && parent != ZnodePath::root()
            && self.index.get(parent.as_str()).map_err(spill_error)?.is_none()
        {
            count += 1;
            if !path.can_hold_ancestors(count) {
                return Err(ZnodeInputError::Path(PathError::TooLongForItsDepth));
            }
            self.implied_bytes += parent.as_str().len() as u64;
            if self.implied_bytes > self.max_bytes {
                return Err(too_large(self.max_bytes));
            }
            self.index.insert(parent.as_str(), None).map_err(spill_error)?;
            next = parent.parent();
        }
        Ok(())
    }
}

/// The znodes that aren't reserved, by path.
struct Sorted {
    places: OwnedRange<&'static str, Place>,
    records: Records,
    /// Dropping it would close the file that `places` reads.
    _database: Database,
}

impl Sorted {
    fn read_next(&mut self) -> Result<Option<Value>> {
        for entry in &mut self.places {
            let (path, place) = entry.map_err(spill_error)?;
            if ZnodePath::is_reserved(path.value()) {
                continue;
            }
            return Ok(Some(match place.value() {
                Some((start, end)) => self.records.read(start, end).map_err(spill_error)?,
                // The file says nothing about its data, so an existing znode keeps that.
                None => json!({ "path": path.value(), "keepData": true }),
            }));
        }
        Ok(None)
    }
}

impl Iterator for Sorted {
    type Item = Result<Value>;

    fn next(&mut self) -> Option<Self::Item> {
        self.read_next().transpose()
    }
}

/// Znodes as JSON, in the order of the imported file. In the B-tree, large ones would take several
/// times their size.
struct Records {
    file: BufWriter<SpooledTempFile>,
    end: u64,
}

impl Records {
    fn append(&mut self, znode: &Value) -> io::Result<(u64, u64)> {
        let start = self.end;
        serde_json::to_writer(&mut *self, znode)?;
        Ok((start, self.end))
    }

    fn read(&mut self, start: u64, end: u64) -> io::Result<Value> {
        let mut bytes = vec![0; (end - start) as usize];
        self.file.seek(SeekFrom::Start(start))?;
        self.file.get_mut().read_exact(&mut bytes)?;
        self.file.seek(SeekFrom::Start(self.end))?;
        Ok(serde_json::from_slice(&bytes)?)
    }
}

impl Write for Records {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = self.file.write(bytes)?;
        self.end += written as u64;
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}
