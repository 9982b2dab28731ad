use menagerie_view::fleet::what_if::Loss;

use super::super::{count, list};
use crate::fleet::what_if::WhatIfMessages;

pub const WHAT_IF: WhatIfMessages = WhatIfMessages {
    title: text!("What if", "故障推演"),
    note: text!(
        "see what the loss of nodes, zones or pods would cost; nothing is changed",
        "查看失去节点、可用区或 Pod 的后果；不会做任何改动"
    ),
    pods: text!("Add a pod", "添加 Pod"),
    scenario: text!("If these fail together", "如果以下对象同时故障"),
    nothing_selected: text!(
        "Choose nodes and zones from the list, or add pods.",
        "请从列表中选择节点和可用区，或添加 Pod。"
    ),
    filter: text!("Node, zone or cluster", "节点、可用区或 Kubernetes 集群"),
    add: text!("Add", "添加"),
    remove: text!("Remove", "移除"),
    pod: text!("pod", "Pod"),
    only_in: text!("only in", "仅限"),
    impact: |loss, n| {
        let ensembles = count::ensembles(n);
        match loss {
            Loss::Data => message!("{ensembles} would lose data", "{ensembles}将丢失数据"),
            Loss::Quorum => message!("{ensembles} would lose quorum", "{ensembles}将失去法定人数"),
            Loss::Unknown => message!("Unknown effect on {ensembles}", "对 {ensembles}的影响未知"),
            Loss::Margin => {
                message!("{ensembles} would tolerate fewer failures", "{ensembles}的容错能力将下降")
            }
            Loss::Nothing => {
                message!("No effect on the quorum of {ensembles}", "不影响 {ensembles}的法定人数")
            }
        }
    },
    show: text!("Show the effect", "查看影响"),
    affected: text!("Affected ensembles", "受影响的集群"),
    assumptions: text!(
        "if all go at once, and persistent volumes survive",
        "假设同时失去，且持久卷完好"
    ),
    unaffected: text!(
        "No ensemble that you can see has a member there.",
        "你能看到的集群在那里都没有成员。"
    ),
    unmatched: |names| {
        message!("No members were found for {}.", "没有找到与 {} 对应的成员。", list(names))
    },
    unmatched_advice: text!("Check the spelling against the list.", "请对照列表检查拼写。"),
    loss: |loss| match loss {
        Loss::Data => text!("Loses its data", "丢失数据"),
        Loss::Quorum => text!("Loses quorum", "失去法定人数"),
        Loss::Unknown => text!("Unknown", "未知"),
        Loss::Margin => text!("Loses margin", "余量减少"),
        Loss::Nothing => text!("No effect on quorum", "不影响法定人数"),
    },
    domains: text!("Nodes and zones", "节点和可用区"),
    domains_note: text!("the worst effect of losing each one alone", "单独失去每一个时的最坏后果"),
    no_domains: text!("No member runs on a node.", "没有成员在节点上运行。"),
    node: text!("node", "节点"),
    zone: text!("zone", "可用区"),
    cordoned: text!("cordoned", "已封锁"),
    cordon_warning: |cluster, nodes| {
        message!("Cordoned in {cluster}: {}.", "{cluster} 中已封锁的节点：{}。", list(nodes))
    },
    cordon_warning_detail: text!(
        "ZooKeeper members run there, and a drain would evict them.",
        "其上运行着 ZooKeeper 成员，排空节点会将它们驱逐。"
    ),
};
