//! English messages about the guards and steps of a repair, and about unverified configuration.

use menagerie_model::{
    actions::last_good::Unverified,
    plan::{GuardFact, Step},
};

use super::{count, list};

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NothingToRepair => "Nothing to repair: no member is kept out by a failed change.".into(),
        GuardFact::PreviousImage { image: Some(image) } => format!("The upgrade continues or goes back to {image}."),
        GuardFact::PreviousImage { image: None } => "The previous image is not known.".into(),
        GuardFact::PreviousTemplate { revision: Some(revision) } => format!("The previous pod template is kept as {revision}."),
        GuardFact::PreviousTemplate { revision: None } => "Kubernetes no longer keeps the previous pod template.".into(),
        GuardFact::Unverified { part: Unverified::Template } => "No member has served with the newest pod template yet.".into(),
        GuardFact::Unverified { part: Unverified::Settings } => "No member has served with the newest settings yet.".into(),
        GuardFact::TemplateRolledBack => "The pod template was changed while the ensemble was stopped.".into(),
        GuardFact::TickTooShort { from, to, .. } => format!("tickTime cannot go from {from} to {to} in one step."),
        GuardFact::InitLimitShort { given_s, needed_s } => {
            format!("A restarted member gets {given_s} s to load its data, which can take {needed_s} s.")
        }
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NothingToRepair => String::new(),
        GuardFact::PreviousImage { image: None } => {
            "The healthy members run different images, or there are none. Put the old tag into spec.image of the ZookeeperCluster by hand, then \
             patch its status: Error and Upgrading to False, targetVersion to null."
                .into()
        }
        GuardFact::PreviousTemplate { revision: None } => "Correct the image or the pod template of the StatefulSet with kubectl.".into(),
        GuardFact::Unverified { .. } => {
            "After this, every member would start with it. Repair the ensemble to go back, or restart it: one member tries it first.".into()
        }
        GuardFact::TemplateRolledBack => {
            "The previous one is restored first. Once the ensemble is healthy, make the change again: one member tries it first.".into()
        }
        GuardFact::TickTooShort { min, .. } => {
            format!("Restarted members would drop out of the quorum between two pings of the leader. Go to {min} or more first.")
        }
        GuardFact::InitLimitShort { .. } => "If it takes longer, the member stays out of the quorum. Raise initLimit.".into(),
        _ => String::new(),
    }
}

pub fn step(step: &Step) -> String {
    match step {
        Step::RestoreImage { image, .. } => format!("Set the image to {image}"),
        Step::ClearUpgrade { object, .. } => format!("Clear the failed upgrade in the status of {object}"),
        Step::RestoreTemplate { revision, .. } => format!("Restore the pod template {revision}"),
        Step::RestoreSettings { changes, .. } => {
            let keys: Vec<String> = changes.iter().map(|change| change.key.key().to_owned()).collect();
            format!("Restore {}", list(&keys))
        }
        Step::ReplacePods { pods } => match pods.as_slice() {
            [one] => format!("Replace the pod {}", one.pod),
            many => format!("Replace {}", count(many.len() as u64, "pod", "pods")),
        },
        _ => String::new(),
    }
}

pub const fn step_note(step: &Step) -> &'static str {
    match step {
        Step::RestoreImage { .. } => "In spec.image. The operator ignores this until its status is cleared.",
        Step::RestoreTemplate { .. } => "As kubectl rollout undo does. Kubernetes restarts no pod because of it.",
        Step::RestoreSettings { .. } => "Only the changed lines. Members read them when they start.",
        Step::ReplacePods { .. } => "Only pods that do not serve. Healthy members are not touched.",
        _ => {
            "Error and Upgrading become False and targetVersion is removed, which the operator never does itself. Within 30 s it sets the image \
             in its StatefulSet."
        }
    }
}
