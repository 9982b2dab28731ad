//! Request bodies of znode changes.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A request to create a znode.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase", default)]
#[schema(
    example = json!({"path": "/config/orders", "text": "{\"retries\": 3}", "reason": "CHG-1102"})
)]
pub struct CreateZnode {
    /// The path. The parent must exist.
    #[schema(example = "/config/orders")]
    pub path: String,
    /// `persistent`, `sequential` or `container`.
    #[schema(example = "persistent", nullable = false)]
    pub mode: String,
    /// The time after which ZooKeeper deletes the znode if it is unchanged and has no children.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub ttl_seconds: Option<u32>,
    /// Data as text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub text: Option<String>,
    /// Data as base64, in place of `text`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub base64: Option<String>,
    /// Store null instead of empty data.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub null: bool,
    /// ACL entries such as `sasl:kafka:cdrwa`. Defaults to the parent's ACL.
    #[schema(nullable = false)]
    pub acl: Vec<String>,
    /// Accept an ACL that may leave Menagerie without READ or ADMIN, so that it can't undo the
    /// change.
    #[serde(rename = "allowLockout", skip_serializing_if = "crate::is_default")]
    pub allow_lockout: bool,
    /// The reason for the audit log; at most 500 characters. Required unless a policy makes it
    /// optional.
    #[serde(default)]
    #[schema(example = "CHG-1102", nullable = false)]
    pub reason: String,
}

/// A request to replace a znode's data. It needs `text`, `base64` or `null`.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(
    example = json!({
        "path": "/config/orders",
        "version": 3,
        "text": "{\"retries\": 5}",
        "reason": "CHG-1103"
    })
)]
pub struct WriteZnode {
    #[schema(example = "/config/orders")]
    pub path: String,
    /// The expected `stat.version`. A mismatch is a conflict.
    #[schema(example = 3)]
    pub version: i32,
    /// Data as text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub text: Option<String>,
    /// Data as base64, in place of `text`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub base64: Option<String>,
    /// Store null instead of empty data.
    #[serde(skip_serializing_if = "crate::is_default")]
    pub null: bool,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, required as confirmation if a client session or an operator owns it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// Reject the change if no undo data can be stored, even with `withoutUndo`.
    #[serde(rename = "needsUndo", skip_serializing_if = "crate::is_default")]
    pub needs_undo: bool,
    /// Replace data even if that can't be undone. Without it, such a change is refused.
    #[serde(rename = "withoutUndo", skip_serializing_if = "crate::is_default")]
    pub without_undo: bool,
    /// The reason for the audit log; at most 500 characters. Required unless a policy makes it
    /// optional.
    #[serde(default)]
    #[schema(example = "CHG-1103", nullable = false)]
    pub reason: String,
}

/// A request to replace a znode's ACL.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(
    example = json!({
        "path": "/config/orders",
        "version": 0,
        "acl": ["sasl:orders:cdrwa", "world:anyone:r"],
        "reason": "CHG-1104"
    })
)]
pub struct SetZnodeAcl {
    #[schema(example = "/config/orders")]
    pub path: String,
    /// The expected `stat.aversion`.
    #[schema(example = 0)]
    pub version: i32,
    /// ACL entries such as `sasl:kafka:cdrwa`.
    pub acl: Vec<String>,
    /// To set the ACL recursively, the number of znodes in the subtree: `below.count` from a dry
    /// run.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub below: Option<u64>,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, required as confirmation if a client session or an operator owns it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// `below.newest` from a dry run. The request conflicts if a descendant has been created since.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(example = "0x100000042", nullable = false)]
    pub newest: String,
    /// Reject the change if no undo data can be stored, even with `withoutUndo`.
    #[serde(rename = "needsUndo", skip_serializing_if = "crate::is_default")]
    pub needs_undo: bool,
    /// Replace an ACL even if that can't be undone. Without it, such a change is refused.
    #[serde(rename = "withoutUndo", skip_serializing_if = "crate::is_default")]
    pub without_undo: bool,
    /// Accept an ACL that may leave Menagerie without READ or ADMIN, so that it can't undo the
    /// change.
    #[serde(rename = "allowLockout")]
    pub allow_lockout: bool,
    /// The reason for the audit log; at most 500 characters. Required unless a policy makes it
    /// optional.
    #[serde(default)]
    #[schema(example = "CHG-1104", nullable = false)]
    pub reason: String,
}

