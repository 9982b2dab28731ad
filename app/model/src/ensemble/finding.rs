//! A finding: one thing that is not as it should be, as a fact with its evidence. The words for it stand in the catalogue.

mod kind;

use serde::{Deserialize, Serialize};

use crate::{
    Health, MyId, ServerFault, Timestamp,
    ensemble::{heap, owner_trouble::OwnerTrouble},
};

/// One thing that is not as it should be.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Finding {
    /// A member does not serve.
    MemberDown { myid: MyId, pod: String, votes: bool, since: Option<Timestamp>, cause: DownCause },
    /// A member answers that it is not serving (election, synchronisation, no quorum).
    MemberNotServing { myid: MyId, pod: String, votes: bool, since: Option<Timestamp> },
    /// A member of an ensemble that has a leader runs and has not served for longer than joining takes: it tries again and again. `ready` is what
    /// Kubernetes says of it.
    MemberStaysOut { myid: MyId, pod: String, votes: bool, since: Option<Timestamp>, ready: bool },
    /// The image of these members cannot be pulled; the last words of whoever tried.
    ImageGone { members: Vec<MyId>, image: String, why: Option<String> },
    /// The pods of these members wait for an object that is not there.
    ObjectMissing { members: Vec<MyId>, object: String },
    /// These members say in their logs why they do not serve.
    Faulty { members: Vec<MyId>, fault: ServerFault },
    /// Voters run and have looked for a leader for longer than an election takes: they do not reach each other.
    NeverMeet { members: Vec<MyId>, since: Option<Timestamp> },
    /// The only member looks for others, so its list of servers names more than this object wants.
    LooksForOthers { myid: MyId, object: String },
    /// The client port of these members speaks only TLS, and nothing else of them answers.
    TlsOnly { members: Vec<MyId> },
    /// Voters run where this panel does not look: in another namespace, in another cluster, outside of Kubernetes. `led` says that the leader has them in
    /// step.
    RunElsewhere { members: Vec<MyId>, hosts: Vec<String>, led: bool },
    /// Members count different numbers of voters, and have for longer than a change takes.
    ListsDiffer { counts: Vec<(u16, Vec<MyId>)> },
    /// The committed configuration names the servers of this other ensemble, and none of its own.
    ListOfAnother { ensemble: String },
    /// A member could not be asked, and Kubernetes does not say that it is down.
    MemberUnreachable { myid: MyId, pod: String, since: Option<Timestamp> },
    /// A member follows but stays behind the leader.
    MemberLags { myid: MyId, behind: u32 },
    /// A server answers as a follower but is not in the voting view: removed, or not yet added.
    NotInVotingView { myid: MyId, pod: String },
    /// No member leads.
    NoLeader,
    /// Members follow a leader that is not seen: it runs elsewhere, or does not let itself be asked.
    LeaderUnseen,
    /// Voters of the configuration are gone because this object wants fewer members: somebody else changed its number.
    VotersUnwanted { voters: u16, wanted: u16, object: String },
    /// More than one member says it leads: a stale answer, or a split that ends within `syncLimit` ticks.
    TwoLeaders { members: Vec<MyId> },
    /// Members of equal zxid hold clearly different numbers of znodes.
    ZnodeCountDiffers { myid: MyId, znodes: u64, leader_znodes: u64 },
    /// By ZooKeeper's own digest the member's data was another than the leader's after so many transactions.
    DigestDiffers { myid: MyId, transactions: u64 },
    /// A single server: no loss is survived.
    SingleMember,
    /// An even number of voters survives no more than one voter less.
    EvenVoters { voters: u16 },
    /// Members run different versions of ZooKeeper.
    MixedVersions { versions: Vec<String> },
    /// Kubernetes is rolling out a new revision of the StatefulSet.
    RolloutRunning { updated: u16, replicas: u16 },
    /// The StatefulSet's template changed, and so many members still run an older one: nothing replaces them by itself (`OnDelete`).
    RestartNeeded { waiting: u16 },
    /// Settings were written by this panel, and so many members started before: they go on with the old values until they restart.
    SettingsWait { waiting: u16, since: Timestamp },
    /// The volume with a member's data is being deleted, and gone as soon as its pod ends; `last` says that no other voter has a copy.
    VolumeLeaves { myid: MyId, pod: String, claim: String, last: bool },
    /// The data of these members does not outlive their pods, and nobody declared it so; `last` says that there is only one voter.
    DataInPods { members: Vec<MyId>, last: bool },
    /// Something is known against the release of ZooKeeper that it runs: `release::Known` says what.
    ReleaseFlawed {
        version: String,
        /// Whether an OpenSaola package determines the release, so that no upgrade is possible.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_packaged: bool,
    },
    /// Nothing is fixed any more in the branch of the release that it runs.
    ReleaseEnded {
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
    /// The data takes more than a third of the heap, both in MiB: all members hold the same, and fail alike.
    HeapCrowded { data_mb: u32, heap_mb: u32 },
    /// The heap may grow to the container's memory limit, or beyond it. Both are in MiB.
    HeapAboveLimit { heap_mb: u32, limit_mb: u32 },
    /// The kernel killed a member's container within the last day, for exceeding its memory limit.
    OomKilled { pod: String, at: Timestamp },
    /// So much of the epoch's transactions is used, in percent: with the last one the leader resigns.
    EpochEnds { percent: u8 },
    /// At the last day's growth a member's volume is full within days; both in MB.
    VolumeFills { pod: String, free_mb: u64, per_day_mb: u64, days: u32 },
    /// One address holds nearly as many connections to a member as it takes from one.
    ConnectionsNearLimit { pod: String, connections: u32, limit: u32 },
    /// The certificate that a member shows to clients ends soon, or has.
    CertificateEnds { pod: String, at: Timestamp },
    /// A member's clock is so many seconds ahead of Menagerie's.
    ClockDiffers { pod: String, seconds: i32 },
    /// Members check no ACL.
    AclsSkipped { by: SkippedBy },
    /// The AdminServer on this port copies and replaces the whole database for whoever the ACL of the root lets (3.9.0 on).
    CopiesOpen { port: u16 },
    /// Made by this panel, and its members do not know yet that it has served: without most of its volumes an empty ensemble could take its place.
    Unprotected,
    /// A Service selects members of another ensemble, too: clients that connect by it may reach either.
    ServiceShared { service: String, with: String },
    /// The Kubernetes API of the cluster does not answer; what is shown is from then.
    KubernetesSilent { since: Timestamp },
    /// No member is wanted, on purpose; so many come back when it is started. Since when and by whom, where that was noted.
    Stopped { members: u16, since: Option<Timestamp>, by: Option<String> },
    /// Its operator's objects are stuck in a known state, or do not keep what they promise.
    Owner { trouble: OwnerTrouble, since: Timestamp },
}

