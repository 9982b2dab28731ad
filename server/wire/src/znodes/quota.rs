//! Quotas on subtrees.

use menagerie_model::znodes::change::{Quota, QuotaLimit};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A subtree's quota and current usage.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "path": "/config",
        "znodes": 1000,
        "bytes": null,
        "hardZnodes": null,
        "hardBytes": null,
        "version": 0,
        "usedZnodes": 120,
        "usedBytes": 48211
    })
)]
pub struct ZnodeQuota {
    /// The znode that the quota is set on.
    pub path: String,
    /// The soft limit on znodes; null if unset. Servers log a warning when this or `bytes` is
    /// exceeded.
    pub znodes: Option<u64>,
    pub bytes: Option<u64>,
    /// The hard limit on znodes. With `enforceQuota=true`, ZooKeeper 3.7 and later rejects writes
    /// that exceed this or `hardBytes`.
    pub hard_znodes: Option<u64>,
    pub hard_bytes: Option<u64>,
    pub version: i32,
    /// The number of znodes in the subtree; null if the servers do not report it.
    pub used_znodes: Option<u64>,
    pub used_bytes: Option<u64>,
}

impl From<Quota> for ZnodeQuota {
    fn from(quota: Quota) -> Self {
        let limit = |limit| quota.limits.get(&limit).copied();
        Self {
            znodes: limit(QuotaLimit::Znodes),
            bytes: limit(QuotaLimit::Bytes),
            hard_znodes: limit(QuotaLimit::HardZnodes),
            hard_bytes: limit(QuotaLimit::HardBytes),
            version: quota.version,
            used_znodes: quota.znodes,
            used_bytes: quota.bytes,
            path: quota.path.to_string(),
        }
    }
}

/// A request to set a subtree's quota. Omit all limits to remove the quota.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
#[schema(
    example = json!({
        "path": "/config/orders",
        "znodes": 1000,
        "bytes": 10_000_000,
        "reason": "CHG-1107"
    })
)]
pub struct SetZnodeQuota {
    #[schema(example = "/config/orders")]
    pub path: String,
    /// The soft limit on znodes, including this one. Servers log a warning when it is exceeded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub znodes: Option<u64>,
    /// The soft limit on data size. Servers log a warning when it is exceeded.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub bytes: Option<u64>,
    /// The hard limit on znodes. With `enforceQuota=true`, ZooKeeper 3.7 and later rejects writes
    /// that exceed it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub hard_znodes: Option<u64>,
    /// The hard limit on data size, enforced like `hardZnodes`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub hard_bytes: Option<u64>,
    /// The expected `quota.version`, or -1 if there was no quota. If omitted, any version matches.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub version: Option<i32>,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, required as confirmation if a client session or an operator owns it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// The reason for the audit log; at most 500 characters. Required unless a policy makes it
    /// optional.
    #[serde(default)]
    #[schema(example = "CHG-1107", nullable = false)]
    pub reason: String,
}
