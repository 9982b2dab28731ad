//! The reasons why a backup can't be written or read. None contains a znode's path or data.

use std::io;

use menagerie_model::Zxid;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// Includes damage to the packed or encrypted file.
    #[error("{0}")]
    Io(#[from] io::Error),
    #[error("the file is encrypted with a key that wasn't given")]
    UnknownKey,
    #[error("the file isn't an exact backup, or is damaged: {0}")]
    Format(String),
    /// One of ZooKeeper's files is faulty.
    #[error("{file}: {error}")]
    Damaged { file: String, error: menagerie_datadir::Error },
    #[error("there is no snapshot")]
    NoSnapshot,
    #[error("the transactions between {after} and {before} are in no log")]
    Gap { after: Zxid, before: Zxid },
    #[error(
        "the logs have another transaction {0} than before, so the ensemble's data was replaced"
    )]
    Diverged(Zxid),
    #[error("the logs end at {reached}, before {needed}")]
    EndsEarly { reached: Zxid, needed: Zxid },
    #[error("the backup already has the later transaction {0}")]
    TooEarly(Zxid),
    #[error("the changed znodes or the distinct ACLs need more than {0} MiB of memory")]
    TooLarge(usize),
    #[error("could not keep the changed znodes in a temporary file: {0}")]
    TempFile(io::Error),
}

impl Error {
    /// Returns whether ZooKeeper's files are at fault, rather than the way to them or the store.
    pub const fn is_in_data(&self) -> bool {
        matches!(
            self,
            Self::Damaged { .. }
                | Self::NoSnapshot
                | Self::Gap { .. }
                | Self::Diverged(_)
                | Self::EndsEarly { .. }
        )
    }

    /// Tells a failure of the source from a fault in the file that it delivered.
    pub(crate) fn in_file(file: &str, error: menagerie_datadir::Error) -> Self {
        match error.kind {
            menagerie_datadir::ErrorKind::Io(error) if error.kind() == io::ErrorKind::Other => {
                Self::Io(error)
            }
            menagerie_datadir::ErrorKind::TooManyAcls(mib) => Self::TooLarge(mib),
            _ => Self::Damaged { file: file.to_owned(), error },
        }
    }
}
