//! ZooKeeper's quotas on subtrees.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr};

use crate::znodes::ZnodePath;

/// One of the limits of a quota.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    IntoStaticStr,
    EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum QuotaLimit {
    /// The znode count above which servers log a warning.
    Znodes,
    /// The size above which servers log a warning.
    Bytes,
    /// The size above which servers reject writes, if they enforce quotas.
    #[strum(serialize = "hardBytes")]
    HardBytes,
    /// The znode count above which servers reject writes, if they enforce quotas.
    #[strum(serialize = "hardZnodes")]
    HardZnodes,
}

impl QuotaLimit {
    pub const fn is_bytes(self) -> bool {
        matches!(self, QuotaLimit::Bytes | QuotaLimit::HardBytes)
    }
}

/// The limits that are set.
pub type QuotaLimits = BTreeMap<QuotaLimit, u64>;

/// A quota, and the usage of its subtree.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quota {
    /// The znode on which the quota is set.
    pub path: ZnodePath,
    pub limits: QuotaLimits,
    /// The version of these limits.
    pub version: i32,
    /// The current znode count, if the servers report it.
    pub znodes: Option<u64>,
    /// The current size, if the servers report it.
    pub bytes: Option<u64>,
}
