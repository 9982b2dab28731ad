use menagerie_model::{
    audit::AuditAction,
    requests::direct_change::{Effect, ZnodeEffect},
    znodes::escape_invisible,
};
use menagerie_view::requests::direct_change::WriteKind;

use crate::{direct_change::DirectChangeMessages, number::thousands};

pub const DIRECT_CHANGE: DirectChangeMessages = DirectChangeMessages {
    title: |change| match &change.effect {
        Effect::Znodes(znodes) => znode_title(znodes),
        Effect::Restore { backup_at, .. } => format!("恢复 {} 的备份", backup_at.format_utc()),
        Effect::RemoveVolumes { claims } => format!("删除 {} 个保留的卷", claims.len()),
        Effect::Hide { .. } => "隐藏集群".into(),
        Effect::UpdatePackage { to, .. } => format!("更新到软件包 {to}"),
    },
    heading: "变更内容",
    counts: |znodes| {
        format!("新建 {} 个，修改 {} 个，删除 {} 个", thousands(znodes.created), thousands(znodes.changed), thousands(znodes.deleted))
    },
    version_checked: "只会执行这些写入，且不会写入申请之后发生变化的 znode。",
    write: |kind| match kind {
        WriteKind::Create => "新建",
        WriteKind::SetData => "替换数据",
        WriteKind::SetAcl => "替换 ACL",
        WriteKind::Delete => "删除",
    },
    data: "数据",
    no_data: "无数据",
    hashed: |size| format!("{size} 数据，无法显示差异。SHA-256："),
    hidden: |size| format!("{size} 数据。仅申请人和审批人可在 ACL 允许时查看。"),
    counters: |parents| format!("同时推进最多 {} 个 znode 的序列计数器。", thousands(parents)),
    backup_znodes: "备份中的 znode",
};

fn znode_title(znodes: &ZnodeEffect) -> String {
    let path = escape_invisible(znodes.path.as_str());
    match znodes.action {
        AuditAction::CreateZnode => format!("新建 {path}"),
        AuditAction::SetZnodeAcl => format!("修改 {path} 的 ACL"),
        AuditAction::SetZnodeQuota => format!("修改 {path} 的配额"),
        AuditAction::CopyZnode => format!("复制 {path}"),
        AuditAction::MoveZnode => format!("移动 {path}"),
        AuditAction::DeleteZnode => format!("删除 {path} 处的 {} 个 znode", thousands(znodes.deleted)),
        AuditAction::ImportZnodes => format!("向 {path} 导入 {} 个 znode", thousands(znodes.created + znodes.changed)),
        AuditAction::UndoZnodeChange => format!("撤销对 {path} 的修改"),
        _ => format!("编辑 {path}"),
    }
}
