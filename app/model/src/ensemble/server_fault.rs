//! The causes for which members fail or are slow, and the kind of cure that each needs.
//!
//! To add one, add its variant and its row here, and the rule that finds its evidence: see
//! docs/monitoring/diagnosis.md.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::MyId;

/// A cause that evidence has shown.
#[derive(
    Clone,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    IntoStaticStr,
    strum::EnumCount,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum ServerFault {
    /// The disk is full. `volumes` lists the volumes with their sizes, if known.
    DiskFull { volumes: Vec<String> },
    /// The server can't create, read or write its data directory or a file in it.
    DataForbidden,
    /// The snapshots and transaction logs can't be loaded.
    DataBroken,
    /// The epoch on disk is older than that of the last transaction, or the accepted one older than
    /// the current.
    EpochOutdated,
    /// The server's accepted epoch is newer than the current leader's, so it refuses to follow. It
    /// may have writes that the leader lacks.
    EpochAhead,
    /// The data doesn't fit in the heap.
    HeapExhausted,
    /// `myid` is missing or not a number.
    IdMissing,
    /// The server list doesn't contain this server's ID.
    IdUnlisted { id: String },
    /// Another server claims the same ID.
    IdTaken,
    /// The server list maps this server's ID to another server's address.
    #[serde(rename = "id_of_another")]
    IdAddressMismatch { address: Option<String> },
    /// The server can't bind its election port, and the address isn't known to be another server's.
    CannotListen { address: Option<String> },
    /// A transaction exceeds `jute.maxbuffer`.
    TransactionTooLarge { bytes: u32 },
    /// The configuration can't be read.
    ConfigInvalid,
    /// Another process is using the AdminServer's port.
    AdminPortTaken,
    /// A quorum TLS certificate has expired.
    CertificateExpired,
    /// The host names of other servers don't resolve.
    HostsUnknown { hosts: Vec<String> },
    /// The server is trying to reach a peer at its former address.
    AddressOutdated { myid: MyId, host: String, address: String },
    /// Like `EpochAhead`, but the server's last write is not after the leader's.
    EpochNeverBegan,
    /// There are transaction logs, but no snapshot. ZooKeeper 3.4 leaves such files.
    SnapshotMissing,
    /// `dataDir` has logs or `dataLogDir` has snapshots, although they differ.
    DirectoriesMixed,
    /// So many voters have no data that the others are no quorum, and an empty member doesn't vote.
    DataLost,
    /// The JVM refuses its options.
    JvmOptionsInvalid,
    /// The server ends because a class isn't on its class path.
    ClassMissing,
    /// Another process or listener has one of the server's ports.
    PortTaken,
    /// A quorum TLS certificate lacks its member's host name.
    CertificateLacksName,
    /// A quorum TLS certificate has an issuer that the trust store lacks.
    CertificateUntrusted,
    /// A key store or trust store can't be opened.
    KeyStoreUnreadable,
    /// The server's own SASL login fails.
    SaslLoginFailed,
    /// SASL authentication between members fails.
    SaslRejected,
    /// The election port is bound to the loopback address, and peers are refused.
    ElectionPortOnLoopback,
    /// Connections to these running members fail.
    Partitioned { peers: Vec<MyId> },
    /// The server takes part in no quorum, and serves a tree of its own beside other members.
    RunsStandalone,
    /// A ResourceQuota refuses the pod or its claim.
    QuotaExceeded { quota: String },
    /// The API server refuses the pod or its claim for another reason.
    PodRefused,
    /// No node has the processor or memory that the pod requests.
    NodesLackResources,
    /// The pod's claim is unbound, or its volume is on no node that could run it.
    VolumeUnavailable,
    /// No node fits for another reason, or for several.
    NoNodeFits,
    /// The kubelet keeps restarting the container because a liveness or startup probe fails.
    KilledByProbe,
    /// The kernel keeps killing the container at its memory limit.
    MemoryLimitReached,
    /// A signal has stopped the process.
    Suspended,
    /// Writes to the transaction log take over a second.
    SlowFsync,
    /// The JVM stands still for seconds.
    LongPauses,
    /// The container is held at its CPU limit most of the time.
    CpuThrottled,
    /// The process has as many files and connections open as it may.
    FileLimitReached,
    /// The StatefulSet creates no further pod until this one is Ready, and its readiness probe
    /// fails.
    AwaitsReadyPod { pod: String },
    /// The server has joined the quorum, but its configuration has no client port.
    NoClientPort,
}

/// The kind of change that ends a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cure {
    /// An empty volume that is filled from the others or, without a quorum of those, a recovery.
    NewData,
    LargerVolume,
    /// Other resources or another heap.
    Resources,
    /// Another value in `zoo.cfg` that Menagerie can set.
    Setting,
    /// Another change to the object that users declare.
    Definition,
    /// The remaining ones are up to a person, who starts with what they name.
    Network,
    Pods,
    Owners,
    Logs,
}

/// How a fault takes its course.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Course {
    /// It outlives a restart.
    Lasting,
    /// It may pass, for example because DNS records lag pods by some seconds.
    Passing,
    /// The member serves, at least at times.
    Slowness,
}

