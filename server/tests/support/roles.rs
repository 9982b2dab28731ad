//! The Kubernetes permissions in `deploy/kubernetes/`.

use std::{collections::BTreeSet, path::Path};

use k8s_openapi::api::rbac::v1::ClusterRole;
use menagerie_model::Permission;

/// Returns the permissions of a file's roles.
pub fn granted_permissions(file: &str) -> BTreeSet<Permission> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy/kubernetes").join(file);
    let text = std::fs::read_to_string(path).unwrap();
    let roles: Vec<ClusterRole> =
        text.split("\n---\n").map(|document| serde_saphyr::from_str(document).unwrap()).collect();
    let mut permissions = BTreeSet::new();
    for rule in roles.into_iter().flat_map(|role| role.rules.unwrap_or_default()) {
        for (group, resource) in rule
            .api_groups
            .iter()
            .flatten()
            .flat_map(|g| rule.resources.iter().flatten().map(move |r| (g, r)))
        {
            let to_permission = |verb: &String| Permission {
                verb: verb.clone().into(),
                group: group.clone().into(),
                resource: resource.clone().into(),
            };
            permissions.extend(rule.verbs.iter().map(to_permission));
        }
    }
    permissions
}
