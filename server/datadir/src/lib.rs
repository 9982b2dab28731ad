//! Reads the files in which ZooKeeper 3.6 to 3.9 keeps its data.
//!
//! [`SnapshotReader`] and [`LogReader`] stream one file each. [`DataDir`] combines the files of a server into the [`Tree`] that it would
//! load. The crate does blocking I/O, never writes, and depends on no other crate of Menagerie except the model.
//!
//! # Invariants
//!
//! - A damaged or cut file gives an error with its offset. No length in a file is trusted before its bytes have arrived.
//! - A [`DataDir`] is replayed without a gap in its zxids, and the result is compared with the leader's digest.

mod compression;
mod data_dir;
mod error;
mod jute;
mod log;
mod snapshot;
mod transaction;
mod tree;
mod znode;

pub use data_dir::{DataDir, Loaded, Warning, is_snapshot, load_snapshot};
pub use error::{Error, ErrorKind, LoadError};
pub use jute::MAX_FIELD_BYTES;
pub use log::LogReader;
pub use snapshot::SnapshotReader;
pub use transaction::{Change, Transaction};
pub use tree::Tree;
pub use znode::{Lifetime, SessionId, Stat, Znode};

#[cfg(test)]
mod tests;
