//! The Kubernetes permissions that each action needs. `deploy/kubernetes/act.yaml` grants exactly
//! these; a test compares the two.

use std::collections::BTreeSet;

use menagerie_model::{
    IntoEnumIterator, Permission,
    actions::{ActionKind, restart::RestartBy, restore::EXEC},
    ensemble::driver::DriverKind,
};

use crate::{
    MANAGE_CERTIFICATES, chroots::LIST_CHROOTS, log::READ_LOG, metrics::MANAGE_SERVICE_MONITORS,
    namespace::GET_NAMESPACE, preflight::PERMISSIONS,
};

/// Reaches members to which there is no direct route.
pub(crate) const PORT_FORWARD: Permission = Permission::new("get", "", "pods/portforward");
/// Removes pods while respecting their PodDisruptionBudget. Optional: without it, pods are deleted.
pub const EVICT: Permission = Permission::new("create", "", "pods/eviction");
/// Needed only if the namespace doesn't exist yet.
pub(super) const CREATE_NAMESPACE: Permission = Permission::new("create", "", "namespaces");

const PRAVEGA: &str = "zookeeper.pravega.io";
const STACKABLE: &str = "zookeeper.stackable.tech";

const RESTART: &[Permission] = &[Permission::new("delete", "", "pods")];

const SCALE: &[Permission] = &[
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
    Permission::new("get", "", "secrets"),
];

const CREATE: &[Permission] = &[
    CREATE_NAMESPACE,
    Permission::new("get", "", "secrets"),
    Permission::new("create", "", "secrets"),
    Permission::new("get", "", "configmaps"),
    Permission::new("patch", "", "configmaps"),
    Permission::new("create", "", "configmaps"),
    Permission::new("get", "", "services"),
    Permission::new("patch", "", "services"),
    Permission::new("create", "", "services"),
    Permission::new("get", "policy", "poddisruptionbudgets"),
    Permission::new("patch", "policy", "poddisruptionbudgets"),
    Permission::new("create", "policy", "poddisruptionbudgets"),
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
    Permission::new("create", "apps", "statefulsets"),
];

/// Deletes the volumes of former members, then sets the replicas of the `ZookeeperCluster`.
const SCALE_PRAVEGA: &[Permission] = &[
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters"),
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
];

const SCALE_STACKABLE: &[Permission] = &[
    Permission::new("get", STACKABLE, "zookeeperclusters"),
    Permission::new("patch", STACKABLE, "zookeeperclusters"),
];

/// Deletes the volumes of former members, then sets the replicas, which OpenSaola passes down.
const SCALE_OPEN_SAOLA: &[Permission] = &[
    Permission::new("get", "middleware.cn", "middlewares"),
    Permission::new("patch", "middleware.cn", "middlewares"),
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
];

const CREATE_PRAVEGA: &[Permission] = &[
    CREATE_NAMESPACE,
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters"),
    Permission::new("create", PRAVEGA, "zookeeperclusters"),
];

const CREATE_STACKABLE: &[Permission] = &[
    CREATE_NAMESPACE,
    Permission::new("get", STACKABLE, "zookeeperclusters"),
    Permission::new("patch", STACKABLE, "zookeeperclusters"),
    Permission::new("create", STACKABLE, "zookeeperclusters"),
];

const CREATE_OPEN_SAOLA: &[Permission] = &[
    CREATE_NAMESPACE,
    Permission::new("get", "middleware.cn", "middlewares"),
    Permission::new("patch", "middleware.cn", "middlewares"),
    Permission::new("create", "middleware.cn", "middlewares"),
];

/// Deletes the custom resource and, if requested, the volumes.
const DELETE_PRAVEGA: &[Permission] = &[
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    // To remove a finalizer that the operator no longer handles.
    Permission::new("patch", PRAVEGA, "zookeeperclusters"),
    Permission::new("delete", PRAVEGA, "zookeeperclusters"),
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
];

const DELETE_STACKABLE: &[Permission] = &[
    Permission::new("get", STACKABLE, "zookeeperclusters"),
    Permission::new("delete", STACKABLE, "zookeeperclusters"),
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
];

const DELETE_OPEN_SAOLA: &[Permission] = &[
    Permission::new("get", "middleware.cn", "middlewares"),
    Permission::new("delete", "middleware.cn", "middlewares"),
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
];

const DELETE: &[Permission] = &[
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("delete", "apps", "statefulsets"),
    Permission::new("get", "", "configmaps"),
    Permission::new("delete", "", "configmaps"),
    Permission::new("get", "", "services"),
    Permission::new("delete", "", "services"),
    Permission::new("get", "policy", "poddisruptionbudgets"),
    Permission::new("delete", "policy", "poddisruptionbudgets"),
    Permission::new("get", "", "secrets"),
    Permission::new("delete", "", "secrets"),
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
];

