//! A member's snapshots and logs, read in ranges.
//!
//! Each range is a short request that is read to its end. A copy can therefore stop anywhere
//! without leaving a process behind in the member's container, and doesn't fetch the padding of a
//! log.

use std::io::{self, Cursor, Read};

use menagerie_datadir::FileName;
use menagerie_model::Zxid;

/// The unit in which ranges begin and end.
pub const BLOCK_BYTES: u64 = 64 << 10;
/// Ranges of a log double from the first size to the second, because its end is unknown.
const MIN_RANGE_BLOCKS: u64 = 4;
const MAX_RANGE_BLOCKS: u64 = 128;

/// The directories of one member.
pub trait Volume {
    /// Lists the files in its `version-2` folders.
    fn list(&mut self) -> io::Result<Vec<RemoteFile>>;

    /// Reads a range of blocks, or less at the end of the file.
    fn read(&mut self, path: &str, first_block: u64, blocks: u64) -> io::Result<Vec<u8>>;

    /// Announces the range that will be read next.
    fn prefetch(&mut self, _path: &str, _first_block: u64, _blocks: u64) {}

    /// Waits a moment for the member to write what it has buffered. Returns `false` if it has
    /// waited long enough.
    fn wait(&mut self) -> bool;
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemoteFile {
    pub path: String,
    /// The size when it was listed.
    pub bytes: u64,
}

impl RemoteFile {
    pub fn name(&self) -> &str {
        self.path.rsplit('/').next().unwrap_or_default()
    }
}

/// A member's snapshots and logs, each with the zxid in its name, oldest first.
#[derive(Clone, Debug, Default)]
pub struct Files {
    pub snapshots: Vec<(Zxid, RemoteFile)>,
    pub logs: Vec<(Zxid, RemoteFile)>,
}

impl From<Vec<RemoteFile>> for Files {
    fn from(listed: Vec<RemoteFile>) -> Self {
        let mut files = Self::default();
        for file in listed.into_iter().filter(|file| file.bytes > 0) {
            match FileName::parse(file.name()) {
                Some(FileName::Snapshot(zxid)) => files.snapshots.push((zxid, file)),
                Some(FileName::Log(zxid)) => files.logs.push((zxid, file)),
                None => {}
            }
        }
        for list in [&mut files.snapshots, &mut files.logs] {
            list.sort_by_key(|(zxid, _)| *zxid);
            // Both directories may be the same.
            list.dedup_by_key(|(zxid, _)| *zxid);
        }
        files
    }
}

pub struct RangeReader<'a> {
    volume: &'a mut dyn Volume,
    file: &'a RemoteFile,
    range: Cursor<Vec<u8>>,
    /// The offset of the first byte that isn't fetched yet.
    offset: u64,
    blocks: u64,
    is_read_whole: bool,
    has_ended: bool,
}

impl<'a> RangeReader<'a> {
    pub fn at(volume: &'a mut dyn Volume, file: &'a RemoteFile, offset: u64) -> Self {
        Self {
            volume,
            file,
            range: Cursor::default(),
            offset,
            blocks: MIN_RANGE_BLOCKS,
            is_read_whole: false,
            has_ended: false,
        }
    }

    /// Reads a file that is needed to its end, so each range is fetched while the one before is in
    /// use.
    pub fn whole(volume: &'a mut dyn Volume, file: &'a RemoteFile) -> Self {
        Self { blocks: MAX_RANGE_BLOCKS, is_read_whole: true, ..Self::at(volume, file, 0) }
    }

    fn fetch(&mut self) -> io::Result<()> {
        self.range = Cursor::default();
        let first_block = self.offset / BLOCK_BYTES;
        let start = first_block * BLOCK_BYTES;
        let bytes = self.volume.read(&self.file.path, first_block, self.blocks)?;
        let end = start + bytes.len() as u64;
        self.has_ended = end < start + self.blocks * BLOCK_BYTES;
        if self.has_ended && end < self.file.bytes {
            return Err(io::Error::other(format!(
                "{} ended at byte {end} of {}",
                self.file.name(),
                self.file.bytes
            )));
        }
        self.range = Cursor::new(bytes);
        self.range.set_position(self.offset - start);
        self.offset = end;
        self.blocks = (self.blocks * 2).min(MAX_RANGE_BLOCKS);
        if self.is_read_whole && end < self.file.bytes {
            self.volume.prefetch(&self.file.path, end / BLOCK_BYTES, self.blocks);
        }
        Ok(())
    }
}

impl Read for RangeReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.range.position() >= self.range.get_ref().len() as u64 && !self.has_ended {
            // Any other kind could be taken for the end of the file, or for damage to it.
            self.fetch().map_err(io::Error::other)?;
        }
        self.range.read(buffer)
    }
}
