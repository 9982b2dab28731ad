//! A member of an ensemble: its configured role, its reported state, the status of its pod, and
//! when each was observed.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{
    Timestamp, Uid, VoterState, Zxid,
    ensemble::{
        activity::{Activity, PathCounters, Signals},
        data_loss::TreeSample,
        diagnostics::Diagnostics,
        storage::Storage,
    },
};

/// A server's ID within its ensemble (`myid`). ZooKeeper advises 1 to 255, but accepts others.
pub type MyId = u16;

/// A value with the time and source of its observation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Observation<T> {
    pub value: T,
    /// When the response was complete.
    pub at: Timestamp,
    pub from: Source,
}

/// The source of an observation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// The four letter word `srvr`, always allowed.
    Srvr,
    /// The four letter word `mntr`, where it is on the whitelist.
    Mntr,
    /// The AdminServer's HTTP commands.
    AdminServer,
    /// The Kubernetes watch.
    Kubernetes,
}

/// A member's configured role (`peerType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PeerType {
    /// Votes.
    Participant,
    /// Does not vote.
    Observer,
}

/// A member's state, derived first from its own response and second from its pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MemberState {
    /// `Mode: leader`.
    Leader,
    /// `Mode: follower`.
    Follower,
    /// `Mode: observer`.
    Observer,
    /// `Mode: standalone`: an ensemble of one without elections.
    Standalone,
    /// `Mode: read-only`: cut off from the majority, but still serving reads.
    ReadOnly,
    /// Responds with "not currently serving requests" while it looks for a leader or synchronises.
    NotServing,
    /// The pod is running, but the port doesn't respond yet.
    Starting,
    /// There is no running pod, or it refuses connections.
    Down,
    /// The member couldn't be polled, but Kubernetes doesn't report it as down.
    Unknown,
    /// Scaled to zero.
    Stopped,
}

impl MemberState {
    /// Returns whether the member takes part in serving client writes.
    pub const fn is_serving(self) -> bool {
        matches!(
            self,
            MemberState::Leader
                | MemberState::Follower
                | MemberState::Observer
                | MemberState::Standalone
        )
    }

    /// Returns whether the server responds, which it does only once it has loaded its data and
    /// takes part in elections.
    pub const fn responds(self) -> bool {
        self.is_serving() || matches!(self, MemberState::NotServing | MemberState::ReadOnly)
    }
}

/// The response to `srvr` (3.4 and newer).
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Srvr {
    /// As printed before the first dash or comma, for example `3.9.4`.
    pub version: String,
    /// The last transaction applied.
    pub zxid: Zxid,
    /// Average request latency since start, in milliseconds.
    pub latency_avg_ms: f64,
    /// Largest request latency since start, in milliseconds.
    pub latency_max_ms: f64,
    /// Open client connections, the probe's own included.
    pub connections: u32,
    /// Number of queued requests.
    pub outstanding: u64,
    pub znodes: u64,
}

/// The additional values from `mntr` or the AdminServer's `monitor`. Absent keys are `None`,
/// because versions and metrics providers differ.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Mntr {
    /// `zk_peer_state` (3.6+), for example `following - broadcast`.
    pub peer_state: Option<String>,
    /// `zk_quorum_size` (3.6+): voters in the running configuration.
    pub quorum_size: Option<u16>,
    /// `zk_synced_followers` minus `zk_synced_non_voting_followers`, leader only.
    pub synced_voters: Option<u16>,
    /// `zk_synced_non_voting_followers` (3.6+), leader only.
    pub synced_non_voting: Option<u16>,
    /// `zk_digest_mismatches_count` (3.6+): transactions after which the tree differed from the
    /// leader's.
    #[serde(default)]
    pub digest_mismatches: Option<u64>,
    /// `zk_approximate_data_size` in bytes.
    pub data_size: Option<u64>,
    /// `zk_watch_count`.
    pub watches: Option<u64>,
    /// `zk_ephemerals_count`.
    pub ephemerals: Option<u64>,
    /// `zk_znode_count`, which is of the same moment as `ephemerals`.
    #[serde(skip)]
    pub znodes: Option<u64>,
    /// `zk_open_file_descriptor_count`.
    pub open_fds: Option<u64>,
    /// Only used for history and alerts, so it isn't sent to pages.
    #[serde(skip)]
    pub load: Load,
    /// The counters of each top-level znode (3.6+). The regular polls keep only their rates.
    #[serde(skip)]
    pub paths: Vec<PathCounters>,
}

