//! How an ensemble is managed: its driver, its chain of owner objects and its scaling method. See
//! `operator_problem` for the states that operators get stuck in.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoEnumIterator, IntoStaticStr};

use crate::Timestamp;

/// The driver of an ensemble, determined by the topmost owner object that a driver recognises.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum DriverKind {
    /// A `Middleware` of OpenSaola (middleware.cn/v1).
    OpenSaola,
    /// A `ZookeeperCluster` of pravega's operator or HarmonyCloud's fork of it
    /// (zookeeper.pravega.io/v1beta1).
    Pravega,
    /// A `ZookeeperCluster` of Stackable's operator (zookeeper.stackable.tech/v1alpha1).
    Stackable,
    /// A plain StatefulSet.
    #[default]
    StatefulSet,
    /// Owned by an unsupported controller. Displayed, but never modified.
    Foreign,
    /// Outside Kubernetes, and known only by its address.
    Address,
    /// A chroot on a shared ensemble.
    Tenant,
}

impl DriverKind {
    /// The drivers that can create ensembles, Menagerie's own first.
    pub const CREATABLE: [DriverKind; 4] = [
        DriverKind::StatefulSet,
        DriverKind::OpenSaola,
        DriverKind::Pravega,
        DriverKind::Stackable,
    ];

    /// Returns whether a member opens a session to make itself a voter before its pod is Ready, as
    /// the start script of the pravega images does.
    pub const fn members_promote_themselves(self) -> bool {
        matches!(self, DriverKind::Pravega | DriverKind::OpenSaola)
    }

    /// Returns the ensemble name for an object that shares its name with one of an earlier driver.
    /// Kubernetes names can't contain `~`.
    pub fn qualified_name(self, name: &str) -> String {
        format!("{name}~{}", self.into_str())
    }

    /// Returns every ensemble name that an object called `name` could have.
    pub fn candidate_names(name: &str) -> impl Iterator<Item = String> {
        std::iter::once(name.to_owned())
            .chain(Self::iter().map(move |kind| kind.qualified_name(name)))
    }
}

/// How the size of an ensemble is changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ScalingMethod {
    /// Created by Menagerie: members join as observers and `reconfig` changes the voters.
    Menagerie,
    /// Menagerie sets the owner's replica count, and the operator adds or removes members.
    Operator,
    /// Anything else. Changing `spec.replicas` alone doesn't update the members' server lists.
    Other,
}

/// The StatefulSet properties that determine how members join and leave.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Membership {
    /// The termination grace period in the pod template, in seconds.
    pub grace_s: Option<u32>,
    /// Whether pods are restarted when their server list changes, as Stackable's restarter does.
    pub restarts_on_list_change: bool,
    /// Whether a pod is created only once those before it are Ready.
    pub starts_in_order: bool,
}

/// The member count that an owner object declares, and the field that stores it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnerSize {
    pub driver: DriverKind,
    /// The object's kind and name for display: `ZookeeperCluster zk-orders`.
    pub object: String,
    /// The object's name.
    pub name: String,
    /// The path to the field: `spec`, `replicas`.
    pub path: Vec<String>,
    /// `None` if the object leaves the count to a default or an autoscaler.
    pub declared: Option<u16>,
    /// The smallest count that Menagerie writes.
    #[serde(rename = "least")]
    pub min: u16,
    /// The largest count that Menagerie writes.
    #[serde(rename = "most")]
    pub max: u16,
}

/// The reason that a template change wouldn't make Kubernetes replace all of a StatefulSet's pods
/// one at a time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RolloutBlocker {
    /// `updateStrategy: OnDelete` replaces no pods.
    OnDelete,
    /// A `partition` excludes the pods below this ordinal.
    Partition { from: u16 },
    /// `maxUnavailable` allows several pods to be down at once.
    #[serde(rename = "several")]
    Parallel { at_once: String },
    /// Each pod is removed as soon as the previous one runs, so all are replaced within seconds.
    #[serde(rename = "not_awaited")]
    NoReadinessProbe,
}

/// An object in the owner chain that ends at the StatefulSets. Its self-reported status is
/// evidence, never the verdict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Layer {
    pub kind: String,
    pub api_version: String,
    pub name: String,
    /// Whether Menagerie reads the object. If not, only the owner reference is known.
    #[serde(rename = "known")]
    pub is_watched: bool,
    /// The object's own status in brief: `Available`, `3 of 3 ready`.
    #[serde(rename = "says")]
    pub summary: Option<String>,
    /// The declared member count.
    pub replicas: Option<u16>,
    /// Whether the status shows that the controller hasn't observed the latest generation.
    pub behind: bool,
    pub deleting_since: Option<Timestamp>,
    pub conditions: Vec<LayerCondition>,
}

/// A status condition of an object, verbatim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LayerCondition {
    /// The condition's `type`.
    pub kind: String,
    /// `True`, `False` or `Unknown`.
    pub status: String,
    pub reason: Option<String>,
    pub message: Option<String>,
}

impl Layer {
    /// Creates a layer for an owner that is known only from a reference.
    pub fn unwatched(kind: &str, api_version: &str, name: &str) -> Self {
        Self {
            kind: kind.to_owned(),
            api_version: api_version.to_owned(),
            name: name.to_owned(),
            is_watched: false,
            summary: None,
            replicas: None,
            behind: false,
            deleting_since: None,
            conditions: Vec::new(),
        }
    }
}
