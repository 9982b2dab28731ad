//! Plans a package action: its writes and its blocker.

use super::{PackageAction, PackageBlocker, PackagePlan, PackageWrite};
use crate::package::{ClusterPackages, PackageRow, PackageState};

impl PackagePlan {
    /// Plans an action from the cluster's packages and the resource version of the Secret that was just read.
    pub fn new(cluster: &ClusterPackages, row: &PackageRow, action: PackageAction, resource_version: String) -> Self {
        let enabled = cluster.packages.iter().find(|other| other.state == PackageState::Enabled && other.name != row.name);
        // No fallback is needed while another package is enabled.
        let fallback = if enabled.is_none() { find_fallback(cluster, row) } else { None };
        let install = |row: &PackageRow| annotate(row, "install");
        let cancellations = cluster.packages.iter().filter(|other| other.is_retried && other.name != row.name).map(cancel_install);
        let writes = match action {
            PackageAction::Enable => cancellations.chain([install(row)]).collect(),
            PackageAction::Disable => vec![annotate(row, "uninstall")],
            PackageAction::Remove => vec![delete(row)],
            // The package's users need its Secret even though the install failed.
            PackageAction::Heal => {
                let cleanup = if users(row).is_empty() { delete(row) } else { cancel_install(row) };
                [cleanup].into_iter().chain(cancellations).chain(fallback.map(install)).collect()
            }
        };
        let is_stuck = fallback.is_none() && enabled.is_none();
        Self {
            cluster: cluster.cluster.clone(),
            namespace: cluster.namespace.clone(),
            package: row.name.clone(),
            action,
            writes,
            replaces: enabled.filter(|_| action == PackageAction::Enable).map(|other| other.name.clone()),
            blocker: find_blocker(row, action, is_stuck),
            resource_version,
        }
    }
}

fn annotate(row: &PackageRow, command: &str) -> PackageWrite {
    PackageWrite::Annotate { secret: row.name.clone(), annotation: format!("middleware.cn/{command}=true") }
}

fn cancel_install(row: &PackageRow) -> PackageWrite {
    PackageWrite::CancelInstall { secret: row.name.clone() }
}

fn delete(row: &PackageRow) -> PackageWrite {
    PackageWrite::Delete { secret: row.name.clone() }
}

/// Returns the blocker, if any. Users must be checked here, because the Secret has no finalizer to protect them.
fn find_blocker(row: &PackageRow, action: PackageAction, is_stuck: bool) -> Option<PackageBlocker> {
    let by = users(row);
    let removes_package = matches!(action, PackageAction::Disable | PackageAction::Remove);
    if !action.applies_to(row.state) {
        Some(PackageBlocker::State { state: row.state })
    } else if removes_package && !by.is_empty() {
        Some(PackageBlocker::Used { by })
    } else if action == PackageAction::Heal && is_stuck {
        Some(PackageBlocker::NoFallback)
    } else {
        None
    }
}

fn users(row: &PackageRow) -> Vec<String> {
    row.users.iter().map(|user| format!("{}/{}", user.namespace, user.name)).chain(row.operators.clone()).collect()
}

/// Finds the previous package: the one that an install replaced most recently. If unknown, picks the most used, then the newest.
fn find_fallback<'a>(cluster: &'a ClusterPackages, row: &PackageRow) -> Option<&'a PackageRow> {
    let others = cluster.packages.iter().filter(|other| other.state == PackageState::Disabled && other.name != row.name);
    others.max_by_key(|other| (other.replaced, other.users.len(), version_numbers(&other.version)))
}

fn version_numbers(version: &str) -> Vec<u64> {
    version.split(|c: char| !c.is_ascii_digit()).filter_map(|part| part.parse().ok()).collect()
}
