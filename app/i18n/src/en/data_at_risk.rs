//! English messages about the data that an action could destroy.

use menagerie_model::{
    ensemble::storage::{DataAtRisk, VolatileStorage},
    operations::{DataWatermark, FailureReason},
};

use super::{count, list};
use crate::plan::DataNote;

pub fn fact(data: &DataAtRisk) -> String {
    let pod_names = list(&data.pods);
    let (their, pods) = if data.pods.len() == 1 { ("its", "pod") } else { ("their", "pods") };
    match &data.storage {
        VolatileStorage::InPods => format!("The data of {pod_names} is stored in {their} {pods}."),
        VolatileStorage::OnNodes if data.pods.len() == 1 => {
            format!("The data of {pod_names} is stored in a folder of its node (hostPath).")
        }
        VolatileStorage::OnNodes => format!("The data of {pod_names} is stored in folders of their nodes (hostPath)."),
        VolatileStorage::OnDeletedVolumes { claims } => match claims.as_slice() {
            [one] => format!("Volume {one} is being deleted: it is gone as soon as its pod stops."),
            many => format!("{} are being deleted: each is gone as soon as its pod stops.", list(&volume_names(many))),
        },
        VolatileStorage::Unknown => format!("It is not known whether the data of {pod_names} outlives {their} {pods}."),
    }
}

fn volume_names(claims: &[String]) -> Vec<String> {
    claims.iter().map(|claim| format!("volume {claim}")).collect()
}

pub fn note(data: &DataAtRisk) -> String {
    let note = match DataNote::choose(data) {
        DataNote::ReplicatedInPods => {
            "They restart one at a time, and each copies the data from the others. If all pods stop at once, the data is lost."
        }
        DataNote::ReplicatedOnNodes => "They restart one at a time. A pod that starts on another node copies the data from the others.",
        DataNote::ReplicatedOnDeletedVolumes => "Each member gets a new volume when it restarts, and copies the data from the others.",
        DataNote::ReplicatedUnknownRolling => "They restart one at a time, and each copies what it lacks from the others.",
        DataNote::CheckMounts => "Check first that volumes are mounted at dataDir and dataLogDir.",
        DataNote::ShrinkLosesLastCopy => {
            "No other copy on a volume would be left. Restart the members one at a time first, or give them volumes."
        }
        DataNote::RestartForNewVolumes => {
            "Restart the members one at a time first: each gets a new volume and copies the data from the others."
        }
        DataNote::DeleteLosesLastVolume => "All data would be lost. Add members first, which copy it, or choose to delete the data.",
        DataNote::OnlyCopyOnDeletedVolume => "It has the only copy. Add members first, which copy the data, or back it up.",
        DataNote::DeleteUnknownStorage => {
            "If a volume is mounted at dataDir and dataLogDir, the data is kept: then delete the StatefulSet with kubectl. Else choose to \
             delete the data."
        }
        DataNote::OnlyCopyOnUnknownStorage => {
            "It has the only copy, and does not say where. If a volume is mounted at dataDir and dataLogDir, delete the pod with kubectl. Else \
             add members first, which copy the data."
        }
        DataNote::DeleteWithoutVolume => "No volume keeps it. Choose to delete the data, or move it to volumes first.",
        DataNote::RolloutOutrunsSync => {
            "Kubernetes replaces the next pod before the last one has copied the data. Let Menagerie restart the members one at a time."
        }
        DataNote::DeclaredEphemeral => "Its object declares so (storageType: ephemeral): the data is deleted with the ensemble.",
        DataNote::StopLosesAllCopies => "All copies would be lost at once. Move the data to volumes first.",
        DataNote::OnlyCopyOnNode => {
            "The new pod may start on another node, without the data. Keep it on its node first (nodeSelector kubernetes.io/hostname)."
        }
        DataNote::OnlyCopyInPod => {
            "It is the only copy and would be lost. Add members first, which copy it, or back it up. Another pod template replaces the pod, too."
        }
    };
    note.into()
}

/// Describes data loss that was detected after a pod was replaced.
pub fn data_lost(failure: &FailureReason) -> String {
    let FailureReason::DataLost { pod, before, after } = failure else { return String::new() };
    let watermark = |watermark: &DataWatermark| format!("{} at zxid {}", count(watermark.znodes, "znode", "znodes"), watermark.zxid);
    format!(
        "Data was lost: {pod} has {}, and there were {} before. Stop the clients, then restore a backup or the volume of another member.",
        watermark(after),
        watermark(before)
    )
}
