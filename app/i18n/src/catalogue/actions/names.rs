//! The names of each action, from its button to its finished operation.

use menagerie_model::{
    actions::{ActionKind, expand_volumes::VolumePurpose, intent::Intent, restart::RestartBy},
    operations::OperationRow,
    plan::Plan,
};

use super::{super::count, data};

/// Stands for the ensemble's name in a title. No other part of a title can contain it.
pub const NAME: char = '\0';

pub const fn action_title(action: ActionKind) -> &'static str {
    match action {
        ActionKind::Create => text!("Create", "创建"),
        ActionKind::Scale => text!("Scale", "扩缩容"),
        ActionKind::Restart => text!("Restart", "重启"),
        ActionKind::Delete => text!("Delete", "删除"),
        ActionKind::Stop => text!("Stop", "停止"),
        ActionKind::Repair => text!("Repair", "修复"),
        ActionKind::Adopt => text!("Adopt", "接管"),
        ActionKind::UndoAdoption => text!("Undo adoption", "撤销接管"),
        ActionKind::Restore => text!("Restore", "恢复"),
        ActionKind::Recover => text!("Recover", "重建"),
        ActionKind::Data(action) => data::name(action),
        ActionKind::Security => text!("Security", "安全"),
        ActionKind::Replace => text!("Replace member", "替换成员"),
        ActionKind::ExpandVolumes => text!("Expand volumes", "卷扩容"),
        ActionKind::Start => text!("Start", "启动"),
        ActionKind::Upgrade => text!("Upgrade", "升级"),
        ActionKind::Configure => text!("Configure", "修改配置"),
        ActionKind::PodTemplate => text!("Pod template", "修改 Pod 模板"),
    }
}

pub const fn action_noun(action: ActionKind) -> &'static str {
    match action {
        ActionKind::Create => text!("creation", "创建"),
        ActionKind::Scale => text!("scaling", "扩缩容"),
        ActionKind::Restart => text!("restart", "重启"),
        ActionKind::Delete => text!("deletion", "删除"),
        ActionKind::Stop => text!("stop", "停止"),
        ActionKind::Repair => text!("repair", "修复"),
        ActionKind::Adopt => text!("adoption", "接管"),
        ActionKind::UndoAdoption => text!("undoing the adoption", "撤销接管"),
        ActionKind::Restore => text!("restore", "恢复"),
        ActionKind::Recover => text!("recovery", "重建"),
        ActionKind::Data(_) => text!("change of data", "数据变更"),
        ActionKind::Security => text!("security change", "安全"),
        ActionKind::Replace => text!("member replacement", "替换成员"),
        ActionKind::ExpandVolumes => text!("volume expansion", "卷扩容"),
        ActionKind::Start => text!("start", "启动"),
        ActionKind::Upgrade => text!("upgrade", "升级"),
        ActionKind::Configure => text!("configuration change", "修改配置"),
        ActionKind::PodTemplate => text!("pod template change", "修改 Pod 模板"),
    }
}

