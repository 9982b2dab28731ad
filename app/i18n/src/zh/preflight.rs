//! Chinese messages of the preflight checks, which run before the first pod is removed.

use menagerie_model::{kubernetes::image::registry, plan::GuardFact};

use super::{list, node};

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::LeaseHeldByOther { .. } => "另一个 Menagerie 实例正在变更此集群。".into(),
        GuardFact::PodUnschedulable { pod, fit } => format!("{pod} 删除后没有节点可以重新运行它。{}", node::fit(fit)),
        GuardFact::ObjectsMissing { objects } => format!("命名空间中缺少：{}。", list(objects)),
        GuardFact::LowerPodUnready { lower, .. } => format!("{lower} 未就绪。"),
        GuardFact::ImagePullRequired { image, .. } => format!("镜像 {image} 需要从 {} 拉取。", registry(image)),
        GuardFact::OtherTemplate { pods, image: Some((before, after)), .. } => {
            format!("{} 重建后会使用另一个镜像：{after}，而不是 {before}。", list(pods))
        }
        GuardFact::OtherTemplate { pods, volumes: true, .. } => format!("{} 重建后会挂载不同的卷。", list(pods)),
        GuardFact::OtherTemplate { pods, .. } => format!("{} 重建后会使用较新的 Pod 模板。", list(pods)),
        GuardFact::QuotaExceeded { quota, resource, used, hard } => {
            format!("ResourceQuota {quota} 已超额：{resource} 已用 {used}，上限 {hard}。")
        }
        GuardFact::NamespaceRestricted { namespace } => format!("命名空间 {namespace} 强制执行 Pod 安全级别“restricted”。"),
        GuardFact::VolumeExpanded { claim, size, template } => format!("{claim} 已扩容到 {size}，但新卷只有 {template}。"),
        GuardFact::PodsResized { pods } => format!("已原地调整资源：{}。", list(pods)),
        GuardFact::PodSecurity { level, fields } => {
            format!("命名空间强制执行 Pod 安全级别“{level}”，Pod 模板有 {} 个字段不符合。", fields.len())
        }
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::LeaseHeldByOther { holder } => format!("也可能是 Menagerie 以另一个名称连接了同一 Kubernetes 集群。请等待其操作 {holder} 结束。"),
        GuardFact::PodUnschedulable { fit, .. } if fit.may_grow => "在自动扩缩容新增合适的节点之前，它会一直处于 Pending。".into(),
        GuardFact::PodUnschedulable { .. } => "删除后它会一直处于 Pending。请先恢复调度或修复合适的节点，再刷新计划。".into(),
        GuardFact::ObjectsMissing { .. } => "Pod 模板引用了它们，新的 Pod 无法启动。请重新创建，或删除引用。".into(),
        GuardFact::LowerPodUnready { pod, lower } => {
            format!("此 StatefulSet（OrderedReady）只在所有序号更小的 Pod 就绪时才重建 {pod}。请先修复 {lower}。")
        }
        GuardFact::ImagePullRequired { always: true, .. } => {
            "其 imagePullPolicy 为 Always：即使节点已有镜像，Kubernetes 也会询问镜像仓库。若仓库没有应答，Pod 就不能启动。".into()
        }
        GuardFact::ImagePullRequired { .. } => "已知可运行该 Pod 的节点上都没有此镜像。若镜像仓库无法提供，Pod 就不能启动。".into(),
        GuardFact::OtherTemplate { owns_template: true, .. } => "Menagerie 此前修改过 Pod 模板；重启会让它们用上新模板。".into(),
        GuardFact::OtherTemplate { image: Some(_), .. } => {
            "StatefulSet 的模板已被修改，而运行中的 Pod 尚未替换，此时重启就是升级。若要升级，请在定义 StatefulSet 的地方发布；若只想重启，请先在那里改回旧镜像。".into()
        }
        GuardFact::OtherTemplate { volumes: true, .. } => "成员若在别处找数据，就会以空数据启动。请先检查 StatefulSet 模板中的卷。".into(),
        GuardFact::OtherTemplate { .. } => "不同之处列在下方（以 Menagerie 能读取的为限）。".into(),
        GuardFact::QuotaExceeded { .. } => "Kubernetes 会拒绝新的 Pod。请提高配额，或释放命名空间中的资源。".into(),
        GuardFact::NamespaceRestricted { .. } => "pravega Operator 的 Pod 无法满足该级别，Kubernetes 会拒绝它们。请选择其他命名空间，或由 Menagerie 运行该集群。".into(),
        GuardFact::VolumeExpanded { .. } => "StatefulSet 的卷模板仍是原来的大小。请确认数据放得下，并在新卷创建后为其扩容。".into(),
        GuardFact::PodsResized { .. } => "新的 Pod 使用 Pod 模板中的 CPU 和内存。若要保留当前的值，请把它们写入模板。".into(),
        GuardFact::PodSecurity { fields, .. } => {
            format!("Kubernetes 会拒绝新的 Pod。请修正模板，或修改命名空间的标签：{}。", fields.join("、"))
        }
        _ => String::new(),
    }
}
