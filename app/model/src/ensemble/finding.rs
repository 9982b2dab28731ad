//! Findings: problems detected in an ensemble, with their evidence. Their messages are in the
//! catalogue.

pub mod acceptance;
mod kind;

use serde::{Deserialize, Serialize};

use crate::{
    Health, MyId, ServerFault, Timestamp, Zxid,
    addresses::AddressProblem,
    ensemble::{
        client_problem::ClientProblem,
        data_loss::DataLoss,
        heap,
        operator_problem::OperatorProblem,
        release::{KnownIssue, vulnerabilities},
    },
    tenants::TenantProblem,
};

/// A problem detected in an ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, strum::EnumCount)]
pub enum Finding {
    /// A member is down.
    MemberDown {
        myid: MyId,
        pod: String,
        votes: bool,
        since: Option<Timestamp>,
        cause: DownCause,
    },
    /// A member reports that it isn't serving (election, synchronisation or no quorum).
    MemberNotServing {
        myid: MyId,
        pod: String,
        votes: bool,
        since: Option<Timestamp>,
    },
    /// A voter still serves, but its pod is being deleted.
    MemberLeaving {
        myid: MyId,
        pod: String,
    },
    /// The ensemble has a leader, but a running member keeps retrying to join for longer than that
    /// normally takes. `ready` is the pod's readiness.
    #[serde(rename = "MemberStaysOut")]
    MemberCannotJoin {
        myid: MyId,
        pod: String,
        votes: bool,
        since: Option<Timestamp>,
        ready: bool,
    },
    /// The image of these members can't be pulled. `reason` is the last pull error.
    #[serde(rename = "ImageGone")]
    ImagePullFailed {
        members: Vec<MyId>,
        image: String,
        #[serde(rename = "why")]
        reason: Option<String>,
    },
    /// The pods of these members are waiting for an object that doesn't exist.
    ObjectMissing {
        members: Vec<MyId>,
        object: String,
    },
    /// Evidence shows why these members aren't serving, or are slow.
    Faulty {
        members: Vec<MyId>,
        fault: ServerFault,
    },
    /// Running voters have been looking for a leader for longer than an election takes. Only occurs
    /// in what an earlier release stored.
    #[serde(rename = "NeverMeet")]
    MembersIsolated {
        members: Vec<MyId>,
        since: Option<Timestamp>,
    },
    /// The only member's server list has other voters, so it is longer than `object` declares.
    #[serde(rename = "LooksForOthers")]
    ServerListTooLong {
        myid: MyId,
        object: String,
    },
    /// The client port of these members accepts only TLS, and no other endpoint responds.
    TlsOnly {
        members: Vec<MyId>,
    },
    /// Menagerie can't see these members of an ensemble outside Kubernetes. Empty if the problem is
    /// the whole ensemble's.
    Address {
        members: Vec<MyId>,
        problem: AddressProblem,
    },
    /// Some voters run where Menagerie can't see them: in another namespace or cluster, or outside
    /// Kubernetes. `in_sync` means that the leader reports them as synced.
    #[serde(rename = "RunElsewhere")]
    ExternalMembers {
        members: Vec<MyId>,
        hosts: Vec<String>,
        #[serde(rename = "led")]
        in_sync: bool,
    },
    /// Members have disagreed on the number of voters for longer than a change takes.
    ListsDiffer {
        counts: Vec<(u16, Vec<MyId>)>,
    },
    /// The committed configuration lists only the servers of another ensemble.
    #[serde(rename = "ListOfAnother")]
    ForeignServerList {
        ensemble: String,
    },
    /// The connect string names these hosts, and nothing shows that they are members.
    StrayHosts {
        hosts: Vec<String>,
    },
    /// A member has kept failing to join, and was last seen far behind member `ahead`.
    MemberFarBehind {
        myid: MyId,
        zxid: Zxid,
        ahead: MyId,
        ahead_zxid: Zxid,
    },
    /// A member can't be polled, but Kubernetes doesn't report it as down.
    MemberUnreachable {
        myid: MyId,
        pod: String,
        since: Option<Timestamp>,
    },
    /// A follower keeps lagging behind the leader.
    MemberLags {
        myid: MyId,
        behind: u32,
    },
    /// A server reports itself as a follower but isn't in the voting view: it was removed or hasn't
    /// been added yet.
    NotInVotingView {
        myid: MyId,
        pod: String,
    },
    NoLeader,
    /// Members follow a leader that runs elsewhere or can't be polled.
    #[serde(rename = "LeaderUnseen")]
    LeaderUnreachable,
    /// Configured voters are gone because `object` was scaled down outside Menagerie.
    #[serde(rename = "VotersUnwanted")]
    VotersScaledAway {
        voters: u16,
        #[serde(rename = "wanted")]
        desired: u16,
        object: String,
    },
    /// Several members report being the leader: a stale response, or a split that ends within
    /// `syncLimit` ticks.
    TwoLeaders {
        members: Vec<MyId>,
    },
    /// The member's data differs from that of a majority.
    MemberDiverged {
        myid: MyId,
    },
    /// The data of these members was seen to differ, and no majority has shown which is right.
    DataDisputed {
        members: Vec<MyId>,
    },
    /// Members at the same zxid have clearly different znode counts. Only occurs in what an earlier
    /// release stored.
    ZnodeCountDiffers {
        myid: MyId,
        znodes: u64,
        leader_znodes: u64,
    },
    /// ZooKeeper's digest of the member's data didn't match the leader's, for this number of
    /// transactions. Only occurs in what an earlier release stored.
    DigestDiffers {
        myid: MyId,
        transactions: u64,
    },
    /// The ensemble serves again with an older zxid, or with much less data. It lasts until a
    /// restore, or until someone accepts it.
    DataVanished {
        loss: DataLoss,
    },
    /// A rollout that Menagerie didn't start will replace the only members that have the data.
    RolloutLosesData {
        members: Vec<MyId>,
    },
    /// A single server tolerates no failure.
    SingleMember,
    /// An even number of voters tolerates no more failures than the odd number below it.
    EvenVoters {
        voters: u16,
    },
    /// Members run different versions of ZooKeeper.
    MixedVersions {
        versions: Vec<String>,
    },
    /// Kubernetes is rolling out a new revision of the StatefulSet.
    RolloutRunning {
        updated: u16,
        replicas: u16,
    },
    /// The StatefulSet's template changed, and `waiting` members still run an older one. With
    /// `OnDelete`, nothing replaces them automatically.
    RestartNeeded {
        waiting: u16,
    },
    /// Menagerie changed settings after `waiting` members started. They use the old values until
    /// they restart.
    #[serde(rename = "SettingsWait")]
    SettingsPending {
        waiting: u16,
        since: Timestamp,
    },
    /// A member's data volume is being deleted and disappears when its pod terminates. `last` means
    /// that no other voter has a copy.
    #[serde(rename = "VolumeLeaves")]
    VolumeDeleted {
        myid: MyId,
        pod: String,
        claim: String,
        last: bool,
    },
    /// These members lose their data with their pods, although storage wasn't declared ephemeral.
    /// `last` means that there is only one voter.
    DataInPods {
        members: Vec<MyId>,
        last: bool,
    },
    /// The running ZooKeeper release has known defects, which the `release` module lists.
    ReleaseFlawed {
        version: String,
        /// Whether an OpenSaola package determines the release, so that no upgrade is possible.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_packaged: bool,
    },
    /// The branch of the running release no longer gets fixes.
    #[serde(rename = "ReleaseEnded")]
    ReleaseUnsupported {
        version: String,
        /// Whether an OpenSaola package determines the release, so that no upgrade is possible.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_packaged: bool,
    },
    /// The release has published vulnerabilities: `release::vulnerabilities` lists them.
    ReleaseVulnerable {
        version: String,
        /// Whether an OpenSaola package determines the release, so that no upgrade is possible.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_packaged: bool,
    },
    /// The data uses more than a third of the heap (both in MiB). All members hold the same data,
    /// so they would fail together.
    #[serde(rename = "HeapCrowded")]
    HeapPressure {
        data_mb: u32,
        heap_mb: u32,
    },
    /// The heap may grow to the container's memory limit, or beyond it. Both are in MiB.
    HeapAboveLimit {
        heap_mb: u32,
        limit_mb: u32,
    },
    /// The kernel killed a member's container within the last day, for exceeding its memory limit.
    OomKilled {
        pod: String,
        at: Timestamp,
    },
    /// This percentage of the epoch's transaction counter is used. The leader resigns when it runs
    /// out.
    #[serde(rename = "EpochEnds")]
    ZxidRollover {
        percent: u8,
    },
    /// At the last day's growth rate, a member's volume will be full within `days`. Sizes are in
    /// MB.
    VolumeFills {
        pod: String,
        free_mb: u64,
        per_day_mb: u64,
        days: u32,
    },
    /// One client address is close to a member's per-address connection limit.
    ConnectionsNearLimit {
        pod: String,
        connections: u32,
        limit: u32,
    },
    /// Clients approach a limit, or their load has jumped.
    Clients {
        problem: ClientProblem,
    },
    /// The certificate that a member presents to clients has expired or will soon.
    #[serde(rename = "CertificateEnds")]
    CertificateExpiry {
        pod: String,
        at: Timestamp,
    },
    /// A member's clock is `seconds` ahead of Menagerie's.
    ClockDiffers {
        pod: String,
        seconds: i32,
    },
    /// Members don't enforce ACLs.
    AclsSkipped {
        by: SkippedBy,
    },
    /// The AdminServer on this port lets anyone allowed by the root's ACL download or replace the
    /// entire database (since 3.9.0).
    #[serde(rename = "CopiesOpen")]
    SnapshotsOpen {
        port: u16,
    },
    /// Menagerie created the ensemble, but its members don't know yet that it has served. If most
    /// volumes were lost, an empty ensemble could replace it.
    Unprotected,
    Tenant {
        problem: TenantProblem,
    },
    /// A Service also selects members of another ensemble, so its clients could reach either.
    ServiceShared {
        service: String,
        with: String,
    },
    /// The cluster's Kubernetes API is unreachable. The displayed data dates from `since`.
    #[serde(rename = "KubernetesSilent")]
    KubernetesUnreachable {
        since: Timestamp,
    },
    /// The ensemble was stopped on purpose and will have `members` members when started. `since`
    /// and `by` are set if they were recorded.
    Stopped {
        members: u16,
        since: Option<Timestamp>,
        by: Option<String>,
    },
    /// The operator's objects are stuck in a known state, or their spec isn't honoured.
    Owner {
        #[serde(rename = "trouble")]
        problem: OperatorProblem,
        since: Timestamp,
    },
}

