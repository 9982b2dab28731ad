//! Chinese messages about whether a namespace admits the members' pods.

use menagerie_model::plan::admission::AdmissionFact;

pub fn guard(fact: &AdmissionFact) -> String {
    match fact {
        AdmissionFact::PodAdmitted => "Kubernetes 会接受该 Pod。".into(),
        AdmissionFact::PodRefused { .. } => "Kubernetes 会拒绝该 Pod。".into(),
        AdmissionFact::PodUnchecked => "未检查：准入策略是否接受该 Pod。".into(),
        AdmissionFact::QuotasFit => "命名空间的配额充足。".into(),
        AdmissionFact::QuotasUnchecked => "未检查：所有配额是否充足。".into(),
        AdmissionFact::QuotaTooSmall { quota, resource, needed, left } => {
            format!("ResourceQuota {quota} 的 {resource} 剩余 {left}，而此变更需要 {needed}。")
        }
        AdmissionFact::AmountMissing { quota, resource } => format!("ResourceQuota {quota} 会拒绝未设置 {resource} 的 Pod。"),
        AdmissionFact::OutOfRange { range, resource } => format!("LimitRange {range} 不接受该 Pod 的 {resource} 请求量或上限。"),
    }
}

pub fn guard_note(fact: &AdmissionFact) -> String {
    match fact {
        AdmissionFact::PodAdmitted | AdmissionFact::QuotasFit => String::new(),
        AdmissionFact::PodRefused { message } => format!("原文：“{message}”"),
        AdmissionFact::PodUnchecked => "拥有 menagerie-admission 角色时，Menagerie 会试运行自己管理的集群的 Pod。".into(),
        AdmissionFact::QuotasUnchecked => "Pod 由 Operator 生成、某个配额带有作用域，或 Menagerie 没有权限列出配额或 LimitRange。".into(),
        AdmissionFact::QuotaTooSmall { .. } => "请提高配额，或减少申请量。".into(),
        AdmissionFact::AmountMissing { .. } => "请在 Pod 模板中设置。策略可以为所有新集群提供 CPU 上限。".into(),
        AdmissionFact::OutOfRange { range, .. } => format!("kubectl describe limitrange {range} 会显示其范围和默认值。"),
    }
}
