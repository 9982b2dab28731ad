//! A server's files on this machine, as a [`Volume`].

use std::{
    fs::{self, File},
    io::{self, Read, Seek, SeekFrom},
    path::PathBuf,
};

use crate::{BLOCK_BYTES, RemoteFile, Volume};

/// A folder with snapshots and logs that no server writes to.
pub struct Folder(pub PathBuf);

impl Volume for Folder {
    fn list(&mut self) -> io::Result<Vec<RemoteFile>> {
        let describe = |entry: fs::DirEntry| {
            Ok(RemoteFile {
                path: entry.file_name().to_string_lossy().into(),
                bytes: entry.metadata()?.len(),
            })
        };
        fs::read_dir(&self.0)?.map(|entry| describe(entry?)).collect()
    }

    fn read(&mut self, path: &str, first_block: u64, blocks: u64) -> io::Result<Vec<u8>> {
        let mut file = File::open(self.0.join(path))?;
        file.seek(SeekFrom::Start(first_block * BLOCK_BYTES))?;
        let mut range = Vec::new();
        file.take(blocks * BLOCK_BYTES).read_to_end(&mut range).map(|_| range)
    }

    fn wait(&mut self) -> bool {
        false
    }
}
