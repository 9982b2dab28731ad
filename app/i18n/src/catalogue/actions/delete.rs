use menagerie_model::actions::delete::DeleteFact;

use super::super::{COMMA, count, list};
use crate::actions::delete::DeleteMessages;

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
    delete_volumes_hint: text!(
        "All znodes are lost. Only a backup can restore them.",
        "所有 znode 都会丢失。除备份外无法恢复。"
    ),
    name: |name| message!("Type “{name}” to confirm", "输入“{name}”以确认"),
    name_hint: text!(
        "The name of the ensemble, without its namespace.",
        "集群的名称，不含命名空间。"
    ),
};

pub fn guard(fact: &DeleteFact) -> String {
    match fact {
        DeleteFact::SeveralObjects { objects } => {
            message!("Its members belong to {}.", "它的成员分属 {}。", list(objects))
        }
        DeleteFact::VolumesDeleted { claims } => {
            message!("{} will be deleted.", "将删除 {}。", count::volumes(claims.len() as u64))
        }
        DeleteFact::ChrootsLost { objects } => {
            message!(
                "Znodes of other programs are lost: {}.",
                "其他程序的 znode 将丢失：{}。",
                list(objects)
            )
        }
        DeleteFact::LastRun(last) => {
            message!("The data is from ZooKeeper {}.", "数据来自 ZooKeeper {}。", last.version)
        }
        DeleteFact::VolumesRetained { claims } => {
            message!("{} will be kept.", "将保留 {}。", count::volumes(claims.len() as u64))
        }
        DeleteFact::VolumesNotRetained { object } => {
            message!("{object} takes its volumes with it.", "{object} 会连同卷一起删除。")
        }
    }
}

pub fn guard_note(fact: &DeleteFact) -> Option<String> {
    Some(match fact {
        DeleteFact::SeveralObjects { .. } => {
            message!(
                "Delete them with kubectl, then their volumes.",
                "Menagerie 一次只删除一个对象。请用 kubectl 删除它们，然后再删除卷。"
            )
        }
        DeleteFact::LastRun(_) => {
            message!(
                "A new ensemble on these volumes can't run an older minor release.",
                "重用这些卷的新集群不能运行更旧的次要版本。"
            )
        }
        DeleteFact::VolumesDeleted { claims } => {
            message!("All data is lost: {}.", "所有数据都会丢失：{}。", claims.join(COMMA))
        }
        DeleteFact::VolumesRetained { claims } => plural!(
            claims.len(),
            ["It stays in the namespace: {}.", "They stay in the namespace: {}."],
            ["它们留在命名空间中：{}。"],
            claims.join(COMMA)
        ),
        DeleteFact::VolumesNotRetained { .. } => message!(
            "Its policy says Delete. Set it to Retain first, or choose to delete the data.",
            "它的策略是 Delete。请先改为 Retain，或选择同时删除数据。"
        ),
        DeleteFact::ChrootsLost { .. } => return None,
    })
}
