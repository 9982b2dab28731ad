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
mod reported;

use std::{collections::HashMap, sync::Arc};

use menagerie_model::{
    EnsembleKind, EnsembleName, MyId, Timestamp, Uid, Zxid,
    actions::{adoption::Adoption, last_good::LastKnownGood},
    ensemble::{
        deployer::Deployer,
        diagnostics::{Diagnostics, RunningSettings},
        driver::{DriverKind, Layer, Membership, OwnerSize, RolloutBlocker, ScalingMethod},
        finding::SkippedBy,
        member::{Mntr, Observation, PeerType, PodFacts, Source, SpareVolume, Srvr, Volume},
        operator_problem::OperatorProblem,
        security::SecurityState,
        status::{Evidence, KubeEvent},
        stopped::Stopped,
    },
    kubernetes::{node::PodRequirements, selector::Labels, update_strategy::UpdateStrategy},
    tenants::Tenant,
    timestamp::MINUTE,
};
use tokio::time::Instant;

pub use addresses::{Addresses, Endpoint};
pub use inspection::{ConnectFailure, Inspection, Peer, Sighting, Sign};
pub use mismatches::{DigestMismatches, MismatchTrend, SettledCount};
pub use mounts::{Directories, Mount, Mounts};
pub use names::HostNames;
pub use reported::{
    CommittedConfig, ReportedConfig, Split, StoredConfig, StoredDifference, TenantReport,
};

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
pub enum ProbeOutcome {
    Serving {
        mode: Mode,
        srvr: Srvr,
    },
    /// "This ZooKeeper instance is not currently serving requests".
    NotServing,
    /// The port refused the connection.
    Refused,
    /// No complete response arrived in time, whether or not the connection was established.
    TimedOut,
    /// No pod address, no route, or a refused port-forward. Holds the cause, for the log and a
    /// tooltip.
    NoRoute(String),
}

impl ProbeOutcome {
    const fn mode_and_epoch(&self) -> Option<(Mode, u32)> {
        let Self::Serving { mode, srvr } = self else { return None };
        Some((*mode, srvr.zxid.epoch()))
    }
}

const ZXID_HISTORY_MS: i64 = 30_000;

/// A server's effective configuration. It only changes when the server restarts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunningConfig {
    pub directories: Directories,
    pub settings: RunningSettings,
}

/// Probe state by pod name. Boxed because each entry takes almost a kilobyte, and a map of five
/// allocates eight slots.
pub type Probes = HashMap<String, Box<ProbeState>>;

/// The accumulated probe results of one member.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ProbeState {
    /// The UID of the polled pod. Results from an earlier pod don't apply to its replacement.
    pub pod_uid: Option<Uid>,
    /// How long an outcome counts as current: four poll intervals.
    pub max_age_ms: i64,
    /// The latest outcome and its time.
    pub last: Option<(Timestamp, ProbeOutcome)>,
    /// Whether the member was serving at the last poll, or has missed only one poll since.
    pub is_presumed_serving: bool,
    /// When the member last reported that it wasn't serving. Cleared when it serves again.
    pub not_serving_at: Option<Timestamp>,
    /// The mode last reported while serving.
    pub mode: Option<Mode>,
    /// The last response while serving. Retained when the member stops responding.
    pub srvr: Option<Observation<Srvr>>,
    pub mntr: Option<Arc<Observation<Mntr>>>,
    pub mismatches: Option<DigestMismatches>,
    /// The znode count when the member was last idle.
    pub settled_count: Option<SettledCount>,
    /// The number of voters that the member reports, and since when.
    pub quorum_size: Option<(u16, Timestamp)>,
    /// When the member last served with a quorum.
    pub served_at: Option<Timestamp>,
    /// Since when it has served without a break.
    pub serving_since: Option<Timestamp>,
    /// When it last served after having done so for [`Self::RECOVERY_MS`].
    pub recovered_at: Option<Timestamp>,
    /// How often it has stopped serving since.
    pub dropouts: u8,
    /// When the port last refused a connection. Cleared when the member serves again.
    pub refused_at: Option<Timestamp>,
    /// When a poll last timed out after the member had served.
    pub stalled_at: Option<Timestamp>,
    pub slow_fsync: Option<SlowFsync>,
    /// Only members that are or were unwell have one.
    pub inspection: Option<Box<Inspection>>,
    /// The configuration that the member reports.
    pub conf: Option<RunningConfig>,
    /// When the member last reported on its client port that it was serving.
    pub client_port_served_at: Option<Timestamp>,
    /// When the member's AdminServer last failed to respond.
    pub admin_failed_at: Option<Timestamp>,
    /// Since when the client port has accepted connections without responding.
    pub unresponsive_since: Option<Timestamp>,
    /// Whether the client port only accepts TLS; `None` until tested.
    pub tls_only: Option<bool>,
    /// The TLS client port, if the ensemble's regular client port is closed.
    pub tls_port: Option<u16>,
    /// When a poll over TLS last failed, and why.
    pub tls_failure: Option<(Timestamp, String)>,
    /// Recent zxids, oldest first. Lag is measured against the leader's zxid of a few seconds
    /// earlier, never against a single sample.
    pub zxid_history: Vec<(Timestamp, Zxid)>,
    /// When the request for `srvr` was sent, on the monotonic clock.
    pub polled_at: Option<Instant>,
    /// Facts gathered outside the regular polls.
    pub diagnostics: Diagnostics,
    pub canary: canary::CanaryState,
    pub paths: path_rates::PathRates,
}

