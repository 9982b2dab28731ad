use menagerie_model::znodes::usage::Measure;

use super::{super::znode_usage::ZnodeUsageMessages, count};

pub const ZNODE_USAGE: ZnodeUsageMessages = ZnodeUsageMessages {
    open: "用量",
    title: |path| format!("{path} 的用量"),
    size_by: "衡量方式",
    measure: |measure| match measure {
        Measure::Bytes => "字节",
        Measure::Znodes => "znode 数",
        Measure::Children => "子节点数",
    },
    up: "上一级",
    browse: "打开 znode",
    counting: "正在统计 znode。较大的树最多需要 15 秒。",
    largest: "最大的 znode",
    largest_sampled: "仅限样本，可能还有更大的",
    no_children: "此 znode 没有子节点。",
    branches: "分支",
    name: "名称",
    total: "合计",
    others: "其他",
    change: "变化",
    new: "新增",
    since: |at| format!("变化以 {at} 为基准。"),
    no_baseline: "明天起将显示变化。",
    sampled: |sample_size| format!("≈ 表示根据 {} 的样本估算。", count(sample_size, "个 znode")),
    bytes_note: "字节数包含路径和数据。",
    partial: "这些数字是下限。",
    partial_detail: "部分 znode 被 ACL 隐藏，或测量耗时过长。",
    many_children: |path, children, percent| format!("{path} 有 {}，其列表已占默认数据包上限的 {percent}%。", count(children, "个子节点")),
    many_children_advice: "超过上限后，列出子节点的 Java 客户端会断开连接。请删除子节点，或调大客户端的 jute.maxbuffer。",
};
