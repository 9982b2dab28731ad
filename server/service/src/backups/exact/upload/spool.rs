//! Unpacks the snapshots and logs of an upload into a temporary folder, within its limits.

use std::{
    env,
    fs::File,
    io::{self, BufRead, BufReader, Read},
    path::{Path, PathBuf},
};

use flate2::bufread::MultiGzDecoder;
use menagerie_core::error::Result;
use menagerie_datadir::FileName;
use menagerie_model::backups::stored::UploadFault;

use super::{refused, unreadable, unwritable};
use crate::backups::exact::upload_folder::UploadFolder;

const GZIP_MAGIC: &[u8] = b"\x1f\x8b";
/// The checksums of a backup have room for this many.
const MAX_FILES: usize = 40_000;
/// The longest name that an archive may announce in an entry of its own.
const MAX_LONG_NAME_BYTES: u64 = 4 << 10;

/// The temporary folder with the files that have arrived.
pub(super) struct Spool {
    pub folder: UploadFolder,
    max_mib: u32,
    bytes: u64,
    files: usize,
    /// The folders that snapshots and logs have come from. Each kind must have only one.
    pub snapshots_from: Option<PathBuf>,
    pub logs_from: Option<PathBuf>,
}

impl Spool {
    pub(super) fn new(max_mib: u32) -> io::Result<Self> {
        let folder = UploadFolder::create_in(&env::temp_dir())?;
        Ok(Self { folder, max_mib, bytes: 0, files: 0, snapshots_from: None, logs_from: None })
    }

    pub(super) fn add_archive(&mut self, content: Box<dyn Read>) -> Result<()> {
        let mut content = BufReader::new(content);
        let is_gzip = content.fill_buf().map_err(unreadable)?.starts_with(GZIP_MAGIC);
        let mut archive = tar::Archive::new(if is_gzip {
            Box::new(MultiGzDecoder::new(content)) as Box<dyn Read>
        } else {
            Box::new(content)
        });
        let mut long_name = None;
        // Otherwise the library would hold a long name in memory, whatever its size.
        for entry in archive.entries().map_err(unreadable)?.raw(true) {
            let mut entry = entry.map_err(unreadable)?;
            let (kind, size, before) = (entry.header().entry_type(), entry.size(), self.bytes);
            if kind.is_gnu_longname() && size <= MAX_LONG_NAME_BYTES {
                let mut name = String::new();
                entry.read_to_string(&mut name).map_err(unreadable)?;
                long_name = Some(PathBuf::from(name.trim_end_matches('\0')));
                continue;
            }
            // A sparse entry has another layout, and leaving it out could lose a log.
            if kind.is_gnu_sparse() {
                return Err(unreadable(io::Error::other("it has a sparse file")));
            }
            let path = long_name.take().unwrap_or_else(|| {
                String::from_utf8_lossy(&entry.path_bytes()).into_owned().into()
            });
            if kind.is_file() {
                self.add(&path, &mut entry)?;
            } else {
                self.copy(&mut entry, &mut io::sink())?;
            }
            if self.bytes - before < size {
                return Err(unreadable(io::ErrorKind::UnexpectedEof.into()));
            }
        }
        // The checksum of gzip comes last.
        self.copy(&mut archive.into_inner(), &mut io::sink())
    }

    pub(super) fn add(&mut self, path: &Path, content: &mut dyn Read) -> Result<()> {
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let origin = match FileName::parse(name) {
            Some(FileName::Snapshot(_)) => &mut self.snapshots_from,
            Some(FileName::Log(_)) => &mut self.logs_from,
            None => return self.copy(content, &mut io::sink()),
        };
        let folder = path.parent().unwrap_or(path);
        let target = self.folder.path().join(name);
        if origin.get_or_insert_with(|| folder.into()) != folder || target.exists() {
            return Err(refused(UploadFault::SeveralServers));
        }
        self.files += 1;
        self.copy(content, &mut File::create(target).map_err(unwritable)?)
    }

    /// Counts skipped files too, because unpacking them takes time.
    fn copy(&mut self, content: &mut dyn Read, target: &mut dyn io::Write) -> Result<()> {
        let mut content = BufReader::with_capacity(256 << 10, content);
        loop {
            let chunk = content.fill_buf().map_err(unreadable)?;
            let length = chunk.len();
            self.bytes += length as u64;
            if self.bytes > u64::from(self.max_mib) << 20 || self.files > MAX_FILES {
                return Err(refused(UploadFault::TooLarge { max_mib: self.max_mib }));
            }
            if length == 0 {
                return Ok(());
            }
            target.write_all(chunk).map_err(unwritable)?;
            content.consume(length);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Cursor, Write};

    use flate2::{Compression, write::GzEncoder};
    use menagerie_model::{backups::BackupBlocker, error::AppError};

    use super::*;

    fn archive(files: &[(&str, usize)]) -> Vec<u8> {
        let mut builder = tar::Builder::new(Vec::new());
        for (path, bytes) in files {
            let mut header = tar::Header::new_gnu();
            header.set_size(*bytes as u64);
            builder.append_data(&mut header, path, io::repeat(7).take(*bytes as u64)).unwrap();
        }
        builder.into_inner().unwrap()
    }

    fn unpack(archive: Vec<u8>) -> Result<Vec<String>, UploadFault> {
        let mut spool = Spool::new(1).unwrap();
        match spool.add_archive(Box::new(Cursor::new(archive))).map_err(|error| error.kind) {
            Ok(()) => {
                let names = std::fs::read_dir(spool.folder.path())
                    .unwrap()
                    .map(|entry| entry.unwrap().file_name().into_string().unwrap());
                Ok(std::collections::BTreeSet::from_iter(names).into_iter().collect())
            }
            Err(AppError::BackupBlocked { blocker: BackupBlocker::BadUpload { fault } }) => {
                Err(fault)
            }
            Err(other) => panic!("{other:?}"),
        }
    }

    #[test]
    fn only_snapshots_and_logs_are_taken_from_any_folder() {
        let deep = format!("{}/version-2/log.1", "logs".repeat(40));
        let plain = archive(&[
            ("data/myid", 1),
            ("data/version-2/snapshot.0", 9),
            ("data/version-2/._snapshot.0", 9),
            (&deep, 600),
        ]);
        let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
        gzip.write_all(&plain).unwrap();
        for archive in [plain, gzip.finish().unwrap()] {
            assert_eq!(unpack(archive), Ok(vec!["log.1".into(), "snapshot.0".into()]));
        }
    }

    #[test]
    fn faulty_archives_are_refused_with_their_cause() {
        let cut = archive(&[("log.1", 2_000)])[..1_024].to_vec();
        for (archive, expected) in [
            (archive(&[("a/log.1", 1), ("b/log.2", 1)]), UploadFault::SeveralServers),
            (archive(&[("log.1", 1), ("log.1", 1)]), UploadFault::SeveralServers),
            (archive(&[("other", 1 << 20), ("log.1", 1)]), UploadFault::TooLarge { max_mib: 1 }),
            (cut, UploadFault::Unreadable),
            (vec![b'x'; 2_000], UploadFault::Unreadable),
        ] {
            assert_eq!(unpack(archive), Err(expected));
        }
    }
}
