//! The roles in `deploy/kubernetes/` grant exactly the permissions that Menagerie uses. All tests run with those roles.

use std::collections::BTreeSet;

use menagerie_kubernetes::{EVICT, HOLD, POLICY, needs, needs_of_trigger};
use menagerie_model::{Permission, action::ActionKind, ensemble::driver::DriverKind, plan::RestartBy};

use crate::support::roles::given;

#[test]
fn the_role_for_acting_gives_what_the_actions_need_and_no_more() {
    let of = |action| DriverKind::ALL.into_iter().flat_map(move |driver| needs(action, driver));
    let told = |by| DriverKind::ALL.into_iter().flat_map(move |driver| needs_of_trigger(by, driver));
    let restarts = RestartBy::ALL.into_iter().flat_map(told);
    let needed: BTreeSet<Permission> =
        ActionKind::ALL.into_iter().flat_map(of).chain(restarts).chain(POLICY).chain(HOLD).cloned().chain([EVICT]).collect();
    assert_eq!(given("act.yaml"), needed);
}

#[test]
fn the_role_for_reading_writes_nothing_and_reads_no_secret() {
    let read = given("read.yaml");
    assert!(read.iter().all(|permission| ["get", "list", "watch"].contains(&&*permission.verb)), "{read:?}");
    assert!(!read.iter().any(|permission| permission.resource == "secrets"), "{read:?}");
}
