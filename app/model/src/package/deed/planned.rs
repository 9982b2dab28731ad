//! Plans a package action: its writes and its blocker.

use super::{PackageDeed, PackageObstacle, PackagePlan, PackageWrite};
use crate::package::{ClusterPackages, PackageRow, PackageState};

impl PackagePlan {
    /// Plans an action from the cluster's packages and the resource version of the Secret that was just read.
    pub fn of(all: &ClusterPackages, row: &PackageRow, deed: PackageDeed, seen: String) -> Self {
        let serving = all.packages.iter().find(|other| other.state == PackageState::Enabled && other.name != row.name);
        // No fallback is needed while another package is enabled.
        let heir = if serving.is_none() { heir(all, row) } else { None };
        let install = |row: &PackageRow| annotate(row, "install");
        let others = all.packages.iter().filter(|other| other.is_retried && other.name != row.name).map(take_back);
        let writes = match deed {
            PackageDeed::Enable => others.chain([install(row)]).collect(),
            PackageDeed::Disable => vec![annotate(row, "uninstall")],
            PackageDeed::Remove => vec![delete(row)],
            // The package's users need its Secret even though the install failed.
            PackageDeed::Heal => {
                let away = if users(row).is_empty() { delete(row) } else { take_back(row) };
                [away].into_iter().chain(others).chain(heir.map(install)).collect()
            }
        };
        let is_stuck = heir.is_none() && serving.is_none();
        Self {
            cluster: all.cluster.clone(),
            namespace: all.namespace.clone(),
            package: row.name.clone(),
            deed,
            writes,
            replaces: serving.filter(|_| deed == PackageDeed::Enable).map(|other| other.name.clone()),
            obstacle: obstacle(row, deed, is_stuck),
            seen,
        }
    }
}

fn annotate(row: &PackageRow, order: &str) -> PackageWrite {
    PackageWrite::Annotate { secret: row.name.clone(), annotation: format!("middleware.cn/{order}=true") }
}

fn take_back(row: &PackageRow) -> PackageWrite {
    PackageWrite::TakeBack { secret: row.name.clone() }
}

fn delete(row: &PackageRow) -> PackageWrite {
    PackageWrite::Delete { secret: row.name.clone() }
}

/// Returns the blocker, if any. Users must be checked here, because the Secret has no finalizer to protect them.
fn obstacle(row: &PackageRow, deed: PackageDeed, is_stuck: bool) -> Option<PackageObstacle> {
    let (by, takes_secret) = (users(row), matches!(deed, PackageDeed::Disable | PackageDeed::Remove));
    if !deed.suits(row.state) {
        Some(PackageObstacle::State { state: row.state })
    } else if takes_secret && !by.is_empty() {
        Some(PackageObstacle::Used { by })
    } else if deed == PackageDeed::Heal && is_stuck {
        Some(PackageObstacle::NothingElse)
    } else {
        None
    }
}

fn users(row: &PackageRow) -> Vec<String> {
    row.users.iter().map(|user| format!("{}/{}", user.namespace, user.name)).chain(row.operators.clone()).collect()
}

/// Finds the previous package: the one that an install replaced most recently. If unknown, picks the most used, then the newest.
fn heir<'a>(all: &'a ClusterPackages, row: &PackageRow) -> Option<&'a PackageRow> {
    let others = all.packages.iter().filter(|other| other.state == PackageState::Disabled && other.name != row.name);
    others.max_by_key(|other| (other.replaced, other.users.len(), numbers(&other.version)))
}

fn numbers(version: &str) -> Vec<u64> {
    version.split(|c: char| !c.is_ascii_digit()).filter_map(|part| part.parse().ok()).collect()
}
