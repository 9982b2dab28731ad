//! The tool that deploys an ensemble's topmost object from a chart or from Git.
//!
//! These tools set no owner reference. They mark their objects with labels and annotations, which
//! stay behind when the tool lets go.

use std::fmt;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

/// A kind of source that objects are deployed from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum DeployerKind {
    HelmRelease,
    /// A chart without a known release: `helm template`, Helm before 3.2, or Argo CD with its old
    /// default label.
    HelmChart,
    ArgoApplication,
    FluxHelmRelease,
    FluxKustomization,
}

impl DeployerKind {
    /// Returns the tool's own term, which is the same in every language.
    pub const fn title(self) -> &'static str {
        match self {
            Self::HelmRelease => "Helm release",
            Self::HelmChart => "Helm chart",
            Self::ArgoApplication => "Argo CD Application",
            Self::FluxHelmRelease => "Flux HelmRelease",
            Self::FluxKustomization => "Flux Kustomization",
        }
    }
}

/// The release, chart or GitOps object that an object is deployed from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Deployer {
    pub kind: DeployerKind,
    /// `None` for a chart, and for an Application in Argo CD's own namespace.
    pub namespace: Option<String>,
    pub name: String,
}

impl Deployer {
    /// Returns `namespace/name`, or the name alone.
    pub fn qualified_name(&self) -> String {
        self.namespace
            .as_ref()
            .map_or_else(|| self.name.clone(), |namespace| format!("{namespace}/{}", self.name))
    }
}

impl fmt::Display for Deployer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind.title(), self.qualified_name())
    }
}
