//! The results of reading, searching and comparing znodes.

pub(crate) mod change;
pub(crate) mod quota;
pub(crate) mod record;
pub(crate) mod request;
pub(crate) mod usage;

use menagerie_model::znodes::Acl;
use menagerie_view::znodes::{DisplayMode, compare::Difference, page::ZnodePage, search::Hit};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::znodes::quota::ZnodeQuota;
use crate::Time;

/// A znode with its stat, its data in a readable form, and its ACL.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "path": "/brokers/ids/1",
        "stat": {
            "czxid": "0x100000002",
            "mzxid": "0x100000042",
            "pzxid": "0x100000002",
            "ctime": "2026-11-25T14:02:17Z",
            "mtime": "2026-11-25T14:02:17Z",
            "version": 3,
            "cversion": 0,
            "aversion": 0,
            "ephemeralOwner": null,
            "dataLength": 18,
            "numChildren": 0
        },
        "data": {
            "bytes": 18,
            "null": false,
            "packing": null,
            "form": "json",
            "text": "{\n  \"port\": 9092\n}",
            "shownBytes": 18
        },
        "acl": [{
            "scheme": "world",
            "id": "anyone",
            "read": true,
            "write": true,
            "create": true,
            "delete": true,
            "admin": true
        }],
        "aclSkipped": false,
        "quota": null,
        "member": "zk-orders-1",
        "readAt": "2026-11-25T14:02:17Z"
    })
)]
pub struct Znode {
    #[schema(example = "/brokers/ids/1")]
    pub path: String,
    pub stat: Stat,
    /// The data; null if the ACL denies reading it.
    pub data: Option<Data>,
    /// The ACL; null if reading it is denied.
    pub acl: Option<Vec<AclEntry>>,
    /// Whether the members are known to skip all ACL checks (`skipACL=yes`), so that the ACL has no
    /// effect.
    pub acl_skipped: bool,
    /// The quota that applies, set on this znode or on an ancestor; null if there is none.
    pub quota: Option<ZnodeQuota>,
    /// The pod that served the read.
    pub member: Option<String>,
    #[schema(value_type = String, format = DateTime)]
    pub read_at: Time,
}

/// ZooKeeper's stat.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "czxid": "0x100000002",
        "mzxid": "0x100000042",
        "pzxid": "0x100000002",
        "ctime": "2026-11-25T14:02:17Z",
        "mtime": "2026-11-25T14:02:17Z",
        "version": 3,
        "cversion": 0,
        "aversion": 0,
        "ephemeralOwner": null,
        "dataLength": 18,
        "numChildren": 0
    })
)]
pub struct Stat {
    pub czxid: String,
    pub mzxid: String,
    pub pzxid: String,
    #[schema(value_type = String, format = DateTime)]
    pub ctime: Time,
    #[schema(value_type = String, format = DateTime)]
    pub mtime: Time,
    pub version: i32,
    pub cversion: i32,
    pub aversion: i32,
    /// The owning session; null for a persistent znode.
    pub ephemeral_owner: Option<String>,
    pub data_length: i32,
    pub num_children: i32,
}

/// A znode's data in the requested format, or in the first format that fits.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "bytes": 18,
        "null": false,
        "packing": null,
        "form": "json",
        "text": "{\n  \"port\": 9092\n}",
        "shownBytes": 18
    })
)]
pub struct Data {
    /// The size of the stored data.
    pub bytes: u64,
    /// Whether the data is null instead of empty.
    pub null: bool,
    /// The compression, such as `gzip`; null if there is none. If set, `text` is the decompressed
    /// data.
    pub packing: Option<String>,
    /// `json`, `text`, `hex`, `raw` or `decoded`.
    #[schema(value_type = String)]
    pub form: DisplayMode,
    pub text: String,
    /// The number of bytes that `text` represents.
    pub shown_bytes: u64,
}

