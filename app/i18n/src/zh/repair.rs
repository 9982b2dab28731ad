//! Chinese messages about the guards and steps of a repair, and about unverified configuration.

use menagerie_model::{
    actions::last_good::Unverified,
    plan::{GuardFact, Step},
};

use super::{count, list};

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NothingToRepair => "无需修复：没有成员因失败的变更而无法服务。".into(),
        GuardFact::PreviousImage { image: Some(image) } => format!("升级将以镜像 {image} 继续或回退。"),
        GuardFact::PreviousImage { image: None } => "无法得知之前的镜像。".into(),
        GuardFact::PreviousTemplate { revision: Some(revision) } => format!("之前的 Pod 模板仍保留为 {revision}。"),
        GuardFact::PreviousTemplate { revision: None } => "Kubernetes 已不再保留之前的 Pod 模板。".into(),
        GuardFact::Unverified { part: Unverified::Template } => "还没有成员以最新的 Pod 模板提供过服务。".into(),
        GuardFact::Unverified { part: Unverified::Settings } => "还没有成员以最新的配置提供过服务。".into(),
        GuardFact::TemplateRolledBack => "集群停止期间，Pod 模板被修改过。".into(),
        GuardFact::TickTooShort { from, to, .. } => format!("tickTime 不能一步从 {from} 改到 {to}。"),
        GuardFact::InitLimitShort { given_s, needed_s } => {
            format!("成员重启后只有 {given_s} 秒加载数据，而这可能需要 {needed_s} 秒。")
        }
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NothingToRepair => String::new(),
        GuardFact::PreviousImage { image: None } => {
            "正常的成员运行着不同的镜像，或者没有正常的成员。请手工把旧标签写回 ZookeeperCluster 的 spec.image，再修改其 status：Error 和 Upgrading 为 False，targetVersion 为 null。".into()
        }
        GuardFact::PreviousTemplate { revision: None } => "请用 kubectl 更正 StatefulSet 的镜像或 Pod 模板。".into(),
        GuardFact::Unverified { .. } => "此后所有成员都会以它启动。请先修复集群以回退，或重启集群：由一个成员先行验证。".into(),
        GuardFact::TemplateRolledBack => "会先恢复之前的模板。集群恢复正常后请重新修改：由一个成员先行验证。".into(),
        GuardFact::TickTooShort { min, .. } => {
            format!("重启后的成员会在 Leader 的两次心跳之间掉出法定人数。请先改到 {min} 或更大。")
        }
        GuardFact::InitLimitShort { .. } => "如果超时，该成员将无法加入法定人数。请调大 initLimit。".into(),
        _ => String::new(),
    }
}

pub fn step(step: &Step) -> String {
    match step {
        Step::RestoreImage { image, .. } => format!("将镜像设为 {image}"),
        Step::ClearUpgrade { object, .. } => format!("清除 {object} 状态中失败的升级"),
        Step::RestoreTemplate { revision, .. } => format!("恢复 Pod 模板 {revision}"),
        Step::RestoreSettings { changes, .. } => {
            let keys: Vec<String> = changes.iter().map(|change| change.key.key().to_owned()).collect();
            format!("恢复 {}", list(&keys))
        }
        Step::ReplacePods { pods } => match pods.as_slice() {
            [one] => format!("替换 Pod {}", one.pod),
            many => format!("替换 {}", count(many.len() as u64, "个 Pod")),
        },
        _ => String::new(),
    }
}

pub const fn step_note(step: &Step) -> &'static str {
    match step {
        Step::RestoreImage { .. } => "写入 spec.image。状态清除之前 Operator 不会处理。",
        Step::RestoreTemplate { .. } => "与 kubectl rollout undo 相同。Kubernetes 不会因此重启任何 Pod。",
        Step::RestoreSettings { .. } => "只修改变化的行。成员在启动时读取。",
        Step::ReplacePods { .. } => "只替换没有服务的 Pod，不触碰正常的成员。",
        _ => "Error 和 Upgrading 变为 False，并去掉 targetVersion；Operator 自己从不这样做。30 秒内它会在 StatefulSet 中写入该镜像。",
    }
}
