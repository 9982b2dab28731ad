//! English messages about expanding volumes.

use menagerie_model::{
    actions::{
        expand_volumes::{ExpansionFact, VolumePurpose},
        restart::PlannedPod,
    },
    self_service::capacity::Resource,
};

use crate::expand_volumes::ExpandVolumesMessages;

pub const EXPAND_VOLUMES: ExpandVolumesMessages = ExpandVolumesMessages {
    purpose: |purpose| match purpose {
        VolumePurpose::Data => "Data volumes",
        VolumePurpose::Log => "Transaction log volumes",
    },
    columns: ["Claim", "Capacity", "StorageClass"],
    unavailable: "not bound, or being deleted",
    growing: |capacity, requested| format!("{capacity}, growing to {requested}"),
    size: "New size of each volume",
    size_hint: "For example 20Gi. Larger volumes stay as they are.",
};

pub const EXPAND_NOTE: &str = "All at once, while they are in use. Done when Kubernetes reports the new capacity for each.";
pub const RECREATE_NOTE: &str = "A claim template can't be edited. The pods and volumes stay, and this step can't be interrupted.";
pub const RECOVER_NOTE: &str = "A crashed pod is recreated if that is safe. Otherwise Kubernetes restarts it within five minutes.";

pub fn recover_step(pods: &[PlannedPod]) -> String {
    let names: Vec<&str> = pods.iter().map(|planned| planned.pod.as_str()).collect();
    format!("Bring back {}", names.join(", "))
}

pub fn timed_out(after: &str) -> String {
    format!(
        "Not every volume has grown within {after}. The requests remain, so they may still grow. If a claim stays at FileSystemResizePending, restart its member. Otherwise read the claim's events."
    )
}

pub fn guard(fact: &ExpansionFact) -> String {
    let size = |bytes: &u64| Resource::Storage.format(*bytes);
    match fact {
        ExpansionFact::NoClaims { volume: VolumePurpose::Data } => "No member has a volume from a claim template.".into(),
        ExpansionFact::NoClaims { volume: VolumePurpose::Log } => "The transaction log has no volume of its own.".into(),
        ExpansionFact::ClassForbids { class: Some(class) } => format!("StorageClass {class} doesn't allow volume expansion."),
        ExpansionFact::ClassForbids { class: None } => "Kubernetes can't expand a volume without a StorageClass.".into(),
        ExpansionFact::NothingToGrow { storage } => format!("No volume is smaller than {storage}."),
        ExpansionFact::ClaimsSkipped { claims } => format!("Not bound or being deleted, and so left out: {}.", claims.join(", ")),
        ExpansionFact::QuotaTooSmall { quota, needed_bytes, free_bytes } => {
            format!("The volumes need {} more, but ResourceQuota {quota} has only {} left.", size(needed_bytes), size(free_bytes))
        }
        ExpansionFact::Irreversible { added_bytes } => format!("This adds {} in total, and can't be undone.", size(added_bytes)),
        ExpansionFact::TemplateRefused { message } => {
            format!("The claim template keeps its size, because the StatefulSet can't be recreated ({message}).")
        }
        ExpansionFact::TemplateKept => "The StatefulSet's claim template keeps its size.".into(),
    }
}

pub const fn guard_note(fact: &ExpansionFact) -> &'static str {
    match fact {
        ExpansionFact::NoClaims { .. } | ExpansionFact::ClassForbids { class: None } => "",
        ExpansionFact::ClassForbids { .. } => {
            "If its provisioner can expand volumes, a cluster administrator can set allowVolumeExpansion on it."
        }
        ExpansionFact::NothingToGrow { .. } | ExpansionFact::Irreversible { .. } => "Kubernetes can't shrink a volume.",
        ExpansionFact::ClaimsSkipped { .. } => "Expand the volumes again once every member has one.",
        ExpansionFact::QuotaTooSmall { .. } => "Choose a smaller size, or have the quota raised.",
        ExpansionFact::TemplateKept | ExpansionFact::TemplateRefused { .. } => {
            "A member that is added or replaced later gets that size. Expand the volumes again then."
        }
    }
}
