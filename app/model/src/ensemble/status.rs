//! An ensemble as it is now: verdict, members, and what owns it.

mod margin;
mod members;

use serde::{Deserialize, Serialize};

use crate::{
    Cell, EnsembleName, Health, Member, MemberState, Quorum, Strip, Timestamp, Underway, Votes,
    ensemble::{
        driver::{DriverKind, Layer, Layout},
        finding::Finding,
        member::SpareVolume,
    },
    timestamp::MINUTE,
};

/// Why a StatefulSet was taken for ZooKeeper: one piece of evidence, in the words of the object (`image zookeeper:3.9.4`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Evidence {
    /// Strong evidence counts two, medium one; two strong are needed.
    pub strong: bool,
    /// What was seen.
    pub fact: String,
}

/// An ensemble folded from its Kubernetes objects and the members' last answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct EnsembleStatus {
    /// Its name.
    pub name: EnsembleName,
    /// The unique id of its top-most object that a driver knows.
    pub uid: String,
    /// That object's resource version as seen: a change planned on it is refused by Kubernetes when another came between.
    pub resource_version: String,
    /// How it is run.
    pub driver: DriverKind,
    /// Whether its size may be changed.
    pub layout: Layout,
    /// The objects that own its pods, from the one that a person declares down to the StatefulSets.
    pub chain: Vec<Layer>,
    /// Why it was taken for ZooKeeper.
    pub evidence: Vec<Evidence>,
    /// The one word.
    pub health: Health,
    /// Since when, as far as this panel has seen.
    pub since: Timestamp,
    /// What is done to it on purpose, where that is why it does not serve as it should.
    #[serde(default)]
    pub underway: Option<Underway>,
    /// What is not as it should be, worst first.
    pub findings: Vec<Finding>,
    /// Majority arithmetic over the voting view.
    pub quorum: Quorum,
    /// Weights and groups of its voters by the committed configuration; `None` where every voter counts the same.
    #[serde(default)]
    pub weights: Option<Votes>,
    /// The strip.
    pub strip: Strip,
    /// The leader's index in `members`.
    pub leader: Option<u16>,
    /// Members in order of myid.
    pub members: Vec<Member>,
    /// Volumes that no wanted member has, by claim.
    pub spare_volumes: Vec<SpareVolume>,
    /// Members that its StatefulSets want.
    pub replicas: u16,
    /// The version that members answer, else the image's tag.
    pub version: Option<String>,
    /// The image of the ZooKeeper container in the template.
    pub image: Option<String>,
    /// Clients connected to all members, the probes' own connections not counted.
    pub clients: Option<u32>,
    /// Znodes, from the leader where there is one.
    pub znodes: Option<u64>,
    /// Bytes of data, from the leader's `mntr`.
    pub data_size: Option<u64>,
    /// Largest lag among the voters, in transactions.
    pub lag: Option<u32>,
    /// `host:port` for clients inside the cluster.
    pub client_endpoint: Option<String>,
    /// The last time anything but a counter changed.
    pub changed_at: Timestamp,
    /// When the objects were last seen, by the watch.
    pub seen_at: Timestamp,
    /// Recent events of its objects, newest first.
    pub events: Vec<KubeEvent>,
}

/// A Kubernetes event about one of the ensemble's objects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KubeEvent {
    /// Normal or Warning.
    pub warning: bool,
    /// Kubernetes' word, for example `FailedScheduling`.
    pub reason: String,
    /// Kubernetes' sentence.
    pub message: String,
    /// Kind and name of the object.
    pub object: String,
    /// How often.
    pub count: u32,
    /// The last time.
    pub at: Timestamp,
}

impl KubeEvent {
    /// What tells events apart in the history: one that repeats counts once in a quarter of an hour.
    pub fn occurrence(&self) -> (&str, &str, &str, Timestamp) {
        (&self.object, &self.reason, &self.message, self.at.floor(15 * MINUTE))
    }
}

impl EnsembleStatus {
    /// An owner above the objects that this panel reads, which is only named: it writes into them what it wants.
    pub fn above(&self) -> Option<&Layer> {
        let (first, others) = self.chain.split_first()?;
        let is_above = self.driver != DriverKind::Foreign && !first.known && others.iter().any(|layer| layer.known);
        is_above.then_some(first)
    }

    /// Whether a finding is what something done on purpose costs: no list of findings shows it meanwhile.
    pub fn explains(&self, finding: &Finding) -> bool {
        self.underway.is_some() && finding.severity().needs_attention()
    }

    /// The same ensemble once nothing has been heard of it since then.
    pub fn unknown_since(self, since: Timestamp) -> Self {
        let unknown =
            |member: Member| Member { state: MemberState::Unknown, cell: Cell::Unknown, behind: None, since: Some(since), ..member };
        Self {
            health: Health::Unknown,
            since,
            underway: None,
            findings: Vec::new(),
            strip: self.strip.unknown(),
            leader: None,
            members: self.members.into_iter().map(unknown).collect(),
            lag: None,
            clients: None,
            ..self
        }
    }
}
