//! Chinese messages about scheduling: which nodes could run a pod, and why the others could not.

use menagerie_model::{
    kubernetes::node::{NodeFit, Unschedulable},
    plan::GuardFact,
};

use super::count;
use crate::plan::{FitSummary, SchedulingNote, unschedulable_reasons};

/// Summarises which nodes fit a pod.
///
/// For example `3 个节点都不能接纳 Pod：2 个没有标签 disk=ssd，1 个有污点 dedicated=db:NoSchedule。`
pub fn fit(fit: &NodeFit) -> String {
    let nodes = count(fit.nodes, "个节点");
    let summary = match FitSummary::choose(fit) {
        FitSummary::NoNodes => return "该 Kubernetes 集群没有节点。".into(),
        FitSummary::OnlyNodeUnfit => "唯一的节点不能接纳 Pod".into(),
        FitSummary::OnlyNodeFits => "唯一的节点可以接纳 Pod".into(),
        FitSummary::NoneFit => format!("{nodes}都不能接纳 Pod"),
        FitSummary::AllFit => format!("{nodes}都可以接纳 Pod"),
        FitSummary::SomeFit(fit) => format!("{nodes}中有 {fit} 个可以接纳 Pod"),
    };
    let reasons = unschedulable_reasons(fit, unschedulable, |others| format!("{others} 个因其他原因不能"));
    if reasons.is_empty() { format!("{summary}。") } else { format!("{summary}：{}。", reasons.join("，")) }
}

fn unschedulable(reason: &Unschedulable, nodes: u16) -> String {
    match reason {
        Unschedulable::Label { pair } => format!("{nodes} 个没有标签 {pair}"),
        Unschedulable::Taint { taint } => format!("{nodes} 个有污点 {taint}"),
        Unschedulable::Cpu { requested } => format!("{nodes} 个可供 Pod 使用的 CPU 少于 {requested}"),
        Unschedulable::Memory { requested } => format!("{nodes} 个可供 Pod 使用的内存少于 {requested}"),
        Unschedulable::Volume => format!("{nodes} 个无法访问它的卷"),
        Unschedulable::Affinity => format!("{nodes} 个不符合模板的节点亲和性"),
        Unschedulable::AntiAffinity => format!("{nodes} 个已有必须与之分开的成员"),
        Unschedulable::Cordoned => format!("{nodes} 个已被禁止调度"),
        Unschedulable::NotReady => format!("{nodes} 个未就绪"),
    }
}

/// Compares a required anti-affinity with the available nodes or zones.
///
/// For example `3 个成员必须运行在不同节点上，有 2 个节点可以接纳。`
pub fn anti_affinity(members: u16, available: Option<u16>, zones: bool) -> String {
    let members = count(members, "个成员");
    match (available, zones) {
        (Some(available), false) => format!("{members}必须运行在不同节点上，有 {available} 个节点可以接纳。"),
        (Some(available), true) => format!("{members}必须运行在不同可用区，有 {available} 个可用区的节点可以接纳。"),
        (None, _) => format!("{members}必须运行在不同可用区，而并非每个节点都说明了所在的可用区。"),
    }
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NodesFit { fit: node_fit } => fit(node_fit),
        GuardFact::AntiAffinityDomains { members, available, zones } => anti_affinity(*members, *available, *zones),
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match SchedulingNote::choose(fact) {
        SchedulingNote::AwaitsAutoscaler => "这些节点属于节点池，自动扩缩容可能会新增节点。在出现合适的节点之前，新的 Pod 会等待。".into(),
        SchedulingNote::StaysPending => "新的 Pod 会等待一个并不存在的节点。数量与节点可供 Pod 使用的总量比较。".into(),
        SchedulingNote::FitIsEstimate => "依据标签、污点和节点可供 Pod 使用的总量；不考虑当前空闲多少，也不考虑卷绑定在哪里。".into(),
        SchedulingNote::TooFewDomains => "没有位置的成员会等待，直到出现合适的位置。".into(),
        SchedulingNote::ZonesUnknown => "没有剩余可用区的成员会等待；其他成员不受影响。".into(),
        SchedulingNote::Nothing => String::new(),
    }
}
