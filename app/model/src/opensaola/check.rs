//! The result of a dry run on an uploaded package. The platform itself only reads a package after
//! it has uninstalled the previous one.

use serde::{Deserialize, Serialize};

use super::PackageError;
use crate::EnsembleName;

/// A package's contents, the package that it would replace, and all of its errors.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackageCheck {
    /// The cluster that it was checked for.
    pub cluster: String,
    /// The name that the Secret would have. Empty if the metadata can't be read.
    pub name: String,
    /// The middleware that the package installs.
    pub component: String,
    pub version: String,
    /// The supported ZooKeeper versions.
    pub app_versions: Vec<String>,
    /// Number of files in the archive.
    pub files: usize,
    /// The size in the Secret, in bytes.
    pub packed: usize,
    /// SHA-256 of those bytes, as hex.
    pub sha256: String,
    /// The kind and name of each object in the package.
    #[serde(rename = "brings")]
    pub objects: Vec<String>,
    /// The names of the definitions that the platform would overwrite unconditionally.
    pub definitions: Vec<String>,
    /// The enabled package, which the platform uninstalls first.
    pub replaces: Option<PreviousPackage>,
    /// Must be empty for the package to be published.
    #[serde(rename = "faults")]
    pub errors: Vec<PackageError>,
}

/// The package that would be replaced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PreviousPackage {
    pub name: String,
    /// The ensembles that use this package. They are still updated through it afterwards.
    pub users: Vec<EnsembleName>,
    /// The baselines that the new package lacks. No new ensemble could be created from them.
    #[serde(rename = "lacks")]
    pub missing_baselines: Vec<String>,
}