/// The cause of ACL checks being disabled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SkippedBy {
    /// The operator, regardless of the spec.
    Operator,
    /// The members' own settings.
    Settings,
}

/// The reason that a member is down, according to Kubernetes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DownCause {
    /// There is no pod of that name.
    PodMissing,
    /// The pod is waiting to be scheduled or started. The reason and message come from Kubernetes.
    PodPending { reason: Option<String>, message: Option<String> },
    /// A container keeps exiting.
    Crashing { reason: String, message: Option<String>, restarts: u32 },
    /// The pod is being deleted.
    Terminating,
    /// The pod runs, but nothing listens on the client port.
    ConnectionRefused,
    /// Nothing listens at the address of a member outside Kubernetes.
    AddressRefuses,
    /// The pod has terminated.
    PodFailed { reason: Option<String>, message: Option<String> },
}

impl Finding {
    /// Returns the members of a `Faulty` finding, plus the peer whose address they have wrong, if
    /// any.
    pub fn faulty_members(&self) -> Vec<MyId> {
        match self {
            Finding::Faulty { members, fault: ServerFault::AddressOutdated { myid, .. } } => {
                [members.as_slice(), &[*myid]].concat()
            }
            Finding::Faulty { members, .. } => members.clone(),
            _ => Vec::new(),
        }
    }

