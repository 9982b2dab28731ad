use menagerie_model::{
    audit::AuditAction,
    requests::direct_change::{Effect, ZnodeEffect},
    znodes::escape_invisible,
};
use menagerie_view::requests::direct_change::WriteKind;

use super::count;
use crate::{direct_change::DirectChangeMessages, number::thousands};

pub const DIRECT_CHANGE: DirectChangeMessages = DirectChangeMessages {
    title: |change| match &change.effect {
        Effect::Znodes(znodes) => znode_title(znodes),
        Effect::Restore { backup_at, .. } => format!("Restore the backup of {}", backup_at.format_utc()),
        Effect::RemoveVolumes { claims } => format!("Delete {}", count(claims.len() as u64, "kept volume", "kept volumes")),
        Effect::Hide { .. } => "Hide the ensemble".into(),
        Effect::UpdatePackage { to, .. } => format!("Update to package {to}"),
    },
    heading: "What changes",
    counts: |znodes| {
        format!("{} to create, {} to change, {} to delete", thousands(znodes.created), thousands(znodes.changed), thousands(znodes.deleted))
    },
    version_checked: "Only these writes are applied, and never to a znode that has changed since the request.",
    write: |kind| match kind {
        WriteKind::Create => "Create",
        WriteKind::SetData => "Replace data",
        WriteKind::SetAcl => "Replace ACL",
        WriteKind::Delete => "Delete",
    },
    data: "Data",
    no_data: "No data",
    hashed: |size| format!("{size} of data that can't be shown as a diff. SHA-256:"),
    hidden: |size| format!("{size} of data. Only the requester and approvers see it, if the ACL lets them."),
    counters: |parents| format!("Also advances the sequence counters of up to {}.", count(parents, "znode", "znodes")),
    backup_znodes: "Znodes in the backup",
};

fn znode_title(znodes: &ZnodeEffect) -> String {
    let path = escape_invisible(znodes.path.as_str());
    match znodes.action {
        AuditAction::CreateZnode => format!("Create {path}"),
        AuditAction::SetZnodeAcl => format!("Change the ACL of {path}"),
        AuditAction::SetZnodeQuota => format!("Change the quota of {path}"),
        AuditAction::CopyZnode => format!("Copy {path}"),
        AuditAction::MoveZnode => format!("Move {path}"),
        AuditAction::DeleteZnode => format!("Delete {} at {path}", count(znodes.deleted, "znode", "znodes")),
        AuditAction::ImportZnodes => format!("Import {} at {path}", count(znodes.created + znodes.changed, "znode", "znodes")),
        AuditAction::UndoZnodeChange => format!("Undo a change of {path}"),
        _ => format!("Edit {path}"),
    }
}
