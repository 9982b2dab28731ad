//! The Kubernetes permissions that each action needs. `deploy/kubernetes/act.yaml` grants exactly these; a test compares the two.

use std::collections::BTreeSet;

use menagerie_model::{Permission, action::ActionKind, ensemble::driver::DriverKind, plan::RestartBy};

use crate::{before::READ, chroots::LIST_CHROOTS, log::READ_LOG};

/// Reaches members to which there is no direct route.
pub(crate) const PORT_FORWARD: Permission = Permission::of("get", "", "pods/portforward");
/// Removes pods while respecting their PodDisruptionBudget. Optional: without it, pods are deleted.
pub const EVICT: Permission = Permission::of("create", "", "pods/eviction");
/// Needed only if the namespace doesn't exist yet.
pub(super) const MAKE_NAMESPACE: Permission = Permission::of("create", "", "namespaces");

const PRAVEGA: &str = "zookeeper.pravega.io";
const STACKABLE: &str = "zookeeper.stackable.tech";

const RESTART: &[Permission] = &[Permission::of("delete", "", "pods")];

const SCALE: &[Permission] = &[
    Permission::of("get", "apps", "statefulsets"),
    Permission::of("patch", "apps", "statefulsets"),
    Permission::of("get", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "persistentvolumeclaims"),
    Permission::of("get", "", "secrets"),
];

const CREATE: &[Permission] = &[
    MAKE_NAMESPACE,
    Permission::of("get", "", "secrets"),
    Permission::of("create", "", "secrets"),
    Permission::of("get", "", "configmaps"),
    Permission::of("patch", "", "configmaps"),
    Permission::of("create", "", "configmaps"),
    Permission::of("get", "", "services"),
    Permission::of("patch", "", "services"),
    Permission::of("create", "", "services"),
    Permission::of("get", "policy", "poddisruptionbudgets"),
    Permission::of("patch", "policy", "poddisruptionbudgets"),
    Permission::of("create", "policy", "poddisruptionbudgets"),
    Permission::of("get", "apps", "statefulsets"),
    Permission::of("patch", "apps", "statefulsets"),
    Permission::of("create", "apps", "statefulsets"),
];

/// Deletes the volumes of former members, then sets the replicas of the `ZookeeperCluster`.
const SCALE_PRAVEGA: &[Permission] = &[
    Permission::of("get", PRAVEGA, "zookeeperclusters"),
    Permission::of("patch", PRAVEGA, "zookeeperclusters"),
    Permission::of("get", "apps", "statefulsets"),
    Permission::of("get", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "persistentvolumeclaims"),
];

const SCALE_STACKABLE: &[Permission] =
    &[Permission::of("get", STACKABLE, "zookeeperclusters"), Permission::of("patch", STACKABLE, "zookeeperclusters")];

/// Deletes the volumes of former members, then sets the replicas, which OpenSaola passes down.
const SCALE_OPEN_SAOLA: &[Permission] = &[
    Permission::of("get", "middleware.cn", "middlewares"),
    Permission::of("patch", "middleware.cn", "middlewares"),
    Permission::of("get", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "persistentvolumeclaims"),
];

const CREATE_PRAVEGA: &[Permission] = &[
    MAKE_NAMESPACE,
    Permission::of("get", PRAVEGA, "zookeeperclusters"),
    Permission::of("patch", PRAVEGA, "zookeeperclusters"),
    Permission::of("create", PRAVEGA, "zookeeperclusters"),
];

const CREATE_STACKABLE: &[Permission] = &[
    MAKE_NAMESPACE,
    Permission::of("get", STACKABLE, "zookeeperclusters"),
    Permission::of("patch", STACKABLE, "zookeeperclusters"),
    Permission::of("create", STACKABLE, "zookeeperclusters"),
];

const CREATE_OPEN_SAOLA: &[Permission] = &[
    MAKE_NAMESPACE,
    Permission::of("get", "middleware.cn", "middlewares"),
    Permission::of("patch", "middleware.cn", "middlewares"),
    Permission::of("create", "middleware.cn", "middlewares"),
];

