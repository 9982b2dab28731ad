//! The reasons why a file or a data directory can't be read.

use std::{io, path::PathBuf};

use menagerie_model::Zxid;

/// A fault in one file.
#[derive(Debug, thiserror::Error)]
#[error("{kind} at byte {offset}")]
pub struct Error {
    /// The start of the faulty field, or of its record in a log. In a compressed file, it counts
    /// the unpacked bytes.
    pub offset: u64,
    pub kind: ErrorKind,
}

#[derive(Debug, thiserror::Error)]
pub enum ErrorKind {
    #[error("the file is cut off")]
    Truncated,
    #[error("the checksum doesn't match")]
    Checksum,
    /// Names the field.
    #[error("invalid {0}")]
    Invalid(&'static str),
    #[error("unknown type of transaction {0}")]
    UnknownTransaction(i32),
    #[error("the distinct ACLs need more than {0} MiB of memory")]
    TooManyAcls(usize),
    /// Includes faults in the compression.
    #[error("could not read ({0})")]
    Io(io::Error),
}

impl ErrorKind {
    pub(crate) const fn at(self, offset: u64) -> Error {
        Error { offset, kind: self }
    }
}

impl From<io::Error> for ErrorKind {
    fn from(error: io::Error) -> Self {
        if error.kind() == io::ErrorKind::UnexpectedEof { Self::Truncated } else { Self::Io(error) }
    }
}

/// A reason why the files don't give a tree.
#[derive(Debug, thiserror::Error)]
pub enum LoadError {
    #[error("{}: {error}", path.display())]
    Open { path: PathBuf, error: io::Error },
    #[error("{}: {error}", path.display())]
    Damaged { path: PathBuf, error: Error },
    #[error("{} and {} hold the files of two servers", first.display(), second.display())]
    SeveralServers { first: PathBuf, second: PathBuf },
    #[error("there are transaction logs, but no snapshot")]
    NoSnapshot,
    #[error("there are snapshots, but no transaction logs")]
    NoLogs,
    #[error("the transactions between {after} and {before} are in no log")]
    Gap { after: Zxid, before: Zxid },
    #[error("the logs end at {reached}, but {} has changes up to {needed}", snapshot.display())]
    LogsEndEarly { snapshot: PathBuf, reached: Zxid, needed: Zxid },
    #[error(
        "the tree lacks the logged digest, so the end of an epoch is probably missing from the logs"
    )]
    DigestDiffers,
    #[error("every snapshot is later than that point")]
    TooEarly,
    #[error("the logs have no transaction {until}; the last one before it is {reached}")]
    NoSuchTransaction { until: Zxid, reached: Zxid },
    #[error("the temporary file failed: {0}")]
    TempFile(io::Error),
}