impl ProbeState {
    /// A member that has served for this long is past a fault that recurs after each start or
    /// election.
    pub const RECOVERY_MS: i64 = 20_000;

    /// Records a poll outcome. Discards the state of an earlier pod with the same name.
    pub fn record_srvr(
        &mut self,
        pod_uid: &Uid,
        max_age_ms: i64,
        at: Timestamp,
        outcome: ProbeOutcome,
        from: Source,
    ) {
        self.bind_to_pod(pod_uid);
        self.max_age_ms = max_age_ms;
        self.track_service(&outcome, at);
        if let ProbeOutcome::Serving { mode, srvr } = &outcome {
            self.mode = Some(*mode);
            self.not_serving_at = None;
            self.refused_at = None;
            if *mode != Mode::ReadOnly {
                self.served_at = Some(at);
            }
            self.follow_counters(srvr, at);
            self.zxid_history.retain(|(seen_at, _)| seen_at.plus_ms(ZXID_HISTORY_MS) >= at);
            self.zxid_history.push((at, srvr.zxid));
            self.srvr = Some(Observation { value: srvr.clone(), at, from });
        }
        match outcome {
            ProbeOutcome::NotServing => self.not_serving_at = Some(at),
            ProbeOutcome::Refused => self.refused_at = Some(at),
            ProbeOutcome::TimedOut if self.served_at.is_some() => self.stalled_at = Some(at),
            _ => {}
        }
        self.is_presumed_serving = match outcome {
            ProbeOutcome::Serving { .. } => true,
            ProbeOutcome::TimedOut | ProbeOutcome::NoRoute(_) => {
                matches!(self.last, Some((_, ProbeOutcome::Serving { .. })))
            }
            ProbeOutcome::NotServing | ProbeOutcome::Refused => false,
        };
        self.unresponsive_since = if outcome == ProbeOutcome::TimedOut {
            self.unresponsive_since.or(Some(at))
        } else {
            None
        };
        self.last = Some((at, outcome));
    }

    fn track_service(&mut self, outcome: &ProbeOutcome, at: Timestamp) {
        match outcome {
            ProbeOutcome::Serving { mode: Mode::ReadOnly, .. }
            | ProbeOutcome::NotServing
            | ProbeOutcome::Refused => {
                self.dropouts =
                    self.dropouts.saturating_add(self.serving_since.take().is_some().into());
            }
            ProbeOutcome::Serving { .. } => {
                if self.serving_since.get_or_insert(at).plus_ms(Self::RECOVERY_MS) <= at {
                    self.recovered_at = Some(at);
                    self.dropouts = 0;
                }
            }
            ProbeOutcome::TimedOut | ProbeOutcome::NoRoute(_) => {}
        }
    }

    fn follow_counters(&mut self, srvr: &Srvr, at: Timestamp) {
        let reading = (srvr.zxid, srvr.znodes);
        let is_repeated = self
            .srvr
            .as_ref()
            .is_some_and(|previous| (previous.value.zxid, previous.value.znodes) == reading);
        if is_repeated
            && self.settled_count.is_none_or(|settled| (settled.zxid, settled.znodes) != reading)
        {
            let unchanged_since = self
                .settled_count
                .filter(|settled| settled.znodes == srvr.znodes)
                .map_or(at, |settled| settled.unchanged_since);
            self.settled_count = Some(SettledCount {
                zxid: srvr.zxid,
                znodes: srvr.znodes,
                first_seen_at: at,
                unchanged_since,
            });
        }
        if let Some(mismatches) = &mut self.mismatches {
            mismatches.follow(srvr.zxid);
        }
    }

    /// Returns whether the same pod is still serving in the same mode and epoch.
    pub fn is_unchanged(&self, pod_uid: &Uid, outcome: &ProbeOutcome) -> bool {
        let previous = self.last.as_ref().and_then(|(_, outcome)| outcome.mode_and_epoch());
        self.pod_uid.as_deref() == Some(pod_uid)
            && previous.is_some()
            && previous == outcome.mode_and_epoch()
    }

