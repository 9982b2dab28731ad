use menagerie_model::opensaola::operator::{OperatorAction, OperatorBlocker, OperatorWrite, Topology};

use super::super::operator::OperatorMessages;

pub const OPERATOR: OperatorMessages = OperatorMessages {
    link: "Create an operator",
    title: |cluster| format!("Create a MiddlewareOperator on {cluster}"),
    location: "Where",
    topology_note: "of the operator itself, not of the ensembles",
    topology: |topology| match topology {
        Topology::Standard => "Standard",
        Topology::HighlyAvailable => "Highly available",
    },
    topology_hint: |topology| match topology {
        Topology::Standard => "1 operator pod. While it is down, ensembles keep running, but changes wait.",
        Topology::HighlyAvailable => "3 operator pods with one leader; another takes over if it fails.",
    },
    image: "Image",
    image_note: "Pulled from this registry as project/zookeeper-operator.",
    name_hint: "Must be unique in the cluster: its ClusterRole is named after it.",
    namespace_hint: "An existing namespace. If the registry needs a password, it must have the Secret “registrysecret”.",
    repository_hint: "A host, optionally with a port, e.g. registry.example:443.",
    project_hint: "E.g. middleware.",
    watch_hint: "One or more namespaces, comma-separated. Empty means all.",
    watch_all: "all namespaces",
    review: "Review",
    review_next: "Next: every object that will be written. Nothing is written until you confirm.",
    edit: "Back",
    action_label,
    action_title: |action, name| format!("{} operator {name}", action_label(action)),
    action_detail: |action| match action {
        OperatorAction::Create => {
            "OpenSaola creates its Deployment, a ClusterRole and its binding, and replaces the cluster's ZookeeperCluster definition with the package's. The definition stays when the operator is removed."
        }
        OperatorAction::Upgrade => {
            "OpenSaola recreates it from the enabled package and replaces the cluster's definition with the package's. This removes the fields below; Menagerie restores them as soon as OpenSaola is done. For a few seconds the operator runs with the baseline's values and watches all namespaces."
        }
        OperatorAction::Restore => {
            "An upgrade did not finish. The pending request is reverted, and the operator's own fields are restored."
        }
        OperatorAction::Remove => {
            "OpenSaola deletes its pods and cluster-wide permissions. The definition and all ensembles stay, but where no other operator is active, changes to them are no longer applied."
        }
    },
    write: |write| match write {
        OperatorWrite::Create { object } => format!("MiddlewareOperator {object}: created"),
        OperatorWrite::RequestUpgrade { object, version } => {
            format!("MiddlewareOperator {object}: annotation middleware.cn/update={version}")
        }
        OperatorWrite::CancelUpgrade { object, version } => {
            format!("MiddlewareOperator {object}: annotation middleware.cn/update={version} removed")
        }
        OperatorWrite::RestoreOverrides { object } => format!("MiddlewareOperator {object}: spec.deployment as it is now"),
        OperatorWrite::Delete { object } => format!("MiddlewareOperator {object}: deleted"),
    },
    baseline: "Baseline",
    from: "Current package",
    to: "New package",
    overrides: "Its own fields",
    overrides_note: "override the baseline, in spec.deployment",
    overrides_caption: "Fields that override the baseline",
    field: "Field",
    value: "Value",
    blocker,
    overlap: |other| format!("{} already watches {}.", other.operator, watched(&other.namespaces)),
    overlap_advice: |other| {
        if other.shares_lock {
            "Operators in one namespace share a lock, so the new one would only wait. Choose another namespace, or remove the old operator afterwards."
        } else {
            "Both would run the same ensembles and undo each other's changes. Remove the old operator once this one is ready, or watch other namespaces."
        }
    },
    lock_held_by: |holder| format!("Inactive: {holder} holds the lock of this namespace."),
    confirm_name: |name| format!("Type “{name}” to confirm"),
    confirm_name_hint: "The operator's name, without its namespace.",
    watches: "Watches",
    watched,
    unfinished: "An upgrade removed its own fields, and they have not been restored yet. Restore it.",
    pending_version: |version| {
        format!("OpenSaola has not applied version {version}. Until that request is reverted, it ignores all other changes.")
    },
    done: |action, name| match OperatorAction::from_key(action) {
        Some(OperatorAction::Upgrade) => format!("{name} is upgraded and ready."),
        Some(OperatorAction::Restore) => format!("{name} is restored and ready."),
        Some(OperatorAction::Remove) => format!("{name} is removed."),
        Some(OperatorAction::Create) | None => format!("{name} is created and ready."),
    },
    waiting: |name| format!("{name} was written, but is not ready after 30 s."),
    waiting_advice: "See its status below. If there is none, check that OpenSaola is running.",
};

fn watched(namespaces: &[String]) -> String {
    if namespaces.is_empty() { "all namespaces".into() } else { super::list(namespaces) }
}

const fn action_label(action: OperatorAction) -> &'static str {
    match action {
        OperatorAction::Create => "Create",
        OperatorAction::Upgrade => "Upgrade",
        OperatorAction::Restore => "Restore",
        OperatorAction::Remove => "Remove",
    }
}

pub fn blocker(blocker: &OperatorBlocker) -> String {
    match blocker {
        OperatorBlocker::NothingEnabled => "No package is enabled on this cluster. Publish or enable one first.".into(),
        OperatorBlocker::NoBaseline { baseline } => {
            format!("The enabled package has no {baseline}, so it can't provide an operator.")
        }
        OperatorBlocker::SameName { other } => {
            format!("{other} already has this name. They would share a ClusterRole, and removing one would break the other.")
        }
        OperatorBlocker::Definition { writers, dependents } => crd_conflict(writers, dependents),
        OperatorBlocker::SamePackage => "It already uses the enabled package.".into(),
        OperatorBlocker::Pending { version } => format!("OpenSaola has not applied version {version}. Restore the operator first."),
        OperatorBlocker::Unfinished => "An upgrade removed its own fields, and they have not been restored yet. Restore it first.".into(),
        OperatorBlocker::NothingToRestore => "Nothing to restore.".into(),
        OperatorBlocker::InUse { by } => {
            format!(
                "{} {} on it, and no other ready operator watches the namespace. Create another one first.",
                super::list(by),
                depend_verb(by)
            )
        }
        OperatorBlocker::Deleting => "It is being deleted.".into(),
    }
}

/// Explains who wrote the cluster's CRD, and what would break if it were replaced.
fn crd_conflict(writers: &[String], dependents: &[String]) -> String {
    let origin = match writers {
        [] => "The cluster's ZookeeperCluster definition is not from this package".to_owned(),
        writers => format!("The cluster's ZookeeperCluster definition was written by {}", super::list(writers)),
    };
    let usage = match dependents {
        [] => "another operator may need it".to_owned(),
        dependents => format!("{} {} on it without OpenSaola", super::list(dependents), depend_verb(dependents)),
    };
    format!("{origin}, and {usage}. Replacing it would remove fields that other operators need, and they would stop working.")
}

const fn depend_verb(subjects: &[String]) -> &'static str {
    if subjects.len() == 1 { "depends" } else { "depend" }
}
