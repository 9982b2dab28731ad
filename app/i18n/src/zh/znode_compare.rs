use super::super::{number::thousands, znode_compare::ZnodeCompareMessages};

pub const ZNODE_COMPARE: ZnodeCompareMessages = ZnodeCompareMessages {
    open: "比较",
    open_with: "与其他目录比较",
    title: |path| format!("比较 {path}"),
    other_ensemble: "集群",
    other_path: "对方路径",
    submit: "比较",
    hint: "请选择另一个集群或另一个路径。比较数据，不比较 ACL 和临时 znode。",
    summary: |differences, compared, is_complete| {
        let suffix = if is_complete { "" } else { "，尚未完成" };
        format!("{} 个 znode 中有 {} 处不同{suffix}", thousands(compared), thousands(differences))
    },
    identical: "没有差异",
    identical_detail: "两边的 znode 及其数据相同。",
    denied: |n| format!("{} 个分支被 ACL 隐藏，未比较。", thousands(n)),
    caption: "不同的 znode",
    path: "路径",
    missing: "缺失",
    select: |path| format!("选择 {path}"),
    copy_to: "将所选内容复制到",
    resume: "继续",
};
