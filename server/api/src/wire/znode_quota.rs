use menagerie_core::error::Result;
use menagerie_model::znode::change::{Quota, QuotaLimit, ZnodeChange, ZnodeDeed, ZnodeForm};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::znode_asked::read;

/// Limits for what stands at and below a znode, and what does.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"path": "/config", "znodes": 1000, "bytes": null, "hardZnodes": null, "hardBytes": null, "version": 0, "usedZnodes": 120, "usedBytes": 48211}))]
pub struct ZnodeQuota {
    /// The znode that has it.
    pub path: String,
    /// Above these the servers log a warning; null where there is no such limit.
    pub znodes: Option<u64>,
    pub bytes: Option<u64>,
    /// Above these servers from 3.7 on with `enforceQuota=true` reject writes.
    pub hard_znodes: Option<u64>,
    pub hard_bytes: Option<u64>,
    pub version: i32,
    /// Znodes at and below it; null where the servers do not tell.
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

/// Another quota: limits for what stands at and below a znode. Without any of them the quota is removed.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
#[schema(example = json!({"path": "/config/orders", "znodes": 1000, "bytes": 10_000_000, "reason": "CHG-1107"}))]
pub struct SetZnodeQuota {
    #[schema(example = "/config/orders")]
    path: String,
    /// Above this many znodes the servers log a warning. The znode itself counts.
    #[schema(nullable = false)]
    znodes: Option<u64>,
    /// Above this many bytes of data the servers log a warning.
    #[schema(nullable = false)]
    bytes: Option<u64>,
    /// Above this many znodes servers from 3.7 on with `enforceQuota=true` reject writes.
    #[schema(nullable = false)]
    hard_znodes: Option<u64>,
    /// Above this many bytes they do.
    #[schema(nullable = false)]
    hard_bytes: Option<u64>,
    /// `quota.version` as it was read, -1 where there was none; any where it is absent.
    #[schema(nullable = false)]
    version: Option<i32>,
    /// `stat.czxid` as it was read. A znode that was recreated since is a conflict.
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, where a client or an operator keeps it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// Kept in the audit; at most 500 characters.
    #[schema(example = "CHG-1107")]
    pub reason: String,
}

impl SetZnodeQuota {
    /// The change that it asks for.
    pub fn change(&self) -> Result<ZnodeChange> {
        let typed = |number: Option<u64>| number.map(|number| number.to_string()).unwrap_or_default();
        let form = ZnodeForm {
            path: self.path.clone(),
            znodes: typed(self.znodes),
            bytes: typed(self.bytes),
            hard_znodes: typed(self.hard_znodes),
            hard_bytes: typed(self.hard_bytes),
            version: self.version.map(|version| version.to_string()).unwrap_or_default(),
            ..ZnodeForm::default()
        };
        read(&form, ZnodeDeed::Quota, None)
    }
}
