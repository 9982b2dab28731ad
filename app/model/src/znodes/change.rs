//! Znode changes: the actions, their forms and their blockers.

mod blocker;
mod filter;
mod mode;
mod quota;

pub use blocker::{ImportFileError, NoUndo, ZnodeBlocker, ZnodeInputError, ZnodeOwner};

pub use filter::ClearFilter;
pub use mode::ZnodeMode;
pub use quota::{Quota, QuotaLimit, QuotaLimits};

/// The maximum data size that Menagerie shows or writes for one znode. The ensemble's
/// `jute.maxbuffer` is usually lower.
pub const MAX_DATA_BYTES: usize = 8 << 20;

/// The maximum size of a text whose concurrent edits are merged.
pub const MAX_MERGE_BYTES: usize = 64 * 1024;

/// The maximum number of the newest children that a deletion can be told to keep. Each batch holds
/// their names in memory.
pub const MAX_KEPT_CHILDREN: u16 = 10_000;

/// The most increments (steps) by which one counter is advanced. Each step costs two ZooKeeper
/// operations.
pub const MAX_COUNTER_STEPS: u32 = 200_000;
