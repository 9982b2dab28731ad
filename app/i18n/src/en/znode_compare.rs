use super::{super::znode_compare::ZnodeCompareMessages, count};

pub const ZNODE_COMPARE: ZnodeCompareMessages = ZnodeCompareMessages {
    open: "Compare",
    open_with: "Compare with",
    title: |path| format!("Compare {path}"),
    other_ensemble: "Ensemble",
    other_path: "Path there",
    submit: "Compare",
    hint: "Choose another ensemble, or another path. Data is compared; ACLs and ephemeral znodes are not.",
    summary: |differences, compared, is_complete| {
        let suffix = if is_complete { "" } else { ", not finished" };
        format!("{} in {}{suffix}", count(differences, "difference", "differences"), count(compared, "znode", "znodes"))
    },
    identical: "No differences",
    identical_detail: "Both contain the same znodes with the same data.",
    denied: |n| format!("ACLs hide {}: not compared.", count(n, "branch", "branches")),
    caption: "Znodes that differ",
    path: "Path",
    missing: "missing",
    select: |path| format!("Select {path}"),
    copy_to: "Copy selected to",
    resume: "Continue",
};
