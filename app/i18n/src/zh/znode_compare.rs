use super::super::{number::thousands, znode_compare::ZnodeCompareWords};

pub const ZNODE_COMPARE: ZnodeCompareWords = ZnodeCompareWords {
    open: "比较",
    open_with: "与其他目录比较",
    title: |path| format!("比较 {path}"),
    with: "集群",
    other: "对方路径",
    submit: "比较",
    hint: "请选择另一个集群或另一个路径。比较数据，不比较 ACL 和临时 znode。",
    found: |found, read, all| {
        let more = if all { "" } else { "，尚未完成" };
        format!("{} 个 znode 中有 {} 处不同{more}", thousands(read), thousands(found))
    },
    same: "没有差异",
    same_why: "两边的 znode 及其数据相同。",
    denied: |n| format!("{} 个分支被 ACL 隐藏，未比较。", thousands(n)),
    caption: "不同的 znode",
    path: "路径",
    missing: "缺失",
    choose: |path| format!("选择 {path}"),
    carry: "将所选内容复制到",
    go_on: "继续",
};
