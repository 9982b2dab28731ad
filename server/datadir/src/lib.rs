//! Reads the files in which ZooKeeper 3.4.14 to 3.9 keeps its data.
//!
//! [`SnapshotReader`] and [`LogReader`] stream one file each. [`DataDir`] replays the files of a
//! server. An [`Overlay`] combines them into the tree that it would load, without holding that as
//! a [`Tree`] does. [`SnapshotWriter`] and [`LogFile`] build such files.
//!
//! The crate does blocking I/O, creates no file, and depends on no other crate of Menagerie except
//! the model.
//!
//! # Invariants
//!
//! - A damaged or cut file gives an error with its offset. No length in a file is trusted before
//!   its bytes have arrived.
//! - A [`DataDir`] is replayed without a gap in its zxids, and the result is compared with the
//!   leader's digest.

mod acl;
mod compression;
mod data_dir;
mod digest;
mod error;
mod jute;
mod log;
mod log_file;
mod overlay;
mod snapshot;
mod snapshot_writer;
mod transaction;
mod tree;
mod znode;

pub use acl::{RetainedAcl, StoredAcl};
pub use data_dir::{DataDir, FileName, Replayed, Warning, follows, is_snapshot};
pub use digest::{DataDigest, TreeDigest};
pub use error::{Error, ErrorKind, LoadError};
pub use jute::MAX_FIELD_BYTES;
pub use log::LogReader;
pub use log_file::LogFile;
pub use overlay::{Overlay, Retained};
pub use snapshot::SnapshotReader;
pub use snapshot_writer::{AclId, SnapshotWriter};
pub use transaction::{Change, Transaction};
pub use tree::{Loaded, Tree};
pub use znode::{Lifetime, SessionId, Stat, Znode, parent_of};

#[cfg(test)]
mod tests;
