//! Waits for OpenSaola to apply a change, but no longer than a user will wait for a page.

use std::time::Duration;

use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::Cluster;
use menagerie_model::{
    EnsembleName,
    error::AppError,
    opensaola::{OperatorRow, PackageRow, PackageState, operator::EnabledPackage},
};
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::map_write_error;
use crate::audit::audited::ChangeOutcome;

/// A running OpenSaola responds within a second.
const TIMEOUT: Duration = Duration::from_secs(30);
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Waits until the package is enabled, or has failed to install.
pub(super) async fn until_installed(cluster: &Cluster, package: &str) -> Result<ChangeOutcome> {
    until(|| async move {
        match find_package(cluster, package) {
            Some(row) if row.state == PackageState::Enabled => Ok(true),
            Some(row) if row.state == PackageState::Failed => {
                Err(package_refusal(package, row.errors.into_iter().next().unwrap_or_default()))
            }
            _ => Ok(false),
        }
    })
    .await
}

/// Waits until the package is disabled. Cancels the request if OpenSaola refuses it, because it
/// would otherwise take effect unexpectedly later.
pub(super) async fn until_uninstalled(cluster: &Cluster, package: &str) -> Result<ChangeOutcome> {
    until(|| async move {
        if find_package(cluster, package).is_some_and(|row| row.state == PackageState::Disabled) {
            return Ok(true);
        }
        let live = cluster
            .find_package(package)
            .await
            .map_err(|error| map_write_error(cluster, package, error))?;
        let Some((message, version)) =
            live.and_then(|live| Some((live.uninstall_error?, live.resource_version)))
        else {
            return Ok(false);
        };
        let cancelled = cluster
            .annotate_package(package, json!({"middleware.cn/uninstall": null}), &version)
            .await;
        cancelled.map_err(|error| map_write_error(cluster, package, error))?;
        Err(package_refusal(package, message))
    })
    .await
}

/// Waits until the package is known to be disabled.
pub(super) async fn until_disabled(cluster: &Cluster, package: &str) -> Result<ChangeOutcome> {
    until(|| async move {
        Ok(find_package(cluster, package).is_none_or(|row| row.state == PackageState::Disabled))
    })
    .await
}

/// Waits until the package is gone.
pub(super) async fn until_removed(cluster: &Cluster, package: &str) -> Result<ChangeOutcome> {
    until(|| async move { Ok(find_package(cluster, package).is_none()) }).await
}

/// Waits until an ensemble uses this package version. Cancels a failed update immediately, because
/// until then OpenSaola ignores every other change.
pub(super) async fn until_updated(
    cluster: &Cluster,
    name: &EnsembleName,
    version: &str,
) -> Result<ChangeOutcome> {
    until(|| async move {
        let Some(current) = cluster.ensemble_package(name) else { return Ok(false) };
        match (current.requested_version.as_deref(), current.error) {
            (None, _) => Ok(current.version == version),
            (Some(requested), Some(message)) if requested == version => {
                let cancelled =
                    cluster.request_package_update(name, None, &current.resource_version).await;
                cancelled.map_err(|error| map_write_error(cluster, &current.package, error))?;
                Err(package_refusal(&current.package, message))
            }
            _ => Ok(false),
        }
    })
    .await
}

/// Waits until the ensemble has no pending update.
pub(super) async fn until_cancelled(
    cluster: &Cluster,
    name: &EnsembleName,
) -> Result<ChangeOutcome> {
    until(|| async move {
        Ok(cluster.ensemble_package(name).is_none_or(|current| current.requested_version.is_none()))
    })
    .await
}

async fn until<F: Future<Output = Result<bool>>>(
    condition: impl Fn() -> F,
) -> Result<ChangeOutcome> {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        if condition().await? {
            return Ok(ChangeOutcome::Done);
        }
        if Instant::now() >= deadline {
            return Ok(ChangeOutcome::Pending);
        }
        sleep(POLL_INTERVAL).await;
    }
}

fn find_package(cluster: &Cluster, package: &str) -> Option<PackageRow> {
    cluster.packages().packages.into_iter().find(|row| row.name == package)
}

fn package_refusal(package: &str, message: String) -> Error {
    Error::new(
        AppError::PlatformRefused { message },
        format!("could not change package `{package}`: the platform refused"),
    )
}

/// Waits until the operator uses this package and its pods are ready with the current spec. Its own
/// status reports readiness too early.
pub(super) async fn until_operator_ready(
    cluster: &Cluster,
    namespace: &str,
    name: &str,
    package: &str,
) -> Result<ChangeOutcome> {
    until(|| async move {
        let Some(row) = find_operator(cluster, namespace, name) else { return Ok(false) };
        if !row.failure.is_empty() && !row.is_ready {
            return Err(operator_refusal(name, row.failure));
        }
        Ok(row.is_ready && row.is_current && row.package == package && !row.is_unfinished)
    })
    .await
}

/// Waits until the operator uses this package. Fails with OpenSaola's message if the update fails.
pub(super) async fn until_operator_updated(
    cluster: &Cluster,
    namespace: &str,
    name: &str,
    package: &EnabledPackage,
) -> Result<ChangeOutcome> {
    until(|| async move {
        let Some(current) = cluster.operator_package(namespace, name) else { return Ok(false) };
        match (current.requested_version.as_deref(), current.error) {
            (None, _) => Ok(current.package == package.name),
            (Some(requested), Some(message)) if requested == package.version => {
                Err(operator_refusal(name, message))
            }
            _ => Ok(false),
        }
    })
    .await
}

/// Waits until the operator is gone.
pub(super) async fn until_operator_removed(
    cluster: &Cluster,
    namespace: &str,
    name: &str,
) -> Result<ChangeOutcome> {
    until(|| async move { Ok(find_operator(cluster, namespace, name).is_none()) }).await
}

fn find_operator(cluster: &Cluster, namespace: &str, name: &str) -> Option<OperatorRow> {
    cluster
        .packages()
        .operators
        .into_iter()
        .find(|row| row.namespace == namespace && row.name == name)
}

fn operator_refusal(name: &str, message: String) -> Error {
    Error::new(
        AppError::PlatformRefused { message },
        format!("could not change operator `{name}`: the platform refused"),
    )
}
