use super::{super::znode_compare::ZnodeCompareWords, count};

pub const ZNODE_COMPARE: ZnodeCompareWords = ZnodeCompareWords {
    open: "Compare",
    open_with: "Compare with",
    title: |path| format!("Compare {path}"),
    with: "Ensemble",
    other: "Path there",
    submit: "Compare",
    hint: "Choose another ensemble, or another path. Data is compared; ACLs and ephemeral znodes are not.",
    found: |found, read, all| {
        let more = if all { "" } else { ", not finished" };
        format!("{} in {}{more}", count(found, "difference", "differences"), count(read, "znode", "znodes"))
    },
    same: "No differences",
    same_why: "Both contain the same znodes with the same data.",
    denied: |n| format!("ACLs hide {}: not compared.", count(n, "branch", "branches")),
    caption: "Znodes that differ",
    path: "Path",
    missing: "missing",
    choose: |path| format!("Select {path}"),
    carry: "Copy selected to",
    go_on: "Continue",
};
