//! Lists OpenSaola packages, whether known from their Secret, their `MiddlewarePackage`, or only
//! from objects that reference them.

use std::collections::BTreeMap;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use menagerie_model::{
    EnsembleName,
    opensaola::{ClusterPackages, PackageRow, PackageState},
};
use serde_json::Value;

use super::{COMPONENT, PACKAGE_NAME, PACKAGE_VERSION, label};
use crate::{
    Cluster,
    custom::{Custom, MiddlewarePackage},
};

const ENABLED: &str = "middleware.cn/enabled";
const INSTALL: &str = "middleware.cn/install";
const INSTALL_ERROR: &str = "middleware.cn/installError";
const UNINSTALL_ERROR: &str = "middleware.cn/uninstallError";

impl Cluster {
    /// Returns all packages, including deleted ones that are still referenced.
    pub fn packages(&self) -> ClusterPackages {
        let platform = &self.objects.owners.platform;
        let are_secrets_known = platform.secrets.status().ready;
        let mut rows: BTreeMap<String, PackageRow> = BTreeMap::new();
        for package in platform.packages.all() {
            let row = package_row(
                &package,
                if are_secrets_known {
                    PackageState::Gone
                } else {
                    self.state_from_baseline(&package.metadata)
                },
            );
            rows.insert(row.name.clone(), row);
        }
        for secret in
            platform.secrets.all().iter().filter(|secret| is_zookeeper_package(&secret.metadata))
        {
            let name = secret.metadata.name.clone().unwrap_or_default();
            apply_secret_state(
                rows.entry(name.clone())
                    .or_insert_with(|| placeholder_row(&secret.metadata, &name)),
                &secret.metadata,
            );
        }
        self.add_users(&mut rows, are_secrets_known || platform.packages.status().ready);
        let mut packages: Vec<_> = rows.into_values().collect();
        let enabled = packages
            .iter()
            .find(|row| row.state == PackageState::Enabled)
            .map(|row| row.name.clone());
        for row in &mut packages {
            row.users.sort();
            row.would_replace = if row.is_retried { enabled.clone() } else { None };
        }
        ClusterPackages {
            cluster: self.name().to_owned(),
            namespace: self.package_namespace.clone(),
            secrets_unreadable: platform.packages.status().ready && !are_secrets_known,
            can_manage: false,
            missing: self.package().err(),
            packages,
            operators: self.operators(),
            // Filled in elsewhere, where the actions that OpenSaola has garbage-collected are known
            // too.
            actions: Vec::new(),
        }
    }

    /// Adds the ensembles and operators that reference each package. `add_missing` is false if
    /// packages can't be read, since none is then known to be deleted.
    fn add_users(&self, rows: &mut BTreeMap<String, PackageRow>, add_missing: bool) {
        let owners = &self.objects.owners;
        let mut row = |meta: &ObjectMeta, add: &dyn Fn(&mut PackageRow)| {
            let Some(name) = label(meta, PACKAGE_NAME) else { return };
            if add_missing {
                rows.entry(name.clone()).or_insert_with(|| placeholder_row(meta, &name));
            }
            rows.entry(name).and_modify(add);
        };
        for middleware in owners.middlewares.all() {
            let (namespace, name) = namespace_and_name(&middleware.metadata);
            row(&middleware.metadata, &|row| {
                row.users.push(EnsembleName::new(self.name(), &namespace, &name))
            });
        }
        for operator in owners.platform.operators.all() {
            let (namespace, name) = namespace_and_name(&operator.metadata);
            row(&operator.metadata, &|row| row.operators.push(format!("{namespace}/{name}")));
        }
    }

    /// Returns the package that an object references, if it is known not to exist. A
    /// `MiddlewarePackage` is deleted along with its Secret.
    pub(crate) fn missing_package(&self, meta: &ObjectMeta) -> Option<String> {
        let platform = &self.objects.owners.platform;
        let exists = |name: &String| {
            platform.packages.find("", name).is_some()
                || platform.secrets.find(&self.package_namespace, name).is_some()
        };
        label(meta, PACKAGE_NAME).filter(|name| platform.packages.status().ready && !exists(name))
    }

    /// Infers a package's state from the baseline, for when its Secret can't be read.
    fn state_from_baseline(&self, package: &ObjectMeta) -> PackageState {
        let is_enabled =
            self.enabled_package().is_some_and(|(name, _)| package.name.as_ref() == Some(&name));
        if is_enabled { PackageState::Enabled } else { PackageState::Disabled }
    }
}

/// Sets the row's state from the Secret's labels and annotations.
fn apply_secret_state(row: &mut PackageRow, secret: &ObjectMeta) {
    let annotation = |key: &str| {
        secret.annotations.as_ref().and_then(|annotations| annotations.get(key)).cloned()
    };
    let install_error = annotation(INSTALL_ERROR);
    let uninstall_error = annotation(UNINSTALL_ERROR);
    row.state = match (label(secret, ENABLED).as_deref(), &install_error) {
        (_, Some(_)) => PackageState::Failed,
        (Some("true"), None) => PackageState::Enabled,
        _ if annotation(INSTALL).as_deref() == Some("true") => PackageState::Installing,
        _ => PackageState::Disabled,
    };
    row.is_retried = row.state == PackageState::Failed && annotation(INSTALL).is_some();
    // OpenSaola writes `false` when a user disables a package, and removes the label when another
    // package is installed.
    let is_replaced = row.state == PackageState::Disabled && label(secret, ENABLED).is_none();
    row.replaced = if is_replaced {
        secret.resource_version.as_ref().and_then(|version| version.parse().ok())
    } else {
        None
    };
    row.errors.splice(0..0, install_error.into_iter().chain(uninstall_error));
}

/// Excludes the packages of other middleware that OpenSaola runs.
fn is_zookeeper_package(secret: &ObjectMeta) -> bool {
    label(secret, COMPONENT).is_some_and(|component| component.eq_ignore_ascii_case("zookeeper"))
}

fn package_row(package: &Custom<MiddlewarePackage>, state: PackageState) -> PackageRow {
    let conditions = package.body.status.get("conditions").and_then(Value::as_array);
    let failed =
        conditions.into_iter().flatten().filter(|condition| condition["status"] == "False");
    PackageRow {
        state,
        errors: failed
            .filter_map(|condition| condition["message"].as_str().map(str::to_owned))
            .collect(),
        ..placeholder_row(&package.metadata, package.metadata.name.as_deref().unwrap_or_default())
    }
}

/// Builds the row of a package that is known only by name.
fn placeholder_row(meta: &ObjectMeta, name: &str) -> PackageRow {
    PackageRow {
        name: name.to_owned(),
        version: label(meta, PACKAGE_VERSION).unwrap_or_default(),
        state: PackageState::Gone,
        is_retried: false,
        would_replace: None,
        replaced: None,
        errors: Vec::new(),
        users: Vec::new(),
        movable: Vec::new(),
        operators: Vec::new(),
        actions: Vec::new(),
    }
}

pub(super) fn namespace_and_name(meta: &ObjectMeta) -> (String, String) {
    (meta.namespace.clone().unwrap_or_default(), meta.name.clone().unwrap_or_default())
}
