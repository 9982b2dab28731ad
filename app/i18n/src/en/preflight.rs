//! English messages of the preflight checks, which run before the first pod is removed.

use menagerie_model::{kubernetes::image::registry, plan::GuardFact};

use super::{count, list, node};

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::LeaseHeldByOther { .. } => "Another Menagerie instance is changing this ensemble.".into(),
        GuardFact::PodUnschedulable { pod, fit } => format!("{pod} has no node to come back to. {}", node::fit(fit)),
        GuardFact::ObjectsMissing { objects } => format!("Missing in the namespace: {}.", list(objects)),
        GuardFact::LowerPodUnready { lower, .. } => format!("{lower} is not Ready."),
        GuardFact::ImagePullRequired { image, .. } => format!("{image} has to be pulled from {}.", registry(image)),
        GuardFact::OtherTemplate { pods, image: Some((before, after)), .. } => {
            format!("{} would come back with another image: {after} instead of {before}.", list(pods))
        }
        GuardFact::OtherTemplate { pods, volumes: true, .. } => format!("{} would come back with other volumes.", list(pods)),
        GuardFact::OtherTemplate { pods, .. } => format!("{} will come back with a newer pod template.", list(pods)),
        GuardFact::QuotaExceeded { quota, resource, used, hard } => {
            format!("ResourceQuota {quota} is exceeded: {used} of {hard} {resource}.")
        }
        GuardFact::NamespaceRestricted { namespace } => format!("Namespace {namespace} enforces Pod Security “restricted”."),
        GuardFact::VolumeExpanded { claim, size, template } => {
            format!("{claim} was expanded to {size}, but a new volume gets only {template}.")
        }
        GuardFact::PodsResized { pods } => format!("Resized in place: {}.", list(pods)),
        GuardFact::PodSecurity { level, fields } => {
            format!(
                "The namespace enforces Pod Security “{level}”, and the pod template violates it in {}.",
                count(fields.len() as u64, "field", "fields")
            )
        }
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::LeaseHeldByOther { holder } => {
            format!("Or this one, under another name for the same cluster. Wait until its operation {holder} has ended.")
        }
        GuardFact::PodUnschedulable { fit, .. } if fit.may_grow => "It stays Pending until an autoscaler adds a node that fits.".into(),
        GuardFact::PodUnschedulable { .. } => {
            "Once deleted, it would stay Pending. Uncordon or repair a node that fits, then refresh the plan.".into()
        }
        GuardFact::ObjectsMissing { .. } => {
            "The pod template refers to them, so a new pod could not start. Create them again, or remove the reference.".into()
        }
        GuardFact::LowerPodUnready { pod, lower } => {
            format!("This StatefulSet (OrderedReady) recreates {pod} only while all lower pods are Ready. Fix {lower} first.")
        }
        GuardFact::ImagePullRequired { always: true, .. } => {
            "Its imagePullPolicy is Always: Kubernetes asks the registry even where a node has the image. If it does not answer, the pod does not start."
                .into()
        }
        GuardFact::ImagePullRequired { .. } => {
            "No node that could run the pod is known to have it. If the registry cannot deliver it, the pod does not start.".into()
        }
        GuardFact::OtherTemplate { owns_template: true, .. } => "Menagerie changed the pod template before; this brings the change to them.".into(),
        GuardFact::OtherTemplate { image: Some(_), .. } => {
            "Its StatefulSet's template was changed, and running pods were not replaced. A restart would be an upgrade: to upgrade, roll it out where the \
             StatefulSet is defined; to only restart, set the old image there first."
                .into()
        }
        GuardFact::OtherTemplate { volumes: true, .. } => {
            "A member that finds its data elsewhere starts empty. Check the volumes in the StatefulSet's template first.".into()
        }
        GuardFact::OtherTemplate { .. } => "What differs is listed below, as far as Menagerie can read it.".into(),
        GuardFact::QuotaExceeded { .. } => "Kubernetes would refuse a new pod. Raise the quota, or free resources in the namespace.".into(),
        GuardFact::NamespaceRestricted { .. } => "The pods of pravega's operator can't meet it, so Kubernetes would refuse them. Choose another namespace, or let Menagerie run the ensemble.".into(),
        GuardFact::VolumeExpanded { .. } => "The StatefulSet's claim template still has the old size. Check that the data fits, and expand the new claim once it exists.".into(),
        GuardFact::PodsResized { .. } => "New pods get the CPU and memory of the pod template. To keep the current values, set them there.".into(),
        GuardFact::PodSecurity { fields, .. } => {
            format!("Kubernetes would refuse a new pod. Fix the template, or the namespace's label: {}.", fields.join(", "))
        }
        _ => String::new(),
    }
}
