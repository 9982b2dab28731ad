//! English messages about adopting a StatefulSet.

use menagerie_model::{
    actions::adoption::{AdoptionFact, AdoptionStep, ImageFamily, RELEASED_ANNOTATION, Refusal},
    ensemble::deployer::DeployerKind,
};

pub const fn step(step: &AdoptionStep) -> &'static str {
    match step {
        AdoptionStep::BackUp => "Back up the znodes",
        AdoptionStep::Begin { .. } | AdoptionStep::Reapply => "Write Menagerie's pod template",
        AdoptionStep::Recreate { .. } => "Recreate the StatefulSet around its pods",
        AdoptionStep::Commit => "Commit: the way back ends here",
        AdoptionStep::Finish => "Mark the StatefulSet as Menagerie's own",
        AdoptionStep::RestoreTemplate => "Restore the original pod template",
        AdoptionStep::CleanUp => "Remove Menagerie's objects",
    }
}

pub const fn step_note(step: &AdoptionStep) -> &'static str {
    match step {
        AdoptionStep::BackUp => "An export through the client API, listed under Backups.",
        AdoptionStep::Begin { .. } | AdoptionStep::Reapply => {
            "No pod restarts yet. Each new pod checks the server ID and the last zxid on its volumes before it starts."
        }
        AdoptionStep::Recreate { .. } => {
            "podManagementPolicy and serviceName can't be edited. The pods and volumes stay, and this step can't be interrupted."
        }
        AdoptionStep::Commit => "From now on members start with reconfigEnabled, which scaling needs.",
        AdoptionStep::Finish => "Unlocks Scale, Upgrade, Configure and Stop.",
        AdoptionStep::RestoreTemplate => "No pod restarts yet.",
        AdoptionStep::CleanUp => "Also restores the original update strategy.",
    }
}

pub fn guard(fact: &AdoptionFact) -> String {
    match fact {
        AdoptionFact::Refused { reason, subject } => refusal(*reason, subject),
        AdoptionFact::NotAdoptable => "This ensemble can't be adopted.".into(),
        AdoptionFact::Layout { family, data_dir, log_dir } => {
            format!("Layout of {}: snapshots in {data_dir}, logs in {log_dir}.", image(*family))
        }
        AdoptionFact::CarriedOver { names } => format!("Carried over: {}.", names.join(", ")),
        AdoptionFact::LeftBehind { names } => format!("Not carried over: {}.", names.join(", ")),
        AdoptionFact::LogMoves => "The transaction logs are in the pods, and move to the data volumes.".into(),
        AdoptionFact::NoImage { version } => format!("Menagerie has no image for ZooKeeper {version}."),
        AdoptionFact::VersionChanges { from, to } => format!("ZooKeeper changes from {from} to {to}."),
        AdoptionFact::NotReleased { deployer, objects } => format!("{deployer} could still delete {}.", objects.join(", ")),
        AdoptionFact::Released { deployer } => format!("{deployer} must not deploy this ensemble again."),
        AdoptionFact::NoBackup => "No backup is taken first.".into(),
        AdoptionFact::BackupFailed { reason } => format!("The backup failed: {reason}."),
        AdoptionFact::BackupIncomplete => {
            "ACLs kept the backup from being complete. Add a credential and continue, or continue with an incomplete backup.".into()
        }
        AdoptionFact::Pause { seconds } => format!("The pause is estimated at {seconds} s, plus the time to pull the image."),
        AdoptionFact::WayBack => "It can be undone until the commit step.".into(),
        AdoptionFact::NoWayBack => "The adoption is past its commit step.".into(),
        AdoptionFact::NothingToUndo => "This ensemble has no unfinished adoption.".into(),
        AdoptionFact::UndoFirst => "An unfinished adoption must be undone first.".into(),
        AdoptionFact::DataNotFound { pod } => {
            format!("{pod} didn't find the expected data on its volumes, and left them unchanged. Its log has the reason.")
        }
        AdoptionFact::CannotStart { pod, reason } => format!("{pod} can't start with its new template: {reason}."),
    }
}