/// A server's load metrics.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// The sum of `readlatency` and `updatelatency` since the server started (3.6+).
    pub requests: Option<Timing>,
    /// `fsynctime`.
    pub fsyncs: Option<Timing>,
    /// Bytes of heap in use, if the Prometheus provider reports them.
    pub heap: Option<u64>,
    /// `zk_pending_syncs`, leader only.
    pub pending_syncs: Option<u64>,
    /// `zk_max_file_descriptor_count`.
    pub max_fds: Option<u64>,
    /// Mean request latency since the previous response, in tenths of a millisecond.
    pub latency: Option<u64>,
    /// Mean fsync time since the previous response, in tenths of a millisecond.
    pub fsync: Option<u64>,
    /// The requests of clients since the server started (3.6+).
    pub activity: Option<Activity>,
    /// The same since the previous response, in tenths per second.
    pub rates: Option<Activity>,
    pub signals: Signals,
}

impl Load {
    /// Fills in the means and rates since `earlier`, because totals since startup don't reflect the
    /// current load.
    #[must_use]
    pub fn with_means_since(self, earlier: Self, elapsed_ms: i64) -> Self {
        let rates = self
            .activity
            .zip(earlier.activity)
            .and_then(|(now, before)| now.since(before)?.per_second(elapsed_ms));
        Self {
            latency: mean(earlier.requests, self.requests),
            fsync: mean(earlier.fsyncs, self.fsyncs),
            rates,
            ..self
        }
    }
}

/// Returns the mean between two samples in tenths of a millisecond, or `None` if the counters were
/// reset.
fn mean(before: Option<Timing>, after: Option<Timing>) -> Option<u64> {
    let count = after?.count.checked_sub(before?.count)?;
    let ms = after?.ms.checked_sub(before?.ms)?;
    Some(ms.saturating_mul(10).div_ceil(count.max(1)))
}

/// A cumulative event count and duration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Timing {
    pub count: u64,
    /// The total duration.
    pub ms: u64,
}

/// The reason that Kubernetes reports for a pod that fits no node.
pub const UNSCHEDULABLE: &str = "Unschedulable";

/// The status of a member's pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodFacts {
    /// The pod's unique id; a new one means a new pod under the same name.
    pub uid: Uid,
    /// Pending, Running, Succeeded, Failed or Unknown.
    pub phase: String,
    /// Whether all containers are ready. This doesn't imply that the member is serving.
    pub ready: bool,
    /// Why a container is waiting or has terminated, such as `CrashLoopBackOff` or `Unschedulable`.
    pub reason: Option<String>,
    /// The Kubernetes message for `reason`.
    pub message: Option<String>,
    /// The server's last exit code, if it isn't running or hasn't become ready since.
    #[serde(default)]
    pub exit_code: Option<i32>,
    /// The same, also once the pod is Ready. Without a readiness probe, a server that is about to
    /// crash again is Ready.
    #[serde(skip)]
    pub last_exit_code: Option<i32>,
    /// When the server's container was OOMKilled, if that was its last termination.
    #[serde(default)]
    pub oom_killed_at: Option<Timestamp>,
    /// Container restarts of this pod.
    pub restarts: u32,
    pub node: Option<String>,
    pub ip: Option<String>,
    pub started_at: Option<Timestamp>,
    /// When the pod started or, until then, was created. Unlike `started_at`, it stays when the
    /// container restarts.
    #[serde(skip)]
    pub pod_since: Option<Timestamp>,
    /// Marked for deletion.
    pub terminating: bool,
    /// The controller revision of the pod's template.
    pub revision: Option<String>,
    /// The image of the ZooKeeper container.
    pub image: Option<String>,
    /// When the owner will replace the pod because its certificates expire.
    #[serde(default)]
    pub replaced_at: Option<Timestamp>,
    /// Whether there is no pod, but a server outside Kubernetes. Only `uid` and `ip` are facts
    /// then.
    #[serde(skip)]
    pub is_stand_in: bool,
}

/// The member's data volume.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Volume {
    /// The PersistentVolumeClaim.
    pub claim: String,
    /// Bound, Pending or Lost.
    pub phase: String,
    /// The claim's size as a Kubernetes quantity, such as `10Gi`.
    pub size: Option<String>,
    pub storage_class: Option<String>,
    /// Whether the claim is being deleted. It then disappears as soon as no pod uses it.
    #[serde(default)]
    pub deleting: bool,
}

/// A volume that belongs to none of the desired members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpareVolume {
    pub volume: Volume,
    /// The pod that would mount the volume if it were recreated.
    pub pod: String,
    /// The smallest ensemble size that includes that pod. `None` if no size does.
    pub members: Option<u16>,
    /// Creation time of the claim.
    #[serde(rename = "made")]
    pub created_at: Option<Timestamp>,
    /// Whether the volume is older than the StatefulSet, meaning that an earlier one of the same
    /// name left it.
    #[serde(rename = "of_earlier")]
    pub is_inherited: bool,
}

