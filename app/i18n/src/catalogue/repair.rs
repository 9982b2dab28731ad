//! Messages about the guards and steps of a repair, and about unverified configuration.

use menagerie_model::{
    actions::last_good::Unverified,
    plan::{GuardFact, Step},
};

use super::list;

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NothingToRepair => {
            message!("Nothing to repair: no member is kept out by a failed change.", "无需修复：没有成员因失败的变更而无法服务。")
        }
        GuardFact::PreviousImage { image: Some(image) } => {
            message!("The upgrade continues or goes back to {image}.", "升级将以镜像 {image} 继续或回退。")
        }
        GuardFact::PreviousImage { image: None } => message!("The previous image is not known.", "无法得知之前的镜像。"),
        GuardFact::PreviousTemplate { revision: Some(revision) } => {
            message!("The previous pod template is kept as {revision}.", "之前的 Pod 模板仍保留为 {revision}。")
        }
        GuardFact::PreviousTemplate { revision: None } => {
            message!("Kubernetes no longer keeps the previous pod template.", "Kubernetes 已不再保留之前的 Pod 模板。")
        }
        GuardFact::Unverified { part: Unverified::Template } => {
            message!("No member has served with the newest pod template yet.", "还没有成员以最新的 Pod 模板提供过服务。")
        }
        GuardFact::Unverified { part: Unverified::Settings } => {
            message!("No member has served with the newest settings yet.", "还没有成员以最新的配置提供过服务。")
        }
        GuardFact::TemplateRolledBack => {
            message!("The pod template was changed while the ensemble was stopped.", "集群停止期间，Pod 模板被修改过。")
        }
        GuardFact::TickTooShort { from, to, .. } => {
            message!("tickTime cannot go from {from} to {to} in one step.", "tickTime 不能一步从 {from} 改到 {to}。")
        }
        GuardFact::InitLimitShort { given_s, needed_s } => {
            message!(
                "A restarted member gets {given_s} s to load its data, which can take {needed_s} s.",
                "成员重启后只有 {given_s} 秒加载数据，而这可能需要 {needed_s} 秒。"
            )
        }
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NothingToRepair => String::new(),
        GuardFact::PreviousImage { image: None } => {
            message!(
                "The healthy members run different images, or there are none. Put the old tag into spec.image of the ZookeeperCluster by hand, then \
             patch its status: Error and Upgrading to False, targetVersion to null.",
                "正常的成员运行着不同的镜像，或者没有正常的成员。请手工把旧标签写回 ZookeeperCluster 的 spec.image，再修改其 status：Error 和 Upgrading 为 False，targetVersion 为 null。"
            )
        }
        GuardFact::PreviousTemplate { revision: None } => message!(
            "Correct the image or the pod template of the StatefulSet with kubectl.",
            "请用 kubectl 更正 StatefulSet 的镜像或 Pod 模板。"
        ),
        GuardFact::Unverified { .. } => {
            message!(
                "After this, every member would start with it. Repair the ensemble to go back, or restart it: one member tries it first.",
                "此后所有成员都会以它启动。请先修复集群以回退，或重启集群：由一个成员先行验证。"
            )
        }
        GuardFact::TemplateRolledBack => {
            message!(
                "The previous one is restored first. Once the ensemble is healthy, make the change again: one member tries it first.",
                "会先恢复之前的模板。集群恢复正常后请重新修改：由一个成员先行验证。"
            )
        }
        GuardFact::TickTooShort { min, .. } => {
            message!(
                "Restarted members would drop out of the quorum between two pings of the leader. Go to {min} or more first.",
                "重启后的成员会在 Leader 的两次心跳之间掉出法定人数。请先改到 {min} 或更大。"
            )
        }
        GuardFact::InitLimitShort { .. } => message!(
            "If it takes longer, the member stays out of the quorum. Raise initLimit.",
            "如果超时，该成员将无法加入法定人数。请调大 initLimit。"
        ),
        _ => String::new(),
    }
}

pub fn step(step: &Step) -> String {
    match step {
        Step::RestoreImage { image, .. } => message!("Set the image to {image}", "将镜像设为 {image}"),
        Step::ClearUpgrade { object, .. } => {
            message!("Clear the failed upgrade in the status of {object}", "清除 {object} 状态中失败的升级")
        }
        Step::RestoreTemplate { revision, .. } => message!("Restore the pod template {revision}", "恢复 Pod 模板 {revision}"),
        Step::RestoreSettings { changes, .. } => {
            let keys: Vec<String> = changes.iter().map(|change| change.key.key().to_owned()).collect();
            message!("Restore {}", "恢复 {}", list(&keys))
        }
        Step::ReplacePods { pods } => match pods.as_slice() {
            [one] => message!("Replace the pod {}", "替换 Pod {}", one.pod),
            many => message!("Replace {}", "替换 {}", count!(many.len() as u64, ["pod", "pods"], ["个 Pod"])),
        },
        _ => String::new(),
    }
}

pub const fn step_note(step: &Step) -> &'static str {
    match step {
        Step::RestoreImage { .. } => text!(
            "In spec.image. The operator ignores this until its status is cleared.",
            "写入 spec.image。状态清除之前 Operator 不会处理。"
        ),
        Step::RestoreTemplate { .. } => text!(
            "As kubectl rollout undo does. Kubernetes restarts no pod because of it.",
            "与 kubectl rollout undo 相同。Kubernetes 不会因此重启任何 Pod。"
        ),
        Step::RestoreSettings { .. } => {
            text!("Only the changed lines. Members read them when they start.", "只修改变化的行。成员在启动时读取。")
        }
        Step::ReplacePods { .. } => {
            text!("Only pods that do not serve. Healthy members are not touched.", "只替换没有服务的 Pod，不触碰正常的成员。")
        }
        _ => {
            text!(
                "Error and Upgrading become False and targetVersion is removed, which the operator never does itself. Within 30 s it sets the image \
             in its StatefulSet.",
                "Error 和 Upgrading 变为 False，并去掉 targetVersion；Operator 自己从不这样做。30 秒内它会在 StatefulSet 中写入该镜像。"
            )
        }
    }
}
