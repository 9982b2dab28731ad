use menagerie_view::fleet::object_action::ObjectAction;

use super::super::count;
use crate::fleet::objects::ObjectMessages;

pub const OBJECTS: ObjectMessages = ObjectMessages {
    title: text!("Other objects", "其他对象"),
    note: text!("what belongs to no ensemble in the list", "不属于列表中任何集群"),
    open: text!("Ensemble missing?", "有集群未显示？"),
    retained: text!("Kept volumes", "保留的卷"),
    retained_note: text!("left by deleted ensembles", "由已删除的集群留下"),
    no_retained: text!("No volumes of deleted ensembles.", "没有已删除集群的卷。"),
    volume_summary: |retained| {
        let size = retained
            .volumes
            .first()
            .and_then(|volume| volume.size.as_deref())
            .map_or(String::new(), |size| message!(", {size} each", "，每个 {size}"));
        message!("{}{size}.", "{}{size}。", count::volumes(retained.volumes.len() as u64))
    },
    created: text!("Created", "创建于"),
    reuse: text!("Create ensemble with this data", "用这些数据创建集群"),
    hidden: text!("Hidden StatefulSets", "隐藏的 StatefulSet"),
    hidden_note: text!("may run ZooKeeper", "可能运行着 ZooKeeper"),
    no_hidden: text!("None.", "没有。"),
    hidden_reason: |is_labelled| {
        if is_labelled {
            text!("Hidden by its label.", "已被标签隐藏。")
        } else {
            text!("Did not answer like a ZooKeeper server.", "没有像 ZooKeeper 服务器那样应答。")
        }
    },
    action_label: |action| match action {
        ObjectAction::Remove => text!("Delete volumes", "删除卷"),
        ObjectAction::Show => text!("Show as ensemble", "显示为集群"),
        ObjectAction::Hide => text!("Hide", "隐藏"),
    },
    action_title: |action, name| match action {
        ObjectAction::Remove => message!("Delete the volumes of {name}", "删除 {name} 的卷"),
        ObjectAction::Show => message!("Show {name} as an ensemble", "将 {name} 显示为集群"),
        ObjectAction::Hide => message!("Hide {name}", "隐藏 {name}"),
    },
    changes: text!("Changes", "变更"),
    action_detail: |action| match action {
        ObjectAction::Remove => {
            text!(
                "Deletes these volumes and all data on them. This cannot be undone.",
                "删除这些卷及其上的全部数据，无法撤销。"
            )
        }
        ObjectAction::Show => text!(
            "Sets the label menagerie.dev/zookeeper=true on this StatefulSet. Its pods are not \
             restarted.",
            "为此 StatefulSet 设置标签 menagerie.dev/zookeeper=true。不会重启 Pod。"
        ),
        ObjectAction::Hide => {
            text!(
                "Sets the label menagerie.dev/zookeeper=false. Its pods are not restarted. You can \
                 show it again under Other objects.",
                "设置标签 menagerie.dev/zookeeper=false。不会重启 Pod。\
                 之后可在“其他对象”中重新显示。"
            )
        }
    },
    confirm_name: |name| message!("Type {name} to confirm", "输入 {name} 以确认"),
    hide_link: text!("Not ZooKeeper? Hide it", "不是 ZooKeeper？隐藏它"),
};
