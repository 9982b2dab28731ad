//! Turns a point into the files of a server's `version-2` folder.

use std::{
    io::{self, Read},
    ops::ControlFlow,
};

use menagerie_datadir::{FileName, LogFile};
use menagerie_model::Zxid;
use ring::digest::{Context, SHA256};

use crate::{Error, Point, container};

/// The size of the pieces in which files are handed out. Each piece of the logs is a file of its own.
const PIECE_BYTES: usize = 4 << 20;

/// The files that were handed out.
#[derive(Debug)]
pub struct Unpacked {
    /// The last transaction in them.
    pub zxid: Zxid,
    /// Lines as `sha256sum` prints them.
    pub checksums: String,
}

impl Point<'_> {
    /// Passes each file to `append` in pieces, with its name. It checks the stored bytes, but only [`Self::summarize`] checks the tree.
    pub fn unpack(&self, mut append: impl FnMut(FileName, &str, Vec<u8>) -> io::Result<()>) -> Result<Unpacked, Error> {
        let mut log_checksums = String::new();
        let mut write_log = |(first, log): (Zxid, LogFile)| {
            let mut context = Context::new(&SHA256);
            context.update(&log.bytes);
            log_checksums += &container::checksum_line(context, &log.name);
            append(FileName::Log(first), &log.name, log.bytes)
        };
        let mut current = None;
        let reached = self.read_logs(|logged| {
            let zxid = logged.transaction.zxid;
            current.get_or_insert_with(|| (zxid, LogFile::new(zxid))).1.push(logged.record);
            Ok(current.take_if(|(_, log)| log.bytes.len() >= PIECE_BYTES).map_or(Ok(()), &mut write_log)?)
        })?;
        current.map_or(Ok(()), write_log)?;

        let mut snapshot_checksum = None;
        self.read_backup(|entry| {
            if let FileName::Snapshot(_) = entry.kind {
                let mut context = Context::new(&SHA256);
                loop {
                    let mut piece = Vec::with_capacity(PIECE_BYTES);
                    if (&mut *entry.content).take(PIECE_BYTES as u64).read_to_end(&mut piece)? == 0 {
                        break;
                    }
                    context.update(&piece);
                    append(entry.kind, entry.name, piece)?;
                }
                snapshot_checksum = Some(container::checksum_line(context, entry.name));
            }
            Ok(ControlFlow::Continue(()))
        })?;
        Ok(Unpacked { zxid: reached.zxid, checksums: snapshot_checksum.ok_or(Error::NoSnapshot)? + &log_checksums })
    }
}
