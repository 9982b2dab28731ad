//! Chinese messages about the data that an action could destroy.

use menagerie_model::{
    ensemble::storage::{DataAtRisk, VolatileStorage},
    operations::{DataWatermark, FailureReason},
};

use super::{count, list};
use crate::plan::DataNote;

pub fn fact(data: &DataAtRisk) -> String {
    let pod_names = list(&data.pods);
    match &data.storage {
        VolatileStorage::InPods => format!("{pod_names} 的数据存放在 Pod 内部。"),
        VolatileStorage::OnNodes => format!("{pod_names} 的数据存放在所在节点的目录中（hostPath）。"),
        VolatileStorage::OnDeletedVolumes { claims } => format!("卷 {} 正在删除：其 Pod 一停止，卷就会消失。", list(claims)),
        VolatileStorage::Unknown => format!("无法确定 {pod_names} 的数据在 Pod 删除后是否仍然存在。"),
    }
}

pub fn note(data: &DataAtRisk) -> String {
    let note = match DataNote::choose(data) {
        DataNote::ReplicatedInPods => "成员逐个重启，每个都会从其他成员复制数据。若所有 Pod 同时停止，数据会丢失。",
        DataNote::ReplicatedOnNodes => "成员逐个重启。在其他节点上启动的 Pod 会从其他成员复制数据。",
        DataNote::ReplicatedOnDeletedVolumes => "每个成员重启时会得到新卷，并从其他成员复制数据。",
        DataNote::ReplicatedUnknownRolling => "成员逐个重启，每个都会从其他成员复制所缺的数据。",
        DataNote::CheckMounts => "请先确认 dataDir 和 dataLogDir 上挂载了卷。",
        DataNote::ShrinkLosesLastCopy => "其他卷上不会再有副本。请先逐个重启成员，或为它们配置卷。",
        DataNote::RestartForNewVolumes => "请先逐个重启成员：每个成员会得到新卷，并从其他成员复制数据。",
        DataNote::DeleteLosesLastVolume => "全部数据会丢失。请先增加成员来复制数据，或选择一并删除数据。",
        DataNote::OnlyCopyOnDeletedVolume => "这是唯一的副本。请先增加成员来复制数据，或先备份。",
        DataNote::DeleteUnknownStorage => {
            "如果 dataDir 和 dataLogDir 上挂载了卷，数据会保留：请用 kubectl 删除 StatefulSet。否则请选择一并删除数据。"
        }
        DataNote::OnlyCopyOnUnknownStorage => {
            "它有唯一的副本，却没有说明存放位置。如果 dataDir 和 dataLogDir 上挂载了卷，可用 kubectl 删除该 Pod。否则请先增加成员来复制数据。"
        }
        DataNote::DeleteWithoutVolume => "没有卷保存这些数据。请选择一并删除数据，或先把数据移到卷上。",
        DataNote::RolloutOutrunsSync => "上一个 Pod 还没有复制完数据，Kubernetes 就会替换下一个。请让 Menagerie 逐个重启成员。",
        DataNote::DeclaredEphemeral => "其对象如此声明（storageType: ephemeral）：数据会随集群一起删除。",
        DataNote::StopLosesAllCopies => "所有副本会同时丢失。请先把数据移到卷上。",
        DataNote::OnlyCopyOnNode => {
            "新 Pod 可能在其他节点上启动，那里没有数据。请先用 nodeSelector kubernetes.io/hostname 把它固定在原节点。"
        }
        DataNote::OnlyCopyInPod => "这是唯一的副本，会丢失。请先增加成员来复制数据，或先备份。修改 Pod 模板同样会替换该 Pod。",
    };
    note.into()
}

/// Describes data loss that was detected after a pod was replaced.
pub fn data_lost(failure: &FailureReason) -> String {
    let FailureReason::DataLost { pod, before, after } = failure else { return String::new() };
    let watermark = |watermark: &DataWatermark| format!("zxid 为 {}，共 {}", watermark.zxid, count(watermark.znodes, "个 znode"));
    format!("数据丢失：{pod} 现在是 {}，之前是 {}。请停止客户端，然后恢复备份或其他成员的卷。", watermark(after), watermark(before))
}
