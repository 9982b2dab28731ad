//! Requested changes that aren't operations.

use std::fmt;

use menagerie_model::{
    actions::data::{DataFact, restores::BackupFact},
    audit::AuditAction,
    plan::{GuardFact, Plan},
    requests::direct_change::{self, Effect},
    tenants::TenantChange,
    znodes::{
        change::{NoUndo, ZnodeMode},
        escape_invisible,
    },
};
use menagerie_view::requests::{
    direct_change as view,
    direct_change::{DataPreview, WriteKind, WritePreview},
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Time, actions::plan::format_diff};

/// A requested change that isn't an operation.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "action": "write_znode",
        "path": "/config/limits",
        "objects": [],
        "backupAt": null,
        "package": null
    })
)]
pub struct DirectChange {
    /// The action under which the change is audited.
    #[schema(value_type = String)]
    pub action: AuditAction,
    /// The selected znode, which is the source of a copy or a move.
    pub path: Option<String>,
    /// The volume claims to delete, the StatefulSets to hide, the source of a move, or the shared
    /// ensemble that gets a tenant or keeps its znodes.
    pub objects: Vec<String>,
    /// The time of the backup to restore.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub backup_at: Option<Time>,
    /// The package to update to.
    pub package: Option<String>,
    /// The quota that a tenant gets.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quota: Option<crate::TenantQuota>,
}

impl From<direct_change::DirectChange> for DirectChange {
    fn from(change: direct_change::DirectChange) -> Self {
        let base = Self {
            action: change.audit_action(),
            path: None,
            objects: Vec::new(),
            backup_at: None,
            package: None,
            quota: None,
        };
        match change.effect {
            Effect::Znodes(znodes) => Self { path: Some(znodes.path.into()), ..base },
            Effect::Restore { backup_at, .. } => Self { backup_at: Some(backup_at.into()), ..base },
            Effect::Move { source, .. } => Self { objects: vec![source.to_string()], ..base },
            Effect::Tenant(TenantChange::Create { host, path, quota, .. }) => Self {
                path: path.map(Into::into),
                objects: vec![host.to_string()],
                quota: Some(quota.into()),
                ..base
            },
            Effect::Tenant(TenantChange::Resize { quota }) => {
                Self { quota: Some(quota.into()), ..base }
            }
            Effect::Tenant(TenantChange::Delete { left_to }) => {
                Self { objects: left_to.iter().map(ToString::to_string).collect(), ..base }
            }
            Effect::RemoveVolumes { claims } => {
                Self { objects: claims.into_iter().map(|claim| claim.name).collect(), ..base }
            }
            Effect::Hide { stateful_sets } => Self { objects: stateful_sets, ..base },
            Effect::UpdatePackage { to, .. } => Self { package: Some(to), ..base },
        }
    }
}

/// What a requested change that isn't an operation would do now.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "objects": ["data-zk-0"],
        "writes": [],
        "omitted": 0,
        "counters": 0,
        "noUndo": null,
        "backupOf": null,
        "backupZnodes": null,
        "substituteAcl": []
    })
)]
pub struct DirectPreview {
    /// The volume claims to delete, the StatefulSets to hide, the source of a move, or the shared
    /// ensemble that gets a tenant or keeps its znodes.
    pub objects: Vec<String>,
    /// The writes to znodes, in order. Includes all that set data.
    pub writes: Vec<RequestedWrite>,
    /// The number of further deletions and ACL changes.
    pub omitted: u64,
    /// The number of znodes whose sequence counters are advanced if they are behind.
    pub counters: u64,
    /// The reason why the writes couldn't be undone.
    #[schema(value_type = Option<String>)]
    pub no_undo: Option<NoUndo>,
    /// The ensemble whose backup is restored.
    pub backup_of: Option<String>,
    /// The number of znodes in that backup.
    pub backup_znodes: Option<u64>,
    /// The entries that replace the backup's hidden digests.
    pub substitute_acl: Vec<String>,
}

impl DirectPreview {
    /// Describes a change that runs as an operation. Returns `None` for one of znodes, whose plan
    /// has no writes to list.
    pub(crate) fn from_plan(change: direct_change::DirectChange, plan: &Plan) -> Option<Self> {
        if matches!(change.effect, Effect::Znodes(_)) {
            return None;
        }
        let mut preview = Self::from(view::DirectPreview::new(change));
        for guard in &plan.guards {
            let GuardFact::Data(DataFact::Restore(fact)) = &guard.fact else { continue };
            match fact {
                BackupFact::Source { source, .. } => preview.backup_of = Some(source.to_string()),
                BackupFact::Size { znodes } => preview.backup_znodes = Some(*znodes),
                BackupFact::SubstituteAcl { entries } => preview.substitute_acl.clone_from(entries),
                BackupFact::Target { .. } => {}
            }
        }
        Some(preview)
    }
}