struct Traits {
    /// The kind of the finding.
    kind: &'static str,
    cure: Cure,
    course: Course,
}

impl ServerFault {
    const fn row(&self) -> Traits {
        use Course::{Lasting, Passing, Slowness};
        const SERVER: &str = "server_fault";
        const POD: &str = "member_down";
        const SLOW: &str = "member_slow";
        let (kind, cure, course) = match self {
            Self::DiskFull { .. } => (SERVER, Cure::LargerVolume, Lasting),
            Self::DataBroken
            | Self::EpochOutdated
            | Self::EpochNeverBegan
            | Self::SnapshotMissing => (SERVER, Cure::NewData, Lasting),
            Self::DataLost => ("data_lost", Cure::NewData, Lasting),
            Self::HeapExhausted => (SERVER, Cure::Resources, Lasting),
            Self::TransactionTooLarge { .. } => (SERVER, Cure::Setting, Lasting),
            Self::DataForbidden
            | Self::AdminPortTaken
            | Self::NoClientPort
            | Self::JvmOptionsInvalid
            | Self::ClassMissing => (SERVER, Cure::Definition, Lasting),
            Self::EpochAhead
            | Self::IdMissing
            | Self::IdUnlisted { .. }
            | Self::ConfigInvalid
            | Self::DirectoriesMixed
            | Self::PortTaken
            | Self::ElectionPortOnLoopback
            | Self::SaslLoginFailed
            | Self::SaslRejected => (SERVER, Cure::Logs, Lasting),
            Self::IdTaken | Self::IdAddressMismatch { .. } => (SERVER, Cure::Logs, Passing),
            Self::CertificateExpired
            | Self::CertificateLacksName
            | Self::CertificateUntrusted
            | Self::KeyStoreUnreadable => (SERVER, Cure::Pods, Lasting),
            Self::CannotListen { .. }
            | Self::HostsUnknown { .. }
            | Self::AddressOutdated { .. } => (SERVER, Cure::Network, Passing),
            Self::Partitioned { .. } => ("members_isolated", Cure::Network, Passing),
            Self::RunsStandalone => ("separate_servers", Cure::Owners, Lasting),
            Self::QuotaExceeded { .. } | Self::PodRefused | Self::AwaitsReadyPod { .. } => {
                (POD, Cure::Owners, Lasting)
            }
            Self::NodesLackResources
            | Self::VolumeUnavailable
            | Self::NoNodeFits
            | Self::KilledByProbe => (POD, Cure::Pods, Lasting),
            Self::MemoryLimitReached => (POD, Cure::Resources, Lasting),
            Self::FileLimitReached => (SERVER, Cure::Logs, Lasting),
            Self::Suspended => ("member_unreachable", Cure::Pods, Passing),
            Self::SlowFsync | Self::LongPauses => (SLOW, Cure::Pods, Slowness),
            Self::CpuThrottled => (SLOW, Cure::Resources, Slowness),
        };
        Traits { kind, cure, course }
    }

    /// Returns the key used in API responses.
    pub fn key(&self) -> &'static str {
        self.into()
    }

    /// Returns the kind of a finding with this fault.
    pub const fn kind(&self) -> &'static str {
        self.row().kind
    }

    pub const fn cure(&self) -> Cure {
        self.row().cure
    }

    /// Returns whether the fault might end by itself, or with a restart.
    pub const fn may_be_transient(&self) -> bool {
        !matches!(self.row().course, Course::Lasting)
    }

    pub const fn is_slowness(&self) -> bool {
        matches!(self.row().course, Course::Slowness)
    }

    /// Returns whether a new, empty volume fixes the fault while the others have a quorum.
    pub const fn is_fixed_by_replacing(&self) -> bool {
        matches!(self.cure(), Cure::NewData | Cure::LargerVolume)
    }

    /// Takes in another member's fault if it has the same cause, and returns whether it has.
    pub fn merge(&mut self, other: &Self) -> bool {
        match (self, other) {
            (Self::DiskFull { volumes: all }, Self::DiskFull { volumes: more })
            | (Self::HostsUnknown { hosts: all }, Self::HostsUnknown { hosts: more }) => {
                add_new(all, more)
            }
            (Self::Partitioned { peers: all }, Self::Partitioned { peers: more }) => {
                add_new(all, more)
            }
            (Self::TransactionTooLarge { bytes }, Self::TransactionTooLarge { bytes: other }) => {
                *bytes = (*bytes).max(*other)
            }
            // Members with swapped IDs share one finding, which names the address only if they
            // agree on it.
            (Self::IdAddressMismatch { address }, Self::IdAddressMismatch { address: other })
            | (Self::CannotListen { address }, Self::CannotListen { address: other }) => {
                *address = address.take().filter(|address| Some(address) == other.as_ref());
            }
            (this, other) => return this == other,
        }
        true
    }
}

fn add_new<T: Clone + Ord>(all: &mut Vec<T>, more: &[T]) {
    all.extend_from_slice(more);
    all.sort();
    all.dedup();
}
