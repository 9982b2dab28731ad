//! Streams a transaction log: a header, then records of checksum, length, transaction and end mark,
//! then zeros as padding.

use std::io::{BufReader, Read};

use simd_adler32::Adler32;

use crate::{Error, ErrorKind, Transaction, compression::BUFFER_BYTES, jute::Decoder};

pub const MAGIC: [u8; 4] = *b"ZKLG";
pub const END_MARK: u8 = b'B';
/// The bytes of a record's checksum and length.
const PREFIX_BYTES: usize = 12;
static ZEROS: [u8; BUFFER_BYTES] = [0; BUFFER_BYTES];

/// An iterator over the transactions of a log. Each is verified, and the iterator ends after an
/// error.
///
/// [`ErrorKind::Truncated`] means that the last record is unfinished, as after a crash or in a copy
/// from a running server.
pub struct LogReader<R> {
    decoder: Decoder<BufReader<R>>,
    record: Vec<u8>,
    record_offset: u64,
    checks_end: bool,
    has_ended: bool,
}

impl<R: Read> LogReader<R> {
    /// Reads the header. The source needn't be buffered.
    pub fn new(source: R) -> Result<Self, Error> {
        let mut reader = Self::resume(source, 0);
        reader.decoder.header(MAGIC)?;
        Ok(reader)
    }

    /// Continues at a [`Self::record_offset`], where `source` must begin.
    pub fn resume(source: R, offset: u64) -> Self {
        let mut decoder = Decoder::new(BufReader::with_capacity(BUFFER_BYTES, source));
        decoder.offset = offset;
        Self {
            decoder,
            record: Vec::new(),
            record_offset: offset,
            checks_end: true,
            has_ended: false,
        }
    }

    /// Ends at the first record that isn't whole, without reading the up to 64 MiB of padding
    /// behind it.
    ///
    /// For a log that is being written. The caller must know how far it has to reach, because
    /// damage then looks like its end.
    #[must_use]
    pub fn without_end_check(self) -> Self {
        Self { checks_end: false, ..self }
    }

    /// Returns the bytes of the transaction that was just read.
    pub fn record(&self) -> &[u8] {
        self.record.strip_suffix(&[END_MARK]).unwrap_or_default()
    }

    /// Returns where the transaction that was just read begins in the file.
    pub const fn record_offset(&self) -> u64 {
        self.record_offset
    }

    fn read_transaction(&mut self) -> Result<Option<Transaction>, Error> {
        let start = self.decoder.offset;
        self.record_offset = start;
        let has_prefix = self.read_record(PREFIX_BYTES)?;
        if is_zero(&self.record) {
            // ZooKeeper would stop here, and silently lose what follows a hole.
            return if !self.checks_end || self.is_rest_zero()? {
                Ok(None)
            } else {
                Err(ErrorKind::Invalid("zeros between records").at(start))
            };
        }
        if !has_prefix {
            return Err(ErrorKind::Truncated.at(start));
        }
        let mut prefix = Decoder::new(self.record.as_slice());
        let checksum = prefix.u64()?;
        let length =
            prefix.length().ok().flatten().ok_or(ErrorKind::Invalid("length").at(start))?;
        let is_whole = self.read_record(length + 1)? && self.record[length] == END_MARK;
        if !is_whole && !self.checks_end {
            return Ok(None);
        }
        if !is_whole {
            return Err(self.classify_unfinished(checksum, length)?.at(start));
        }
        let record = &self.record[..length];
        if u64::from(simd_adler32::adler32(&record)) != checksum {
            return Err(ErrorKind::Checksum.at(start));
        }
        Transaction::decode(record).map(Some).map_err(|error| match error.kind {
            ErrorKind::Truncated => ErrorKind::Invalid("transaction").at(start),
            kind => kind.at(start),
        })
    }

    /// Tells an unfinished write from damage, which may hide acknowledged transactions.
    fn classify_unfinished(&mut self, checksum: u64, length: usize) -> Result<ErrorKind, Error> {
        if starts_with_transaction(&self.record, checksum) {
            return Ok(ErrorKind::Invalid("length"));
        }
        let is_unwritten =
            self.record.get(length).is_none_or(|mark| *mark == 0) && self.is_rest_zero()?;
        Ok(if is_unwritten { ErrorKind::Truncated } else { ErrorKind::Invalid("end mark") })
    }

    /// Reads up to `length` bytes into `record`, and returns whether the file had that many.
    fn read_record(&mut self, length: usize) -> Result<bool, Error> {
        self.record.clear();
        self.decoder.consume(length, |piece| self.record.extend_from_slice(piece))
    }

    fn is_rest_zero(&mut self) -> Result<bool, Error> {
        let mut are_all_zero = true;
        while are_all_zero
            && self.decoder.consume(BUFFER_BYTES, |piece| are_all_zero &= is_zero(piece))?
        {}
        Ok(are_all_zero)
    }
}

impl<R: Read> Iterator for LogReader<R> {
    type Item = Result<Transaction, Error>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.has_ended {
            return None;
        }
        let item = self.read_transaction().transpose();
        self.has_ended = !matches!(item, Some(Ok(_)));
        item
    }
}

fn is_zero(bytes: &[u8]) -> bool {
    bytes.chunks(ZEROS.len()).all(|chunk| *chunk == ZEROS[..chunk.len()])
}

/// Returns whether a whole transaction with this checksum ends before the bytes do.
fn starts_with_transaction(bytes: &[u8], checksum: u64) -> bool {
    let mut running = Adler32::new();
    bytes
        .split_inclusive(|byte| *byte == END_MARK)
        .filter_map(|piece| piece.strip_suffix(&[END_MARK]))
        .any(|piece| {
            running.write(piece);
            let matches = u64::from(running.finish()) == checksum;
            running.write(&[END_MARK]);
            matches
        })
}
