//! Exports and imports of znodes.

use menagerie_model::znodes::change::NoUndo;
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

/// A file whose znodes wait to be imported.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({"id": "0199c0de-0000-7000-8000-000000000002", "znodes": 20000, "skipped": []})
)]
pub struct ZnodeUpload {
    /// Send it to `importZnodes` as `upload`.
    pub id: String,
    /// The number of znodes in the file.
    pub znodes: u64,
    /// The first 10 paths that were left out, because ZooKeeper reserves them.
    pub skipped: Vec<String>,
}

/// A request to import znodes. It needs either `znodes` or `upload`.
#[derive(Default, Serialize, Deserialize, ToSchema)]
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
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub znodes: Option<Vec<ZnodeRecord>>,
    /// The `id` from `uploadZnodes`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub upload: Option<String>,
    /// The new path of the first znode, below which the others follow. It doesn't move `counters`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub under: Option<String>,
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
    /// Overwrite even if that can't be undone. Without it, such an import is refused.
    #[serde(default, skip_serializing_if = "crate::is_default")]
    #[schema(nullable = false)]
    pub without_undo: bool,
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
    /// Why the import cannot be undone: `too_large`, `secret` or `unreadable`. Absent if it can.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, nullable = false)]
    pub no_undo: Option<NoUndo>,
    /// Whether a dry run stopped after `wait`, and so counts only the first znodes.
    #[serde(default, skip_serializing_if = "crate::is_default")]
    #[schema(nullable = false)]
    pub partial: bool,
}
