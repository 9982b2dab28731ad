use menagerie_model::znodes::usage::Measure;

use super::super::count;
use crate::{number::thousands, znodes::usage::ZnodeUsageMessages};

pub const ZNODE_USAGE: ZnodeUsageMessages = ZnodeUsageMessages {
    open: text!("Usage", "用量"),
    title: |path| message!("Usage of {path}", "{path} 的用量"),
    size_by: text!("Size by", "衡量方式"),
    measure: |measure| match measure {
        Measure::Bytes => text!("Bytes", "字节"),
        Measure::Znodes => text!("Znodes", "znode 数"),
        Measure::Children => text!("Children", "子节点数"),
    },
    up: text!("Up", "上一级"),
    browse: text!("Open znode", "打开 znode"),
    counting: text!(
        "Counting znodes. A large tree takes up to 15 s.",
        "正在统计 znode。较大的树最多需要 15 秒。"
    ),
    largest: text!("Largest znodes", "最大的 znode"),
    largest_sampled: text!("in the sample; larger ones may exist", "仅限样本，可能还有更大的"),
    no_children: text!("This znode has no children.", "此 znode 没有子节点。"),
    branches: text!("Branches", "分支"),
    name: text!("Name", "名称"),
    total: text!("Total", "合计"),
    others: text!("Others", "其他"),
    change: text!("Change", "变化"),
    new: text!("new", "新增"),
    since: |at| message!("Changes are relative to {at}.", "变化以 {at} 为基准。"),
    no_baseline: text!("Changes are shown from tomorrow.", "明天起将显示变化。"),
    sampled: |sample_size| {
        message!(
            "≈ marks estimates from a sample of {}.",
            "≈ 表示根据 {} 的样本估算。",
            count::znodes(sample_size)
        )
    },
    bytes_note: text!("Bytes include paths and data.", "字节数包含路径和数据。"),
    partial: text!("These figures are lower bounds.", "这些数字是下限。"),
    partial_detail: text!(
        "ACLs hide some znodes, or measuring took too long.",
        "部分 znode 被 ACL 隐藏，或测量耗时过长。"
    ),
    many_children: |path, children, percent| {
        message!(
            "{path} has {}: their list takes {percent}% of the default packet limit.",
            "{path} 有 {}，其列表已占默认数据包上限的 {percent}%。",
            count::children(children)
        )
    },
    high_counter: |path, sequence, version| {
        let [sequence, version] = [sequence, version].map(|value| thousands(u64::from(value)));
        message!(
            "{path} has had {sequence} children, and {version} writes.",
            "{path} 累计创建过 {sequence} 个子节点，被写入过 {version} 次。"
        )
    },
    high_counter_detail: text!(
        "Both counters end at 2,147,483,647. Only deleting the znode and creating it again resets \
         them.",
        "两个计数器的上限都是 2,147,483,647。只有删除并重新创建该 znode 才能重置。"
    ),
    many_children_advice: text!(
        "Above it, Java clients that list them lose their connection. Delete children, or raise \
         jute.maxbuffer in the clients.",
        "超过上限后，列出子节点的 Java 客户端会断开连接。请删除子节点，或调大客户端的 \
         jute.maxbuffer。"
    ),
};