/// Deletes the custom resource and, if requested, the volumes.
const DELETE_PRAVEGA: &[Permission] = &[
    Permission::of("get", PRAVEGA, "zookeeperclusters"),
    // To remove a finalizer that the operator no longer handles.
    Permission::of("patch", PRAVEGA, "zookeeperclusters"),
    Permission::of("delete", PRAVEGA, "zookeeperclusters"),
    Permission::of("get", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "persistentvolumeclaims"),
];

const DELETE_STACKABLE: &[Permission] = &[
    Permission::of("get", STACKABLE, "zookeeperclusters"),
    Permission::of("delete", STACKABLE, "zookeeperclusters"),
    Permission::of("get", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "persistentvolumeclaims"),
];

const DELETE_OPEN_SAOLA: &[Permission] = &[
    Permission::of("get", "middleware.cn", "middlewares"),
    Permission::of("delete", "middleware.cn", "middlewares"),
    Permission::of("get", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "persistentvolumeclaims"),
];

const DELETE: &[Permission] = &[
    Permission::of("get", "apps", "statefulsets"),
    Permission::of("delete", "apps", "statefulsets"),
    Permission::of("get", "", "configmaps"),
    Permission::of("delete", "", "configmaps"),
    Permission::of("get", "", "services"),
    Permission::of("delete", "", "services"),
    Permission::of("get", "policy", "poddisruptionbudgets"),
    Permission::of("delete", "policy", "poddisruptionbudgets"),
    Permission::of("get", "", "secrets"),
    Permission::of("delete", "", "secrets"),
    Permission::of("get", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "persistentvolumeclaims"),
];

/// Sets the replicas and records the previous count.
const STOP: &[Permission] = &[Permission::of("get", "apps", "statefulsets"), Permission::of("patch", "apps", "statefulsets")];

/// Sets the image, then deletes the pods one at a time.
const UPGRADE: &[Permission] =
    &[Permission::of("get", "apps", "statefulsets"), Permission::of("patch", "apps", "statefulsets"), Permission::of("delete", "", "pods")];

/// Sets the image tag of the `ZookeeperCluster`.
const UPGRADE_PRAVEGA: &[Permission] =
    &[Permission::of("get", PRAVEGA, "zookeeperclusters"), Permission::of("patch", PRAVEGA, "zookeeperclusters")];

/// Restores the previous template and settings, and replaces the pods that can't start.
const REPAIR: &[Permission] = &[
    Permission::of("get", "apps", "statefulsets"),
    Permission::of("patch", "apps", "statefulsets"),
    Permission::of("list", "apps", "controllerrevisions"),
    Permission::of("get", "", "configmaps"),
    Permission::of("patch", "", "configmaps"),
    Permission::of("delete", "", "pods"),
];

/// Deletes a lost member's claim and pod. In Menagerie's layout, also records that the ensemble has formed, so that the empty member joins
/// it.
const REPLACE: &[Permission] = &[
    Permission::of("get", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "pods"),
    Permission::of("patch", "", "configmaps"),
];

const REPLACE_BY_OWNER: &[Permission] = &[
    Permission::of("get", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "persistentvolumeclaims"),
    Permission::of("delete", "", "pods"),
];

/// Restores the previous tag, fixes the resource's status, and replaces the pod that can't start.
const REPAIR_PRAVEGA: &[Permission] = &[
    Permission::of("get", PRAVEGA, "zookeeperclusters"),
    Permission::of("patch", PRAVEGA, "zookeeperclusters"),
    Permission::of("patch", PRAVEGA, "zookeeperclusters/status"),
    Permission::of("delete", "", "pods"),
];

/// Updates the ConfigMap, records the time, and restarts the members, which read it at start-up.
const CONFIGURE: &[Permission] = &[
    Permission::of("get", "", "configmaps"),
    Permission::of("patch", "", "configmaps"),
    Permission::of("patch", "apps", "statefulsets"),
    Permission::of("delete", "", "pods"),
];

/// Updates the custom resource, and reads the ConfigMap that the operator generates from it.
const CONFIGURE_PRAVEGA: &[Permission] = &[
    Permission::of("get", PRAVEGA, "zookeeperclusters"),
    Permission::of("patch", PRAVEGA, "zookeeperclusters"),
    Permission::of("get", "", "configmaps"),
    Permission::of("delete", "", "pods"),
];

