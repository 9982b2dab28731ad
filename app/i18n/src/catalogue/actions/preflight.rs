//! Messages of the preflight checks, which run before the first pod is removed.

use menagerie_model::{kubernetes::image::registry, plan::preflight::PreflightFact};

use super::{
    super::{COMMA, list},
    node,
};

pub fn guard(fact: &PreflightFact) -> String {
    match fact {
        PreflightFact::PodUnschedulable { pod, fit } => {
            message!(
                "{pod} has no node to come back to. {}",
                "{pod} 删除后没有节点可以重新运行它。{}",
                node::fit(fit)
            )
        }
        PreflightFact::ObjectsMissing { objects } => {
            message!("Missing in the namespace: {}.", "命名空间中缺少：{}。", list(objects))
        }
        PreflightFact::LowerPodUnready { lower, .. } => {
            message!("{lower} is not Ready.", "{lower} 未就绪。")
        }
        PreflightFact::ImagePullRequired { image, .. } => {
            message!(
                "{image} has to be pulled from {}.",
                "镜像 {image} 需要从 {} 拉取。",
                registry(image)
            )
        }
        PreflightFact::OtherTemplate { pods, image: Some((before, after)), .. } => {
            message!(
                "{} would come back with another image: {after} instead of {before}.",
                "{} 重建后会使用另一个镜像：{after}，而不是 {before}。",
                list(pods)
            )
        }
        PreflightFact::OtherTemplate { pods, volumes: true, .. } => {
            message!(
                "{} would come back with other volumes.",
                "{} 重建后会挂载不同的卷。",
                list(pods)
            )
        }
        PreflightFact::OtherTemplate { pods, .. } => {
            message!(
                "{} will come back with a newer pod template.",
                "{} 重建后会使用较新的 Pod 模板。",
                list(pods)
            )
        }
        PreflightFact::QuotaExceeded { quota, resource, used, hard } => {
            message!(
                "ResourceQuota {quota} is exceeded: {used} of {hard} {resource}.",
                "ResourceQuota {quota} 已超额：{resource} 已用 {used}，上限 {hard}。"
            )
        }
        PreflightFact::VolumeExpanded { claim, size, template } => {
            message!(
                "{claim} was expanded to {size}, but a new volume gets only {template}.",
                "{claim} 已扩容到 {size}，但新卷只有 {template}。"
            )
        }
        PreflightFact::PodsResized { pods } => {
            message!("Resized in place: {}.", "已原地调整资源：{}。", list(pods))
        }
        PreflightFact::PodSecurity { level, fields } => {
            message!(
                "The namespace enforces Pod Security “{level}”, and the pod template violates it \
                 in {}.",
                "命名空间强制执行 Pod 安全级别“{level}”，Pod 模板有 {}不符合。",
                count!(fields.len() as u64, ["field", "fields"], ["个字段"])
            )
        }
    }
}

pub fn guard_note(fact: &PreflightFact) -> String {
    match fact {
        PreflightFact::PodUnschedulable { fit, .. } if fit.may_grow => message!(
            "It stays Pending until an autoscaler adds a node that fits.",
            "在自动扩缩容新增合适的节点之前，它会一直处于 Pending。"
        ),
        PreflightFact::PodUnschedulable { .. } => {
            message!(
                "Once deleted, it would stay Pending. Uncordon or repair a node that fits, then \
                 refresh the plan.",
                "删除后它会一直处于 Pending。请先恢复调度或修复合适的节点，再刷新计划。"
            )
        }
        PreflightFact::ObjectsMissing { .. } => {
            message!(
                "The pod template refers to them, so a new pod could not start. Create them again, \
                 or remove the reference.",
                "Pod 模板引用了它们，新的 Pod 无法启动。请重新创建，或删除引用。"
            )
        }
        PreflightFact::LowerPodUnready { pod, lower } => {
            message!(
                "This StatefulSet (OrderedReady) recreates {pod} only while all lower pods are \
                 Ready. Fix {lower} first.",
                "此 StatefulSet（OrderedReady）只在所有序号更小的 Pod 就绪时才重建 {pod}。请先修复 \
                 {lower}。"
            )
        }
        PreflightFact::ImagePullRequired { always: true, .. } => {
            message!(
                "Its imagePullPolicy is Always: Kubernetes asks the registry even where a node has \
                 the image. If it does not answer, the pod does not start.",
                "其 imagePullPolicy 为 Always：即使节点已有镜像，Kubernetes 也会询问镜像仓库。\
                 若仓库没有应答，Pod 就不能启动。"
            )
        }
        PreflightFact::ImagePullRequired { .. } => {
            message!(
                "No node that could run the pod is known to have it. If the registry cannot \
                 deliver it, the pod does not start.",
                "已知可运行该 Pod 的节点上都没有此镜像。若镜像仓库无法提供，Pod 就不能启动。"
            )
        }
        PreflightFact::OtherTemplate { owns_template: true, .. } => message!(
            "Menagerie changed the pod template before; this brings the change to them.",
            "Menagerie 此前修改过 Pod 模板；重启会让它们用上新模板。"
        ),
        PreflightFact::OtherTemplate { image: Some(_), .. } => {
            message!(
                "Its StatefulSet's template was changed, and running pods were not replaced. A \
                 restart would be an upgrade: to upgrade, roll it out where the StatefulSet is \
                 defined; to only restart, set the old image there first.",
                "StatefulSet 的模板已被修改，而运行中的 Pod 尚未替换，此时重启就是升级。若要升级，\
                 请在定义 StatefulSet 的地方发布；若只想重启，请先在那里改回旧镜像。"
            )
        }
        PreflightFact::OtherTemplate { volumes: true, .. } => {
            message!(
                "A member that finds its data elsewhere starts empty. Check the volumes in the \
                 StatefulSet's template first.",
                "成员若在别处找数据，就会以空数据启动。请先检查 StatefulSet 模板中的卷。"
            )
        }
        PreflightFact::OtherTemplate { .. } => {
            message!(
                "What differs is listed below, as far as Menagerie can read it.",
                "不同之处列在下方（以 Menagerie 能读取的为限）。"
            )
        }
        PreflightFact::QuotaExceeded { .. } => message!(
            "Kubernetes would refuse a new pod. Raise the quota, or free resources in the \
             namespace.",
            "Kubernetes 会拒绝新的 Pod。请提高配额，或释放命名空间中的资源。"
        ),
        PreflightFact::VolumeExpanded { .. } => message!(
            "The StatefulSet's claim template still has the old size. Check that the data fits, \
             and expand the new claim once it exists.",
            "StatefulSet 的卷模板仍是原来的大小。请确认数据放得下，并在新卷创建后为其扩容。"
        ),
        PreflightFact::PodsResized { .. } => message!(
            "New pods get the CPU and memory of the pod template. To keep the current values, set \
             them there.",
            "新的 Pod 使用 Pod 模板中的 CPU 和内存。若要保留当前的值，请把它们写入模板。"
        ),
        PreflightFact::PodSecurity { fields, .. } => {
            message!(
                "Kubernetes would refuse a new pod. Fix the template, or the namespace's label: \
                 {}.",
                "Kubernetes 会拒绝新的 Pod。请修正模板，或修改命名空间的标签：{}。",
                fields.join(COMMA)
            )
        }
    }
}