impl From<view::DirectPreview> for DirectPreview {
    fn from(preview: view::DirectPreview) -> Self {
        Self {
            backup_of: None,
            objects: DirectChange::from(preview.change).objects,
            writes: preview.writes.into_iter().map(RequestedWrite::from).collect(),
            omitted: preview.omitted,
            counters: preview.counters,
            no_undo: preview.no_undo,
            backup_znodes: None,
            substitute_acl: Vec::new(),
        }
    }
}

impl fmt::Display for DirectPreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut lines = self.objects.clone();
        lines.extend(self.writes.iter().flat_map(RequestedWrite::lines));
        if self.omitted > 0 {
            lines.push(format!("and {} more", self.omitted));
        }
        if self.counters > 0 {
            lines.push(format!("sequence counters to advance: up to {}", self.counters));
        }
        lines.extend(self.no_undo.iter().map(|reason| {
            format!("warning: this can't be undone: {}", reason.into_str().replace('_', " "))
        }));
        let lines: Vec<String> = lines.iter().map(|line| escape_controls(line)).collect();
        f.write_str(&lines.join("\n"))
    }
}

/// Control characters in the requester's data could hide lines on the approver's terminal.
fn escape_controls(line: &str) -> String {
    let mut escaped = String::new();
    for c in line.chars() {
        if c.is_control() && c != '\t' {
            escaped.extend(c.escape_default());
        } else {
            escaped.push(c);
        }
    }
    escaped
}

/// One requested write to a znode.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "path": "/config/limits",
        "kind": "set_data",
        "diff": ["-max=10", "+max=20"],
        "bytes": null,
        "sha256": null,
        "acl": [],
        "mode": null,
        "ttlSeconds": null
    })
)]
pub struct RequestedWrite {
    /// The znode's path.
    pub path: String,
    /// `create`, `set_data`, `set_acl` or `delete`.
    #[schema(value_type = String)]
    pub kind: WriteKind,
    /// The change of the text. Each line starts with `+`, `-` or a space.
    pub diff: Vec<String>,
    /// The size of new data that has no diff.
    pub bytes: Option<u64>,
    /// The hash of new data that has no diff, unless the data is hidden from the caller.
    pub sha256: Option<String>,
    /// The change of the ACL, in the format of `diff`. Digests are masked.
    pub acl: Vec<String>,
    /// `sequential` or `container` for a new znode that isn't plainly persistent.
    #[schema(value_type = Option<String>)]
    pub mode: Option<ZnodeMode>,
    /// The time to live of a new znode.
    pub ttl_seconds: Option<u32>,
}

impl RequestedWrite {
    fn lines(&self) -> Vec<String> {
        let mut lines = vec![format!(
            "{} {}",
            <&str>::from(self.kind).replace('_', " "),
            escape_invisible(&self.path)
        )];
        lines.extend(self.mode.iter().map(|mode| format!("  {}", mode.into_str())));
        lines.extend(self.ttl_seconds.map(|seconds| format!("  TTL {seconds} s")));
        lines.extend(self.diff.iter().map(|line| format!("  {line}")));
        lines.extend(self.bytes.map(|bytes| match &self.sha256 {
            Some(hash) => format!("  {bytes} bytes, SHA-256 {hash}"),
            None => format!("  {bytes} bytes, hidden from you"),
        }));
        lines.extend(self.acl.iter().map(|line| format!("  ACL {line}")));
        lines
    }
}

impl From<WritePreview> for RequestedWrite {
    fn from(write: WritePreview) -> Self {
        let base = Self {
            path: write.path.into(),
            kind: write.kind,
            diff: Vec::new(),
            bytes: None,
            sha256: None,
            acl: format_diff(write.acl),
            mode: (write.mode != ZnodeMode::Persistent).then_some(write.mode),
            ttl_seconds: write.ttl_s,
        };
        match write.data {
            None => base,
            Some(DataPreview::Diff(lines)) => Self { diff: format_diff(lines), ..base },
            Some(DataPreview::Hashed { bytes, sha256 }) => {
                Self { bytes: Some(bytes), sha256: Some(sha256), ..base }
            }
            Some(DataPreview::Hidden { bytes }) => Self { bytes: Some(bytes), ..base },
        }
    }
}
