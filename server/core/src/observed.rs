//! Raw observations of ensembles: plain data that the Kubernetes watches and the pollers pass to the fleet state, which evaluates it.
//! Performs no I/O.

pub mod join;
mod last_words;
mod mismatches;
mod mounts;
mod names;
mod startup;
mod told;

use std::collections::HashMap;

pub use last_words::{LastWords, Unreached};
use menagerie_model::{
    EnsembleName, MyId, Timestamp, Zxid,
    ensemble::{
        driver::{DriverKind, Layer, Layout, Membership, OwnerSize, RolloutHold},
        member::{Mntr, PeerType, PodFacts, Seen, Source, SpareVolume, Srvr, Volume},
        owner_trouble::OwnerTrouble,
        status::{Evidence, KubeEvent},
        stopped::Stopped,
        survey::{RunningSettings, Survey},
    },
    kubernetes::{node::PodAsks, selector::Labels},
    plan::served::Served,
};
pub use mismatches::Mismatches;
pub use mounts::{Directories, Mount, Mounts};
pub use names::Names;
pub use startup::Startup;
use tokio::time::Instant;
pub use told::{Committed, Remembered, Told};

/// Maximum number of events retained per ensemble.
pub const EVENTS: usize = 20;

/// An ensemble's Kubernetes objects, read from the watch caches of one cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct ObservedEnsemble {
    pub name: EnsembleName,
    /// The UID of the topmost object that a driver recognises. `resource_version` and `created_at` are from the same object.
    pub uid: String,
    pub resource_version: String,
    pub created_at: Option<Timestamp>,
    /// Labels, used to route alerts.
    pub labels: Labels,
    pub driver: DriverKind,
    pub layout: Layout,
    /// The ownership chain of the pods, from the object that the user declares down to the StatefulSets.
    pub chain: Vec<Layer>,
    /// The first StatefulSet's name; pods are named after it.
    pub stateful_set: Option<String>,
    /// Programs that run in the pods alongside ZooKeeper, and that other services depend on.
    pub beside: Vec<String>,
    /// Each pod's scheduling requirements, from the StatefulSet's template.
    pub asks: PodAsks,
    /// Where the size is declared, if an operator manages it.
    pub size: Option<OwnerSize>,
    /// Whether the operator has propagated the declared spec to its objects; true without an operator.
    pub caught_up: bool,
    /// Problems that the operator's objects are stuck on, and when each was first seen.
    pub troubles: Vec<(OwnerTrouble, Timestamp)>,
    /// Whether the package's public default password grants super-user access; `None` if it wasn't tested.
    pub default_opens: Option<bool>,
    pub evidence: Vec<Evidence>,
    /// The StatefulSets' desired replicas, or the size in the operator's object if there is no StatefulSet.
    pub replicas: u16,
    /// The object whose deletion also deletes the volumes, through `reclaimPolicy` or the StatefulSet's retention policy.
    pub volumes_go_by: Option<String>,
    /// The object that deletes the volumes of members removed by a scale-down.
    pub volumes_go_with_members: Option<String>,
    /// A finalizer on the topmost object that its operator no longer handles.
    pub idle_finalizer: Option<String>,
    /// Set if the ensemble was deliberately scaled to zero.
    pub stopped: Option<Stopped>,
    /// `status.updatedReplicas`.
    ///
    /// `rolling_out` is true if the newest generation hasn't been observed, or if revisions differ and Kubernetes replaces the pods
    /// automatically.
    pub updated_replicas: u16,
    pub rolling_out: bool,
    /// Pods on an older revision that aren't replaced automatically (`OnDelete`).
    pub outdated: u16,
    /// When Menagerie last wrote settings that members read at startup.
    pub settings_written: Option<Timestamp>,
    /// The template and settings that members have served with, and any newer ones.
    pub served: Served,
    /// `RollingUpdate` or `OnDelete`.
    pub update_strategy: String,
    /// The reason, if any, why Kubernetes wouldn't roll the pods one by one.
    pub rollout_hold: Option<RolloutHold>,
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
    /// Whether the marker is set that tells members the ensemble has served before; `None` if the object doesn't track this.
    pub formed: Option<bool>,
    /// The Secret with the super-user's password, for ensembles created by Menagerie.
    pub super_secret: Option<String>,
    /// Newest first, at most [`MAX_EVENTS`].
    pub events: Vec<KubeEvent>,
    pub seen_at: Timestamp,
}

impl ObservedEnsemble {
    /// Returns when the ensemble was created. Unknown without a StatefulSet, because `created_at` then changes with every new pod.
    pub fn began_at(&self) -> Option<Timestamp> {
        self.created_at.filter(|_| self.stateful_set.is_some())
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
    pub wanted: bool,
    pub peer_type: PeerType,
    pub facts: Option<PodFacts>,
    pub volume: Option<Volume>,
    pub mounts: Mounts,
    /// The names that may refer to this member in the server list.
    pub names: Names,
}

/// The mode reported by `srvr`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    Leader,
    Follower,
    Observer,
    Standalone,
    ReadOnly,
}

/// The outcome of one `srvr`.
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    Serving {
        mode: Mode,
        srvr: Srvr,
    },
    /// "This ZooKeeper instance is not currently serving requests".
    NotServing,
    /// The port refused the connection.
    Refused,
    /// No complete response arrived in time, whether or not the connection was established.
    Silent,
    /// No pod address, no route, or a refused port-forward. Holds the cause, for the log and a tooltip.
    NoWay(String),
}

