use crate::delete::DeleteMessages;

pub const DELETE: DeleteMessages = DeleteMessages {
    data: text!("The data", "数据"),
    data_note: text!("on the members' volumes", "成员卷上的数据"),
    keep_volumes: text!("Keep the volumes", "保留卷"),
    keep_volumes_hint: text!(
        "They stay in the namespace. You can reuse or delete them later under Other objects.",
        "PVC 留在命名空间中；管理员以后可以使用或删除。"
    ),
    cannot_keep_hint: text!(
        "Not possible: the data is deleted with this ensemble. Select this to see why.",
        "无法保留：数据会随此集群一并删除。选择此项可查看原因。"
    ),
    delete_volumes: text!("Delete the volumes as well", "同时删除卷"),
    delete_volumes_hint: text!("All znodes are lost. Only a backup can restore them.", "所有 znode 都会丢失。除备份外无法恢复。"),
    name: |name| message!("Type “{name}” to confirm", "输入“{name}”以确认"),
    name_hint: text!("The name of the ensemble, without its namespace.", "集群的名称，不含命名空间。"),
};
