//! Messages about whether a namespace admits the members' pods.

use menagerie_model::plan::admission::AdmissionFact;

pub fn guard(fact: &AdmissionFact) -> String {
    match fact {
        AdmissionFact::PodAdmitted => {
            message!("Kubernetes would admit the pod.", "Kubernetes 会接受该 Pod。")
        }
        AdmissionFact::PodRefused { .. } => {
            message!("Kubernetes would refuse the pod.", "Kubernetes 会拒绝该 Pod。")
        }
        AdmissionFact::PodUnchecked => {
            message!(
                "Not checked: whether admission policies accept the pod.",
                "未检查：准入策略是否接受该 Pod。"
            )
        }
        AdmissionFact::QuotasFit => {
            message!("The namespace's quotas have room.", "命名空间的配额充足。")
        }
        AdmissionFact::QuotasUnchecked => {
            message!("Not checked: whether all quotas have room.", "未检查：所有配额是否充足。")
        }
        AdmissionFact::QuotaTooSmall { quota, resource, needed, left } => {
            message!(
                "ResourceQuota {quota} has {left} of {resource} left, and the change needs \
                 {needed}.",
                "ResourceQuota {quota} 的 {resource} 剩余 {left}，而此变更需要 {needed}。"
            )
        }
        AdmissionFact::AmountMissing { quota, resource } => {
            message!(
                "ResourceQuota {quota} refuses pods without {resource}.",
                "ResourceQuota {quota} 会拒绝未设置 {resource} 的 Pod。"
            )
        }
        AdmissionFact::OutOfRange { range, resource } => message!(
            "LimitRange {range} refuses the pod's request or limit for {resource}.",
            "LimitRange {range} 不接受该 Pod 的 {resource} 请求量或上限。"
        ),
    }
}

pub fn guard_note(fact: &AdmissionFact) -> Option<String> {
    Some(match fact {
        AdmissionFact::PodAdmitted | AdmissionFact::QuotasFit => return None,
        AdmissionFact::PodRefused { message } => message!("“{message}”", "原文：“{message}”"),
        AdmissionFact::PodUnchecked => message!(
            "Menagerie tries the pods of its own ensembles if it has the role menagerie-admission.",
            "拥有 menagerie-admission 角色时，Menagerie 会试运行自己管理的集群的 Pod。"
        ),
        AdmissionFact::QuotasUnchecked => message!(
            "An operator builds the pods, a quota has scopes, or Menagerie lacks permission to \
             list quotas or LimitRanges.",
            "Pod 由 Operator 生成、某个配额带有作用域，或 Menagerie 没有权限列出配额或 LimitRange。"
        ),
        AdmissionFact::QuotaTooSmall { .. } => {
            message!("Raise the quota, or ask for less.", "请提高配额，或减少申请量。")
        }
        AdmissionFact::AmountMissing { .. } => message!(
            "Set it in the pod template. A policy can supply a CPU limit to all new ensembles.",
            "请在 Pod 模板中设置。策略可以为所有新集群提供 CPU 上限。"
        ),
        AdmissionFact::OutOfRange { range, .. } => message!(
            "kubectl describe limitrange {range} shows its bounds and defaults.",
            "kubectl describe limitrange {range} 会显示其范围和默认值。"
        ),
    })
}
