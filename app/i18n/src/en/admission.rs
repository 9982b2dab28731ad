//! English messages about whether a namespace admits the members' pods.

use menagerie_model::plan::admission::AdmissionFact;

pub fn guard(fact: &AdmissionFact) -> String {
    match fact {
        AdmissionFact::PodAdmitted => "Kubernetes would admit the pod.".into(),
        AdmissionFact::PodRefused { .. } => "Kubernetes would refuse the pod.".into(),
        AdmissionFact::PodUnchecked => "Not checked: whether admission policies accept the pod.".into(),
        AdmissionFact::QuotasFit => "The namespace's quotas have room.".into(),
        AdmissionFact::QuotasUnchecked => "Not checked: whether all quotas have room.".into(),
        AdmissionFact::QuotaTooSmall { quota, resource, needed, left } => {
            format!("ResourceQuota {quota} has {left} of {resource} left, and the change needs {needed}.")
        }
        AdmissionFact::AmountMissing { quota, resource } => format!("ResourceQuota {quota} refuses pods without {resource}."),
        AdmissionFact::OutOfRange { range, resource } => format!("LimitRange {range} refuses the pod's request or limit for {resource}."),
    }
}

pub fn guard_note(fact: &AdmissionFact) -> String {
    match fact {
        AdmissionFact::PodAdmitted | AdmissionFact::QuotasFit => String::new(),
        AdmissionFact::PodRefused { message } => format!("“{message}”"),
        AdmissionFact::PodUnchecked => "Menagerie tries the pods of its own ensembles if it has the role menagerie-admission.".into(),
        AdmissionFact::QuotasUnchecked => {
            "An operator builds the pods, a quota has scopes, or Menagerie lacks permission to list quotas or LimitRanges.".into()
        }
        AdmissionFact::QuotaTooSmall { .. } => "Raise the quota, or ask for less.".into(),
        AdmissionFact::AmountMissing { .. } => "Set it in the pod template. A policy can supply a CPU limit to all new ensembles.".into(),
        AdmissionFact::OutOfRange { range, .. } => format!("kubectl describe limitrange {range} shows its bounds and defaults."),
    }
}
