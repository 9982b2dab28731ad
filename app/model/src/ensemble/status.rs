//! The current status of an ensemble: verdict, members and owners.

mod margin;
mod members;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Health, Maintenance, Member, MemberState, MyId, Quorum, QuorumBar, ServerFault,
    Timestamp, Uid, VoterState, Votes,
    ensemble::{
        data_loss::DataLoss,
        deployer::Deployer,
        driver::{DriverKind, Layer, ScalingMethod},
        explanation::Explanation,
        finding::Finding,
        member::SpareVolume,
    },
    kubernetes::object::ObjectRef,
    tenants::Tenant,
    timestamp::MINUTE,
};

/// One indication that a StatefulSet runs ZooKeeper, quoted from the object
/// (`image zookeeper:3.9.4`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Evidence {
    /// Strong evidence counts double. The equivalent of two strong indications is required.
    pub strong: bool,
    pub fact: String,
}

/// An ensemble's status, derived from its Kubernetes objects and the members' latest responses.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct EnsembleStatus {
    pub name: EnsembleName,
    /// The UID of the topmost object that a driver recognises. It stays the same if Menagerie
    /// recreates that object.
    pub uid: Uid,
    /// The observed resource version of that object. It lets Kubernetes reject a planned change if
    /// the object was modified since.
    pub resource_version: String,
    pub driver: DriverKind,
    #[serde(rename = "layout")]
    pub scaling: ScalingMethod,
    /// The objects that own the pods, from the one that a user declares down to the StatefulSets.
    pub chain: Vec<Layer>,
    /// The tool that deploys the first object of `chain`, if its labels and annotations say so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deployer: Option<Arc<Deployer>>,
    /// The reasons that it was identified as ZooKeeper.
    pub evidence: Vec<Evidence>,
    pub health: Health,
    /// When `health` last changed, as observed by this replica.
    pub since: Timestamp,
    /// The intended change that explains the reduced health, if any.
    #[serde(default)]
    #[serde(rename = "underway")]
    pub maintenance: Option<Maintenance>,
    /// Worst first.
    pub findings: Vec<Finding>,
    /// For those findings that have one. They quote logs, so the services hand them out.
    #[serde(skip)]
    pub explanations: Vec<(Finding, Explanation)>,
    /// The majority that a comparison has proven to have the same data, without those that have
    /// rejoined since. Empty if that is unknown.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub agreeing: Vec<MyId>,
    /// Majority arithmetic over the voting view.
    pub quorum: Quorum,
    /// The voters' weights and groups in the committed configuration. `None` if all voters are
    /// equal.
    #[serde(default)]
    pub weights: Option<Votes>,
    #[serde(rename = "strip")]
    pub quorum_bar: QuorumBar,
    /// The leader's index in `members`.
    pub leader: Option<u16>,
    /// Members in order of myid.
    pub members: Vec<Member>,
    /// Volumes that belong to none of the desired members, sorted by claim.
    pub spare_volumes: Vec<SpareVolume>,
    /// The desired number of members across the StatefulSets.
    pub replicas: u16,
    /// The version that members report, or else the image's tag.
    pub version: Option<String>,
    /// The image of the ZooKeeper container in the template.
    pub image: Option<String>,
    /// Total number of clients, excluding the probes' own connections.
    pub clients: Option<u32>,
    /// Number of znodes, from the leader if there is one.
    pub znodes: Option<u64>,
    /// Bytes of data, from the leader's `mntr`.
    pub data_size: Option<u64>,
    /// Largest lag among the voters, in transactions.
    pub lag: Option<u32>,
    /// `host:port` for clients inside the cluster.
    pub client_endpoint: Option<String>,
    /// Set for a tenant. It has no members, and its `znodes` and `data_size` are what counts
    /// against its quota.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tenant: Option<Arc<Tenant>>,
    /// The last time anything but a counter changed.
    pub changed_at: Timestamp,
    /// When the watch last saw the objects.
    pub seen_at: Timestamp,
    /// Recent events of its objects, newest first.
    pub events: Vec<Arc<KubeEvent>>,
}

/// A Kubernetes event about one of the ensemble's objects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KubeEvent {
    /// Whether the type is `Warning` rather than `Normal`.
    pub warning: bool,
    /// For example `FailedScheduling`.
    pub reason: String,
    pub message: String,
    /// Kind and name of the object.
    pub object: String,
    /// Number of occurrences.
    pub count: u32,
    /// Time of the last occurrence.
    pub at: Timestamp,
}

impl KubeEvent {
    /// Returns the key that identifies the event in the history. A repeating event counts once per
    /// quarter of an hour.
    pub fn dedup_key(&self) -> (&str, &str, &str, Timestamp) {
        (&self.object, &self.reason, &self.message, self.at.floor(15 * MINUTE))
    }
}