/// Who has the members check no ACL.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SkippedBy {
    /// Their operator, whatever is asked of it.
    Operator,
    /// Their own settings.
    Settings,
}

/// Why a member is down, as far as Kubernetes says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DownCause {
    /// There is no pod of that name.
    PodMissing,
    /// The pod waits to be scheduled or started; reason and message are Kubernetes' own.
    PodPending { reason: Option<String>, message: Option<String> },
    /// A container keeps ending.
    Crashing { reason: String, message: Option<String>, restarts: u32 },
    /// The pod is being deleted.
    Terminating,
    /// The pod runs, but nothing listens on the client port.
    ConnectionRefused,
    /// The pod ended.
    PodFailed { reason: Option<String>, message: Option<String> },
}

impl Finding {
    /// Members whose logs say why they do not serve, where this is what was found; and whom they look for in vain.
    pub fn faulty(&self) -> Vec<MyId> {
        match self {
            Finding::Faulty { members, fault: ServerFault::AddressOutdated { myid, .. } } => [members.as_slice(), &[*myid]].concat(),
            Finding::Faulty { members, .. } => members.clone(),
            _ => Vec::new(),
        }
    }

    /// Whether it says why members do not serve, and not only that they do not: then what helps is its own advice.
    pub const fn is_cause(&self) -> bool {
        matches!(
            self,
            Finding::ImageGone { .. }
                | Finding::ObjectMissing { .. }
                | Finding::Faulty { .. }
                | Finding::NeverMeet { .. }
                | Finding::LooksForOthers { .. }
        )
    }

