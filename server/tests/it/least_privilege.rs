//! The roles in `deploy/kubernetes/` grant exactly the permissions that Menagerie uses. All tests run with those roles.

use std::collections::BTreeSet;

use menagerie_kubernetes::{EVICT, HOLD, POLICY, needs, needs_of_trigger};
use menagerie_model::{Permission, action::ActionKind, ensemble::driver::DriverKind, plan::RestartBy};

use crate::support::roles::given;

#[test]
fn act_role_grants_exactly_what_actions_need() {
    let of = |action| DriverKind::ALL.into_iter().flat_map(move |driver| needs(action, driver));
    let told = |by| DriverKind::ALL.into_iter().flat_map(move |driver| needs_of_trigger(by, driver));
    let restarts = RestartBy::ALL.into_iter().flat_map(told);
    let needed: BTreeSet<Permission> =
        ActionKind::ALL.into_iter().flat_map(of).chain(restarts).chain(POLICY).chain(HOLD).cloned().chain([EVICT]).collect();
    assert_eq!(given("act.yaml"), needed);
}

#[test]
fn read_role_grants_no_writes_or_secrets() {
    let read = given("read.yaml");
    assert!(read.iter().all(|permission| ["get", "list", "watch"].contains(&&*permission.verb)), "{read:?}");
    assert!(!read.iter().any(|permission| permission.resource == "secrets"), "{read:?}");
}
