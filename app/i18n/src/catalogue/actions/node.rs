//! Messages about scheduling: which nodes could run a pod, and why the others could not.

use menagerie_model::{
    actions::scheduling::SchedulingFact,
    kubernetes::node::{NodeFit, Unschedulable},
};

use super::super::count;
use crate::actions::plan::{FitSummary, unschedulable_reasons};

/// Summarises which nodes fit a pod.
///
/// For example `None of 3 nodes could take a pod: 2 lack the label disk=ssd, 1 has the taint
/// dedicated=db:NoSchedule.`
pub fn fit(fit: &NodeFit) -> String {
    let nodes = count!(fit.nodes, ["node", "nodes"], ["个节点"]);
    let summary = match FitSummary::choose(fit) {
        FitSummary::NoNodes => {
            return message!("The cluster has no nodes.", "该 Kubernetes 集群没有节点。");
        }
        FitSummary::OnlyNodeUnfit => {
            message!("The one node could not take a pod", "唯一的节点不能接纳 Pod")
        }
        FitSummary::OnlyNodeFits => {
            message!("The one node could take a pod", "唯一的节点可以接纳 Pod")
        }
        FitSummary::NoneFit => {
            message!("None of {nodes} could take a pod", "{nodes}都不能接纳 Pod")
        }
        FitSummary::AllFit => message!("All {nodes} could take a pod", "{nodes}都可以接纳 Pod"),
        FitSummary::SomeFit(fit) => {
            message!("{fit} of {nodes} could take a pod", "{nodes}中有 {fit} 个可以接纳 Pod")
        }
    };
    let reasons = unschedulable_reasons(fit, unschedulable, |others| {
        message!("{others} cannot for other reasons", "{others} 个因其他原因不能")
    });
    if reasons.is_empty() {
        message!("{summary}.", "{summary}。")
    } else {
        message!("{summary}: {}.", "{summary}：{}。", reasons.join(text!(", ", "，")))
    }
}

fn unschedulable(reason: &Unschedulable, nodes: u16) -> String {
    match reason {
        Unschedulable::Label { pair } => {
            plural!(
                nodes,
                ["{nodes} lacks the label {pair}", "{nodes} lack the label {pair}"],
                ["{nodes} 个没有标签 {pair}"]
            )
        }
        Unschedulable::Taint { taint } => {
            plural!(
                nodes,
                ["{nodes} has the taint {taint}", "{nodes} have the taint {taint}"],
                ["{nodes} 个有污点 {taint}"]
            )
        }
        Unschedulable::Cpu { requested } => plural!(
            nodes,
            [
                "{nodes} has less CPU for pods than {requested}",
                "{nodes} have less CPU for pods than {requested}"
            ],
            ["{nodes} 个可供 Pod 使用的 CPU 少于 {requested}"]
        ),
        Unschedulable::Memory { requested } => plural!(
            nodes,
            [
                "{nodes} has less memory for pods than {requested}",
                "{nodes} have less memory for pods than {requested}"
            ],
            ["{nodes} 个可供 Pod 使用的内存少于 {requested}"]
        ),
        Unschedulable::Volume => {
            message!("{nodes} can't reach its volume", "{nodes} 个无法访问它的卷")
        }
        Unschedulable::Affinity => plural!(
            nodes,
            [
                "{nodes} is outside the template's node affinity",
                "{nodes} are outside the template's node affinity"
            ],
            ["{nodes} 个不符合模板的节点亲和性"]
        ),
        Unschedulable::AntiAffinity => plural!(
            nodes,
            [
                "{nodes} has another member that it must be apart from",
                "{nodes} have another member that it must be apart from"
            ],
            ["{nodes} 个已有必须与之分开的成员"]
        ),
        Unschedulable::Cordoned => plural!(
            nodes,
            ["{nodes} is cordoned", "{nodes} are cordoned"],
            ["{nodes} 个已被禁止调度"]
        ),
        Unschedulable::NotReady => {
            plural!(nodes, ["{nodes} is not ready", "{nodes} are not ready"], ["{nodes} 个未就绪"])
        }
    }
}

