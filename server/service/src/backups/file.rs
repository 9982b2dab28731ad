//! Reads the znodes of a backup file in batches. A truncated or corrupted file ends with an error.

use std::io::{self, Write};

use bytes::Bytes;
use flate2::write::GzDecoder;
use futures::TryStreamExt;
use menagerie_integrations::archive::Content;

use crate::{boxed, znodes::Record};

/// Decompressed bytes per batch, unless a single line is longer.
const BATCH_BYTES: usize = 256 << 10;
const MAX_LINE_BYTES: usize = 64 << 20;

pub struct RecordReader {
    /// `None` after the end of the file.
    content: Option<Content<'static>>,
    compressed: Bytes,
    decoder: GzDecoder<Vec<u8>>,
}

impl RecordReader {
    pub fn new(content: Content<'static>) -> Self {
        Self {
            content: Some(content),
            compressed: Bytes::new(),
            decoder: GzDecoder::new(Vec::new()),
        }
    }

    /// Returns the next batch, or `None` at the end. A batch is empty in the middle of a long line.
    #[boxed]
    pub async fn next(&mut self) -> io::Result<Option<Vec<Record>>> {
        let Some(content) = &mut self.content else { return self.finish() };
        // The buffer holds at most an unfinished line, which needs no second scan.
        let unfinished = self.decoder.get_ref().len();
        let target_len = unfinished + BATCH_BYTES;
        while self.decoder.get_ref().len() < target_len {
            if !self.compressed.is_empty() {
                let consumed = self.decoder.write(&self.compressed)?;
                if consumed == 0 || target_len > MAX_LINE_BYTES {
                    return Err(damaged());
                }
                self.compressed = self.compressed.slice(consumed..);
            } else if let Some(compressed) = content.try_next().await? {
                self.compressed = compressed;
            } else {
                self.decoder.try_finish()?;
                self.content = None;
                break;
            }
        }
        let text = self.decoder.get_mut();
        let mut records = Vec::new();
        let mut start = 0;
        for end in memchr::memchr_iter(b'\n', &text[unfinished..]).map(|at| unfinished + at + 1) {
            records.push(Record::from_line(&text[start..end]).ok_or_else(damaged)?);
            start = end;
        }
        text.drain(..start);
        Ok(Some(records))
    }

    /// Fails if the file has ended within a line.
    fn finish(&self) -> io::Result<Option<Vec<Record>>> {
        if !self.decoder.get_ref().is_empty() {
            return Err(damaged());
        }
        Ok(None)
    }
}

fn damaged() -> io::Error {
    io::Error::other("it is damaged")
}

#[cfg(test)]
mod tests {
    use flate2::{Compression, write::GzEncoder};
    use futures::{StreamExt, stream};
    use menagerie_model::znodes::ZnodePath;

    use super::*;

    async fn read(file: &[u8], chunk_size: usize) -> io::Result<Vec<Record>> {
        let chunks: Vec<_> =
            file.chunks(chunk_size).map(|chunk| Ok(Bytes::copy_from_slice(chunk))).collect();
        let mut reader = RecordReader::new(stream::iter(chunks).boxed());
        let mut all = Vec::new();
        while let Some(chunk) = reader.next().await? {
            all.extend(chunk);
        }
        Ok(all)
    }

    #[tokio::test]
    async fn reader_accepts_any_chunking_but_not_corruption() {
        let record = |data: Vec<u8>| {
            Record::new(
                ZnodePath::parse("/\"ü").unwrap(),
                data,
                Some(true),
                vec!["ip:::1:r".parse().unwrap()],
            )
        };
        let records = [Vec::new(), vec![0xff; 600_000], b"two\nlines".to_vec()].map(record);
        let mut file = GzEncoder::new(Vec::new(), Compression::fast());
        file.write_all(records.iter().map(Record::to_line).collect::<String>().as_bytes()).unwrap();
        let mut file = file.finish().unwrap();
        for chunk_size in [1, 100, file.len()] {
            assert!(read(&file, chunk_size).await.unwrap() == records);
        }
        for cut in [0, 5, file.len() / 2, file.len() - 8, file.len() - 1] {
            assert!(read(&file[..cut], 100).await.is_err(), "{cut}");
        }
        *file.iter_mut().nth_back(6).unwrap() ^= 1;
        assert!(read(&file, 100).await.is_err());
    }
}