/// An ACL entry.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "scheme": "world",
        "id": "anyone",
        "read": true,
        "write": true,
        "create": true,
        "delete": true,
        "admin": true
    })
)]
pub struct AclEntry {
    #[schema(example = "world")]
    pub scheme: String,
    #[schema(example = "anyone")]
    pub id: String,
    pub read: bool,
    pub write: bool,
    pub create: bool,
    pub delete: bool,
    pub admin: bool,
}

impl From<Acl> for AclEntry {
    fn from(acl: Acl) -> Self {
        let Acl { scheme, id, read, write, create, delete, admin } = acl;
        Self { scheme, id, read, write, create, delete, admin }
    }
}

impl From<ZnodePage> for Znode {
    fn from(page: ZnodePage) -> Self {
        let stat = page.stat;
        let data = page.data.map(|data| Data {
            bytes: data.bytes,
            null: data.is_null,
            packing: data.compression.map(|(compression, _)| compression.name().into()),
            form: data.form,
            text: data.text,
            shown_bytes: data.shown_bytes,
        });
        Self {
            path: page.path.to_string(),
            stat: Stat {
                czxid: stat.czxid.to_string(),
                mzxid: stat.mzxid.to_string(),
                pzxid: stat.pzxid.to_string(),
                ctime: stat.ctime.into(),
                mtime: stat.mtime.into(),
                version: stat.version,
                cversion: stat.cversion,
                aversion: stat.aversion,
                ephemeral_owner: stat.ephemeral_owner,
                data_length: stat.data_length,
                num_children: stat.num_children,
            },
            data,
            acl_skipped: page.acl_skipped,
            acl: page.acl.map(|acl| acl.into_iter().map(AclEntry::from).collect()),
            quota: page.quota.map(ZnodeQuota::from),
            member: page.member,
            read_at: page.read_at.into(),
        }
    }
}

/// A child of a znode.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"name": "1", "numChildren": 0, "ephemeral": true}))]
pub struct Child {
    pub name: String,
    /// The number of its children; null if its stat could not be read.
    pub num_children: Option<i32>,
    pub ephemeral: bool,
}

impl From<menagerie_model::znodes::Child> for Child {
    fn from(child: menagerie_model::znodes::Child) -> Self {
        Self { name: child.name, num_children: child.num_children, ephemeral: child.ephemeral }
    }
}

/// A znode that matches a search.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "path": "/consumers/billing",
        "excerpt": "{\"topic\":\"orders.v3\"}",
        "bytes": 21,
        "version": 0,
        "ephemeral": true,
        "changedAt": "2026-11-25T14:02:17Z"
    })
)]
pub struct ZnodeHit {
    pub path: String,
    /// The data around the match; null if the name matched.
    pub excerpt: Option<String>,
    /// The size of the data.
    pub bytes: u64,
    pub version: i32,
    pub ephemeral: bool,
    #[schema(value_type = String, format = DateTime)]
    pub changed_at: Time,
}

impl From<Hit> for ZnodeHit {
    fn from(hit: Hit) -> Self {
        Self {
            path: hit.path.to_string(),
            excerpt: hit.excerpt.map(|parts| parts.concat()),
            bytes: hit.bytes,
            version: hit.version,
            ephemeral: hit.ephemeral,
            changed_at: hit.changed_at.into(),
        }
    }
}

/// A znode that differs between two subtrees.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"below": "orders/retries", "here": 18, "there": null}))]
pub struct ZnodeDifference {
    /// The path relative to both roots; empty for the roots themselves.
    #[schema(example = "orders/retries")]
    pub below: String,
    /// The data size in bytes in this subtree; null if the znode is missing.
    pub here: Option<u64>,
    /// The data size in bytes in the other subtree; null if the znode is missing.
    pub there: Option<u64>,
}

impl From<Difference> for ZnodeDifference {
    fn from(
        Difference { relative_path: below, bytes: here, other_bytes: there }: Difference,
    ) -> Self {
        Self { below, here, there }
    }
}
