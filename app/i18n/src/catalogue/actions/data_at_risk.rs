//! Messages about the data that an action could destroy.

use menagerie_model::{
    ensemble::storage::{DataAtRisk, VolatileStorage},
    operations::DataWatermark,
};

use super::super::{count, list};
use crate::actions::plan::DataNote;

pub fn fact(data: &DataAtRisk) -> String {
    let pod_names = list(&data.pods);

    match &data.storage {
        VolatileStorage::InPods => plural!(
            data.pods.len(),
            [
                "The data of {pod_names} is stored in its pod.",
                "The data of {pod_names} is stored in their pods."
            ],
            ["{pod_names} 的数据存放在 Pod 内部。"]
        ),

        VolatileStorage::OnNodes => plural!(
            data.pods.len(),
            [
                "The data of {pod_names} is stored in a folder of its node (hostPath).",
                "The data of {pod_names} is stored in folders of their nodes (hostPath)."
            ],
            ["{pod_names} 的数据存放在所在节点的目录中（hostPath）。"]
        ),
        VolatileStorage::OnDeletedVolumes { claims } => plural!(
            claims.len(),
            [
                "Volume {} is being deleted: it is gone as soon as its pod stops.",
                "Volumes {} are being deleted: each is gone as soon as its pod stops."
            ],
            ["卷 {} 正在删除：其 Pod 一停止，卷就会消失。"],
            list(claims)
        ),
        VolatileStorage::Unknown => plural!(
            data.pods.len(),
            [
                "It is not known whether the data of {pod_names} outlives its pod.",
                "It is not known whether the data of {pod_names} outlives their pods."
            ],
            ["无法确定 {pod_names} 的数据在 Pod 删除后是否仍然存在。"]
        ),
    }
}

pub fn note(data: &DataAtRisk) -> String {
    let note = match DataNote::choose(data) {
        DataNote::ReplicatedInPods => {
            text!(
                "They restart one at a time, and each copies the data from the others. If all pods \
                 stop at once, the data is lost.",
                "成员逐个重启，每个都会从其他成员复制数据。若所有 Pod 同时停止，数据会丢失。"
            )
        }
        DataNote::ReplicatedOnNodes => text!(
            "They restart one at a time. A pod that starts on another node copies the data from \
             the others.",
            "成员逐个重启。在其他节点上启动的 Pod 会从其他成员复制数据。"
        ),
        DataNote::ReplicatedOnDeletedVolumes => text!(
            "Each member gets a new volume when it restarts, and copies the data from the others.",
            "每个成员重启时会得到新卷，并从其他成员复制数据。"
        ),
        DataNote::ReplicatedUnknownRolling => text!(
            "They restart one at a time, and each copies what it lacks from the others.",
            "成员逐个重启，每个都会从其他成员复制所缺的数据。"
        ),
        DataNote::CheckMounts => {
            text!(
                "Check first that volumes are mounted at dataDir and dataLogDir.",
                "请先确认 dataDir 和 dataLogDir 上挂载了卷。"
            )
        }
        DataNote::ShrinkLosesLastCopy => {
            text!(
                "No other copy on a volume would be left. Restart the members one at a time first, \
                 or give them volumes.",
                "其他卷上不会再有副本。请先逐个重启成员，或为它们配置卷。"
            )
        }
        DataNote::RestartForNewVolumes => {
            text!(
                "Restart the members one at a time first: each gets a new volume and copies the \
                 data from the others.",
                "请先逐个重启成员：每个成员会得到新卷，并从其他成员复制数据。"
            )
        }
        DataNote::DeleteLosesLastVolume => text!(
            "All data would be lost. Add members first, which copy it, or choose to delete the \
             data.",
            "全部数据会丢失。请先增加成员来复制数据，或选择一并删除数据。"
        ),
        DataNote::OnlyCopyOnDeletedVolume => text!(
            "It has the only copy. Add members first, which copy the data, or back it up.",
            "这是唯一的副本。请先增加成员来复制数据，或先备份。"
        ),
        DataNote::DeleteUnknownStorage => {
            text!(
                "If a volume is mounted at dataDir and dataLogDir, the data is kept: then delete \
                 the StatefulSet with kubectl. Else choose to delete the data.",
                "如果 dataDir 和 dataLogDir 上挂载了卷，数据会保留：请用 kubectl 删除 StatefulSet。\
                 否则请选择一并删除数据。"
            )
        }
        DataNote::OnlyCopyOnUnknownStorage => {
            text!(
                "It has the only copy, and does not say where. If a volume is mounted at dataDir \
                 and dataLogDir, delete the pod with kubectl. Else add members first, which copy \
                 the data.",
                "它有唯一的副本，却没有说明存放位置。如果 dataDir 和 dataLogDir 上挂载了卷，可用 \
                 kubectl 删除该 Pod。否则请先增加成员来复制数据。"
            )
        }
        DataNote::DeleteWithoutVolume => text!(
            "No volume keeps it. Choose to delete the data, or move it to volumes first.",
            "没有卷保存这些数据。请选择一并删除数据，或先把数据移到卷上。"
        ),
        DataNote::RolloutOutrunsSync => {
            text!(
                "Kubernetes replaces the next pod before the last one has copied the data. Let \
                 Menagerie restart the members one at a time.",
                "上一个 Pod 还没有复制完数据，Kubernetes 就会替换下一个。请让 Menagerie \
                 逐个重启成员。"
            )
        }
        DataNote::DeclaredEphemeral => text!(
            "Its object declares so (storageType: ephemeral): the data is deleted with the \
             ensemble.",
            "其对象如此声明（storageType: ephemeral）：数据会随集群一起删除。"
        ),
        DataNote::StopLosesAllCopies => {
            text!(
                "All copies would be lost at once. Move the data to volumes first.",
                "所有副本会同时丢失。请先把数据移到卷上。"
            )
        }
        DataNote::OnlyCopyOnNode => {
            text!(
                "The new pod may start on another node, without the data. Keep it on its node \
                 first (nodeSelector kubernetes.io/hostname).",
                "新 Pod 可能在其他节点上启动，那里没有数据。请先用 nodeSelector \
                 kubernetes.io/hostname 把它固定在原节点。"
            )
        }
        DataNote::OnlyCopyInPod => {
            text!(
                "It is the only copy and would be lost. Add members first, which copy it, or back \
                 it up. Another pod template replaces the pod, too.",
                "这是唯一的副本，会丢失。请先增加成员来复制数据，或先备份。修改 Pod \
                 模板同样会替换该 Pod。"
            )
        }
    };
    note.into()
}

/// Describes data loss that was detected after a pod was replaced.
pub fn data_lost(pod: &str, before: &DataWatermark, after: &DataWatermark) -> String {
    message!(
        "Data was lost: {pod} has {}, and there were {} before. Stop the clients, then restore a \
         backup or the volume of another member.",
        "数据丢失：{pod} 现在是 {}，之前是 {}。请停止客户端，然后恢复备份或其他成员的卷。",
        describe_watermark(after),
        describe_watermark(before)
    )
}

fn describe_watermark(watermark: &DataWatermark) -> String {
    message!(
        "{} at zxid {}",
        "zxid 为 {1}，共 {0}",
        count::znodes(watermark.znodes),
        watermark.zxid
    )
}
