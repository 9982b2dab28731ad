//! Raw observations of ensembles: plain data that the Kubernetes watches and the pollers pass to
//! the fleet state, which evaluates it. Performs no I/O.

mod addresses;
pub mod canary;
mod inspection;
pub mod join;
mod mismatches;
mod mounts;
mod names;
pub mod path_rates;
mod probe;
mod reported;
mod startup;

use std::sync::Arc;

use menagerie_model::{
    EnsembleKind, EnsembleName, MyId, Timestamp, Uid,
    actions::last_good::LastKnownGood,
    ensemble::{
        deployer::Deployer,
        driver::{DriverKind, Layer, Membership, OwnerSize, RolloutBlocker, ScalingMethod},
        member::{PeerType, PodFacts, SpareVolume, Volume},
        operator_problem::OperatorProblem,
        status::{Evidence, KubeEvent},
        stopped::Stopped,
    },
    kubernetes::{node::PodRequirements, selector::Labels, update_strategy::UpdateStrategy},
    tenants::Tenant,
};

pub use addresses::{Addresses, Endpoint};
pub use inspection::{ConnectFailure, Inspection, Peer, Sighting, Sign};
pub use mismatches::{DigestMismatches, MismatchTrend, SettledCount};
pub use mounts::{Directories, Mount, Mounts};
pub use names::HostNames;
pub use probe::{Mode, ProbeOutcome, ProbeState, Probes, RunningConfig, SlowFsync};
pub use reported::{
    CommittedConfig, ReportedConfig, Split, StoredConfig, StoredDifference, TenantReport,
};
pub use startup::Startup;

/// Maximum number of events retained per ensemble.
pub const MAX_EVENTS: usize = 20;

/// An ensemble's Kubernetes objects, read from the watch caches of one cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct ObservedEnsemble {
    pub name: EnsembleName,
    /// The UID of the topmost object that a driver recognises. `resource_version` and `created_at`
    /// are from the same object. If Menagerie has recreated that object, the UID and `created_at`
    /// stay those of the first one.
    pub uid: Uid,
    pub resource_version: String,
    pub created_at: Option<Timestamp>,
    /// Labels, used to route alerts.
    pub labels: Labels,
    pub driver: DriverKind,
    pub scaling: ScalingMethod,
    /// The ownership chain of the pods, from the object that the user declares down to the
    /// StatefulSets.
    pub chain: Vec<Layer>,
    /// The first StatefulSet's name; pods are named after it.
    pub stateful_set: Option<String>,
    /// Programs that run in the pods alongside ZooKeeper, and that other services depend on.
    pub colocated: Vec<String>,
    /// Each pod's scheduling requirements, from the StatefulSet's template.
    pub requirements: PodRequirements,
    /// Where the size is declared, if an operator manages it.
    pub size: Option<OwnerSize>,
    /// Whether the operator has propagated the declared spec to its objects; true without an
    /// operator.
    pub is_reconciled: bool,
    /// Problems that the operator's objects are stuck on, and when each was first seen.
    pub operator_problems: Vec<(OperatorProblem, Timestamp)>,
    /// Whether the package's public default password grants super-user access; `None` if it wasn't
    /// tested.
    pub default_password_works: Option<bool>,
    pub evidence: Vec<Evidence>,
    /// The tool that deploys the topmost object, if its labels and annotations say so.
    pub deployer: Option<Arc<Deployer>>,
    /// The StatefulSets' desired replicas, or the size in the operator's object if there is no
    /// StatefulSet.
    pub replicas: u16,
    /// The object whose deletion also deletes the volumes, through `reclaimPolicy` or the
    /// StatefulSet's retention policy.
    pub volumes_deleted_by: Option<String>,
    /// The object that deletes the volumes of members removed by a scale-down.
    pub volumes_deleted_on_scale_by: Option<String>,
    /// A finalizer on the topmost object that its operator no longer handles.
    pub stale_finalizer: Option<String>,
    /// Set if the ensemble was deliberately scaled to zero.
    pub stopped: Option<Stopped>,
    /// `status.updatedReplicas`.
    pub updated_replicas: u16,
    /// Whether the newest generation hasn't been observed, or revisions differ and Kubernetes
    /// replaces the pods automatically.
    pub rolling_out: bool,
    /// Pods on an older revision that aren't replaced automatically (`OnDelete`).
    pub outdated: u16,
    /// When Menagerie last wrote settings that members read at startup.
    pub settings_written: Option<Timestamp>,
    /// The template and settings that members have served with, and any newer ones.
    pub last_known_good: LastKnownGood,
    pub update_strategy: UpdateStrategy,
    /// The reason, if any, why Kubernetes wouldn't roll the pods one by one.
    pub rollout_blocker: Option<RolloutBlocker>,
    /// The StatefulSet settings that determine how members join and leave.
    pub membership: Membership,
    /// The image of the ZooKeeper container in the template.
    pub image: Option<String>,
    pub client_port: u16,
    /// The AdminServer's port, if the template names one or the default is worth trying.
    pub admin_port: Option<u16>,
    pub startup: Startup,
    /// `host:port` inside the cluster.
    pub client_endpoint: Option<String>,
    /// Services that also select another ensemble's pods, as `(Service, the other StatefulSet)`.
    pub shared_services: Vec<(String, String)>,
    /// Members by ordinal: one per desired replica, and one per surplus pod.
    pub members: Vec<ObservedMember>,
    /// Volumes created from the claim templates that belong to no desired ordinal.
    pub spare_volumes: Vec<SpareVolume>,
    /// Whether the marker is set that tells members the ensemble has served before; `None` if the
    /// object doesn't track this.
    pub formed: Option<bool>,
    /// The Secret with the super-user's password, for ensembles created by Menagerie.
    pub super_secret: Option<String>,
    /// Set for an ensemble outside Kubernetes. Each of its members has the facts of a running pod,
    /// so that it is polled like one.
    pub addresses: Option<Arc<Addresses>>,
    /// Set for a tenant, which has no members of its own.
    pub tenant: Option<Arc<Tenant>>,
    /// Newest first, at most [`MAX_EVENTS`].
    pub events: Vec<Arc<KubeEvent>>,
    pub seen_at: Timestamp,
}

