//! Exports and imports of znodes.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A znode in an export or import.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(
    example = json!({
        "path": "/config/orders",
        "text": "{\"retries\": 3}",
        "acl": ["world:anyone:cdrwa"]
    })
)]
pub struct ZnodeRecord {
    #[schema(example = "/config/orders")]
    pub path: String,
    /// The data, if it is text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub text: Option<String>,
    /// The data as base64, if it is binary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub base64: Option<String>,
    /// Whether empty data is null. If omitted, the znode is created with empty data, and existing
    /// null data counts as equal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub null: Option<bool>,
    /// Keep an existing znode's data, even with `replace`. Intended for parents whose data is
    /// unknown.
    #[serde(default, rename = "keepData", skip_serializing_if = "crate::is_default")]
    #[schema(nullable = false)]
    pub keep_data: bool,
    /// ACL entries such as `sasl:kafka:cdrwa`. Defaults to `world:anyone:cdrwa`, which is
    /// unrestricted.
    #[serde(default)]
    #[schema(nullable = false)]
    pub acl: Vec<String>,
    /// The number of its next sequential child. Its counter is advanced to this after the request's
    /// znodes are created.
    #[serde(default, skip_serializing_if = "crate::is_default")]
    #[schema(nullable = false)]
    pub sequence: u32,
    /// The version that the znode is raised to. An export has it where ClickHouse or Kafka depends
    /// on it; at most 20,000.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub version: Option<i32>,
    /// Marks the first line of an export. `importZnodes` ignores it.
    #[serde(default, skip_serializing_if = "crate::is_default")]
    #[schema(nullable = false)]
    pub first: bool,
    /// Marks the last line of an export. Without it, the export has ended early. `importZnodes`
    /// ignores it.
    #[serde(default, skip_serializing_if = "crate::is_default")]
    #[schema(nullable = false)]
    pub last: bool,
}

/// The sequence counter of a znode.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"path": "/tables/visits/log", "sequence": 40}))]
pub struct ZnodeCounter {
    #[schema(example = "/tables/visits/log")]
    pub path: String,
    /// The number of its next sequential child.
    pub sequence: u32,
}

/// A request to import znodes.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(
    example = json!({
        "znodes": [{
            "path": "/config/orders",
            "text": "{\"retries\": 3}",
            "acl": ["world:anyone:cdrwa"]
        }],
        "replace": false,
        "reason": "CHG-1107"
    })
)]
pub struct ImportZnodes {
    /// The znodes in export format, parents first.
    pub znodes: Vec<ZnodeRecord>,
    /// Counters to advance. If a tree takes several requests, send them with the last, instead of
    /// with their znodes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(nullable = false)]
    pub counters: Vec<ZnodeCounter>,
    /// ACL entries such as `sasl:kafka:cdrwa`, to replace those whose digests are hidden.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(nullable = false)]
    pub substitute_acl: Vec<String>,
    /// Overwrite the data of existing znodes that differ.
    #[serde(default)]
    #[schema(nullable = false)]
    pub replace: bool,
    /// The reason for the audit log; at most 500 characters. Optional in a dry run.
    #[serde(default)]
    #[schema(example = "CHG-1107", nullable = false)]
    pub reason: String,
}

/// The result of an import or of its dry run.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "number": 4712,
        "created": 1,
        "replaced": 0,
        "same": 0,
        "conflicts": 0,
        "first": [],
        "countersBehind": []
    })
)]
pub struct ZnodesImported {
    /// The import's number in the audit log, used to undo it; null if nothing was written.
    pub number: Option<i64>,
    pub created: u64,
    pub replaced: u64,
    /// The number of znodes that already had the same data.
    pub same: u64,
    /// The number of znodes that have different data and were left unchanged.
    pub conflicts: u64,
    /// The first 20 conflicting paths.
    pub first: Vec<String>,
    /// Parents whose sequence counters are not carried over, so new sequential children would reuse
    /// numbers.
    pub counters_behind: Vec<String>,
}
