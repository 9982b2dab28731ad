//! Reads the znodes of a backup file in batches. A truncated or corrupted file ends with an error.

use std::io::{self, Write};

use flate2::write::GzDecoder;
use futures::TryStreamExt;
use hyper::body::Bytes;
use menagerie_core::error::Error;
use menagerie_integrations::archive::Content;
use menagerie_model::{backup::BackupObstacle, error::AppError};

use crate::znode::Record;

/// Decompressed bytes per batch, unless a single line is longer.
const PIECE: usize = 256 << 10;
const LONGEST_LINE: usize = 64 << 20;

pub struct Records {
    /// `None` after the end of the file.
    content: Option<Content<'static>>,
    packed: Bytes,
    unpacked: GzDecoder<Vec<u8>>,
}

impl Records {
    pub fn of(content: Content<'static>) -> Self {
        Self { content: Some(content), packed: Bytes::new(), unpacked: GzDecoder::new(Vec::new()) }
    }

    /// Returns the next batch, or `None` at the end. A batch is empty in the middle of a long line.
    pub async fn next(&mut self) -> io::Result<Option<Vec<Record>>> {
        let damaged = || io::Error::other("it is damaged");
        let Some(content) = &mut self.content else { return if self.unpacked.get_ref().is_empty() { Ok(None) } else { Err(damaged()) } };
        // The buffer holds at most an unfinished line, which needs no second scan.
        let unfinished = self.unpacked.get_ref().len();
        let enough = unfinished + PIECE;
        while self.unpacked.get_ref().len() < enough {
            if !self.packed.is_empty() {
                let taken = self.unpacked.write(&self.packed)?;
                if taken == 0 || enough > LONGEST_LINE {
                    return Err(damaged());
                }
                self.packed = self.packed.slice(taken..);
            } else if let Some(packed) = content.try_next().await? {
                self.packed = packed;
            } else {
                self.unpacked.try_finish()?;
                self.content = None;
                break;
            }
        }
        let text = self.unpacked.get_mut();
        let mut records = Vec::new();
        let mut start = 0;
        for end in memchr::memchr_iter(b'\n', &text[unfinished..]).map(|at| unfinished + at + 1) {
            records.push(Record::of_line(&text[start..end]).ok_or_else(damaged)?);
            start = end;
        }
        text.drain(..start);
        Ok(Some(records))
    }
}

pub fn unreadable(error: io::Error) -> Error {
    Error::new(AppError::BackupBlocked { obstacle: BackupObstacle::Unreadable }, "could not read the backup's file").because(error)
}

#[cfg(test)]
mod tests {
    use flate2::{Compression, write::GzEncoder};
    use futures::{StreamExt, stream};
    use menagerie_model::znode::ZnodePath;

    use super::*;

    async fn read(file: &[u8], step: usize) -> io::Result<Vec<Record>> {
        let pieces: Vec<_> = file.chunks(step).map(|piece| Ok(Bytes::copy_from_slice(piece))).collect();
        let (mut records, mut all) = (Records::of(stream::iter(pieces).boxed()), Vec::new());
        while let Some(piece) = records.next().await? {
            all.extend(piece);
        }
        Ok(all)
    }

    #[tokio::test]
    async fn reader_accepts_any_chunking_but_not_corruption() {
        let record = |data: Vec<u8>| Record::new(ZnodePath::parse("/\"ü").unwrap(), data, Some(true), vec!["ip:::1:r".parse().unwrap()]);
        let records = [Vec::new(), vec![0xff; 600_000], b"two\nlines".to_vec()].map(record);
        let mut file = GzEncoder::new(Vec::new(), Compression::fast());
        file.write_all(records.iter().map(Record::line).collect::<String>().as_bytes()).unwrap();
        let mut file = file.finish().unwrap();
        for step in [1, 100, file.len()] {
            assert!(read(&file, step).await.unwrap() == records);
        }
        for cut in [0, 5, file.len() / 2, file.len() - 8, file.len() - 1] {
            assert!(read(&file[..cut], 100).await.is_err(), "{cut}");
        }
        *file.iter_mut().nth_back(6).unwrap() ^= 1;
        assert!(read(&file, 100).await.is_err());
    }
}
