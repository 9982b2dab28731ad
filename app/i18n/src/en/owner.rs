//! English messages about owners and stuck operators.

use menagerie_model::ensemble::owner_trouble::{EditedField, OwnerTrouble, UnheededChange};

use super::super::owner::OwnerWords;

pub const OWNER: OwnerWords = OwnerWords {
    fact,
    advice,
    chain: "Owned by",
    chain_note: "status as reported by each object",
    unknown: "not read by Menagerie",
    behind: "latest change not applied yet",
    deleting: "being deleted",
    conditions: "Conditions",
    pod_kind: "Pods",
    pods: |running, all| format!("{running} of {all} running"),
};

fn fact(trouble: &OwnerTrouble) -> String {
    match trouble {
        OwnerTrouble::Refused { object, reason } => format!("OpenSaola rejected {object}: “{reason}”"),
        OwnerTrouble::NotObserved { object } => format!("No operator has applied the latest change to {object}."),
        OwnerTrouble::NoStatefulSet { object } => format!("{object} has no StatefulSet, so there are no pods."),
        OwnerTrouble::SizeNotApplied { object, declared, replicas } => {
            format!("{object} requests {declared} members, but its StatefulSet has {replicas}: the operator has not applied the change.")
        }
        OwnerTrouble::NobodyActs { object, change: UnheededChange::Members { declared, wanted } } => {
            format!("The operator has not applied {object}: {declared} members requested, {wanted} in its StatefulSet.")
        }
        OwnerTrouble::NobodyActs { object, change: UnheededChange::Image { declared, named } } => {
            format!("The operator has not applied {object}: image {declared} requested, {named} in its StatefulSet.")
        }
        OwnerTrouble::NobodyActs { object, change: UnheededChange::PodTemplate { fields } } => {
            let fields = fields.iter().map(|field| field.key()).collect::<Vec<_>>().join(", ");
            format!("The operator has not applied {object}: its StatefulSet has a different pod template ({fields}).")
        }
        OwnerTrouble::NobodyActs { object, change: UnheededChange::Settings { config_map } } => {
            format!("The operator has not applied {object}: its settings are not in ConfigMap {config_map}, which members read.")
        }
        OwnerTrouble::RecordMissing { object } => format!("The operator has not written the size of {object} into ZooKeeper yet."),
        OwnerTrouble::RecordLost { object, declared, wanted } => format!(
            "{object} requests {declared} members, but its StatefulSet has {wanted}: the operator's record in ZooKeeper may be lost, or the operator is not running."
        ),
        OwnerTrouble::RecordInTheWay { object } => {
            format!("ZooKeeper still holds the record of an earlier ensemble, so {object} can't be scaled or upgraded.")
        }
        OwnerTrouble::Upgrading { object, to: Some(to) } => format!("{object} is being upgraded to {to}."),
        OwnerTrouble::Upgrading { object, to: None } => format!("{object} is being upgraded."),
        OwnerTrouble::UpgradeFailed { object, reason } => {
            format!("The upgrade of {object} failed (“{reason}”), and its operator no longer applies changes.")
        }
        OwnerTrouble::Failing { object, reason } => format!("The operator reports an error for {object}: “{reason}”"),
        OwnerTrouble::DeletionHangs { object, finalizer } => format!("{object} is being deleted and waits for its finalizer {finalizer}."),
        OwnerTrouble::RestartIgnored { object } => {
            format!("A restart of {object} was requested by annotation, but no operator reacts to it.")
        }
        OwnerTrouble::UpdateStuck { object, version } => {
            format!("The update of {object} to package {version} can't be applied; all later changes are ignored.")
        }
        OwnerTrouble::VolumeSizeIgnored { declared, has } => {
            format!("Volumes of {declared} are requested but have {has}: the operator never resizes volumes.")
        }
        OwnerTrouble::DefaultPassword { object, opens: None } => {
            format!("{object} uses the package's public default super-user password.")
        }
        OwnerTrouble::DefaultPassword { object, opens: Some(true) } => {
            format!("Anyone can become super-user of {object}: the package's public default password works.")
        }
        OwnerTrouble::DefaultPassword { object, opens: Some(false) } => {
            format!("{object} sets the package's public default super-user password, but its members ignore it.")
        }
        OwnerTrouble::PackageGone { object, package } => format!(
            "Package {package} of {object} no longer exists: after the next restart of OpenSaola, {object} can't be changed or deleted."
        ),
        OwnerTrouble::RestartsAtEveryChange { object } => {
            format!("Every change to {object} restarts all members, because triggerRollingRestart is set in its parameters.")
        }
        OwnerTrouble::EditedBelow { object, above, fields } => {
            let field = |f: &EditedField| format!("{} {} instead of {}", f.field, f.has, f.declared);
            let fields = fields.iter().map(field).collect::<Vec<_>>().join(", ");
            format!("{object} differs from {above} ({fields}); the next change reverts it.")
        }
        OwnerTrouble::SettingsOverridden { object, keys } => {
            format!("{object} sets {} in additionalConfig, but its operator overrides these values.", keys.join(", "))
        }
        OwnerTrouble::BudgetIgnored { declared, has } => {
            format!("maxUnavailable is {declared}, but the disruption budget has {has}: its operator never updates it.")
        }
        OwnerTrouble::EphemeralData { object } => format!("The data of {object} is stored in its pods: if all stop at once, it is lost."),
        OwnerTrouble::Paused { object } => format!("Reconciliation of {object} is paused."),
        OwnerTrouble::Stopped { object } => format!("{object} is stopped."),
    }
}