pub fn guard_note(fact: &AdoptionFact) -> String {
    let note = match fact {
        AdoptionFact::Refused { reason, .. } => refusal_note(*reason),
        AdoptionFact::NotReleased { deployer, .. } => {
            return format!(
                "{} Confirm that with the annotation {RELEASED_ANNOTATION}=true on the StatefulSet.",
                how_to_release(deployer.kind)
            );
        }
        AdoptionFact::NotAdoptable => "Adoption is for a single StatefulSet that neither Menagerie nor an operator manages.",
        AdoptionFact::Layout { .. } => {
            "Volumes, server IDs, zxids, client sessions and Service addresses stay. Menagerie gets a super-user, which ACLs don't restrict."
        }
        AdoptionFact::CarriedOver { .. } => "So are the pods' resources, placement, labels, user and mounted Secrets.",
        AdoptionFact::LeftBehind { .. } => "Check that nothing depends on them.",
        AdoptionFact::LogMoves => {
            "As in any restart of this ensemble, each member copies its recent writes from the leader. The volumes need room for the logs, so purging is turned on."
        }
        AdoptionFact::NoImage { .. } => {
            "Adoption needs 3.6 or later and keeps the minor release. Add that release or a later patch to `versions` in Menagerie's configuration."
        }
        AdoptionFact::VersionChanges { .. } => "To keep the release, add it to `versions` in Menagerie's configuration.",
        AdoptionFact::Released { .. } => {
            "An upgrade, rollback or sync would overwrite Menagerie's template. If the release still has these objects, uninstall it or switch the subchart off."
        }
        AdoptionFact::NoBackup => {
            "Backups aren't configured for this ensemble. Configure a folder or a bucket, or export the znodes yourself."
        }
        AdoptionFact::BackupFailed { .. } => "Continuing tries again.",
        AdoptionFact::BackupIncomplete => "The ensemble is unchanged so far.",
        AdoptionFact::Pause { .. } => "The Java client gives up its session after 4/3 of its timeout. Pull the image onto the node first.",
        AdoptionFact::WayBack => "Abort it and choose Undo adoption. The original image must still be on the nodes or in its registry.",
        AdoptionFact::NoWayBack => "Choose Adopt to finish it.",
        AdoptionFact::NothingToUndo => "A finished adoption can't be undone.",
        AdoptionFact::UndoFirst | AdoptionFact::DataNotFound { .. } => "Choose Undo adoption.",
        AdoptionFact::CannotStart { .. } => "Read the pod's log and events.",
    };
    note.into()
}

fn refusal(reason: Refusal, subject: &str) -> String {
    match reason {
        Refusal::UnknownImage => format!("The image {subject} isn't one that Menagerie knows."),
        Refusal::Script => format!("The start command uses {subject}, whose effect is unknown."),
        Refusal::Unsupported => format!("{subject} can't be carried over."),
        Refusal::Unreadable => format!("{subject} can't be read."),
        Refusal::Tls => format!("The ensemble uses TLS ({subject})."),
        Refusal::NoVolume => format!("{subject} wouldn't outlive its pod."),
        Refusal::DirectoriesDiffer => format!("A member reports unexpected directories: {subject}."),
        Refusal::ServerList => format!("The server list can't be carried over: {subject}."),
        Refusal::OutdatedPods => format!("{subject} runs an older pod template."),
        Refusal::NameTaken => format!("{subject} exists, and Menagerie needs that name."),
    }
}

const fn refusal_note(reason: Refusal) -> &'static str {
    match reason {
        Refusal::UnknownImage => "It can adopt the official image, Bitnami's and Confluent's.",
        Refusal::Script => "A script can compute the server's ID and list. Move everything else to variables or to a mounted zoo.cfg.",
        Refusal::Unsupported => "If the ensemble works without it, remove it, restart the members and plan again.",
        Refusal::Unreadable => "Settings must be literal or come from a ConfigMap, and a member must accept a client without credentials.",
        Refusal::Tls => "Menagerie's own ensembles don't support TLS, so clients or members would be locked out.",
        Refusal::NoVolume => {
            "The data must be on volumes from claim templates that aren't being deleted. Otherwise restore a backup into a new ensemble."
        }
        Refusal::DirectoriesDiffer => "The image has a configuration that the pod template doesn't show.",
        Refusal::ServerList => {
            "It must name exactly these pods through their headless Service: at most 9 equal voters with consecutive IDs, on the ports 2181, 2888 and 3888."
        }
        Refusal::OutdatedPods => "Restart the ensemble first. That also proves the template to which an undo would return.",
        Refusal::NameTaken => "Rename or remove it. Menagerie doesn't overwrite it.",
    }
}

const fn how_to_release(kind: DeployerKind) -> &'static str {
    match kind {
        DeployerKind::HelmRelease => {
            "Add the annotation helm.sh/resource-policy: keep through the chart's values (commonAnnotations) or a post-renderer; Helm ignores one added by hand. Or delete the release's record, so that Helm forgets all its objects."
        }
        DeployerKind::HelmChart => "Stop whatever applies this chart from updating or pruning these objects.",
        DeployerKind::ArgoApplication => {
            "Sync the annotation argocd.argoproj.io/sync-options: Prune=false,Delete=false to these objects, then remove them from Git."
        }
        DeployerKind::FluxHelmRelease => {
            "Add the annotation helm.sh/resource-policy: keep through the values, let Flux apply it, then remove the HelmRelease."
        }
        DeployerKind::FluxKustomization => {
            "Let Flux apply the annotation kustomize.toolkit.fluxcd.io/prune: disabled to these objects, then remove them from Git."
        }
    }
}

const fn image(family: ImageFamily) -> &'static str {
    match family {
        ImageFamily::Official => "the official image",
        ImageFamily::Bitnami => "Bitnami's image",
        ImageFamily::Confluent => "Confluent's image",
    }
}
