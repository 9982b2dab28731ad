use menagerie_model::fleet::what_if::Loss;

use super::{count, list};
use crate::what_if::WhatIfMessages;

pub const WHAT_IF: WhatIfMessages = WhatIfMessages {
    title: "What if",
    note: "see what the loss of nodes, zones or pods would cost; nothing is changed",
    nodes: "Nodes",
    zones: "Zones",
    pods: "Pods",
    list_hint: "Separate names with commas.",
    pods_hint: "Such as orders/zk-orders-0.",
    show: "Show the effect",
    affected: "Affected ensembles",
    assumptions: "if all go at once, and persistent volumes survive",
    unaffected: "No ensemble that you can see has a member there.",
    unmatched: |names| format!("No members were found for {}.", list(names)),
    unmatched_advice: "Check the spelling against the list below.",
    loss: |loss| match loss {
        Loss::Data => "Loses its data",
        Loss::Quorum => "Loses quorum",
        Loss::Unknown => "Unknown",
        Loss::Margin => "Loses margin",
        Loss::Nothing => "No effect on quorum",
    },
    domains: "Nodes and zones",
    domains_note: "the worst effect of losing each one alone",
    no_domains: "No member runs on a node.",
    node: "node",
    zone: "zone",
    cordoned: "cordoned",
    ensembles: |n| count(n, "ensemble", "ensembles"),
    cordon_warning: |cluster, nodes| format!("Cordoned in {cluster}: {}.", list(nodes)),
    cordon_warning_detail: "ZooKeeper members run there, and a drain would evict them.",
};