    /// Returns whether the finding explains why members aren't serving. If so, its advice is the
    /// one to show.
    pub const fn is_root_cause(&self) -> bool {
        matches!(
            self,
            Finding::ImagePullFailed { .. }
                | Finding::ObjectMissing { .. }
                | Finding::Faulty { .. }
                | Finding::MembersIsolated { .. }
                | Finding::ServerListTooLong { .. }
        )
    }

    /// Returns the cause, if the finding is about one of those.
    pub const fn fault(&self) -> Option<&ServerFault> {
        if let Finding::Faulty { fault, .. } = self { Some(fault) } else { None }
    }

    /// Returns whether it says that no member serves a new client, although they answer polls.
    pub const fn leaves_clients_unserved(&self) -> bool {
        matches!(self, Finding::Clients { problem: ClientProblem::Unserved { member: None } })
    }

    /// Returns whether several members accept writes without each other.
    pub const fn is_split(&self) -> bool {
        matches!(
            self,
            Finding::TwoLeaders { .. } | Finding::Faulty { fault: ServerFault::RunsStandalone, .. }
        )
    }

    /// Returns why Kubernetes isn't running `member`, if this finding explains it.
    pub fn down_cause(&self, member: MyId) -> Option<DownCause> {
        match self {
            Finding::MemberDown { myid, cause, .. } if *myid == member => Some(cause.clone()),
            Finding::ImagePullFailed { members, image, .. } if members.contains(&member) => {
                Some(DownCause::PodPending {
                    reason: Some("ImagePullBackOff".into()),
                    message: Some(image.clone()),
                })
            }
            Finding::ObjectMissing { members, object } if members.contains(&member) => {
                Some(DownCause::PodPending { reason: None, message: Some(object.clone()) })
            }
            _ => None,
        }
    }