    pub fn record_mntr(&mut self, mut mntr: Observation<Mntr>) {
        self.paths.update(std::mem::take(&mut mntr.value.paths), mntr.at);
        mntr.value.load.activity =
            mntr.value.load.activity.map(|total| self.canary.leave_out(total));
        if let Some(earlier) = &self.mntr {
            mntr.value.load = mntr
                .value
                .load
                .with_means_since(earlier.value.load, mntr.at.ms() - earlier.at.ms());
        }
        if let Some(mean_ms) = mntr
            .value
            .load
            .fsync
            .map(|tenths| tenths / 10)
            .filter(|ms| *ms >= SlowFsync::THRESHOLD_MS)
        {
            let is_repeated = self.slow_fsync.is_some_and(|earlier| earlier.is_recent(mntr.at));
            self.slow_fsync = Some(SlowFsync { at: mntr.at, mean_ms, is_repeated });
        }
        let zxid = self.srvr.as_ref().map_or(Zxid(0), |srvr| srvr.value.zxid);
        self.mismatches = mntr
            .value
            .digest_mismatches
            .map(|count| DigestMismatches::update(self.mismatches, count, zxid, mntr.at));
        self.quorum_size = match (mntr.value.quorum_size, self.quorum_size) {
            (None | Some(0), _) => None,
            (Some(size), Some((earlier, since))) if earlier == size => Some((size, since)),
            (Some(size), _) => Some((size, mntr.at)),
        };
        self.mntr = Some(Arc::new(mntr));
    }

    /// Resets the state if it belongs to another pod with the same name.
    pub fn bind_to_pod(&mut self, pod_uid: &Uid) {
        if self.pod_uid.as_deref() != Some(pod_uid) {
            *self = Self {
                pod_uid: Some(pod_uid.to_owned()),
                max_age_ms: self.max_age_ms,
                ..Self::default()
            };
        }
    }
}

/// A mean time of `fsync` above ZooKeeper's own threshold for a warning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlowFsync {
    pub at: Timestamp,
    pub mean_ms: u64,
    /// Whether it was slow shortly before, too.
    pub is_repeated: bool,
}

impl SlowFsync {
    const THRESHOLD_MS: u64 = 1_000;

    /// Returns whether it still counts. A server without writes shows nothing about its disk.
    pub fn is_recent(self, now: Timestamp) -> bool {
        self.at.plus_ms(MINUTE) > now
    }
}

/// The servers' startup options, inferred from the Kubernetes objects. Unknown ones have their
/// default value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Startup {
    /// The smallest heap among the servers, in MiB.
    pub heap_mb: Option<u32>,
    /// The heap and the memory limit in MiB, of a container whose heap is at least its limit.
    pub heap_above_limit: Option<(u32, u32)>,
    /// The source of the setting that disables ACL checks, if they are known to be off.
    pub acls_skipped: Option<SkippedBy>,
    /// Whether an AdminServer that has the commands `snapshot` and `restore` is known to accept at
    /// least one of them.
    pub snapshots_open: bool,
    /// Whether the servers have SASL logins, and aren't known to have FIPS mode turned off.
    pub has_sasl_in_fips_mode: bool,
    /// The TLS client port, if there is also a plaintext one.
    pub secure_port: Option<u16>,
    /// Ports that may accept TLS clients if the usual port is closed, most likely first.
    pub tls_candidates: Vec<u16>,
    /// The voters listed in an environment variable, if all of them are pods of the ensemble's only
    /// StatefulSet.
    pub listed_voters: Vec<MyId>,
    /// Set while members may start either in their original way or in Menagerie's.
    pub adoption: Option<Box<Adoption>>,
    /// Set if the template or a pod has TLS or SASL from Menagerie.
    pub security: Option<Box<SecurityState>>,
    /// The members that Menagerie has made observers, in order.
    pub observers: Vec<MyId>,
    /// The number of observers that an unfinished scaling was leading to.
    pub observer_target: Option<u16>,
}

impl Startup {
    /// Combines two parts of an ensemble. A problem in either applies to the result.
    pub fn merge(self, other: Self) -> Self {
        Self {
            heap_mb: self.heap_mb.into_iter().chain(other.heap_mb).min(),
            heap_above_limit: self.heap_above_limit.or(other.heap_above_limit),
            acls_skipped: self.acls_skipped.or(other.acls_skipped),
            snapshots_open: self.snapshots_open || other.snapshots_open,
            has_sasl_in_fips_mode: self.has_sasl_in_fips_mode || other.has_sasl_in_fips_mode,
            secure_port: self.secure_port.or(other.secure_port),
            listed_voters: Vec::new(),
            adoption: None,
            security: self.security.or(other.security),
            observers: if self.observers.is_empty() { other.observers } else { self.observers },
            observer_target: self.observer_target.or(other.observer_target),
            tls_candidates: if self.tls_candidates.is_empty() {
                other.tls_candidates
            } else {
                self.tls_candidates
            },
        }
    }
}
