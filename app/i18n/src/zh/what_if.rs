use menagerie_view::fleet::what_if::Loss;

use super::{count, list};
use crate::what_if::WhatIfMessages;

pub const WHAT_IF: WhatIfMessages = WhatIfMessages {
    title: "故障推演",
    note: "查看失去节点、可用区或 Pod 的后果；不会做任何改动",
    pods: "添加 Pod",
    scenario: "如果以下对象同时故障",
    nothing_selected: "请从列表中选择节点和可用区，或添加 Pod。",
    filter: "节点、可用区或 Kubernetes 集群",
    add: "添加",
    remove: "移除",
    pod: "Pod",
    only_in: "仅限",
    impact: |loss, n| {
        let ensembles = count(n, "个集群");
        match loss {
            Loss::Data => format!("{ensembles}将丢失数据"),
            Loss::Quorum => format!("{ensembles}将失去法定人数"),
            Loss::Unknown => format!("对 {ensembles}的影响未知"),
            Loss::Margin => format!("{ensembles}的容错能力将下降"),
            Loss::Nothing => format!("不影响 {ensembles}的法定人数"),
        }
    },
    show: "查看影响",
    affected: "受影响的集群",
    assumptions: "假设同时失去，且持久卷完好",
    unaffected: "你能看到的集群在那里都没有成员。",
    unmatched: |names| format!("没有找到与 {} 对应的成员。", list(names)),
    unmatched_advice: "请对照列表检查拼写。",
    loss: |loss| match loss {
        Loss::Data => "丢失数据",
        Loss::Quorum => "失去法定人数",
        Loss::Unknown => "未知",
        Loss::Margin => "余量减少",
        Loss::Nothing => "不影响法定人数",
    },
    domains: "节点和可用区",
    domains_note: "单独失去每一个时的最坏后果",
    no_domains: "没有成员在节点上运行。",
    node: "节点",
    zone: "可用区",
    cordoned: "已封锁",
    cordon_warning: |cluster, nodes| format!("{cluster} 中已封锁的节点：{}。", list(nodes)),
    cordon_warning_detail: "其上运行着 ZooKeeper 成员，排空节点会将它们驱逐。",
};