/// A request to copy or move a subtree.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(
    example = json!({"path": "/config/orders", "to": "/config/orders-2", "reason": "CHG-1105"})
)]
pub struct CopyZnode {
    #[schema(example = "/config/orders")]
    pub path: String,
    /// The destination path. Its parent must exist.
    #[schema(example = "/config/orders-2")]
    pub to: String,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, required as confirmation if a client session or an operator owns it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// Reject the change if no undo data can be stored.
    #[serde(rename = "needsUndo", skip_serializing_if = "crate::is_default")]
    pub needs_undo: bool,
    /// The reason for the audit log; at most 500 characters. Required unless a policy makes it
    /// optional.
    #[serde(default)]
    #[schema(example = "CHG-1105", nullable = false)]
    pub reason: String,
}

/// A request to delete a znode.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(example = json!({"path": "/config/orders", "version": 4, "reason": "CHG-1106"}))]
pub struct DeleteZnode {
    #[schema(example = "/config/orders")]
    pub path: String,
    /// The expected `stat.version`. If omitted, any version matches.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 4, nullable = false)]
    pub version: Option<i32>,
    /// To delete recursively, the number of znodes in the subtree: `below.count` from a dry run.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub below: Option<u64>,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The znode's name, required as confirmation if a client session or an operator owns it.
    #[schema(nullable = false)]
    pub confirm: String,
    /// `below.newest` from a dry run. The request conflicts if a descendant has been created since.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(example = "0x100000042", nullable = false)]
    pub newest: String,
    /// Reject the change if no undo data can be stored, even for an ephemeral znode or with
    /// `withoutUndo`.
    #[serde(rename = "needsUndo", skip_serializing_if = "crate::is_default")]
    pub needs_undo: bool,
    /// Delete even if that can't be undone. Without it, such a delete is refused.
    #[serde(rename = "withoutUndo")]
    pub without_undo: bool,
    /// The reason for the audit log; at most 500 characters. Required unless a policy makes it
    /// optional.
    #[serde(default)]
    #[schema(example = "CHG-1106", nullable = false)]
    pub reason: String,
}

/// A request to delete a znode's children.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default, rename_all = "camelCase")]
#[schema(
    example = json!({
        "path": "/queue",
        "batch": 50000,
        "pzxid": "0x100000042",
        "confirm": "queue",
        "reason": "CHG-1108"
    })
)]
pub struct ClearZnode {
    #[schema(example = "/queue")]
    pub path: String,
    /// The maximum number of children to delete, the first by name. Without it, all that match.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub batch: Option<u32>,
    /// The expected `stat.czxid`. The request conflicts if the znode has been recreated.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(example = "0x100000002", nullable = false)]
    pub czxid: String,
    /// The `stat.pzxid` that was read. Children created since then are not deleted.
    #[schema(example = "0x100000042", nullable = false)]
    pub pzxid: String,
    /// The `cleared.last` of the previous batch. Without it, the children that stayed are examined
    /// again.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[schema(example = "item-0000049999", nullable = false)]
    pub after: String,
    /// Only delete children in which nothing was created or written for this long, such as `90m`,
    /// `12h` or `7d`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "7d", nullable = false)]
    pub older_than: Option<String>,
    /// Only delete children that have no children.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub no_children: bool,
    /// Only delete children in which no znode has data.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub no_data: bool,
    /// Only delete children whose whole name matches. `*` stands for any text, and `?` for one
    /// character.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "run-*", nullable = false)]
    pub name_pattern: Option<String>,
    /// Keep this many of the children whose names match, those created last; at most 10,000.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub keep_newest: Option<u32>,
    /// Refuse the change if it could not be undone, even with `withoutUndo`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub needs_undo: bool,
    /// Delete even if that can't be undone. Without it, such a delete is refused.
    pub without_undo: bool,
    /// The parent's name, as confirmation.
    pub confirm: String,
    /// The reason for the audit log; at most 500 characters. Required unless a policy makes it
    /// optional.
    #[serde(default)]
    #[schema(example = "CHG-1108", nullable = false)]
    pub reason: String,
}

/// A request to undo a change.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"number": 4711}))]
pub struct UndoZnodeChange {
    /// The change's `number`.
    #[schema(example = 4711)]
    pub number: i64,
}
