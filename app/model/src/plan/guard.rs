//! Guards: what speaks for and against a change, as facts. The words for them stand in the catalogue.

use serde::{Deserialize, Serialize};

use super::{NoTrigger, Untried, copies::Copies, scale::StaticList, upgrade::VersionChange};
use crate::{
    MyId, OperationId, Permission, ServerFault,
    access::Verb,
    action::{create::Volumes, setting::SettingKey, size::SizeFault},
    ensemble::{driver::DriverKind, finding::DownCause, owner_trouble::OwnerTrouble},
    kubernetes::node::NodeFit,
};

/// A guard and what it found.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Guard {
    /// Its outcome.
    pub outcome: GuardOutcome,
    /// What was looked at.
    pub fact: GuardFact,
}

/// A guard's outcome. The order is the order of display.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GuardOutcome {
    /// Stops the plan.
    Blocks,
    /// Should be known.
    Warns,
    /// In order.
    Passes,
}

/// What a guard looks at. The words stand in the catalogue.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GuardFact {
    /// All voters serve under one leader.
    AllVotersServe { serving: u16, voters: u16 },
    /// A voter is down; restarting another one could cost the quorum.
    VoterDown { myid: MyId, cause: Option<DownCause> },
    /// The only voter that does not serve answers all the same: a restart takes it first and goes on once it serves.
    VoterRestartsFirst { myid: MyId },
    /// A voter that does not serve, and that the change itself brings back (`stays`) or removes.
    VoterPutRight { myid: MyId, stays: bool },
    /// Nobody knows how the members are.
    StateUnknown,
    /// Members contradict each other about who belongs to the ensemble.
    ListsDiffer,
    /// Who leads.
    OneLeader { leader: Option<MyId> },
    /// No rollout of Kubernetes is under way.
    NoRollout { running: bool },
    /// No other operation runs on the ensemble.
    NoOtherOperation { running: Option<OperationId> },
    /// Another panel, or this one by another name of the cluster, changes the ensemble: whom its Lease names.
    HeldElsewhere { holder: String },
    /// The object is owned by a controller without a driver.
    ManagedByOther { kind: String, name: String },
    /// Its members belong to several objects, and a deletion ends one.
    SeveralObjects { objects: Vec<String> },
    /// The servers' pods run these programs, too, which end with them.
    PodsShared { programs: Vec<String> },
    /// Its operator's objects are in a state in which this must not be done.
    OwnerTroubled { trouble: OwnerTrouble },
    /// Whether the panel understands how the members' lists are made.
    LayoutUnderstood { understood: bool },
    /// Writes stop during an election of this single member or of a leader (about so many seconds).
    WritesPause { seconds: u16 },
    /// While one of these restarts there is no quorum, and nothing is served.
    QuorumStops { pods: Vec<String> },
    /// The ensemble has one member: it is away while it restarts.
    SingleMemberAway,
    /// The number of voters asked for.
    TargetSize { to: u16, fault: Option<SizeFault> },
    /// What the operator of this ensemble can carry out; another size is never written to its object.
    OwnerSizes { object: String, least: u16, most: u16, fits: bool },
    /// Its members have static lists of servers, with which this change would cost the data or the quorum.
    ListsStatic { object: String, stateful_set: String, why: StaticList },
    /// Clients are connected, and a member that is removed is stopped before it has given up its vote; the object's field that gives it more time.
    StopsTooSoon { object: String, field: String, seconds: u32 },
    /// On the way the ensemble has an even number of voters for a moment.
    EvenOnTheWay { voters: u16 },
    /// The new ensemble takes over the data of an earlier one; `known` says whether this is one that such an ensemble can read.
    VolumesTakenOver { claims: Vec<String>, known: bool },
    /// Volumes of earlier members lie where new ones will be made.
    StaleVolumes { claims: Vec<String> },
    /// The ensemble survives fewer failures afterwards.
    RedundancyFalls { from: u16, to: u16 },
    /// The volumes of members that leave are deleted.
    MemberVolumesDeleted { claims: Vec<String> },
    /// These members have a fault that a restart alone doesn't end.
    FaultOutlivesRestart { members: Vec<MyId>, fault: ServerFault },
    /// The members allow `reconfig` and the super-user's secret is there.
    ReconfigPossible { possible: bool },
    /// Kubernetes accepted the writes as a dry run, or its own sentence why not.
    DryRun { refused: Option<String> },
    /// The StatefulSet's update strategy is not RollingUpdate; deleting pods still works.
    UpdateStrategy { strategy: String },
    /// Something of that name exists already.
    NameFree { taken_by: Option<String> },
    /// The data of the new ensemble goes with it, or with its pods.
    DataGoes { volumes: Volumes },
    /// The image may have to be pulled.
    ImagePull { image: String },
    /// Nothing keeps the members' own ports from others: that was wished, or this panel may not write a network policy.
    PortsOpen { refused: bool },
    /// Something is known against the release that is asked for, or that runs and restarts: `release::Known` says what.
    ReleaseFlawed { version: String },
    /// The namespace will be made, too.
    NamespaceMade { namespace: String },
    /// No operator of the platform that is ready acts in the namespace; those in which one does. Another one may all the same, as nobody here sees it.
    NotWatched { namespace: String, watched: Vec<String> },
    /// A member at the leader's zxid holds a clearly different number of znodes: nothing may be automated on diverged data.
    DataDiffers { myid: MyId },
    /// Of the voters that serve, this one alone has other data: the others agree, and hold a quorum without it.
    OneDiffers { myid: MyId },
    /// The roles of whoever looks do not give the verb.
    NotGranted { verb: Verb },
    /// Kubernetes does not give the panel itself what it needs there.
    PanelMayNot { cluster: String, namespace: String, missing: Vec<Permission> },
    /// Clients are connected, and lose the ensemble.
    ClientsConnected { clients: u32 },
    /// The data goes with the ensemble.
    VolumesDeleted { claims: Vec<String> },
    /// Programs have these parts of the tree by objects of Stackable's.
    ChrootsLost { objects: Vec<String> },
    /// The data stays.
    VolumesKept { claims: Vec<String> },
    /// The data should stay, and this object takes its volumes with it.
    VolumesNotKept { object: String },
    /// Another manager owns a field that would be written.
    FieldOwned { field: String, manager: String },
    /// Whether the configuration offers the version for whoever runs the ensemble.
    VersionOffered { version: String, offered: bool },
    /// The version that is asked for, beside the one that runs.
    TargetVersion { from: Option<String>, to: String, change: VersionChange },
    /// The image is not the panel's to change: whoever runs the ensemble that way chooses it.
    ImageElsewhere { driver: DriverKind },
    /// The object that keeps the settings; `None` where this panel does not change those of such an ensemble.
    SettingsKept { driver: DriverKind, object: Option<String> },
    /// How many settings would have another value.
    SettingsChanged { count: u16 },
    /// The operator below writes a value of its own for this setting, whatever is declared.
    SettingOverridden { object: String, key: SettingKey },
    /// The tick is what session timeouts and all limits in ticks are counted in.
    TickTimeChanges,
    /// The same where the operator has written the limits of sessions as numbers, which another tick does not move.
    SessionLimitsStay,
    /// The object that keeps the pod template; `None` where this panel does not change that of such an ensemble.
    PodTemplateKept { driver: DriverKind, object: Option<String> },
    /// How many fields of the pod template would have another value.
    PodTemplateChanged { count: u16 },
    /// The data would take more than a third of the lowered heap, both in MiB.
    HeapCrowded { data_mb: u32, heap_mb: u32 },
    /// Nodes may not be read here: whether one fits shows at the first member.
    NodesNotSeen,
    /// How many nodes could take a new pod, and why the others could not.
    NodesFit { fit: NodeFit },
    /// Members must be apart from each other; so many of these places are there, where that is known.
    PlacesApart { members: u16, places: Option<u16>, zones: bool },
    /// No node could take this pod again.
    NoPlaceFor { pod: String, fit: NodeFit },
    /// The pod template names these objects, and they are not there.
    ObjectsMissing { objects: Vec<String> },
    /// Kubernetes makes this pod again only once every lower one is Ready, and this one is not.
    LowerPodUnready { pod: String, lower: String },
    /// The image has to come from its registry, because no node is known to have it or because Kubernetes shall always ask.
    ImageNotThere { image: String, always: bool },
    /// These pods come back by another template than they were made of: the server's image before and after, where it differs, whether their data would
    /// be elsewhere, and whether only this panel changes the template.
    OtherTemplate { pods: Vec<String>, image: Option<(String, String)>, volumes: bool, ours: bool },
    /// More is used of a quota than it allows: a new pod is refused.
    QuotaExceeded { quota: String, resource: String, used: String, hard: String },
    /// The namespace enforces a level of Pod Security that the template is against in these fields: a new pod is refused.
    PodSecurity { level: String, fields: Vec<String> },
    /// The namespace enforces Pod Security `restricted`, which the pods of pravega's operator can't meet.
    NamespaceRestricted { namespace: String },
    /// This claim was expanded, but new claims get the smaller size of the StatefulSet's template.
    VolumeExpanded { claim: String, size: String, template: String },
    /// These pods were resized in place, and come back with the template's resources.
    PodsResized { pods: Vec<String> },
    /// Members must be apart from each other; so many nodes are known by the members that run there.
    MembersApart { members: u16, nodes: u16, zones: bool },
    /// Members go on with the old values until they restart.
    OldUntilRestart,
    /// Whether it is stopped on purpose: then it can be started or deleted, and nothing else.
    IsStopped { stopped: bool },
    /// Whoever runs the ensemble that way has no order for a stop that keeps the data.
    StopElsewhere { driver: DriverKind },
    /// Nobody serves until somebody starts it again.
    NobodyServes,
    /// Members whose data does not outlive their pods, and whether others hold it meanwhile.
    Copies(Copies),
    /// The data of these members lies in their pods and would go with them. Only operations of an earlier release say it so.
    DataInPods { pods: Vec<String> },
    /// This object takes the volumes away when its members are no longer wanted.
    VolumesGoWithMembers { object: String },
    /// Members without a vote: a change of size has not ended.
    MembersWithoutVote { members: Vec<MyId> },
    /// How many come back, and whether that was noted at the stop or is only counted by the volumes that are there.
    ComeBack { members: u16, noted: bool },
    /// These come back without their volume.
    VolumesMissing { members: Vec<MyId> },
    /// Its operator has not ended a change of size: what it was told, what its StatefulSet wants, and who votes.
    SizeUnsettled { object: String, declared: u16, wanted: u16, voters: u16 },
    /// No upgrade of it has failed.
    NothingToRepair,
    /// The image that ran before, by the members that serve; `None` where they do not say.
    ImageBefore { image: Option<String> },
    /// The template by which members served before; `None` where it is not kept.
    TemplateBefore { revision: Option<String> },
    /// No member has served by it yet: after a stop, all would be started by it.
    NeverServed { what: Untried },
    /// The template was changed while it was stopped; the one by which members served is put back first.
    TemplateReturns,
    /// Followers with this tick would give up between two pings of a leader that has the earlier one; the least that they would not.
    TickFallsOut { from: u32, to: u32, least: u32 },
    /// A member that starts has less time to take its data in than that takes on a slow disk.
    InitLimitShort { given_s: u32, needed_s: u32 },
    /// There is no such member.
    NoSuchMember { myid: MyId },
    /// The member that is to be replaced serves.
    MemberServes { myid: MyId },
    /// It starts, and may serve in a moment.
    MemberStarts { myid: MyId },
    /// It has its vote, and its StatefulSet does not want it: no new pod would come.
    MemberUnwanted { myid: MyId, replicas: u16 },
    /// How many of the others serve, and how many are needed.
    OthersServe { serving: u16, needed: u16 },
    /// What is left of its data is deleted.
    DataReplaced { myid: MyId, claim: Option<String> },
    /// Its node is gone or out of reach: nobody says that its server has ended.
    NodeLost { node: String },
    /// Telling whoever runs the ensemble to restart it would do nothing.
    NoTrigger { why: NoTrigger },
    /// Upstream's operator does not act on this trigger, which marks this object.
    TriggerUnheard { object: String },
    /// Members go by number, whoever leads, with up to so many elections.
    LeaderNotLast { elections: u16 },
    /// Whoever runs the ensemble goes on by itself once it has begun.
    NotHeldBack,
}

impl Guard {
    /// It stops the plan.
    pub const fn blocks(fact: GuardFact) -> Self {
        Self { outcome: GuardOutcome::Blocks, fact }
    }

    /// It should be known.
    pub const fn warns(fact: GuardFact) -> Self {
        Self { outcome: GuardOutcome::Warns, fact }
    }

    /// It is in order.
    pub const fn passes(fact: GuardFact) -> Self {
        Self { outcome: GuardOutcome::Passes, fact }
    }

    /// What the first of them that stops the plan has found.
    pub fn obstacle(guards: impl IntoIterator<Item = Self>) -> Option<GuardFact> {
        guards.into_iter().find(|guard| guard.outcome == GuardOutcome::Blocks).map(|guard| guard.fact)
    }
}