const fn advice(trouble: &OwnerTrouble) -> &'static str {
    match trouble {
        OwnerTrouble::Refused { .. } => "correct what OpenSaola reports, in the object or its package; running members are not affected.",
        OwnerTrouble::NotObserved { .. } => "check that its operator is running.",
        OwnerTrouble::NoStatefulSet { .. } => "check that its operator is running, then its log: a rejected StatefulSet shows only there.",
        OwnerTrouble::NobodyActs { .. } => "check that its operator is running and has permission there; it then catches up.",
        OwnerTrouble::SizeNotApplied { .. } => "restore the StatefulSet's replicas; scale again once the operator's record exists.",
        OwnerTrouble::RecordMissing { .. } => "wait; the operator writes it within a minute of all members being ready.",
        OwnerTrouble::RecordLost { .. } => {
            "check that its operator is running. If it is, create the znode /zookeeper-operator and a child named after the object with the data CLUSTER_SIZE=n, where n is the StatefulSet's replicas."
        }
        OwnerTrouble::RecordInTheWay { .. } => "delete znode /zookeeper-operator with its children, then change any field of the object.",
        OwnerTrouble::UpgradeFailed { .. } => "repair it: this restores the previous image and replaces the pod that can't start.",
        OwnerTrouble::Failing { .. } => "check the operator's log.",
        OwnerTrouble::DeletionHangs { .. } => "to keep its volumes, delete it in Menagerie, which removes the orphaned finalizer.",
        OwnerTrouble::RestartIgnored { .. } => "restart it in Menagerie, and remove the annotations middleware.maintenance.*.",
        OwnerTrouble::UpdateStuck { .. } => "revert it on its package page, or publish and enable that package.",
        OwnerTrouble::VolumeSizeIgnored { .. } => "set the actual volume size in the object.",
        OwnerTrouble::DefaultPassword { opens: Some(false), .. } => {
            "do not rely on it: it protects nothing. Restrict access to the client port."
        }
        OwnerTrouble::DefaultPassword { .. } => "set a password of your own.",
        OwnerTrouble::PackageGone { .. } => "publish the package again.",
        OwnerTrouble::RestartsAtEveryChange { .. } => "set spec.parameters.triggerRollingRestart to false; removing it is not enough.",
        OwnerTrouble::EditedBelow { .. } => "set the values you want to keep in the upper object, or revert the lower one.",
        OwnerTrouble::SettingsOverridden { .. } => "remove these keys, and set them under Configure.",
        OwnerTrouble::BudgetIgnored { .. } => "delete the PodDisruptionBudget; its operator recreates it.",
        OwnerTrouble::Paused { .. } | OwnerTrouble::Stopped { .. } => "resume it when you need it again.",
        OwnerTrouble::Upgrading { .. } | OwnerTrouble::EphemeralData { .. } => "",
    }
}

/// Returns the problem and its advice as two sentences.
pub fn idle(trouble: &OwnerTrouble) -> String {
    let mut todo = advice(trouble).chars();
    let first = todo.next().map(|first| first.to_uppercase().to_string()).unwrap_or_default();
    format!("{} {first}{}", fact(trouble), todo.as_str())
}
