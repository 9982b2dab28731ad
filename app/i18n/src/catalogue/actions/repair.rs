//! Messages about a repair's guards and the notes on its steps, and about unverified configuration.

use menagerie_model::{
    actions::{last_good::Unverified, repair::RepairFact},
    plan::Step,
};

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
            text!(
                "Only the changed lines. Members read them when they start.",
                "只修改变化的行。成员在启动时读取。"
            )
        }
        Step::ReplacePods { .. } => {
            text!(
                "Only pods that do not serve. Healthy members are not touched.",
                "只替换没有服务的 Pod，不触碰正常的成员。"
            )
        }
        _ => {
            text!(
                "Error and Upgrading become False and targetVersion is removed, which the operator \
                 never does itself. Within 30 s it sets the image in its StatefulSet.",
                "Error 和 Upgrading 变为 False，并去掉 targetVersion；Operator 自己从不这样做。30 \
                 秒内它会在 StatefulSet 中写入该镜像。"
            )
        }
    }
}

pub fn guard(fact: &RepairFact) -> String {
    match fact {
        RepairFact::NothingToRepair => {
            message!(
                "Nothing to repair: no member is kept out by a failed change.",
                "无需修复：没有成员因失败的变更而无法服务。"
            )
        }
        RepairFact::PreviousImage { image: Some(image) } => {
            message!(
                "The upgrade continues or goes back to {image}.",
                "升级将以镜像 {image} 继续或回退。"
            )
        }
        RepairFact::PreviousImage { image: None } => {
            message!("The previous image is not known.", "无法得知之前的镜像。")
        }
        RepairFact::PreviousTemplate { revision: Some(revision) } => {
            message!(
                "The previous pod template is kept as {revision}.",
                "之前的 Pod 模板仍保留为 {revision}。"
            )
        }
        RepairFact::PreviousTemplate { revision: None } => {
            message!(
                "Kubernetes no longer keeps the previous pod template.",
                "Kubernetes 已不再保留之前的 Pod 模板。"
            )
        }
        RepairFact::Unverified { part: Unverified::Template } => {
            message!(
                "No member has served with the newest pod template yet.",
                "还没有成员以最新的 Pod 模板提供过服务。"
            )
        }
        RepairFact::Unverified { part: Unverified::Settings } => {
            message!(
                "No member has served with the newest settings yet.",
                "还没有成员以最新的配置提供过服务。"
            )
        }
        RepairFact::TemplateRolledBack => {
            message!(
                "The pod template was changed while the ensemble was stopped.",
                "集群停止期间，Pod 模板被修改过。"
            )
        }
    }
}

pub fn guard_note(fact: &RepairFact) -> Option<String> {
    Some(match fact {
        RepairFact::NothingToRepair => return None,
        RepairFact::PreviousImage { image: None } => {
            message!(
                "The healthy members run different images, or there are none. Put the old tag into \
                 spec.image of the ZookeeperCluster by hand, then patch its status: Error and \
                 Upgrading to False, targetVersion to null.",
                "正常的成员运行着不同的镜像，或者没有正常的成员。请手工把旧标签写回 \
                 ZookeeperCluster 的 spec.image，再修改其 status：Error 和 Upgrading 为 False，\
                 targetVersion 为 null。"
            )
        }
        RepairFact::PreviousTemplate { revision: None } => message!(
            "Correct the image or the pod template of the StatefulSet with kubectl.",
            "请用 kubectl 更正 StatefulSet 的镜像或 Pod 模板。"
        ),
        RepairFact::Unverified { .. } => {
            message!(
                "After this, every member would start with it. Repair the ensemble to go back, or \
                 restart it: one member tries it first.",
                "此后所有成员都会以它启动。请先修复集群以回退，或重启集群：由一个成员先行验证。"
            )
        }
        RepairFact::TemplateRolledBack => {
            message!(
                "The previous one is restored first. Once the ensemble is healthy, make the change \
                 again: one member tries it first.",
                "会先恢复之前的模板。集群恢复正常后请重新修改：由一个成员先行验证。"
            )
        }
        RepairFact::PreviousImage { .. } | RepairFact::PreviousTemplate { .. } => return None,
    })
}