impl EnsembleStatus {
    /// Returns the owner above the objects that Menagerie reads, if any. It is known only by name
    /// and can overwrite those objects.
    pub fn unwatched_owner(&self) -> Option<&Layer> {
        let (first, others) = self.chain.split_first()?;
        let is_unwatched_owner = self.driver != DriverKind::Foreign
            && !first.is_watched
            && others.iter().any(|layer| layer.is_watched);
        is_unwatched_owner.then_some(first)
    }

    pub fn explanation_of(&self, finding: &Finding) -> Option<&Explanation> {
        self.explanations
            .iter()
            .find(|(explained, _)| explained == finding)
            .map(|(_, explanation)| explanation)
    }

    /// Returns the findings, and then their consequences.
    pub fn all_findings(&self) -> impl Iterator<Item = &Finding> {
        self.findings
            .iter()
            .chain(self.explanations.iter().flat_map(|(_, explanation)| &explanation.consequences))
    }

    /// Returns the cause that was found for a member.
    pub fn fault_of(&self, myid: MyId) -> Option<&ServerFault> {
        self.findings.iter().find(|finding| finding.faulty_members().contains(&myid))?.fault()
    }

    /// Returns whether the finding is an expected effect of ongoing maintenance. Lists of findings
    /// hide it meanwhile.
    pub fn is_expected(&self, finding: &Finding) -> bool {
        self.maintenance.is_some() && finding.severity().needs_attention() && !finding.is_loss()
    }

    pub fn data_loss(&self) -> Option<&DataLoss> {
        self.findings.iter().find_map(|finding| match finding {
            Finding::DataVanished { loss } => Some(loss),
            _ => None,
        })
    }

    /// Returns the finding that explains the verdict, for every page and the command. A healthy
    /// ensemble has none, and neither has one that is being changed.
    pub fn cause(&self) -> Option<&Finding> {
        if self.health == Health::Healthy || self.maintenance.is_some() {
            return None;
        }
        self.causes().next()
    }

    /// Returns the findings that have a part in the verdict, worst first.
    pub fn causes(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| finding.severity() != Health::Healthy)
    }

    /// Returns whether the Kubernetes objects may be outdated, because their cluster is
    /// unreachable.
    pub fn is_stale(&self) -> bool {
        self.findings.iter().any(|finding| matches!(finding, Finding::KubernetesUnreachable { .. }))
    }

    /// Returns whether an ensemble outside Kubernetes is known to serve, although too little of it
    /// is visible to judge its health.
    pub fn is_partly_visible(&self) -> bool {
        self.findings.iter().any(|finding| {
            matches!(
                finding,
                Finding::Address { problem, .. } if problem.proves_service()
            )
        })
    }

    /// Returns the chroot in the connect string of an ensemble outside Kubernetes.
    pub fn chroot(&self) -> Option<&str> {
        if self.tenant.is_some() {
            return None;
        }
        let endpoint = self.client_endpoint.as_deref()?;
        endpoint.find('/').map(|start| &endpoint[start..])
    }

    /// Returns whether the ensemble is a StatefulSet in Menagerie's own layout, with no operator
    /// above it.
    pub fn is_native(&self) -> bool {
        (self.driver, self.scaling) == (DriverKind::StatefulSet, ScalingMethod::Menagerie)
    }

    /// Marks the status as unknown, because no update has arrived since `since`.
    pub fn unknown_since(self, since: Timestamp) -> Self {
        let unknown = |member: Member| Member {
            state: MemberState::Unknown,
            voter_state: VoterState::Unknown,
            behind: None,
            since: Some(since),
            ..member
        };
        Self {
            health: Health::Unknown,
            since,
            maintenance: None,
            findings: Vec::new(),
            explanations: Vec::new(),
            agreeing: Vec::new(),
            quorum_bar: self.quorum_bar.into_unknown(),
            leader: None,
            members: self.members.into_iter().map(unknown).collect(),
            lag: None,
            clients: None,
            ..self
        }
    }
}

impl ObjectRef {
    /// Returns the ensemble's objects that Menagerie reads, top first.
    pub fn all(status: &EnsembleStatus) -> Vec<Self> {
        let layers = status.chain.iter().filter(|layer| layer.is_watched).map(|layer| Self {
            api_version: layer.api_version.clone(),
            kind: layer.kind.clone(),
            name: layer.name.clone(),
        });
        let with_pods = status.members.iter().filter(|member| member.facts.is_some());
        let pods = with_pods.map(|member| Self {
            api_version: "v1".into(),
            kind: "Pod".into(),
            name: member.pod.clone(),
        });
        layers.chain(pods).collect()
    }

    /// Returns the object that a user declares: the first in the owner chain that Menagerie reads.
    pub fn top(status: &EnsembleStatus) -> Option<Self> {
        let top = status.chain.iter().find(|layer| layer.is_watched)?;
        Some(Self {
            api_version: top.api_version.clone(),
            kind: top.kind.clone(),
            name: top.name.clone(),
        })
    }
}