/// Sets the replicas and records the previous count.
const STOP: &[Permission] = &[
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
];

/// Sets the image, then deletes the pods one at a time.
const UPGRADE: &[Permission] = &[
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
    Permission::new("delete", "", "pods"),
];

/// Sets the image tag of the `ZookeeperCluster`.
const UPGRADE_PRAVEGA: &[Permission] = &[
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters"),
];

/// Restores the previous template and settings, and replaces the pods that can't start.
const REPAIR: &[Permission] = &[
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
    Permission::new("list", "apps", "controllerrevisions"),
    Permission::new("get", "", "configmaps"),
    Permission::new("patch", "", "configmaps"),
    Permission::new("delete", "", "pods"),
];

/// Deletes a lost member's claim and pod. In Menagerie's layout, also records that the ensemble has
/// formed, so that the empty member joins it.
const REPLACE: &[Permission] = &[
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "pods"),
    Permission::new("patch", "", "configmaps"),
];

const REPLACE_BY_OWNER: &[Permission] = &[
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "pods"),
];

/// Holds the members through the ConfigMap, and recreates their pods. Both actions also need
/// [`EXEC`], which has a role of its own.
const RESTORE: &[Permission] = &[
    Permission::new("get", "", "configmaps"),
    Permission::new("patch", "", "configmaps"),
    Permission::new("delete", "", "pods"),
];

/// Also deletes the claims of lost members.
const RECOVER: &[Permission] = &[
    Permission::new("get", "", "configmaps"),
    Permission::new("patch", "", "configmaps"),
    Permission::new("delete", "", "pods"),
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "persistentvolumeclaims"),
];

/// Raises the claims' requests, and recreates a pod that crashed on a full disk.
const EXPAND_VOLUMES: &[Permission] = &[
    Permission::new("get", "", "persistentvolumeclaims"),
    Permission::new("patch", "", "persistentvolumeclaims"),
    Permission::new("delete", "", "pods"),
];

/// Reads what the pods refer to, adds Menagerie's objects, rewrites or recreates the StatefulSet,
/// and restarts the members. The way back has the same list, so that no adoption begins that
/// couldn't be undone.
const ADOPT: &[Permission] = &[
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
    Permission::new("create", "apps", "statefulsets"),
    Permission::new("delete", "apps", "statefulsets"),
    Permission::new("get", "", "configmaps"),
    Permission::new("patch", "", "configmaps"),
    Permission::new("create", "", "configmaps"),
    Permission::new("delete", "", "configmaps"),
    Permission::new("get", "", "services"),
    Permission::new("patch", "", "services"),
    Permission::new("create", "", "services"),
    Permission::new("delete", "", "services"),
    Permission::new("get", "policy", "poddisruptionbudgets"),
    Permission::new("patch", "policy", "poddisruptionbudgets"),
    Permission::new("create", "policy", "poddisruptionbudgets"),
    Permission::new("delete", "policy", "poddisruptionbudgets"),
    Permission::new("get", "", "secrets"),
    Permission::new("create", "", "secrets"),
    Permission::new("delete", "", "secrets"),
    Permission::new("get", "", "serviceaccounts"),
    Permission::new("delete", "", "pods"),
];

/// Creates and deletes passwords, certificates and the TLS Service, updates the template, and
/// recreates the pods one at a time.
const SECURITY: &[Permission] = &[
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
    Permission::new("get", "", "configmaps"),
    Permission::new("patch", "", "configmaps"),
    Permission::new("create", "", "configmaps"),
    Permission::new("delete", "", "configmaps"),
    Permission::new("get", "", "services"),
    Permission::new("create", "", "services"),
    Permission::new("delete", "", "services"),
    Permission::new("get", "", "secrets"),
    Permission::new("create", "", "secrets"),
    Permission::new("delete", "", "secrets"),
    Permission::new("delete", "", "pods"),
];

/// Keeps both passwords in a Secret, writes the new one, and recreates the pods one at a time.
const SECURITY_OPEN_SAOLA: &[Permission] = &[
    Permission::new("get", "middleware.cn", "middlewares"),
    Permission::new("patch", "middleware.cn", "middlewares"),
    Permission::new("get", "", "secrets"),
    Permission::new("create", "", "secrets"),
    Permission::new("delete", "", "secrets"),
    Permission::new("delete", "", "pods"),
];

/// Restores the previous tag, fixes the resource's status, and replaces the pod that can't start.
const REPAIR_PRAVEGA: &[Permission] = &[
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters/status"),
    Permission::new("delete", "", "pods"),
];

const REPAIR_OPEN_SAOLA: &[Permission] = &[
    Permission::new("get", "middleware.cn", "middlewares"),
    Permission::new("patch", "middleware.cn", "middlewares"),
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters/status"),
    Permission::new("delete", "", "pods"),
];

