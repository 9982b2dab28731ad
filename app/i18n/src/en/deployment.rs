//! English messages about changes that Helm or GitOps deploys.

use menagerie_model::actions::deployment::DeploymentFact;

use crate::plan::ON_DELETE_COMMAND;

pub fn guard(fact: &DeploymentFact) -> String {
    match fact {
        DeploymentFact::NeedsOnDelete => "Kubernetes would restart the members itself, regardless of the leader.".into(),
        DeploymentFact::AwaitsImage { image } => format!("You deploy the image {image}; Menagerie waits for it."),
        DeploymentFact::AwaitsSettings { settings } => format!("You deploy {}; Menagerie waits for it.", settings.join(", ")),
        DeploymentFact::SettingsUnreadable { subject } => format!("Menagerie can't tell the members' settings, because of {subject}."),
        DeploymentFact::NotInChart { settings } => format!("The chart has no value for {}.", settings.join(", ")),
        DeploymentFact::ConfigMapChanged { name } => {
            format!("ConfigMap {name} was written after a member started, so members may run other settings.")
        }
        DeploymentFact::NotInBulk => "This change must be deployed with Helm or through Git.".into(),
        DeploymentFact::UnplannedChanges { fields } => {
            format!("The deployment also changes {}. Continuing restarts the members with these changes.", fields.join(", "))
        }
        DeploymentFact::ImageNotPulled { pod, image } => {
            format!(
                "{pod} can't pull {image}. Deploy a tag that exists, and upgrade to its version, which can be the previous one. Without a quorum, delete the pod instead of upgrading."
            )
        }
    }
}

pub fn guard_note(fact: &DeploymentFact) -> String {
    let note = match fact {
        DeploymentFact::NeedsOnDelete => {
            return format!(
                "First run {ON_DELETE_COMMAND}, which restarts nothing. Then deploy the value updateStrategy: {{type: OnDelete, rollingUpdate: null}}, or with Confluent's chart updateStrategy: OnDelete. Or adopt the ensemble."
            );
        }
        DeploymentFact::AwaitsImage { .. } => {
            "In most charts the value is image.tag, below the subchart's name if there is one. Check that the tag exists; it can have a suffix."
        }
        DeploymentFact::AwaitsSettings { .. } => "Merge the values into your own, below the subchart's name if there is one.",
        DeploymentFact::SettingsUnreadable { .. } => "Deploy the settings yourself with updateStrategy OnDelete, and then choose Restart.",
        DeploymentFact::NotInChart { .. } => "Adopt the ensemble to change that.",
        DeploymentFact::ConfigMapChanged { .. } => {
            "Any restart applies that change too, and Menagerie can't check it. To apply only that change, choose Restart."
        }
        DeploymentFact::NotInBulk => "Make it on the ensemble's own page, which shows the values to commit.",
        DeploymentFact::UnplannedChanges { .. } => "No member has restarted yet.",
        DeploymentFact::ImageNotPulled { .. } => "No further member is restarted.",
    };
    note.to_owned()
}
