//! The validation of package archives.

use menagerie_model::opensaola;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::PackageUser;
use crate::language::messages;

/// The result of validating a package archive.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "cluster": "alpha",
        "name": "zookeeper-1.3.1-1.0.1",
        "component": "ZooKeeper",
        "version": "1.3.1-1.0.1",
        "appVersions": ["3.7.2"],
        "files": 27,
        "bytes": 54210,
        "sha256": "9f2c61",
        "brings": ["MiddlewareBaseline zookeeper-cluster"],
        "definitions": ["zookeeperclusters.zookeeper.pravega.io"],
        "replaces": {
            "name": "zookeeper-1.3.1-1.0.0",
            "users": [{"namespace": "orders", "name": "zk-orders"}],
            "lacks": []
        },
        "faults": [{
            "file": "baselines/cluster.yaml",
            "kind": "template",
            "detail": "The template cannot be read: `if` has no `end`."
        }],
        "clean": false
    })
)]
pub struct PackageCheck {
    pub cluster: String,
    /// The name that the package's Secret would have; empty if the metadata cannot be read.
    pub name: String,
    pub component: String,
    pub version: String,
    /// The supported ZooKeeper versions.
    pub app_versions: Vec<String>,
    /// The number of files.
    pub files: usize,
    /// The size as stored in the Secret.
    pub bytes: usize,
    /// The SHA-256 hash of the stored bytes.
    pub sha256: String,
    /// The objects that the package installs.
    pub brings: Vec<String>,
    /// The CRDs that OpenSaola would write, overwriting any existing ones.
    pub definitions: Vec<String>,
    /// The currently enabled package that would be uninstalled first.
    pub replaces: Option<ReplacedPackage>,
    /// All validation errors.
    pub faults: Vec<PackageError>,
    /// Whether it can be published.
    pub clean: bool,
}

/// A package that would be replaced.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "name": "zookeeper-1.3.1-1.0.0",
        "users": [{"namespace": "orders", "name": "zk-orders"}],
        "lacks": []
    })
)]
pub struct ReplacedPackage {
    pub name: String,
    /// The ensembles that reference this package. Changes to them continue to use it.
    pub users: Vec<PackageUser>,
    /// The baselines that are missing from the new package.
    pub lacks: Vec<String>,
}

/// A validation error in a package.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "file": "metadata.yaml",
        "kind": "field",
        "detail": "`version` is missing, or is not like `1.3.1-1.0.0`."
    })
)]
#[schema(as = PackageFault)]
pub struct PackageError {
    /// The file within the package; empty for the archive itself.
    pub file: String,
    /// A stable identifier.
    pub kind: String,
    /// A human-readable description.
    pub detail: String,
}

impl From<opensaola::PackageError> for PackageError {
    fn from(error: opensaola::PackageError) -> Self {
        Self {
            detail: (messages().publish.describe_error)(&error.kind),
            kind: error.kind.into_str().into(),
            file: error.file,
        }
    }
}

impl From<opensaola::PreviousPackage> for ReplacedPackage {
    fn from(old: opensaola::PreviousPackage) -> Self {
        Self {
            name: old.name,
            users: old.users.into_iter().map(PackageUser::from).collect(),
            lacks: old.missing_baselines,
        }
    }
}

impl From<opensaola::PackageCheck> for PackageCheck {
    fn from(check: opensaola::PackageCheck) -> Self {
        Self {
            clean: check.errors.is_empty(),
            faults: check.errors.into_iter().map(PackageError::from).collect(),
            replaces: check.replaces.map(ReplacedPackage::from),
            cluster: check.cluster,
            name: check.name,
            component: check.component,
            version: check.version,
            app_versions: check.app_versions,
            files: check.files,
            bytes: check.packed,
            sha256: check.sha256,
            brings: check.objects,
            definitions: check.definitions,
        }
    }
}
