//! The names, steps and facts of data operations.

mod moves;
mod rehearsals;
mod restores;
mod tenants;
mod znodes;

use menagerie_model::actions::data::{DataAction, DataChange, DataFact, DataStep};

use super::names::NAME;

/// The name of the action in lists and on buttons.
pub const fn name(action: DataAction) -> &'static str {
    match action {
        DataAction::DeleteZnode => text!("Delete znodes", "删除 znode"),
        DataAction::ClearZnode => text!("Delete children", "删除子节点"),
        DataAction::CopyZnode => text!("Copy znodes", "复制 znode"),
        DataAction::MoveZnode => text!("Move znodes", "移动 znode"),
        DataAction::SetZnodeAcl => text!("Set ACLs", "设置 ACL"),
        DataAction::ImportZnodes => text!("Import znodes", "导入 znode"),
        DataAction::UndoZnodeChange => text!("Undo a change of znodes", "撤销 znode 变更"),
        DataAction::CreateTenant => text!("Create tenant", "创建租户"),
        DataAction::ResizeTenant => text!("Change the quota", "修改配额"),
        DataAction::RefreshTenant => text!("Refresh tenant", "刷新租户"),
        DataAction::DeleteTenant => text!("Delete tenant", "删除租户"),
        DataAction::Rehearse => text!("Rehearse a restore", "演练恢复"),
        DataAction::BeginMove => text!("Begin a move", "开始迁移"),
        DataAction::RehearseMove => text!("Rehearse a move", "演练迁移"),
        DataAction::CopyMove => text!("Copy for a move", "迁移复制"),
        DataAction::RestoreBackup => text!("Restore backup", "恢复备份"),
    }
}

pub const fn done(action: DataAction) -> &'static str {
    match action {
        DataAction::DeleteZnode => text!("Znodes deleted", "已删除 znode"),
        DataAction::ClearZnode => text!("Children deleted", "已删除子节点"),
        DataAction::CopyZnode => text!("Znodes copied", "已复制 znode"),
        DataAction::MoveZnode => text!("Znodes moved", "已移动 znode"),
        DataAction::SetZnodeAcl => text!("ACLs set", "已设置 ACL"),
        DataAction::ImportZnodes => text!("Znodes imported", "已导入 znode"),
        DataAction::UndoZnodeChange => text!("Change of znodes undone", "已撤销 znode 变更"),
        DataAction::CreateTenant => text!("Tenant created", "已创建租户"),
        DataAction::ResizeTenant => text!("Quota changed", "已修改配额"),
        DataAction::RefreshTenant => text!("Tenant refreshed", "已刷新租户"),
        DataAction::DeleteTenant => text!("Tenant deleted", "已删除租户"),
        DataAction::Rehearse => text!("Restore proven", "恢复已验证"),
        DataAction::BeginMove | DataAction::RehearseMove => text!("Move rehearsed", "已演练迁移"),
        DataAction::CopyMove => text!("Copied and compared", "已复制并比对"),
        DataAction::RestoreBackup => text!("Backup restored", "已恢复备份"),
    }
}

pub fn title(change: &DataChange) -> String {
    let action = name(change.action());
    match change {
        DataChange::Znodes(intent) => match znodes::selected_path(intent) {
            Some(path) => message!("{action} in {NAME} at {path}", "{action} {NAME} 的 {path}"),
            None => message!("{action} in {NAME}", "{action} {NAME}"),
        },
        DataChange::Tenant(_)
        | DataChange::Rehearsal(_)
        | DataChange::Move(_)
        | DataChange::Restore(_) => {
            message!("{action}: {NAME}", "{action}：{NAME}")
        }
    }
}

pub fn step(step: &DataStep) -> String {
    match step {
        DataStep::Znodes(step) => znodes::step(*step).into(),
        DataStep::Tenant(step) => tenants::step(*step).into(),
        DataStep::Rehearsal(step) => rehearsals::step(*step).into(),
        DataStep::Move(step) => moves::step(*step).into(),
        DataStep::Restore(step) => restores::step(*step).into(),
    }
}

pub fn step_note(step: &DataStep) -> String {
    match step {
        DataStep::Znodes(step) => znodes::step_note(*step).into(),
        DataStep::Tenant(step) => tenants::step_note(*step).into(),
        DataStep::Rehearsal(step) => rehearsals::step_note(*step).into(),
        DataStep::Move(step) => moves::step_note(*step).into(),
        DataStep::Restore(step) => restores::step_note(*step).into(),
    }
}

pub fn guard(fact: &DataFact) -> String {
    match fact {
        DataFact::Znodes(fact) => znodes::guard(fact),
        DataFact::Tenant(fact) => tenants::guard(fact),
        DataFact::Rehearsal(fact) => rehearsals::guard(fact),
        DataFact::Move(fact) => moves::guard(fact),
        DataFact::Restore(fact) => restores::guard(fact),
    }
}

pub fn guard_note(fact: &DataFact) -> Option<String> {
    match fact {
        DataFact::Znodes(fact) => znodes::guard_note(fact),
        DataFact::Tenant(fact) => tenants::guard_note(fact),
        DataFact::Rehearsal(_) | DataFact::Restore(_) => None,
        DataFact::Move(fact) => moves::guard_note(fact),
    }
}