const CONFIGURE_OPEN_SAOLA: &[Permission] = &[
    Permission::of("get", "middleware.cn", "middlewares"),
    Permission::of("patch", "middleware.cn", "middlewares"),
    Permission::of("get", "", "configmaps"),
    Permission::of("delete", "", "pods"),
];

/// Annotates the template, which makes Kubernetes replace the pods.
const TRIGGER: &[Permission] = &[Permission::of("get", "apps", "statefulsets"), Permission::of("patch", "apps", "statefulsets")];

const TRIGGER_PRAVEGA: &[Permission] =
    &[Permission::of("get", PRAVEGA, "zookeeperclusters"), Permission::of("patch", PRAVEGA, "zookeeperclusters")];

/// Creates one action with the labels of the `Middleware`. If no operator reacts, removes the action's annotations from the
/// `ZookeeperCluster`.
const TRIGGER_OPEN_SAOLA: &[Permission] = &[
    Permission::of("get", "middleware.cn", "middlewares"),
    Permission::of("get", "middleware.cn", "middlewareactions"),
    Permission::of("create", "middleware.cn", "middlewareactions"),
    Permission::of("get", PRAVEGA, "zookeeperclusters"),
    Permission::of("patch", PRAVEGA, "zookeeperclusters"),
];

const ANNOTATE_OPEN_SAOLA: &[Permission] =
    &[Permission::of("get", "middleware.cn", "middlewares"), Permission::of("patch", "middleware.cn", "middlewares")];

/// Returns the permissions needed to restart an ensemble with this method.
pub const fn needs_of_trigger(by: RestartBy, driver: DriverKind) -> &'static [Permission] {
    match (by, driver) {
        (RestartBy::Panel, _) => RESTART,
        (RestartBy::Owner, DriverKind::Pravega) => TRIGGER_PRAVEGA,
        (RestartBy::Owner, DriverKind::OpenSaola) => TRIGGER_OPEN_SAOLA,
        (RestartBy::Annotation, DriverKind::OpenSaola) => ANNOTATE_OPEN_SAOLA,
        (RestartBy::Owner, DriverKind::StatefulSet | DriverKind::Stackable) => TRIGGER,
        // Blocked by another guard.
        (RestartBy::Owner, DriverKind::Foreign) | (RestartBy::Annotation, _) => &[],
    }
}

/// Updates the template, checks whether the start script supports a log level, and recreates the pods one at a time.
const POD_TEMPLATE: &[Permission] = &[
    Permission::of("get", "apps", "statefulsets"),
    Permission::of("patch", "apps", "statefulsets"),
    Permission::of("get", "", "configmaps"),
    Permission::of("delete", "", "pods"),
];

/// Updates the custom resource; the operator replaces the pods. Menagerie deletes only an unschedulable pod, for which the controller would
/// wait forever.
const POD_TEMPLATE_PRAVEGA: &[Permission] = &[
    Permission::of("get", PRAVEGA, "zookeeperclusters"),
    Permission::of("patch", PRAVEGA, "zookeeperclusters"),
    Permission::of("delete", "", "pods"),
];

const POD_TEMPLATE_STACKABLE: &[Permission] = &[
    Permission::of("get", STACKABLE, "zookeeperclusters"),
    Permission::of("patch", STACKABLE, "zookeeperclusters"),
    Permission::of("delete", "", "pods"),
];

const POD_TEMPLATE_OPEN_SAOLA: &[Permission] = &[
    Permission::of("get", "middleware.cn", "middlewares"),
    Permission::of("patch", "middleware.cn", "middlewares"),
    Permission::of("delete", "", "pods"),
];

