//! English messages about the data that an action could destroy.

use menagerie_model::{
    operation::{Held, Trouble},
    plan::copies::{Copies, Ending, Perishes},
};

use super::{count, list};

pub fn fact(copies: &Copies) -> String {
    let whose = list(&copies.pods);
    let (their, pods) = if copies.pods.len() == 1 { ("its", "pod") } else { ("their", "pods") };
    match &copies.lie {
        Perishes::InPods => format!("The data of {whose} is stored in {their} {pods}."),
        Perishes::OnNodes if copies.pods.len() == 1 => format!("The data of {whose} is stored in a folder of its node (hostPath)."),
        Perishes::OnNodes => format!("The data of {whose} is stored in folders of their nodes (hostPath)."),
        Perishes::OnDeletedVolumes { claims } => match claims.as_slice() {
            [one] => format!("Volume {one} is being deleted: it is gone as soon as its pod stops."),
            many => format!("{} are being deleted: each is gone as soon as its pod stops.", list(&named(many))),
        },
        Perishes::Unknown => format!("It is not known whether the data of {whose} outlives {their} {pods}."),
    }
}

fn named(claims: &[String]) -> Vec<String> {
    claims.iter().map(|claim| format!("volume {claim}")).collect()
}

pub fn note(copies: &Copies) -> String {
    let alone = copies.pods.len() == 1;
    let told = match (&copies.lie, copies.ending) {
        (Perishes::InPods, _) if copies.held => {
            "They restart one at a time, and each copies the data from the others. If all pods stop at once, the data is lost."
        }
        (Perishes::OnNodes, _) if copies.held => {
            "They restart one at a time. A pod that starts on another node copies the data from the others."
        }
        (Perishes::OnDeletedVolumes { .. }, _) if copies.held => {
            "Each member gets a new volume when it restarts, and copies the data from the others."
        }
        (Perishes::Unknown, Ending::InTurn) if copies.held => "They restart one at a time, and each copies what it lacks from the others.",
        (Perishes::Unknown, _) if copies.held => "Check first that volumes are mounted at dataDir and dataLogDir.",
        (_, Ending::Shrink) => "No other copy on a volume would be left. Restart the members one at a time first, or give them volumes.",
        (Perishes::OnDeletedVolumes { .. }, Ending::Delete | Ending::Stop) if !alone => {
            "Restart the members one at a time first: each gets a new volume and copies the data from the others."
        }
        (Perishes::OnDeletedVolumes { .. }, Ending::Delete) => {
            "All data would be lost. Add members first, which copy it, or choose to delete the data."
        }
        (Perishes::OnDeletedVolumes { .. }, _) => "It has the only copy. Add members first, which copy the data, or back it up.",
        (Perishes::Unknown, Ending::Delete) => {
            "If a volume is mounted at dataDir and dataLogDir, the data is kept: then delete the StatefulSet with kubectl. Else choose to \
             delete the data."
        }
        (Perishes::Unknown, _) => {
            "It has the only copy, and does not say where. If a volume is mounted at dataDir and dataLogDir, delete the pod with kubectl. Else \
             add members first, which copy the data."
        }
        (_, Ending::Delete) => "No volume keeps it. Choose to delete the data, or move it to volumes first.",
        (_, Ending::Unwatched) if !alone => {
            "Kubernetes replaces the next pod before the last one has copied the data. Let Menagerie restart the members one at a time."
        }
        (_, Ending::DeleteEphemeral) => "Its object declares so (storageType: ephemeral): the data is deleted with the ensemble.",
        (_, Ending::Stop) => "All copies would be lost at once. Move the data to volumes first.",
        (Perishes::OnNodes, _) => {
            "The new pod may start on another node, without the data. Keep it on its node first (nodeSelector kubernetes.io/hostname)."
        }
        (Perishes::InPods, _) => {
            "It is the only copy and would be lost. Add members first, which copy it, or back it up. Another pod template replaces the pod, too."
        }
    };
    told.into()
}

/// Describes data loss that was detected after a pod was replaced.
pub fn lost(trouble: &Trouble) -> String {
    let Trouble::DataLost { pod, before, after } = trouble else { return String::new() };
    let held = |held: &Held| format!("{} at zxid {}", count(held.znodes, "znode", "znodes"), held.zxid);
    format!(
        "Data was lost: {pod} has {}, and there were {} before. Stop the clients, then restore a backup or the volume of another member.",
        held(after),
        held(before)
    )
}
