use menagerie_view::fleet::what_if::Loss;

use super::{count, list};
use crate::what_if::WhatIfMessages;

pub const WHAT_IF: WhatIfMessages = WhatIfMessages {
    title: "What if",
    note: "see what the loss of nodes, zones or pods would cost; nothing is changed",
    pods: "Add a pod",
    scenario: "If these fail together",
    nothing_selected: "Choose nodes and zones from the list, or add pods.",
    filter: "Node, zone or cluster",
    add: "Add",
    remove: "Remove",
    pod: "pod",
    only_in: "only in",
    impact: |loss, n| {
        let ensembles = count(n, "ensemble", "ensembles");
        match loss {
            Loss::Data => format!("{ensembles} would lose data"),
            Loss::Quorum => format!("{ensembles} would lose quorum"),
            Loss::Unknown => format!("Unknown effect on {ensembles}"),
            Loss::Margin => format!("{ensembles} would tolerate fewer failures"),
            Loss::Nothing => format!("No effect on the quorum of {ensembles}"),
        }
    },
    show: "Show the effect",
    affected: "Affected ensembles",
    assumptions: "if all go at once, and persistent volumes survive",
    unaffected: "No ensemble that you can see has a member there.",
    unmatched: |names| format!("No members were found for {}.", list(names)),
    unmatched_advice: "Check the spelling against the list.",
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
    cordon_warning: |cluster, nodes| format!("Cordoned in {cluster}: {}.", list(nodes)),
    cordon_warning_detail: "ZooKeeper members run there, and a drain would evict them.",
};
