use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::znode::ZnodePath;

/// What a quota limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum QuotaLimit {
    /// Znodes above which the servers warn in their log.
    Znodes,
    /// Bytes above which they warn.
    Bytes,
    /// Bytes above which they reject writes, where they enforce quotas.
    HardBytes,
    /// Znodes above which they do.
    HardZnodes,
}

impl QuotaLimit {
    /// All of them, in the order of ZooKeeper's record.
    pub const ALL: [QuotaLimit; 4] = [QuotaLimit::Znodes, QuotaLimit::Bytes, QuotaLimit::HardBytes, QuotaLimit::HardZnodes];

    /// The word in forms and requests.
    pub const fn key(self) -> &'static str {
        match self {
            QuotaLimit::Znodes => "znodes",
            QuotaLimit::Bytes => "bytes",
            QuotaLimit::HardBytes => "hardBytes",
            QuotaLimit::HardZnodes => "hardZnodes",
        }
    }

    /// Whether it is about bytes.
    pub const fn is_of_bytes(self) -> bool {
        matches!(self, QuotaLimit::Bytes | QuotaLimit::HardBytes)
    }
}

/// The limits that are set.
pub type QuotaLimits = BTreeMap<QuotaLimit, u64>;

/// A quota, and what stands at and below its znode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quota {
    /// The znode that has it.
    pub path: ZnodePath,
    /// How much may stand there.
    pub limits: QuotaLimits,
    /// The version of these limits.
    pub version: i32,
    /// Znodes that do; nothing where the servers do not tell.
    pub znodes: Option<u64>,
    /// Their bytes.
    pub bytes: Option<u64>,
}
