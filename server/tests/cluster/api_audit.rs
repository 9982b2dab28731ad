//! Checks the Kubernetes requests that Menagerie sent during all other tests, using the API servers' audit logs.

use std::collections::BTreeSet;

use menagerie_model::Permission;

use crate::support::{asked::Asked, roles::given};

/// Menagerie's identity in all tests, from `service-account.yaml`.
const PANEL: &str = "system:serviceaccount:menagerie:menagerie";

/// Granted because Kubernetes 1.35 and newer require it. The local node is older and doesn't.
const NOT_ASKED_FOR_HERE: [Permission; 1] = [Permission::of("create", "", "pods/portforward")];

/// The permissions that Kubernetes grants all users through `system:basic-user` and `system:public-info-viewer`.
const FOR_EVERYBODY: [Permission; 2] = [
    Permission::of("create", "authorization.k8s.io", "selfsubjectaccessreviews"),
    Permission::of("create", "authorization.k8s.io", "selfsubjectrulesreviews"),
];

/// The URLs that show whether the API server is up and which operators' kinds it serves. All users may read them.
const BESIDE_OBJECTS: [&str; 5] =
    ["/apis", "/apis/middleware.cn/v1", "/apis/zookeeper.pravega.io/v1beta1", "/apis/zookeeper.stackable.tech/v1alpha1", "/version"];

fn given_by_all() -> BTreeSet<Permission> {
    ["read.yaml", "reach.yaml", "act.yaml", "packages.yaml", "operators.yaml"].into_iter().flat_map(given).collect()
}

fn taken(asked: &[Asked]) -> BTreeSet<Permission> {
    asked.iter().flat_map(Asked::took).collect()
}

#[test]
#[ignore = "reads the audit log of all other tests: `.ci/run` runs it after them"]
fn requests_use_only_granted_permissions() {
    let asked = Asked::all(PANEL);
    let refused: Vec<_> = asked.iter().filter(|asked| asked.refused()).collect();
    assert!(refused.is_empty(), "{} of {} requests were refused: {refused:#?}", refused.len(), asked.len());

    let (took, given) = (taken(&asked), given_by_all());
    let elsewhere: Vec<_> = took.difference(&given).filter(|permission| !FOR_EVERYBODY.contains(permission)).collect();
    assert!(elsewhere.is_empty(), "used but not granted by the roles: {elsewhere:?}");
    let others: BTreeSet<_> = asked.iter().filter(|asked| asked.took().is_empty()).map(|asked| asked.address.as_str()).collect();
    assert_eq!(others, BTreeSet::from(BESIDE_OBJECTS), "non-resource URLs");
    println!("{} requests, none refused; {} of {} permissions used", asked.len(), given.intersection(&took).count(), given.len());
}

#[test]
#[ignore = "reads the audit log of all other tests, including long ones: `make test-all` runs it after them"]
fn every_granted_permission_is_used() {
    let (took, given) = (taken(&Asked::all(PANEL)), given_by_all());
    let unused: Vec<_> = given.difference(&took).filter(|permission| !NOT_ASKED_FOR_HERE.contains(permission)).collect();
    assert!(unused.is_empty(), "granted but never used: {unused:?}");
}
