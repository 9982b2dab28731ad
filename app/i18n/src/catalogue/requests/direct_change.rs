use menagerie_model::{
    audit::AuditAction,
    requests::direct_change::{Effect, ZnodeEffect},
    znodes::escape_invisible,
};
use menagerie_view::requests::direct_change::WriteKind;

use super::super::count;
use crate::{number::thousands, requests::direct_change::DirectChangeMessages};

pub const DIRECT_CHANGE: DirectChangeMessages = DirectChangeMessages {
    title: |change| match &change.effect {
        Effect::Znodes(znodes) => znode_title(znodes),
        Effect::Restore { backup_at, .. } => {
            message!("Restore the backup of {}", "恢复 {} 的备份", backup_at.format_utc())
        }
        Effect::Move { .. } => {
            message!("Move another ensemble's znodes here", "将另一个集群的 znode 迁移到此处")
        }
        Effect::Tenant(change) => super::super::tenants::title(change).to_owned(),
        Effect::RemoveVolumes { claims } => {
            message!(
                "Delete {}",
                "删除 {}",
                count!(claims.len() as u64, ["kept volume", "kept volumes"], ["个保留的卷"])
            )
        }
        Effect::Hide { .. } => message!("Hide the ensemble", "隐藏集群"),
        Effect::UpdatePackage { to, .. } => message!("Update to package {to}", "更新到软件包 {to}"),
    },
    heading: text!("What changes", "变更内容"),
    counts: |znodes| {
        let at_least = if znodes.job.is_some() { text!("At least ", "至少") } else { "" };
        message!(
            "{at_least}{} to create, {} to change, {} to delete",
            "{at_least}新建 {} 个，修改 {} 个，删除 {} 个",
            thousands(znodes.created),
            thousands(znodes.changed),
            thousands(znodes.deleted)
        )
    },
    version_checked: text!(
        "Only these writes are applied, and never to a znode that has changed since the request.",
        "只会执行这些写入，且不会写入申请之后发生变化的 znode。"
    ),
    write: |kind| match kind {
        WriteKind::Create => text!("Create", "新建"),
        WriteKind::SetData => text!("Replace data", "替换数据"),
        WriteKind::SetAcl => text!("Replace ACL", "替换 ACL"),
        WriteKind::Delete => text!("Delete", "删除"),
    },
    data: text!("Data", "数据"),
    no_data: text!("No data", "无数据"),
    hashed: |size| {
        message!(
            "{size} of data that can't be shown as a diff. SHA-256:",
            "{size} 数据，无法显示差异。SHA-256："
        )
    },
    hidden: |size| {
        message!(
            "{size} of data. Only the requester and approvers see it, if the ACL lets them.",
            "{size} 数据。仅申请人和审批人可在 ACL 允许时查看。"
        )
    },
    counters: |parents| {
        message!(
            "Also advances the sequence counters of up to {}.",
            "同时推进最多 {} 的序列计数器。",
            count::znodes(parents)
        )
    },
};

fn znode_title(znodes: &ZnodeEffect) -> String {
    let path = escape_invisible(znodes.path.as_str());
    match znodes.action {
        AuditAction::CreateZnode => message!("Create {path}", "新建 {path}"),
        AuditAction::SetZnodeAcl => message!("Change the ACL of {path}", "修改 {path} 的 ACL"),
        AuditAction::SetZnodeQuota => message!("Change the quota of {path}", "修改 {path} 的配额"),
        AuditAction::CopyZnode => message!("Copy {path}", "复制 {path}"),
        AuditAction::MoveZnode => message!("Move {path}", "移动 {path}"),
        AuditAction::DeleteZnode if znodes.job.is_some() => message!(
            "Delete at least {} at {path}",
            "删除 {path} 处的至少 {}",
            count::znodes(znodes.deleted)
        ),
        AuditAction::ImportZnodes if znodes.job.is_some() => message!(
            "Import at least {} at {path}",
            "向 {path} 导入至少 {}",
            count::znodes(znodes.created + znodes.changed)
        ),
        AuditAction::DeleteZnode => {
            message!("Delete {} at {path}", "删除 {path} 处的 {}", count::znodes(znodes.deleted))
        }
        AuditAction::ImportZnodes => message!(
            "Import {} at {path}",
            "向 {path} 导入 {}",
            count::znodes(znodes.created + znodes.changed)
        ),
        AuditAction::UndoZnodeChange => message!("Undo a change of {path}", "撤销对 {path} 的修改"),
        _ => message!("Edit {path}", "编辑 {path}"),
    }
}
