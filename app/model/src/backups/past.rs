//! A znode as an exact backup and the shipped logs have it.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

use crate::{Timestamp, Zxid, znodes::ZnodePath};

/// What a write does to its znode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum ChangeKind {
    Delete,
    Create,
    Data,
    Acl,
}

/// Writes of one session that follow each other closely, as those of a recursive delete do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeSeries {
    /// In hex.
    pub session: String,
    /// The deepest znode whose subtree has all of them.
    pub path: ZnodePath,
    /// The last transaction before the first of them.
    pub before: Zxid,
    /// On the leader's clock.
    pub began_at: Timestamp,
    pub ended_at: Timestamp,
    pub changes: u64,
    /// How many of the changes are deletions.
    pub deletes: u64,
}