const TRAIL_MS: i64 = 30_000;

/// A server's effective configuration. It only changes when the server restarts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conf {
    pub directories: Directories,
    pub settings: RunningSettings,
}

/// Probe state by pod name. Boxed because each entry takes almost a kilobyte, and a map of five allocates eight slots.
pub type Probes = HashMap<String, Box<ProbeMemory>>;

/// The accumulated probe results of one member.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ProbeMemory {
    /// The UID of the polled pod. Results from an earlier pod don't apply to its replacement.
    pub pod_uid: Option<String>,
    /// How long an outcome counts as current: four poll intervals.
    pub patience_ms: i64,
    /// The latest outcome and its time.
    pub last: Option<(Timestamp, Answer)>,
    /// Whether the member was serving at the last poll, or has missed only one poll since.
    pub is_undoubted: bool,
    /// When the member last reported that it wasn't serving. Cleared when it serves again.
    pub not_serving_at: Option<Timestamp>,
    /// The mode last reported while serving.
    pub mode: Option<Mode>,
    /// The last response while serving. Retained when the member stops responding.
    pub srvr: Option<Seen<Srvr>>,
    pub mntr: Option<Seen<Mntr>>,
    pub mismatches: Option<Mismatches>,
    /// The number of voters that the member reports, and since when.
    pub counts: Option<(u16, Timestamp)>,
    /// The result of the last log read, and its time.
    pub last_words: Option<(Timestamp, LastWords)>,
    /// The configuration that the member reports.
    pub conf: Option<Conf>,
    /// When the member last reported on its client port that it was serving. `admin_failed_at` is when its AdminServer last failed to
    /// respond.
    pub plainly: Option<Timestamp>,
    pub admin_silent: Option<Timestamp>,
    /// Since when the client port has accepted connections without responding.
    pub mute_since: Option<Timestamp>,
    /// Whether the client port only accepts TLS; `None` until tested.
    pub tls_only: Option<bool>,
    /// The TLS client port, if the ensemble's regular client port is closed.
    pub tls_port: Option<u16>,
    /// When a poll over TLS last failed, and why.
    pub tls_failure: Option<(Timestamp, String)>,
    /// Recent zxids, oldest first. Lag is measured against the leader's zxid of a few seconds earlier, never against a single sample.
    pub trail: Vec<(Timestamp, Zxid)>,
    /// When the request for `srvr` was sent, on the monotonic clock.
    pub asked: Option<Instant>,
    /// Facts gathered outside the regular polls.
    pub survey: Survey,
}

impl ProbeMemory {
    /// Records a poll outcome. Discards the state of an earlier pod with the same name.
    pub fn learn(&mut self, pod_uid: &str, patience_ms: i64, at: Timestamp, answer: Answer, from: Source) {
        self.belong_to(pod_uid);
        self.patience_ms = patience_ms;
        if let Answer::Serving { mode, srvr } = &answer {
            (self.mode, self.not_serving_at) = (Some(*mode), None);
            self.trail.retain(|(then, _)| then.plus_ms(TRAIL_MS) >= at);
            self.trail.push((at, srvr.zxid));
            self.srvr = Some(Seen { value: srvr.clone(), at, from });
        }
        if answer == Answer::NotServing {
            self.not_serving_at = Some(at);
        }
        self.is_undoubted = match answer {
            Answer::Serving { .. } => true,
            Answer::Silent | Answer::NoWay(_) => matches!(self.last, Some((_, Answer::Serving { .. }))),
            Answer::NotServing | Answer::Refused => false,
        };
        self.mute_since = self.mute_since.or(Some(at)).filter(|_| answer == Answer::Silent);
        self.last = Some((at, answer));
    }

    /// Returns whether the same pod is still serving in the same mode and epoch.
    pub fn repeats(&self, pod_uid: &str, answer: &Answer) -> bool {
        let role = |answer: &Answer| if let Answer::Serving { mode, srvr } = answer { Some((*mode, srvr.zxid.epoch())) } else { None };
        let before = self.last.as_ref().filter(|_| self.pod_uid.as_deref() == Some(pod_uid)).and_then(|(_, answer)| role(answer));
        before.is_some() && before == role(answer)
    }

    pub fn told(&mut self, mut mntr: Seen<Mntr>) {
        mntr.value.load = mntr.value.load.after(self.mntr.as_ref().map(|earlier| earlier.value.load).unwrap_or_default());
        let stood = self.srvr.as_ref().map_or(Zxid(0), |srvr| srvr.value.zxid);
        self.mismatches = mntr.value.digest_mismatches.map(|count| Mismatches::told(self.mismatches, count, stood));
        let since = |size| self.counts.filter(|(told, _)| *told == size).map_or(mntr.at, |(_, since)| since);
        self.counts = mntr.value.quorum_size.filter(|size| *size > 0).map(|size| (size, since(size)));
        self.mntr = Some(mntr);
    }

    /// Resets the state if it belongs to another pod with the same name.
    pub fn belong_to(&mut self, pod_uid: &str) {
        if self.pod_uid.as_deref() != Some(pod_uid) {
            *self = Self { pod_uid: Some(pod_uid.to_owned()), patience_ms: self.patience_ms, ..Self::default() };
        }
    }
}