/// Compares a required anti-affinity with the available nodes or zones.
///
/// For example `3 members must run on different nodes, and 2 could take one.`
pub fn anti_affinity(members: u16, available: Option<u16>, zones: bool) -> String {
    let members = count::members(members);
    match (available, zones) {
        (Some(available), false) => message!(
            "{members} must run on different nodes, and {available} could take one.",
            "{members}必须运行在不同节点上，有 {available} 个节点可以接纳。"
        ),
        (Some(available), true) => message!(
            "{members} must run in different zones, and nodes of {available} could take one.",
            "{members}必须运行在不同可用区，有 {available} 个可用区的节点可以接纳。"
        ),
        (None, _) => message!(
            "{members} must run in different zones, and some nodes have no zone label.",
            "{members}必须运行在不同可用区，而并非每个节点都说明了所在的可用区。"
        ),
    }
}

pub fn guard(fact: &SchedulingFact) -> String {
    match fact {
        SchedulingFact::NodesNotSeen => message!(
            "Unknown whether the new pods fit on a node.",
            "不知道是否有节点能接纳新的 Pod。"
        ),
        SchedulingFact::AntiAffinityNodes { members, nodes, zones: false } => {
            message!(
                "{} must run on different nodes; they run on {nodes} now.",
                "{}必须运行在不同节点上；现在运行在 {nodes} 个节点上。",
                count::members(*members)
            )
        }
        SchedulingFact::AntiAffinityNodes { members, zones: true, .. } => {
            message!(
                "{} must run in different zones.",
                "{}必须运行在不同可用区。",
                count::members(*members)
            )
        }
        SchedulingFact::NodesFit { fit: node_fit } => fit(node_fit),
        SchedulingFact::AntiAffinityDomains { members, available, zones } => {
            anti_affinity(*members, *available, *zones)
        }
    }
}

pub fn guard_note(fact: &SchedulingFact) -> Option<String> {
    Some(match fact {
        SchedulingFact::NodesNotSeen => message!(
            "Menagerie lacks permission to read nodes. If none fits, the change stops at the first \
             member.",
            "Menagerie 没有权限读取节点。若没有合适的节点，会停在第一个成员并说明，\
             其他成员不受影响。"
        ),
        SchedulingFact::AntiAffinityNodes { zones: true, .. } => message!(
            "The nodes' zones are unknown. If there are too few, a member stays Pending and the \
             others are not touched.",
            "这里不知道节点在哪些可用区。没有剩余可用区的成员会等待；其他成员不受影响。"
        ),
        SchedulingFact::AntiAffinityNodes { members, nodes, .. } if nodes < members => message!(
            "If there are too few nodes, a member stays Pending and the others are not touched.",
            "没有剩余节点的成员会等待；其他成员不受影响。"
        ),
        SchedulingFact::NodesFit { fit } if fit.fit == 0 && fit.may_grow => message!(
            "A new pod stays Pending until an autoscaler adds a node that fits.",
            "这些节点属于节点池，自动扩缩容可能会新增节点。在出现合适的节点之前，新的 Pod 会等待。"
        ),
        SchedulingFact::NodesFit { fit } if fit.fit == 0 => message!(
            "A new pod would stay Pending. Requests are compared with each node's allocatable \
             resources.",
            "新的 Pod 会等待一个并不存在的节点。数量与节点可供 Pod 使用的总量比较。"
        ),
        SchedulingFact::NodesFit { .. } => message!(
            "Based on labels, taints and allocatable resources, not on current usage or volume \
             location.",
            "依据标签、污点和节点可供 Pod 使用的总量；不考虑当前空闲多少，也不考虑卷绑定在哪里。"
        ),
        SchedulingFact::AntiAffinityDomains { members, available: Some(available), .. }
            if available < members =>
        {
            message!(
                "The remaining members stay Pending.",
                "没有位置的成员会等待，直到出现合适的位置。"
            )
        }
        SchedulingFact::AntiAffinityDomains { available: None, .. } => message!(
            "If there are too few zones, a member stays Pending and the others are not touched.",
            "没有剩余可用区的成员会等待；其他成员不受影响。"
        ),
        SchedulingFact::AntiAffinityDomains { .. } | SchedulingFact::AntiAffinityNodes { .. } => {
            return None;
        }
    })
}