impl ObservedEnsemble {
    /// Returns an ensemble that has no StatefulSet, and no members yet.
    pub fn new(name: EnsembleName, uid: Uid, driver: DriverKind, seen_at: Timestamp) -> Self {
        Self {
            name,
            uid,
            resource_version: String::new(),
            created_at: None,
            labels: Labels::default(),
            driver,
            scaling: ScalingMethod::Other,
            chain: Vec::new(),
            stateful_set: None,
            colocated: Vec::new(),
            requirements: PodRequirements::default(),
            size: None,
            is_reconciled: true,
            operator_problems: Vec::new(),
            default_password_works: None,
            evidence: Vec::new(),
            deployer: None,
            replicas: 0,
            volumes_deleted_by: None,
            volumes_deleted_on_scale_by: None,
            stale_finalizer: None,
            stopped: None,
            updated_replicas: 0,
            rolling_out: false,
            outdated: 0,
            settings_written: None,
            last_known_good: LastKnownGood::default(),
            update_strategy: UpdateStrategy::Other(String::new()),
            rollout_blocker: None,
            membership: Membership::default(),
            image: None,
            client_port: 0,
            admin_port: None,
            startup: Startup::default(),
            client_endpoint: None,
            shared_services: Vec::new(),
            members: Vec::new(),
            spare_volumes: Vec::new(),
            formed: None,
            super_secret: None,
            addresses: None,
            tenant: None,
            events: Vec::new(),
            seen_at,
        }
    }

    /// Returns when the ensemble was created. Unknown without a StatefulSet, because `created_at`
    /// then changes with every new pod.
    pub fn started_at(&self) -> Option<Timestamp> {
        match self.name.kind() {
            EnsembleKind::Kubernetes if self.stateful_set.is_none() => None,
            EnsembleKind::Kubernetes | EnsembleKind::ByAddress | EnsembleKind::Tenant => {
                self.created_at
            }
        }
    }

    /// Returns a member's client port. Only outside Kubernetes can it differ between members.
    pub fn client_port_of(&self, pod: &str) -> u16 {
        self.addresses
            .as_ref()
            .and_then(|addresses| addresses.member(pod))
            .map_or(self.client_port, |endpoint| endpoint.port)
    }
}

/// A member as reported by Kubernetes.
#[derive(Clone, Debug, PartialEq)]
pub struct ObservedMember {
    pub myid: MyId,
    pub ordinal: u16,
    /// The pod's name, whether or not there is a pod.
    pub pod: String,
    /// Whether the ordinal is below `spec.replicas`.
    pub is_desired: bool,
    pub peer_type: PeerType,
    pub facts: Option<Arc<PodFacts>>,
    pub volume: Option<Volume>,
    pub mounts: Mounts,
    /// The names that may refer to this member in the server list.
    pub names: HostNames,
}
