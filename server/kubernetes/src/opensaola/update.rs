//! The package that an ensemble or operator uses, and any pending update to another version.

use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
use menagerie_model::EnsembleName;
use serde_json::Value;

use super::{PACKAGE_NAME, PACKAGE_VERSION, label};
use crate::{Cluster, custom::Body};

/// The annotation that requests another package version.
pub const UPDATE: &str = "middleware.cn/update";

/// The package information on a `Middleware` or `MiddlewareOperator`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PackageStatus {
    pub package: String,
    pub version: String,
    /// A version that has been requested but not applied.
    pub requested_version: Option<String>,
    /// OpenSaola's message if the update failed.
    pub error: Option<String>,
    pub resource_version: String,
}

impl Cluster {
    /// Returns an ensemble's package from the cache, or `None` if the ensemble isn't a
    /// `Middleware`.
    pub fn ensemble_package(&self, name: &EnsembleName) -> Option<PackageStatus> {
        let middleware = self.objects.owners.middlewares.find(&name.namespace, &name.name)?;
        package_status(&middleware.metadata, &middleware.body)
    }

    /// Returns the package of a `MiddlewareOperator` from the cache.
    pub fn operator_package(&self, namespace: &str, name: &str) -> Option<PackageStatus> {
        let operator = self.objects.owners.platform.operators.find(namespace, name)?;
        package_status(&operator.metadata, &operator.body)
    }
}

fn package_status(meta: &ObjectMeta, body: &Body) -> Option<PackageStatus> {
    let conditions = body.status.get("conditions").and_then(Value::as_array);
    let mut failed = conditions
        .into_iter()
        .flatten()
        .filter(|condition| condition["type"] == "Updating" && condition["status"] == "False");
    Some(PackageStatus {
        package: label(meta, PACKAGE_NAME)?,
        version: label(meta, PACKAGE_VERSION).unwrap_or_default(),
        requested_version: meta
            .annotations
            .as_ref()
            .and_then(|annotations| annotations.get(UPDATE))
            .cloned(),
        error: failed.find_map(|condition| condition["message"].as_str().map(str::to_owned)),
        resource_version: meta.resource_version.clone().unwrap_or_default(),
    })
}