pub fn title(plan: &Plan) -> String {
    match &plan.intent {
        Intent::Restart { .. } => message!("Restart {NAME}", "重启 {NAME}"),
        Intent::RestartMember { myid } => {
            message!("Restart member {myid} of {NAME}", "重启 {NAME} 的成员 {myid}")
        }
        Intent::Upgrade { version, .. } => {
            message!("Upgrade {NAME} to {version}", "升级 {NAME} 到 {version}")
        }
        Intent::Scale { to } => {
            message!(
                "Scale {NAME} from {} to {}",
                "扩缩容 {NAME} 从 {} 到 {}",
                plan.now.voters.len(),
                count::voters(*to)
            )
        }
        Intent::ScaleWithObservers { to, observers } => {
            let observers = count!(*observers, ["observer", "observers"], ["个 Observer"]);
            message!(
                "Scale {NAME} to {} and {observers}",
                "扩缩容 {NAME} 到 {}和 {observers}",
                count::voters(*to)
            )
        }
        Intent::Delete { volumes: false } => message!("Delete {NAME}", "删除 {NAME}"),
        Intent::Delete { volumes: true } => {
            message!("Delete {NAME} with its volumes", "删除 {NAME} 及其卷")
        }
        Intent::Configure { changes, .. } if changes.is_empty() => {
            message!("Configure {NAME}", "修改配置 {NAME}")
        }
        Intent::Configure { changes, .. } => {
            message!(
                "Change {} of {NAME}",
                "修改 {NAME} 的 {}",
                count!(changes.len() as u64, ["setting", "settings"], ["项配置"])
            )
        }
        Intent::PodTemplate { changes } if changes.is_empty() => {
            message!("Change the pod template of {NAME}", "修改 Pod 模板 {NAME}")
        }
        Intent::PodTemplate { changes } => {
            let fields = count!(changes.len() as u64, ["field", "fields"], ["个 Pod 模板字段"]);
            message!("Change {fields} in the pod template of {NAME}", "修改 {NAME} 的 {fields}")
        }
        Intent::Stop => message!("Stop {NAME}", "停止 {NAME}"),
        Intent::Repair => message!("Repair {NAME}", "修复 {NAME}"),
        Intent::Adopt => message!("Adopt {NAME}", "接管 {NAME}"),
        Intent::UndoAdoption => message!("Undo the adoption of {NAME}", "撤销接管 {NAME}"),
        Intent::Restore { zxid: Some(zxid), .. } => {
            message!("Restore {NAME} to zxid {zxid}", "恢复 {NAME} 到 zxid {zxid}")
        }
        Intent::Restore { at, .. } => {
            message!("Restore {NAME} to {}", "恢复 {NAME} 到 {}", at.format_utc())
        }
        Intent::Recover { .. } => message!("Recover {NAME} from its lost quorum", "重建 {NAME}"),
        Intent::Data(intent) => data::title(&intent.change),
        Intent::Security(_) => {
            message!("Change TLS and SASL of {NAME}", "修改 {NAME} 的 TLS 和 SASL")
        }
        Intent::Replace { myid } => {
            message!("Replace member {myid} of {NAME}", "替换 {NAME} 的成员 {myid}")
        }
        Intent::ExpandVolumes { volume: VolumePurpose::Data, storage } => {
            message!(
                "Expand the data volumes of {NAME} to {storage}",
                "扩容 {NAME} 的数据卷到 {storage}"
            )
        }
        Intent::ExpandVolumes { volume: VolumePurpose::Log, storage } => {
            message!(
                "Expand the log volumes of {NAME} to {storage}",
                "扩容 {NAME} 的日志卷到 {storage}"
            )
        }
        Intent::Start => message!("Start {NAME}", "启动 {NAME}"),
        Intent::Create(spec) => {
            message!("Create {NAME} with {}", "创建 {NAME} 并配置 {}", count::voters(spec.members))
        }
    }
}

pub fn confirm_button(intent: &Intent) -> String {
    match intent {
        Intent::Create(_) => message!("Create ensemble", "创建集群"),
        Intent::Scale { to } => message!("Scale to {}", "调整到 {}", count::voters(*to)),
        Intent::ScaleWithObservers { to, observers } => {
            message!(
                "Scale to {} and {}",
                "调整到 {}和 {}",
                count::voters(*to),
                count!(*observers, ["observer", "observers"], ["个 Observer"])
            )
        }
        Intent::Restart { by: RestartBy::Menagerie } => {
            message!("Restart every member", "重启所有成员")
        }
        Intent::Restart { .. } => message!("Start the restart", "让其重启所有成员"),
        Intent::RestartMember { myid } => message!("Restart member {myid}", "重启成员 {myid}"),
        Intent::Delete { volumes: false } => message!("Delete the ensemble", "删除集群"),
        Intent::Delete { volumes: true } => {
            message!("Delete the ensemble and its data", "删除集群及其数据")
        }
        Intent::Upgrade { version, .. } => message!("Upgrade to {version}", "升级到 {version}"),
        Intent::Stop => message!("Stop every member", "停止所有成员"),
        Intent::Repair => message!("Repair", "修复"),
        Intent::Adopt => message!("Adopt the ensemble", "接管集群"),
        Intent::UndoAdoption => message!("Undo adoption", "撤销接管"),
        Intent::Restore { .. } => message!("Replace all data", "替换所有数据"),
        Intent::Recover { .. } => message!("Rebuild every member", "重建所有成员"),
        Intent::Data(intent) => data::name(intent.change.action()).into(),
        Intent::Security(_) => message!("Change TLS and SASL", "修改 TLS 和 SASL"),
        Intent::Replace { myid } => message!("Replace member {myid}", "替换成员 {myid}"),
        Intent::ExpandVolumes { storage, .. } => {
            message!("Expand to {storage}", "扩容到 {storage}")
        }
        Intent::Start => message!("Start every member", "启动所有成员"),
        Intent::PodTemplate { .. } => message!("Change the pod template", "修改 Pod 模板"),
        Intent::Configure { later: false, .. } => {
            message!("Save settings and restart", "写入配置并重启")
        }
        Intent::Configure { later: true, .. } => message!("Save settings", "写入配置"),
    }
}

