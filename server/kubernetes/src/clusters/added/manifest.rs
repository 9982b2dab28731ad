//! The YAML that gives Menagerie a service account, its roles and a token in another cluster.

use std::{collections::BTreeSet, str::FromStr};

use menagerie_model::name::{LabelError, MAX_LABEL_LEN, check_label};

const SEPARATOR: &str = "---\n";
const READ_OBJECTS: [&str; 6] = [
    include_str!("../../../../../deploy/kubernetes/service-account.yaml"),
    include_str!("../../../../../deploy/kubernetes/token.yaml"),
    include_str!("../../../../../deploy/chart/roles/read.yaml"),
    include_str!("../../../../../deploy/kubernetes/bind-read.yaml"),
    include_str!("../../../../../deploy/chart/roles/reach.yaml"),
    include_str!("../../../../../deploy/kubernetes/bind-reach.yaml"),
];
const ACT_ROLES: &str = include_str!("../../../../../deploy/chart/roles/act.yaml");
const FILES_ROLE: &str = include_str!("../../../../../deploy/chart/roles/files.yaml");

/// Where a role is bound.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BoundIn {
    Cluster,
    /// Without a namespace, the role is bound nowhere.
    Namespaces(BTreeSet<String>),
}

impl BoundIn {
    const NOWHERE: Self = Self::Namespaces(BTreeSet::new());
}

/// Parses `*`, or namespaces that are separated by commas.
impl FromStr for BoundIn {
    type Err = LabelError;

    fn from_str(text: &str) -> Result<Self, LabelError> {
        if text.trim() == "*" {
            return Ok(Self::Cluster);
        }
        let names = text.split(',').map(str::trim).filter(|name| !name.is_empty());
        names
            .map(|name| check_label(name, MAX_LABEL_LEN).map(|()| name.to_owned()))
            .collect::<Result<_, _>>()
            .map(Self::Namespaces)
    }
}

/// The roles beside those that read.
#[derive(Clone, Debug)]
pub struct ManifestRoles {
    /// Leaves out all of them.
    pub is_read_only: bool,
    pub secrets: BoundIn,
    pub platform_actions: BoundIn,
    pub files: BoundIn,
}

impl Default for ManifestRoles {
    fn default() -> Self {
        Self {
            is_read_only: false,
            secrets: BoundIn::Cluster,
            platform_actions: BoundIn::Cluster,
            files: BoundIn::NOWHERE,
        }
    }
}

pub fn access_manifest(roles: &ManifestRoles) -> String {
    let mut objects = Vec::from(READ_OBJECTS.map(String::from));
    if !roles.is_read_only {
        objects.push(ACT_ROLES.into());
        objects.extend(bindings("menagerie-act", &BoundIn::Cluster));
        objects.extend(bindings("menagerie-platform-actions", &roles.platform_actions));
        objects.extend(bindings("menagerie-secrets", &roles.secrets));
        objects.extend((roles.files != BoundIn::NOWHERE).then(|| FILES_ROLE.into()));
        objects.extend(bindings("menagerie-files", &roles.files));
    }
    objects.join(SEPARATOR)
}

fn bindings(role: &str, place: &BoundIn) -> Vec<String> {
    match place {
        BoundIn::Cluster => vec![binding(role, None)],
        BoundIn::Namespaces(namespaces) => {
            namespaces.iter().map(|namespace| binding(role, Some(namespace))).collect()
        }
    }
}

fn binding(role: &str, namespace: Option<&str>) -> String {
    let (kind, namespace) = match namespace {
        // The quotes keep a name such as `123` or `no` a string.
        Some(namespace) => ("RoleBinding", format!("\n  namespace: \"{namespace}\"")),
        None => ("ClusterRoleBinding", String::new()),
    };
    format!(
        "apiVersion: rbac.authorization.k8s.io/v1
kind: {kind}
metadata:
  name: {role}{namespace}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {role}
subjects:
  - kind: ServiceAccount
    name: menagerie
    namespace: menagerie
"
    )
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    fn bindings_in(yaml: &str) -> Vec<Value> {
        let separator = format!("\n{SEPARATOR}");
        let objects =
            yaml.split(&separator).map(|text| serde_saphyr::from_str::<Value>(text).unwrap());
        objects.filter(|object| object.get("roleRef").is_some()).collect()
    }

    #[test]
    fn default_has_the_bindings_of_the_deploy_folder() {
        let expected = bindings_in(include_str!("../../../../../deploy/kubernetes/bind-act.yaml"));
        assert_eq!(bindings_in(&access_manifest(&ManifestRoles::default()))[2..], expected);
    }

    #[test]
    fn risky_roles_are_bound_only_where_they_are_wanted() {
        let [secrets, platform_actions, files] =
            ["shop, 123,shop", "", "*"].map(|text| text.parse().unwrap());
        let manifest = access_manifest(&ManifestRoles {
            is_read_only: false,
            secrets,
            platform_actions,
            files,
        });
        let describe = |binding: &Value| {
            format!(
                "{} in {}",
                binding["roleRef"]["name"].as_str().unwrap(),
                binding["metadata"]["namespace"].as_str().unwrap_or("*")
            )
        };
        let bound: Vec<String> = bindings_in(&manifest)[2..].iter().map(describe).collect();
        assert_eq!(
            bound,
            [
                "menagerie-act in *",
                "menagerie-secrets in 123",
                "menagerie-secrets in shop",
                "menagerie-files in *"
            ]
        );
        assert!(
            "shop,*".parse::<BoundIn>().is_err() && "a\"\nkind: Secret".parse::<BoundIn>().is_err()
        );
    }
}
