//! Exact backups: ZooKeeper's own snapshot and transaction logs, packed into one file, and segments
//! with the logs that follow.
//!
//! [`write_backup`] and [`write_segment`] copy from a member's [`Volume`]. A [`Point`] reads a
//! backup and its segments up to a chosen moment: it verifies them, walks their tree, or writes it
//! as a snapshot for a server. A [`WriteTree`] counts the writes in segments, or in the [`LogSpan`]
//! of a member. Portable backups share the [`Encryptor`].
//!
//! The crate does blocking I/O through the readers and writers that it is given, and
//! [`Patches`] use a temporary file. It knows neither Kubernetes nor where files are
//! stored.
//!
//! # Invariants
//!
//! - A file holds no transaction beyond the zxid that the caller knows to be committed, and none is
//!   missing before it.
//! - Memory doesn't grow with the size of the tree, apart from some bytes for each distinct ACL and
//!   each ephemeral znode, which are limited.

mod acl_checksum;
mod container;
mod copy;
mod encryption;
mod error;
mod folder;
mod idle;
mod past;
mod patches;
mod point;
mod read_ahead;
mod replay;
mod segment;
mod series;
mod summary;
mod unpack;
mod volume;
mod writes;

pub use container::{Manifest, read_manifest};
pub use copy::{Copied, LogPosition, last_write, write_backup, write_segment};
pub use encryption::{ChunkDecryptor, Encryptor, Keys, decrypt};
pub use error::Error;
pub use folder::Folder;
pub use idle::has_only_sessions;
pub use past::{Excerpt, Past, PastWrite, Version};
pub use patches::{Merger, Patches};
pub use point::{Open, Origin, Point, Until};
pub use segment::{Segment, read_transactions, verify_segment};
pub use series::{SeriesList, Surroundings, find_main_deleter, read_surroundings};
pub use summary::{Summary, fingerprint_snapshot};
pub use unpack::{Append, Closing, Survey, Unpacked};
pub use volume::{BLOCK_BYTES, Files, RemoteFile, Volume};
pub use writes::{LogSpan, WriteSummary, WriteTree};

#[cfg(test)]
mod tests;
