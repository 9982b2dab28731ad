//! The roles in `deploy/kubernetes/` grant exactly the permissions that Menagerie uses. All tests
//! run with those roles.

use std::collections::BTreeSet;

use menagerie_kubernetes::{
    EVICT, MANAGE_CERTIFICATES, MANAGE_LEASE, MANAGE_NETWORK_POLICY, MANAGE_SERVICE_MONITORS,
    required_permissions, restart_permissions,
};
use menagerie_model::{
    IntoEnumIterator, Permission,
    actions::{ActionKind, restart::RestartBy},
    ensemble::driver::DriverKind,
};

use crate::support::roles::granted_permissions;

#[test]
fn act_role_grants_exactly_what_actions_need() {
    let action_permissions =
        |action| DriverKind::iter().flat_map(move |driver| required_permissions(action, driver));
    let trigger_permissions =
        |method| DriverKind::iter().flat_map(move |driver| restart_permissions(method, driver));
    let restarts = RestartBy::iter().flat_map(trigger_permissions);
    let needed: BTreeSet<Permission> = ActionKind::ON_MEMBERS
        .into_iter()
        .flat_map(action_permissions)
        .chain(restarts)
        .chain(MANAGE_NETWORK_POLICY)
        .chain(MANAGE_LEASE)
        .chain(MANAGE_CERTIFICATES)
        .chain(MANAGE_SERVICE_MONITORS)
        .cloned()
        .chain([EVICT])
        .collect();
    assert_eq!(granted_permissions("act.yaml"), needed);
}

#[test]
fn read_role_grants_no_writes_or_secrets() {
    let read = granted_permissions("read.yaml");
    assert!(
        read.iter().all(|permission| ["get", "list", "watch"].contains(&&*permission.verb)),
        "{read:?}"
    );
    assert!(!read.iter().any(|permission| permission.resource == "secrets"), "{read:?}");
}
