//! Checks the Kubernetes requests that Menagerie sent during all other tests, using the API
//! servers' audit logs.

use std::collections::BTreeSet;

use menagerie_model::Permission;

use crate::support::{
    kube_audit::{AuditedRequest, SERVICE_ACCOUNT},
    roles::granted_permissions,
};

/// Granted because Kubernetes 1.35 and newer require it. The local node is older and doesn't.
const UNUSED_LOCALLY: [Permission; 2] =
    [Permission::new("create", "", "pods/portforward"), Permission::new("create", "", "pods/exec")];

/// The permissions that Kubernetes grants all users through `system:basic-user` and
/// `system:public-info-viewer`.
const PUBLIC_PERMISSIONS: [Permission; 2] = [
    Permission::new("create", "authorization.k8s.io", "selfsubjectaccessreviews"),
    Permission::new("create", "authorization.k8s.io", "selfsubjectrulesreviews"),
];

/// The URLs that show whether the API server is up and which operators' kinds it serves. All users
/// may read them.
const NON_RESOURCE_URLS: [&str; 5] = [
    "/apis",
    "/apis/middleware.cn/v1",
    "/apis/zookeeper.pravega.io/v1beta1",
    "/apis/zookeeper.stackable.tech/v1alpha1",
    "/version",
];

/// The same for the kinds that are looked up only when someone asks for their feature.
const OPTIONAL_URLS: [&str; 2] = ["/apis/cert-manager.io/v1", "/apis/monitoring.coreos.com/v1"];

fn all_granted_permissions() -> BTreeSet<Permission> {
    ["read.yaml", "reach.yaml", "act.yaml", "files.yaml", "packages.yaml", "operators.yaml"]
        .into_iter()
        .flat_map(granted_permissions)
        .collect()
}

fn used_permissions(requests: &[AuditedRequest]) -> BTreeSet<Permission> {
    requests.iter().flat_map(AuditedRequest::permissions).collect()
}

#[test]
#[ignore = "reads the audit log of all other tests: `.ci/run` runs it after them"]
fn requests_use_only_granted_permissions() {
    let requests = AuditedRequest::by_user(SERVICE_ACCOUNT);
    let refused: Vec<_> = requests.iter().filter(|request| request.is_forbidden()).collect();
    assert!(
        refused.is_empty(),
        "{} of {} requests were refused: {refused:#?}",
        refused.len(),
        requests.len()
    );

    let used = used_permissions(&requests);
    let granted = all_granted_permissions();
    let not_granted: Vec<_> = used
        .difference(&granted)
        .filter(|permission| !PUBLIC_PERMISSIONS.contains(permission))
        .collect();
    assert!(not_granted.is_empty(), "used but not granted by the roles: {not_granted:?}");
    let urls: BTreeSet<_> = requests
        .iter()
        .filter(|request| request.permissions().is_empty())
        .map(|request| request.uri.as_str())
        .collect();
    assert_eq!(
        &urls - &BTreeSet::from(OPTIONAL_URLS),
        BTreeSet::from(NON_RESOURCE_URLS),
        "non-resource URLs"
    );
    println!(
        "{} requests, none refused; {} of {} permissions used",
        requests.len(),
        granted.intersection(&used).count(),
        granted.len()
    );
}

#[test]
#[ignore = "reads the audit log of all other tests, including long ones: `make test-all` runs it \
    after them"]
fn every_granted_permission_is_used() {
    let used = used_permissions(&AuditedRequest::by_user(SERVICE_ACCOUNT));
    let granted = all_granted_permissions();
    let unused: Vec<_> = granted
        .difference(&used)
        .filter(|permission| !UNUSED_LOCALLY.contains(permission))
        .collect();
    assert!(unused.is_empty(), "granted but never used: {unused:?}");
}
