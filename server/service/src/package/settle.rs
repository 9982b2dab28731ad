//! Waits for OpenSaola to apply a change, but no longer than a user will wait for a page.

mod operator;

use std::time::Duration;

use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::Cluster;
use menagerie_model::{
    EnsembleName,
    error::AppError,
    package::{PackageRow, PackageState},
};
pub(crate) use operator::{operator_is_gone, operator_is_ready, operator_is_updated};
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::refused;

/// A running OpenSaola responds within a second.
const WAIT: Duration = Duration::from_secs(30);
const LOOK: Duration = Duration::from_millis(200);

/// The state of a change after it was written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Settled {
    /// The change has been applied.
    Done,
    /// OpenSaola has not responded yet.
    Waiting,
}

/// Waits until the package is enabled, or has failed to install.
pub(crate) async fn installed(cluster: &Cluster, package: &str) -> Result<Settled> {
    until(|| async move {
        match row(cluster, package) {
            Some(row) if row.state == PackageState::Enabled => Ok(true),
            Some(row) if row.state == PackageState::Failed => Err(failed(package, row.errors.into_iter().next().unwrap_or_default())),
            _ => Ok(false),
        }
    })
    .await
}

/// Waits until the package is disabled. Cancels the request if OpenSaola refuses it, because it would otherwise take effect unexpectedly
/// later.
pub(crate) async fn uninstalled(cluster: &Cluster, package: &str) -> Result<Settled> {
    until(|| async move {
        if row(cluster, package).is_some_and(|row| row.state == PackageState::Disabled) {
            return Ok(true);
        }
        let seen = cluster.find_package(package).await.map_err(|error| refused(cluster, package, error))?;
        let Some((said, version)) = seen.and_then(|seen| Some((seen.uninstall_error?, seen.resource_version))) else { return Ok(false) };
        let back = cluster.annotate_package(package, json!({"middleware.cn/uninstall": null}), &version).await;
        back.map_err(|error| refused(cluster, package, error))?;
        Err(failed(package, said))
    })
    .await
}

/// Waits until the package is known to be disabled.
pub(crate) async fn disabled(cluster: &Cluster, package: &str) -> Result<Settled> {
    until(|| async move { Ok(row(cluster, package).is_none_or(|row| row.state == PackageState::Disabled)) }).await
}

/// Waits until the package is gone.
pub(crate) async fn removed(cluster: &Cluster, package: &str) -> Result<Settled> {
    until(|| async move { Ok(row(cluster, package).is_none()) }).await
}

/// Waits until an ensemble uses this package version. Cancels a failed update immediately, because until then OpenSaola ignores every other
/// change.
pub(crate) async fn updated(cluster: &Cluster, name: &EnsembleName, version: &str) -> Result<Settled> {
    until(|| async move {
        let Some(named) = cluster.package_of(name) else { return Ok(false) };
        match (named.asked.as_deref(), named.said) {
            (None, _) => Ok(named.version == version),
            (Some(asked), Some(said)) if asked == version => {
                let back = cluster.ask_package_update(name, None, &named.resource_version).await;
                back.map_err(|error| refused(cluster, &named.package, error))?;
                Err(failed(&named.package, said))
            }
            _ => Ok(false),
        }
    })
    .await
}

/// Waits until the ensemble has no pending update.
pub(crate) async fn taken_back(cluster: &Cluster, name: &EnsembleName) -> Result<Settled> {
    until(|| async move { Ok(cluster.package_of(name).is_none_or(|named| named.asked.is_none())) }).await
}

async fn until<F: Future<Output = Result<bool>>>(holds: impl Fn() -> F) -> Result<Settled> {
    let end = Instant::now() + WAIT;
    loop {
        if holds().await? {
            return Ok(Settled::Done);
        }
        if Instant::now() >= end {
            return Ok(Settled::Waiting);
        }
        sleep(LOOK).await;
    }
}

fn row(cluster: &Cluster, package: &str) -> Option<PackageRow> {
    cluster.packages().packages.into_iter().find(|row| row.name == package)
}

fn failed(package: &str, said: String) -> Error {
    Error::new(AppError::PlatformRefused { said }, format!("could not change package `{package}`: the platform refused"))
}
