//! The pages of OpenSaola's packages.

pub mod operator;

use menagerie_model::opensaola::{ClusterPackages, PackageCheck};
use serde::{Deserialize, Serialize};

/// The packages of every cluster in which the viewer can see anything.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackagesPage {
    /// In the order of the configuration.
    pub clusters: Vec<ClusterPackages>,
}

/// The URL parameters of a package action's page and form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PackageQuery {
    pub cluster: String,
    pub package: String,
    /// The key of an action.
    #[serde(rename = "deed")]
    pub action: String,
}

/// The page that publishes a package.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PublishPage {
    pub cluster: String,
    /// The namespace of the Secrets.
    pub namespace: String,
    /// The maximum upload size.
    pub max_bytes: usize,
    /// The archive that was just uploaded.
    pub upload: Option<CheckedUpload>,
}

/// An uploaded archive and the result of checking it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckedUpload {
    pub check: PackageCheck,
    /// The Secret's bytes encoded as text, so that any replica can publish them. Empty if the
    /// package can't be published.
    pub archive: String,
}
