use menagerie_model::fleet::object_deed::ObjectDeed;

use super::{super::objects::ObjectsWords, count};

pub const OBJECTS: ObjectsWords = ObjectsWords {
    title: "其他对象",
    note: "不属于列表中任何集群",
    open: "有集群未显示？",
    kept: "保留的卷",
    kept_note: "由已删除的集群留下",
    no_kept: "没有已删除集群的卷。",
    volumes_are: |kept| {
        let size = kept.volumes.first().and_then(|volume| volume.size.as_deref()).map_or(String::new(), |size| format!("，每个 {size}"));
        format!("{}{size}。", count(kept.volumes.len() as u64, "个卷"))
    },
    made: "创建于",
    reuse: "用这些数据创建集群",
    hidden: "隐藏的 StatefulSet",
    hidden_note: "可能运行着 ZooKeeper",
    no_hidden: "没有。",
    because: |is_labelled| if is_labelled { "已被标签隐藏。" } else { "没有像 ZooKeeper 服务器那样应答。" },
    word: |deed| match deed {
        ObjectDeed::Remove => "删除卷",
        ObjectDeed::Show => "显示为集群",
        ObjectDeed::Hide => "隐藏",
    },
    title_of: |deed, name| match deed {
        ObjectDeed::Remove => format!("删除 {name} 的卷"),
        ObjectDeed::Show => format!("将 {name} 显示为集群"),
        ObjectDeed::Hide => format!("隐藏 {name}"),
    },
    changes: "变更",
    means: |deed| match deed {
        ObjectDeed::Remove => "删除这些卷及其上的全部数据，无法撤销。",
        ObjectDeed::Show => "为此 StatefulSet 设置标签 menagerie.dev/zookeeper=true。不会重启 Pod。",
        ObjectDeed::Hide => "设置标签 menagerie.dev/zookeeper=false。不会重启 Pod。之后可在“其他对象”中重新显示。",
    },
    typed: |name| format!("输入 {name} 以确认"),
    not_one: "不是 ZooKeeper？隐藏它",
};