pub fn running(operation: &OperationRow) -> String {
    match (operation.action, operation.sizes) {
        (ActionKind::Scale, Some((from, to))) => {
            message!("Scale from {from} to {to}", "扩缩容 {from} → {to}")
        }
        (ActionKind::Scale, None) => message!("Scale", "扩缩容"),
        (ActionKind::Stop, _) => message!("Stop", "停止"),
        (ActionKind::Repair, _) => message!("Repair", "修复"),
        (ActionKind::Replace, _) => message!("Replace member", "替换成员"),
        (ActionKind::ExpandVolumes, _) => message!("Expand volumes", "卷扩容"),
        (ActionKind::Adopt, _) => message!("Adopt", "接管"),
        (ActionKind::UndoAdoption, _) => message!("Undo adoption", "撤销接管"),
        (ActionKind::Restore, _) => message!("Restore", "恢复"),
        (ActionKind::Recover, _) => message!("Recover", "重建"),
        (ActionKind::Data(action), _) => data::name(action).into(),
        (ActionKind::Security, _) => message!("Change TLS and SASL", "修改 TLS 和 SASL"),
        (ActionKind::Start, _) => message!("Start", "启动"),
        (ActionKind::Delete, _) => message!("Delete", "删除"),
        (ActionKind::Configure, _) => message!("Configure", "修改配置"),
        (ActionKind::PodTemplate, _) => message!("Pod template", "修改 Pod 模板"),
        (ActionKind::Restart, _) => message!("Restart", "重启"),
        (ActionKind::Upgrade, _) => message!("Upgrade", "升级"),
        (ActionKind::Create, _) => message!("Create", "创建"),
    }
}

pub const fn done(action: ActionKind) -> &'static str {
    match action {
        ActionKind::Create => text!("Created", "已创建"),
        ActionKind::Scale => text!("Scaled", "已扩缩容"),
        ActionKind::Restart => text!("Restarted", "已重启"),
        ActionKind::Delete => text!("Deleted", "已删除"),
        ActionKind::Upgrade => text!("Upgraded", "已升级"),
        ActionKind::Configure => text!("Configured", "已修改配置"),
        ActionKind::PodTemplate => text!("Pod template changed", "已修改 Pod 模板"),
        ActionKind::Stop => text!("Stopped", "已停止"),
        ActionKind::Start => text!("Started", "已启动"),
        ActionKind::Repair => text!("Repaired", "已修复"),
        ActionKind::Replace => text!("Member replaced", "已替换成员"),
        ActionKind::ExpandVolumes => text!("Volumes expanded", "已扩容卷"),
        ActionKind::Adopt => text!("Adopted", "已接管"),
        ActionKind::UndoAdoption => text!("Adoption undone", "已撤销接管"),
        ActionKind::Restore => text!("Restored", "已恢复"),
        ActionKind::Recover => text!("Recovered", "已重建"),
        ActionKind::Data(action) => data::done(action),
        ActionKind::Security => text!("TLS and SASL changed", "已修改 TLS 和 SASL"),
    }
}