/// Returns the permissions that an action needs with this driver.
pub const fn needs(action: ActionKind, driver: DriverKind) -> &'static [Permission] {
    match (action, driver) {
        (ActionKind::Restart, _) => RESTART,
        (ActionKind::Scale, DriverKind::Pravega) => SCALE_PRAVEGA,
        (ActionKind::Scale, DriverKind::Stackable) => SCALE_STACKABLE,
        (ActionKind::Scale, DriverKind::OpenSaola) => SCALE_OPEN_SAOLA,
        (ActionKind::Scale, DriverKind::StatefulSet | DriverKind::Foreign) => SCALE,
        (ActionKind::Create, DriverKind::Pravega) => CREATE_PRAVEGA,
        (ActionKind::Create, DriverKind::OpenSaola) => CREATE_OPEN_SAOLA,
        (ActionKind::Create, DriverKind::Stackable) => CREATE_STACKABLE,
        (ActionKind::Create, _) => CREATE,
        (ActionKind::Delete, DriverKind::Pravega) => DELETE_PRAVEGA,
        (ActionKind::Delete, DriverKind::Stackable) => DELETE_STACKABLE,
        (ActionKind::Delete, DriverKind::OpenSaola) => DELETE_OPEN_SAOLA,
        (ActionKind::Delete, DriverKind::StatefulSet | DriverKind::Foreign) => DELETE,
        (ActionKind::Upgrade, DriverKind::Pravega) => UPGRADE_PRAVEGA,
        (ActionKind::Upgrade, DriverKind::StatefulSet) => UPGRADE,
        (ActionKind::Upgrade, _) => &[],
        (ActionKind::Repair, DriverKind::Pravega) => REPAIR_PRAVEGA,
        (ActionKind::Repair, DriverKind::StatefulSet) => REPAIR,
        (ActionKind::Repair, _) => &[],
        (ActionKind::Replace, DriverKind::StatefulSet) => REPLACE,
        (ActionKind::Replace, DriverKind::Foreign) => &[],
        (ActionKind::Replace, _) => REPLACE_BY_OWNER,
        (ActionKind::Stop | ActionKind::Start, DriverKind::StatefulSet) => STOP,
        (ActionKind::Stop | ActionKind::Start, DriverKind::Stackable) => SCALE_STACKABLE,
        (ActionKind::Stop | ActionKind::Start, _) => &[],
        (ActionKind::Configure, DriverKind::Pravega) => CONFIGURE_PRAVEGA,
        (ActionKind::Configure, DriverKind::OpenSaola) => CONFIGURE_OPEN_SAOLA,
        (ActionKind::Configure, DriverKind::StatefulSet) => CONFIGURE,
        (ActionKind::PodTemplate, DriverKind::Pravega) => POD_TEMPLATE_PRAVEGA,
        (ActionKind::PodTemplate, DriverKind::Stackable) => POD_TEMPLATE_STACKABLE,
        (ActionKind::PodTemplate, DriverKind::OpenSaola) => POD_TEMPLATE_OPEN_SAOLA,
        (ActionKind::PodTemplate, DriverKind::StatefulSet) => POD_TEMPLATE,
        // Blocked by another guard.
        (ActionKind::PodTemplate, DriverKind::Foreign) => &[],
        (ActionKind::Configure, DriverKind::Stackable | DriverKind::Foreign) => &[],
    }
}

/// Manages a new ensemble's NetworkPolicy. Optional: without it, Menagerie creates the ensemble with no policy and says so.
pub const POLICY: &[Permission] = &[
    Permission::of("get", "networking.k8s.io", "networkpolicies"),
    Permission::of("patch", "networking.k8s.io", "networkpolicies"),
    Permission::of("create", "networking.k8s.io", "networkpolicies"),
    Permission::of("delete", "networking.k8s.io", "networkpolicies"),
];

/// Locks an ensemble against other Menagerie servers during a change. Optional: without it, there is no such lock.
pub const HOLD: &[Permission] = &[
    Permission::of("get", "coordination.k8s.io", "leases"),
    Permission::of("create", "coordination.k8s.io", "leases"),
    Permission::of("update", "coordination.k8s.io", "leases"),
];

/// Returns every permission that is checked.
pub(super) fn every() -> BTreeSet<Permission> {
    let of = |action| DriverKind::ALL.into_iter().flat_map(move |driver| needs(action, driver));
    let told = |by| DriverKind::ALL.into_iter().flat_map(move |driver| needs_of_trigger(by, driver));
    let restarts = RestartBy::ALL.into_iter().flat_map(told);
    let beside = [PORT_FORWARD, EVICT, READ_LOG, LIST_CHROOTS].into_iter().chain(READ);
    ActionKind::ALL.into_iter().flat_map(of).chain(restarts).chain(POLICY).chain(HOLD).cloned().chain(beside).collect()
}
