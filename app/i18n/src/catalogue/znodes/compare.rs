use super::super::count;
use crate::znodes::compare::ZnodeCompareMessages;

pub const ZNODE_COMPARE: ZnodeCompareMessages = ZnodeCompareMessages {
    open: text!("Compare", "比较"),
    open_with: text!("Compare with", "与其他目录比较"),
    title: |path| message!("Compare {path}", "比较 {path}"),
    other_ensemble: text!("Ensemble", "集群"),
    other_path: text!("Path there", "对方路径"),
    submit: text!("Compare", "比较"),
    hint: text!(
        "Choose another ensemble, or another path. Data is compared; ACLs and ephemeral znodes are \
         not.",
        "请选择另一个集群或另一个路径。比较数据，不比较 ACL 和临时 znode。"
    ),
    summary: |differences, compared, is_complete| {
        let suffix = if is_complete { "" } else { text!(", not finished", "，尚未完成") };
        message!(
            "{} in {}{suffix}",
            "{1} 中有 {0}{suffix}",
            count!(differences, ["difference", "differences"], ["处不同"]),
            count::znodes(compared)
        )
    },
    identical: text!("No differences", "没有差异"),
    identical_detail: text!(
        "Both contain the same znodes with the same data.",
        "两边的 znode 及其数据相同。"
    ),
    denied: |n| {
        message!("ACLs hide {}: not compared.", "{}被 ACL 隐藏，未比较。", count::branches(n))
    },
    caption: text!("Znodes that differ", "不同的 znode"),
    path: text!("Path", "路径"),
    missing: text!("missing", "缺失"),
    select: |path| message!("Select {path}", "选择 {path}"),
    copy_to: text!("Copy selected to", "将所选内容复制到"),
    resume: text!("Continue", "继续"),
};
