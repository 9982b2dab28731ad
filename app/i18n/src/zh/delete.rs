use super::super::delete::DeleteMessages;

pub const DELETE: DeleteMessages = DeleteMessages {
    data: "数据",
    data_note: "成员卷上的数据",
    keep_volumes: "保留卷",
    keep_volumes_hint: "PVC 留在命名空间中；管理员以后可以使用或删除。",
    cannot_keep_hint: "无法保留：数据会随此集群一并删除。选择此项可查看原因。",
    delete_volumes: "同时删除卷",
    delete_volumes_hint: "所有 znode 都会丢失。除备份外无法恢复。",
    name: |name| format!("输入“{name}”以确认"),
    name_hint: "集群的名称，不含命名空间。",
};
