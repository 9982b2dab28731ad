//! Waits for OpenSaola to apply an operator change.

use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::Cluster;
use menagerie_model::{
    error::AppError,
    package::{OperatorRow, operator::EnabledPackage},
};

use super::{ChangeOutcome, until};

/// Waits until the operator uses this package and its pods are ready with the current spec. Its own status reports readiness too early.
pub(crate) async fn until_operator_ready(cluster: &Cluster, namespace: &str, name: &str, package: &str) -> Result<ChangeOutcome> {
    until(|| async move {
        let Some(row) = find_operator(cluster, namespace, name) else { return Ok(false) };
        if !row.failure.is_empty() && !row.is_ready {
            return Err(platform_error(name, row.failure));
        }
        Ok(row.is_ready && row.is_current && row.package == package && !row.is_unfinished)
    })
    .await
}

/// Waits until the operator uses this package. Fails with OpenSaola's message if the update fails.
pub(crate) async fn until_operator_updated(
    cluster: &Cluster,
    namespace: &str,
    name: &str,
    package: &EnabledPackage,
) -> Result<ChangeOutcome> {
    until(|| async move {
        let Some(current) = cluster.operator_package(namespace, name) else { return Ok(false) };
        match (current.requested_version.as_deref(), current.error) {
            (None, _) => Ok(current.package == package.name),
            (Some(requested), Some(message)) if requested == package.version => Err(platform_error(name, message)),
            _ => Ok(false),
        }
    })
    .await
}

/// Waits until the operator is gone.
pub(crate) async fn until_operator_removed(cluster: &Cluster, namespace: &str, name: &str) -> Result<ChangeOutcome> {
    until(|| async move { Ok(find_operator(cluster, namespace, name).is_none()) }).await
}

fn find_operator(cluster: &Cluster, namespace: &str, name: &str) -> Option<OperatorRow> {
    cluster.packages().operators.into_iter().find(|row| row.namespace == namespace && row.name == name)
}

fn platform_error(name: &str, message: String) -> Error {
    Error::new(AppError::PlatformRefused { message }, format!("could not change operator `{name}`: the platform refused"))
}