/// In tenths of a millisecond. Ten times the default limit of the alert on latency.
const SLUGGISH_LATENCY: u64 = 1_000;
const SLUGGISH_FOR_MS: i64 = 60_000;

/// One server of an ensemble.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Member {
    /// The ordinal plus one, as in every supported driver, unless the member reports otherwise.
    pub myid: MyId,
    /// The pod's name.
    pub pod: String,
    pub peer_type: PeerType,
    pub state: MemberState,
    /// When the member entered `state`, as observed by this replica.
    pub since: Option<Timestamp>,
    /// The member's appearance in the quorum bar.
    #[serde(rename = "cell")]
    pub voter_state: VoterState,
    /// Transactions behind the leader, within one epoch.
    pub behind: Option<u32>,
    /// The last complete `srvr` response. Retained, with its time, if the member stops responding.
    pub srvr: Option<Observation<Srvr>>,
    /// The last complete `mntr` or `monitor` response.
    pub mntr: Option<Arc<Observation<Mntr>>>,
    /// The pod's status, if the pod exists.
    pub facts: Option<Arc<PodFacts>>,
    /// The data volume, if any.
    pub volume: Option<Volume>,
    /// Where the data and the transaction log are stored, and whether they outlive the pod.
    #[serde(default)]
    pub storage: Storage,
    /// Only used for forecasts and alerts, so it isn't sent to pages.
    #[serde(skip)]
    pub diagnostics: Diagnostics,
}

impl Member {
    /// Returns whether the member counts towards the quorum.
    pub const fn votes(&self) -> bool {
        matches!(self.peer_type, PeerType::Participant)
    }

    /// Returns whether the member is serving and its pod isn't terminating. A terminating member
    /// still responds for a while, but counts as lost.
    pub fn keeps_serving(&self) -> bool {
        self.state.is_serving() && !self.facts.as_ref().is_some_and(|facts| facts.terminating)
    }

    /// Returns whether the member has been out of service for longer than this.
    pub fn is_out_for(&self, ms: i64, now: Timestamp) -> bool {
        !self.state.is_serving() && self.since.is_some_and(|since| since.plus_ms(ms) < now)
    }

    /// Returns whether the member has lately missed a poll, or takes long over its requests.
    pub fn is_sluggish(&self, now: Timestamp) -> bool {
        let latency = self.mntr.as_ref().and_then(|mntr| mntr.value.load.latency);
        latency >= Some(SLUGGISH_LATENCY)
            || self.diagnostics.stalled_at.is_some_and(|at| at.plus_ms(SLUGGISH_FOR_MS) > now)
    }

    /// Returns the pod's status, unless it only stands in for a server outside Kubernetes.
    pub fn pod_facts(&self) -> Option<&PodFacts> {
        self.facts.as_deref().filter(|facts| !facts.is_stand_in)
    }

    /// Returns the pod's status for a change. Other statuses that share it keep their copy.
    pub fn facts_mut(&mut self) -> Option<&mut PodFacts> {
        self.facts.as_mut().map(Arc::make_mut)
    }

    /// Returns the `srvr` response if the member is serving or read-only.
    pub fn current_srvr(&self) -> Option<&Observation<Srvr>> {
        if self.state.is_serving() || self.state == MemberState::ReadOnly {
            self.srvr.as_ref()
        } else {
            None
        }
    }

    /// Returns the size of the member's tree, if it is serving or read-only.
    pub fn tree_sample(&self) -> Option<TreeSample> {
        let Observation { value: srvr, at, .. } = self.current_srvr()?;
        // An earlier response may be of another tree.
        let mntr = self.mntr.as_ref().filter(|mntr| Some(mntr.at) >= self.since);
        let persistent =
            mntr.and_then(|mntr| mntr.value.znodes?.checked_sub(mntr.value.ephemerals?));
        Some(TreeSample {
            at: *at,
            zxid: srvr.zxid,
            znodes: srvr.znodes,
            persistent: persistent.map(|persistent| persistent.min(srvr.znodes)),
        })
    }

    /// Returns the number of clients if the member is serving or read-only.
    ///
    /// Subtracts the probe's own connection, which a four-letter command counts but the AdminServer
    /// doesn't.
    pub fn clients(&self) -> Option<u32> {
        let srvr = self.current_srvr()?;
        Some(srvr.value.connections.saturating_sub(u32::from(srvr.from == Source::Srvr)))
    }
}