    /// Returns the members whose data may be wrong. Nothing may be automated while there are any,
    /// except their replacement.
    pub fn differing_members(&self) -> &[MyId] {
        match self {
            Finding::MemberDiverged { myid } => std::slice::from_ref(myid),
            Finding::DataDisputed { members } => members,
            _ => &[],
        }
    }

    pub const fn is_data_difference(&self) -> bool {
        matches!(self, Finding::MemberDiverged { .. } | Finding::DataDisputed { .. })
    }

    /// Returns whether data has vanished, or is about to. That goes before any other finding.
    pub const fn is_loss(&self) -> bool {
        matches!(self, Finding::DataVanished { .. } | Finding::RolloutLosesData { .. })
    }

    /// Returns the nearest release without this finding, if an upgrade can fix it.
    pub fn fixed_release(&self) -> Option<&'static str> {
        match self {
            Finding::ReleaseFlawed { version, is_packaged: false } => {
                KnownIssue::for_version(version).map(|issue| issue.fixed_in)
            }
            Finding::ReleaseUnsupported { version, is_packaged: false } => {
                KnownIssue::end_of_life(version).map(|issue| issue.fixed_in)
            }
            Finding::ReleaseVulnerable { version, is_packaged: false } => {
                vulnerabilities(version).map(|(_, fixed)| fixed)
            }
            _ => None,
        }
    }

    /// Returns the worst health that this finding alone justifies.
    pub const fn severity(&self) -> Health {
        match self {
            Finding::NoLeader
            | Finding::TwoLeaders { .. }
            | Finding::Faulty { fault: ServerFault::RunsStandalone, .. }
            | Finding::MemberDiverged { .. }
            | Finding::DataDisputed { .. }
            | Finding::ZnodeCountDiffers { .. }
            | Finding::DigestDiffers { .. } => Health::NoQuorum,
            Finding::RolloutLosesData { .. } => Health::AtRisk,
            Finding::LeaderUnreachable
            | Finding::MemberUnreachable { .. }
            | Finding::TlsOnly { .. }
            | Finding::Address { .. }
            | Finding::ExternalMembers { in_sync: false, .. }
            | Finding::KubernetesUnreachable { .. } => Health::Unknown,
            Finding::Clients { problem: ClientProblem::Unserved { member: None } } => {
                Health::AtRisk
            }
            Finding::Clients { problem: ClientProblem::Unserved { .. } } => Health::Degraded,
            Finding::HeapPressure { data_mb, heap_mb }
                if heap::is_half_full(*data_mb, *heap_mb) =>
            {
                Health::Degraded
            }
            Finding::SingleMember
            | Finding::EvenVoters { .. }
            | Finding::MixedVersions { .. }
            | Finding::StrayHosts { .. }
            | Finding::RolloutRunning { .. }
            | Finding::RestartNeeded { .. }
            | Finding::SettingsPending { .. }
            | Finding::DataInPods { .. }
            | Finding::ReleaseFlawed { .. }
            | Finding::ReleaseUnsupported { .. }
            | Finding::ReleaseVulnerable { .. }
            | Finding::HeapPressure { .. }
            | Finding::HeapAboveLimit { .. }
            | Finding::OomKilled { .. }
            | Finding::ZxidRollover { .. }
            | Finding::VolumeFills { .. }
            | Finding::ConnectionsNearLimit { .. }
            | Finding::Clients { .. }
            | Finding::CertificateExpiry { .. }
            | Finding::ClockDiffers { .. }
            | Finding::AclsSkipped { .. }
            | Finding::SnapshotsOpen { .. }
            | Finding::ExternalMembers { in_sync: true, .. }
            | Finding::Unprotected => Health::Healthy,
            Finding::Tenant { problem } => match problem {
                TenantProblem::HostGone | TenantProblem::HostDown => Health::NoQuorum,
                TenantProblem::HostAtRisk | TenantProblem::Refused => Health::AtRisk,
                TenantProblem::ChangeFails(_) | TenantProblem::HostLostData => Health::Degraded,
                TenantProblem::Unchecked => Health::Unknown,
                TenantProblem::OpenZnodes { .. } | TenantProblem::NotIsolated => Health::Healthy,
            },
            Finding::Stopped { .. } => Health::Stopped,
            Finding::Owner { problem, .. } => problem.severity(),
            _ => Health::Degraded,
        }
    }
}
