use menagerie_model::fleet::what_if::Loss;

use super::{count, list};
use crate::what_if::WhatIfMessages;

pub const WHAT_IF: WhatIfMessages = WhatIfMessages {
    title: "故障推演",
    note: "查看失去节点、可用区或 Pod 的后果；不会做任何改动",
    nodes: "节点",
    zones: "可用区",
    pods: "Pod",
    list_hint: "多个名称用逗号分隔。",
    pods_hint: "例如 orders/zk-orders-0。",
    show: "查看影响",
    affected: "受影响的集群",
    assumptions: "假设同时失去，且持久卷完好",
    unaffected: "你能看到的集群在那里都没有成员。",
    unmatched: |names| format!("没有找到与 {} 对应的成员。", list(names)),
    unmatched_advice: "请对照下方列表检查拼写。",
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
    ensembles: |n| count(n, "个集群"),
    cordon_warning: |cluster, nodes| format!("{cluster} 中已封锁的节点：{}。", list(nodes)),
    cordon_warning_detail: "其上运行着 ZooKeeper 成员，排空节点会将它们驱逐。",
};
