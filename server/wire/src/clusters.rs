//! Kubernetes clusters and their options for new ensembles.

pub(crate) mod connection;

use menagerie_model::{
    actions::create::{ClusterOffer, platform::MissingPrerequisite},
    clusters::ClusterState,
    ensemble::driver::DriverKind,
    kubernetes::no_access::NoAccess,
};
use menagerie_view::actions::create::CreateOffer;
use serde::Serialize;
use utoipa::ToSchema;

use crate::Time;

/// A Kubernetes cluster.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "name": "alpha",
        "ready": true,
        "silentSince": null,
        "noAccess": null,
        "ensembles": 3
    })
)]
pub struct Cluster {
    pub name: String,
    /// Whether the initial sync has completed.
    pub ready: bool,
    /// When the API server became unreachable; null if it is reachable.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub silent_since: Option<Time>,
    /// Why Menagerie has no access: `credentials_refused`, `file_unreadable`, `access_unusable` or
    /// `sign_in_program`; null if no cause is known.
    #[schema(value_type = Option<String>)]
    pub no_access: Option<NoAccessCause>,
    /// The number of ensembles visible to the caller.
    pub ensembles: u32,
}

impl From<ClusterState> for Cluster {
    fn from(state: ClusterState) -> Self {
        let silent_since = state.unreachable_since.map(Time::from);
        let no_access = state.no_access.as_ref().map(NoAccessCause::from);
        Self {
            name: state.name,
            ready: state.ready,
            silent_since,
            no_access,
            ensembles: state.ensembles,
        }
    }
}

/// Why Menagerie has no access to a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum NoAccessCause {
    CredentialsRefused,
    FileUnreadable,
    AccessUnusable,
    SignInProgram,
}

impl From<&NoAccess> for NoAccessCause {
    fn from(no_access: &NoAccess) -> Self {
        match no_access {
            NoAccess::Refused => Self::CredentialsRefused,
            NoAccess::File(_) => Self::FileUnreadable,
            NoAccess::Unusable(_) => Self::AccessUnusable,
            NoAccess::ExecPlugin { .. } => Self::SignInProgram,
        }
    }
}

/// The options for a new ensemble.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "versions": ["3.9.4", "3.8.4"],
        "clusters": [{
            "name": "alpha",
            "namespaces": ["orders"],
            "storageClasses": ["standard"],
            "drivers": ["stateful_set", "pravega"],
            "openSaolaLacks": "platform"
        }]
    })
)]
pub struct Offer {
    /// ZooKeeper versions, newest first.
    pub versions: Vec<String>,
    /// The reachable clusters.
    pub clusters: Vec<OfferedCluster>,
}

/// The options for a new ensemble in one cluster.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "name": "alpha",
        "namespaces": ["orders"],
        "storageClasses": ["standard"],
        "drivers": ["stateful_set", "pravega"],
        "openSaolaLacks": "platform"
    })
)]
pub struct OfferedCluster {
    pub name: String,
    /// The existing namespaces. Any other namespace is created with its first ensemble.
    pub namespaces: Vec<String>,
    /// StorageClasses, the default one first.
    pub storage_classes: Vec<String>,
    /// The drivers available for a new ensemble.
    #[schema(value_type = Vec<String>)]
    pub drivers: Vec<DriverKind>,
    /// The first missing prerequisite of the OpenSaola driver: `platform` (OpenSaola itself),
    /// `package` (an enabled ZooKeeper package) or `operator` (a ready `MiddlewareOperator` from
    /// that package); null if none is missing.
    #[schema(value_type = Option<String>)]
    pub open_saola_lacks: Option<MissingPrerequisite>,
}

impl From<CreateOffer> for Offer {
    fn from(offer: CreateOffer) -> Self {
        Self {
            versions: offer.versions.into_iter().map(|option| option.version).collect(),
            clusters: offer.clusters.into_iter().map(OfferedCluster::from).collect(),
        }
    }
}

impl From<ClusterOffer> for OfferedCluster {
    fn from(offer: ClusterOffer) -> Self {
        let storage_classes = offer.storage_classes.into_iter().map(|class| class.name).collect();
        Self {
            name: offer.name,
            namespaces: offer.namespaces,
            storage_classes,
            drivers: offer.drivers,
            open_saola_lacks: offer.package.err(),
        }
    }
}
