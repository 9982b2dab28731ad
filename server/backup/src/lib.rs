//! Exact backups: ZooKeeper's own snapshot and transaction logs, packed into one file, and segments with the logs that follow.
//!
//! [`write_backup`] and [`write_segment`] copy from a member's [`Volume`]. A [`Point`] reads a backup and its segments up to a chosen
//! moment: it verifies them, walks their tree, or unpacks them for a server.
//!
//! The crate does blocking I/O through the readers and writers that it is given. It knows neither Kubernetes nor where files are stored.
//!
//! # Invariants
//!
//! - A file holds no transaction beyond the zxid that the caller knows to be committed, and none is missing before it.
//! - Memory doesn't grow with the size of the tree.

mod container;
mod copy;
mod encryption;
mod error;
mod past;
mod point;
mod read_ahead;
mod summary;
mod unpack;
mod volume;

pub use container::{Manifest, read_manifest};
pub use copy::{Copied, LogPosition, last_write, write_backup, write_segment};
pub use encryption::Keys;
pub use error::Error;
pub use past::{Excerpt, Past, PastWrite, Version};
pub use point::{Open, Origin, Point, Until};
pub use summary::{Summary, fingerprint_snapshot};
pub use unpack::Unpacked;
pub use volume::{BLOCK_BYTES, Files, RemoteFile, Volume};

#[cfg(test)]
mod tests;
