use menagerie_view::fleet::object_action::ObjectAction;

use super::{super::objects::ObjectMessages, count};

pub const OBJECTS: ObjectMessages = ObjectMessages {
    title: "其他对象",
    note: "不属于列表中任何集群",
    open: "有集群未显示？",
    retained: "保留的卷",
    retained_note: "由已删除的集群留下",
    no_retained: "没有已删除集群的卷。",
    volume_summary: |retained| {
        let size =
            retained.volumes.first().and_then(|volume| volume.size.as_deref()).map_or(String::new(), |size| format!("，每个 {size}"));
        format!("{}{size}。", count(retained.volumes.len() as u64, "个卷"))
    },
    created: "创建于",
    reuse: "用这些数据创建集群",
    hidden: "隐藏的 StatefulSet",
    hidden_note: "可能运行着 ZooKeeper",
    no_hidden: "没有。",
    hidden_reason: |is_labelled| if is_labelled { "已被标签隐藏。" } else { "没有像 ZooKeeper 服务器那样应答。" },
    action_label: |action| match action {
        ObjectAction::Remove => "删除卷",
        ObjectAction::Show => "显示为集群",
        ObjectAction::Hide => "隐藏",
    },
    action_title: |action, name| match action {
        ObjectAction::Remove => format!("删除 {name} 的卷"),
        ObjectAction::Show => format!("将 {name} 显示为集群"),
        ObjectAction::Hide => format!("隐藏 {name}"),
    },
    changes: "变更",
    action_detail: |action| match action {
        ObjectAction::Remove => "删除这些卷及其上的全部数据，无法撤销。",
        ObjectAction::Show => "为此 StatefulSet 设置标签 menagerie.dev/zookeeper=true。不会重启 Pod。",
        ObjectAction::Hide => "设置标签 menagerie.dev/zookeeper=false。不会重启 Pod。之后可在“其他对象”中重新显示。",
    },
    confirm_name: |name| format!("输入 {name} 以确认"),
    hide_link: "不是 ZooKeeper？隐藏它",
};