/// Updates the ConfigMap, records the time, and restarts the members, which read it at start-up.
const CONFIGURE: &[Permission] = &[
    Permission::new("get", "", "configmaps"),
    Permission::new("patch", "", "configmaps"),
    Permission::new("patch", "apps", "statefulsets"),
    Permission::new("delete", "", "pods"),
];

/// Updates the custom resource, and reads the ConfigMap that the operator generates from it.
const CONFIGURE_PRAVEGA: &[Permission] = &[
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters"),
    Permission::new("get", "", "configmaps"),
    Permission::new("delete", "", "pods"),
];

const CONFIGURE_OPEN_SAOLA: &[Permission] = &[
    Permission::new("get", "middleware.cn", "middlewares"),
    Permission::new("patch", "middleware.cn", "middlewares"),
    Permission::new("get", "", "configmaps"),
    Permission::new("delete", "", "pods"),
];

/// Annotates the template, which makes Kubernetes replace the pods.
const TRIGGER: &[Permission] = &[
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
];

const TRIGGER_PRAVEGA: &[Permission] = &[
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters"),
];

/// Creates one action with the labels of the `Middleware`. If no operator reacts, removes the
/// action's annotations from the `ZookeeperCluster`.
const TRIGGER_OPEN_SAOLA: &[Permission] = &[
    Permission::new("get", "middleware.cn", "middlewares"),
    Permission::new("get", "middleware.cn", "middlewareactions"),
    Permission::new("create", "middleware.cn", "middlewareactions"),
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters"),
];

const PATCH_MIDDLEWARE: &[Permission] = &[
    Permission::new("get", "middleware.cn", "middlewares"),
    Permission::new("patch", "middleware.cn", "middlewares"),
];

/// Returns the permissions needed to restart an ensemble with this method.
pub const fn restart_permissions(method: RestartBy, driver: DriverKind) -> &'static [Permission] {
    match (method, driver) {
        (RestartBy::Menagerie, _) => RESTART,
        (RestartBy::Owner, DriverKind::Pravega) => TRIGGER_PRAVEGA,
        (RestartBy::Owner, DriverKind::OpenSaola) => TRIGGER_OPEN_SAOLA,
        (RestartBy::Annotation, DriverKind::OpenSaola) => PATCH_MIDDLEWARE,
        (RestartBy::Owner, DriverKind::StatefulSet | DriverKind::Stackable) => TRIGGER,
        // Blocked by another guard.
        (RestartBy::Owner, DriverKind::Foreign | DriverKind::Address | DriverKind::Tenant)
        | (RestartBy::Annotation, _) => &[],
    }
}

/// Updates the template, checks whether the start script supports a log level, and recreates the
/// pods one at a time.
const POD_TEMPLATE: &[Permission] = &[
    Permission::new("get", "apps", "statefulsets"),
    Permission::new("patch", "apps", "statefulsets"),
    Permission::new("get", "", "configmaps"),
    Permission::new("delete", "", "pods"),
];

/// Updates the custom resource; the operator replaces the pods. Menagerie deletes only an
/// unschedulable pod, for which the controller would wait forever.
const POD_TEMPLATE_PRAVEGA: &[Permission] = &[
    Permission::new("get", PRAVEGA, "zookeeperclusters"),
    Permission::new("patch", PRAVEGA, "zookeeperclusters"),
    Permission::new("delete", "", "pods"),
];

const POD_TEMPLATE_STACKABLE: &[Permission] = &[
    Permission::new("get", STACKABLE, "zookeeperclusters"),
    Permission::new("patch", STACKABLE, "zookeeperclusters"),
    Permission::new("delete", "", "pods"),
];

const POD_TEMPLATE_OPEN_SAOLA: &[Permission] = &[
    Permission::new("get", "middleware.cn", "middlewares"),
    Permission::new("patch", "middleware.cn", "middlewares"),
    Permission::new("delete", "", "pods"),
];