    /// Why Kubernetes does not run the member, where this is what was found.
    pub fn keeps_down(&self, member: MyId) -> Option<DownCause> {
        match self {
            Finding::MemberDown { myid, cause, .. } if *myid == member => Some(cause.clone()),
            Finding::ImageGone { members, image, .. } if members.contains(&member) => {
                Some(DownCause::PodPending { reason: Some("ImagePullBackOff".into()), message: Some(image.clone()) })
            }
            Finding::ObjectMissing { members, object } if members.contains(&member) => {
                Some(DownCause::PodPending { reason: None, message: Some(object.clone()) })
            }
            _ => None,
        }
    }

    /// The member whose data is not the leader's, where this is what was found: then nothing may be automated before a person has looked.
    pub const fn data_differs(&self) -> Option<MyId> {
        match self {
            Finding::ZnodeCountDiffers { myid, .. } | Finding::DigestDiffers { myid, .. } => Some(*myid),
            _ => None,
        }
    }

    /// Whether two members differ from the leader in the same way, as far as that is known.
    pub const fn is_same_difference(&self, other: &Finding) -> bool {
        match (self, other) {
            (Finding::ZnodeCountDiffers { znodes, .. }, Finding::ZnodeCountDiffers { znodes: others, .. }) => *znodes == *others,
            (Finding::DigestDiffers { .. }, Finding::DigestDiffers { .. }) => true,
            _ => false,
        }
    }

    /// The worst health that this finding alone justifies.
    pub const fn severity(&self) -> Health {
        match self {
            Finding::NoLeader | Finding::TwoLeaders { .. } | Finding::ZnodeCountDiffers { .. } | Finding::DigestDiffers { .. } => {
                Health::NoQuorum
            }
            Finding::LeaderUnseen
            | Finding::MemberUnreachable { .. }
            | Finding::TlsOnly { .. }
            | Finding::RunElsewhere { led: false, .. }
            | Finding::KubernetesSilent { .. } => Health::Unknown,
            Finding::HeapCrowded { data_mb, heap_mb } if heap::is_half_full(*data_mb, *heap_mb) => Health::Degraded,
            Finding::SingleMember
            | Finding::EvenVoters { .. }
            | Finding::MixedVersions { .. }
            | Finding::RolloutRunning { .. }
            | Finding::RestartNeeded { .. }
            | Finding::SettingsWait { .. }
            | Finding::DataInPods { .. }
            | Finding::ReleaseFlawed { .. }
            | Finding::ReleaseEnded { .. }
            | Finding::ReleaseVulnerable { .. }
            | Finding::HeapCrowded { .. }
            | Finding::HeapAboveLimit { .. }
            | Finding::OomKilled { .. }
            | Finding::EpochEnds { .. }
            | Finding::VolumeFills { .. }
            | Finding::ConnectionsNearLimit { .. }
            | Finding::CertificateEnds { .. }
            | Finding::ClockDiffers { .. }
            | Finding::AclsSkipped { .. }
            | Finding::CopiesOpen { .. }
            | Finding::RunElsewhere { led: true, .. }
            | Finding::Unprotected => Health::Serves,
            Finding::Stopped { .. } => Health::Stopped,
            Finding::Owner { trouble, .. } => trouble.severity(),
            _ => Health::Degraded,
        }
    }
}