/// Returns the permissions that an action needs with this driver.
pub const fn required_permissions(action: ActionKind, driver: DriverKind) -> &'static [Permission] {
    match (action, driver) {
        (ActionKind::Data(_), _) => &[],
        (ActionKind::Restart, _) => RESTART,
        (ActionKind::Scale, DriverKind::Pravega) => SCALE_PRAVEGA,
        (ActionKind::Scale, DriverKind::Stackable) => SCALE_STACKABLE,
        (ActionKind::Scale, DriverKind::OpenSaola) => SCALE_OPEN_SAOLA,
        (
            ActionKind::Scale,
            DriverKind::StatefulSet
            | DriverKind::Foreign
            | DriverKind::Address
            | DriverKind::Tenant,
        ) => SCALE,
        (ActionKind::Create, DriverKind::Pravega) => CREATE_PRAVEGA,
        (ActionKind::Create, DriverKind::OpenSaola) => CREATE_OPEN_SAOLA,
        (ActionKind::Create, DriverKind::Stackable) => CREATE_STACKABLE,
        (ActionKind::Create, _) => CREATE,
        (ActionKind::Delete, DriverKind::Pravega) => DELETE_PRAVEGA,
        (ActionKind::Delete, DriverKind::Stackable) => DELETE_STACKABLE,
        (ActionKind::Delete, DriverKind::OpenSaola) => DELETE_OPEN_SAOLA,
        (
            ActionKind::Delete,
            DriverKind::StatefulSet
            | DriverKind::Foreign
            | DriverKind::Address
            | DriverKind::Tenant,
        ) => DELETE,
        (ActionKind::Upgrade, DriverKind::Pravega) => UPGRADE_PRAVEGA,
        (ActionKind::Upgrade, DriverKind::StatefulSet) => UPGRADE,
        (ActionKind::Upgrade, DriverKind::OpenSaola) => PATCH_MIDDLEWARE,
        (ActionKind::Upgrade, _) => &[],
        (ActionKind::Repair, DriverKind::Pravega) => REPAIR_PRAVEGA,
        (ActionKind::Repair, DriverKind::StatefulSet) => REPAIR,
        (ActionKind::Repair, DriverKind::OpenSaola) => REPAIR_OPEN_SAOLA,
        (ActionKind::Repair, _) => &[],
        (ActionKind::Replace, DriverKind::StatefulSet) => REPLACE,
        (ActionKind::Replace, DriverKind::Foreign | DriverKind::Address | DriverKind::Tenant) => {
            &[]
        }
        (ActionKind::Replace, _) => REPLACE_BY_OWNER,
        (ActionKind::ExpandVolumes, _) => EXPAND_VOLUMES,
        (ActionKind::Restore, DriverKind::StatefulSet) => RESTORE,
        (ActionKind::Recover, DriverKind::StatefulSet) => RECOVER,
        (ActionKind::Restore | ActionKind::Recover, _) => &[],
        (ActionKind::Adopt | ActionKind::UndoAdoption, DriverKind::StatefulSet) => ADOPT,
        (ActionKind::Adopt | ActionKind::UndoAdoption, _) => &[],
        (ActionKind::Security, DriverKind::StatefulSet) => SECURITY,
        (ActionKind::Security, DriverKind::OpenSaola) => SECURITY_OPEN_SAOLA,
        (ActionKind::Security, _) => &[],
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
        (
            ActionKind::PodTemplate,
            DriverKind::Foreign | DriverKind::Address | DriverKind::Tenant,
        ) => &[],
        (
            ActionKind::Configure,
            DriverKind::Stackable | DriverKind::Foreign | DriverKind::Address | DriverKind::Tenant,
        ) => &[],
    }
}

/// Manages a new ensemble's NetworkPolicy. Optional: without it, Menagerie creates the ensemble
/// with no policy and says so.
pub const MANAGE_NETWORK_POLICY: &[Permission] = &[
    Permission::new("get", "networking.k8s.io", "networkpolicies"),
    Permission::new("patch", "networking.k8s.io", "networkpolicies"),
    Permission::new("create", "networking.k8s.io", "networkpolicies"),
    Permission::new("delete", "networking.k8s.io", "networkpolicies"),
];

/// Locks an ensemble against other Menagerie servers during a change. Optional: without it, there
/// is no such lock.
pub const MANAGE_LEASE: &[Permission] = &[
    Permission::new("get", "coordination.k8s.io", "leases"),
    Permission::new("create", "coordination.k8s.io", "leases"),
    Permission::new("update", "coordination.k8s.io", "leases"),
];

/// Returns every permission that is checked.
pub(super) fn all_permissions() -> BTreeSet<Permission> {
    let for_action =
        |action| DriverKind::iter().flat_map(move |driver| required_permissions(action, driver));
    let for_restart =
        |method| DriverKind::iter().flat_map(move |driver| restart_permissions(method, driver));
    let restarts = RestartBy::iter().flat_map(for_restart);
    let others = [PORT_FORWARD, EVICT, READ_LOG, LIST_CHROOTS, EXEC, GET_NAMESPACE]
        .into_iter()
        .chain(PERMISSIONS);
    ActionKind::ON_MEMBERS
        .into_iter()
        .flat_map(for_action)
        .chain(restarts)
        .chain(MANAGE_NETWORK_POLICY)
        .chain(MANAGE_LEASE)
        .chain(MANAGE_CERTIFICATES)
        .chain(MANAGE_SERVICE_MONITORS)
        .cloned()
        .chain(others)
        .collect()
}
