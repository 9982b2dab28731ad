//! The facts that guards establish. Their messages are in the catalogue.

use serde::{Deserialize, Serialize};

use crate::{
    MyId, OperationId, Permission, ServerFault,
    access::Verb,
    actions::{
        adoption::AdoptionFact,
        create::VolumePolicy,
        deployment::DeploymentFact,
        expand_volumes::ExpansionFact,
        last_good::Unverified,
        outage::OutageFact,
        replace::AgreementFact,
        restart::TriggerBlocker,
        restore::RestoreFact,
        security::SecurityFact,
        settings::{SettingKey, SettingRisk},
        size::{SizeError, StaticListRisk},
        upgrade::VersionChange,
    },
    ensemble::{deployer::Deployer, driver::DriverKind, finding::DownCause, operator_problem::OperatorProblem, storage::DataAtRisk},
    kubernetes::node::NodeFit,
    plan::admission::AdmissionFact,
    self_service::policy::PolicyCheck,
};

/// The fact that a guard established.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GuardFact {
    /// All voters serve under one leader.
    AllVotersServe {
        serving: u16,
        voters: u16,
    },
    /// A voter is down; restarting another one could cost the quorum.
    VoterDown {
        myid: MyId,
        cause: Option<DownCause>,
    },
    /// The only non-serving voter still responds. It is restarted first, and the operation continues once it serves.
    VoterRestartsFirst {
        myid: MyId,
    },
    /// A non-serving voter that the scaling itself brings back (`stays`) or removes.
    #[serde(rename = "VoterPutRight")]
    VoterFixedByScaling {
        myid: MyId,
        stays: bool,
    },
    /// The state of the members is unknown.
    StateUnknown,
    /// The members disagree about the ensemble's membership.
    ListsDiffer,
    /// The leader, if there is exactly one.
    OneLeader {
        leader: Option<MyId>,
    },
    /// Whether a Kubernetes rollout is in progress.
    NoRollout {
        running: bool,
    },
    /// The other operation running on the ensemble, if any.
    NoOtherOperation {
        running: Option<OperationId>,
    },
    /// The ensemble's Lease is held by another Menagerie installation, or by this one under another cluster name.
    #[serde(rename = "HeldElsewhere")]
    LeaseHeldByOther {
        holder: String,
    },
    /// The object is owned by a controller without a driver.
    ManagedByOther {
        kind: String,
        name: String,
    },
    /// Helm or a GitOps tool deploys the object, and can undo the change or create the object again.
    DeployedBy {
        deployer: Deployer,
        is_deletion: bool,
    },
    /// The members belong to several objects, and a deletion only removes one.
    SeveralObjects {
        objects: Vec<String>,
    },
    /// The pods also run these programs, which terminate with them.
    PodsShared {
        programs: Vec<String>,
    },
    /// The state of the operator's objects forbids the action.
    #[serde(rename = "OwnerTroubled")]
    OperatorProblem {
        #[serde(rename = "trouble")]
        problem: OperatorProblem,
    },
    /// Whether Menagerie knows how the members' server lists are generated.
    #[serde(rename = "LayoutUnderstood")]
    ServerListFormat {
        understood: bool,
    },
    /// Writes stop for about this long during leader election.
    WritesPause {
        seconds: u16,
    },
    /// The quorum is lost while any of these pods restarts.
    QuorumStops {
        pods: Vec<String>,
    },
    /// The ensemble has one member, so it is unavailable during a restart.
    #[serde(rename = "SingleMemberAway")]
    SingleMemberOutage,
    /// The requested number of voters.
    TargetSize {
        to: u16,
        #[serde(rename = "fault")]
        error: Option<SizeError>,
    },
    /// The sizes that the operator supports. No other size is ever written to its object.
    #[serde(rename = "OwnerSizes")]
    OperatorSizeRange {
        object: String,
        #[serde(rename = "least")]
        min: u16,
        #[serde(rename = "most")]
        max: u16,
        fits: bool,
    },
    /// The members have static server lists, so scaling would lose the data or the quorum.
    ListsStatic {
        object: String,
        stateful_set: String,
        #[serde(rename = "why")]
        reason: StaticListRisk,
    },
    /// Clients are connected, so a removed member is killed before it gives up its vote. `field` is the setting that gives it more time.
    #[serde(rename = "StopsTooSoon")]
    GracePeriodTooShort {
        object: String,
        field: String,
        seconds: u32,
    },
    /// The ensemble briefly has an even number of voters.
    #[serde(rename = "EvenOnTheWay")]
    TemporarilyEven {
        voters: u16,
    },
    /// The new ensemble adopts the data of an earlier one. `known` says whether it can read that data.
    VolumesTakenOver {
        claims: Vec<String>,
        known: bool,
    },
    /// New members would get the volumes of former members.
    StaleVolumes {
        claims: Vec<String>,
    },
    /// The ensemble survives fewer failures afterwards.
    RedundancyFalls {
        from: u16,
        to: u16,
    },
    /// The volumes of removed members are deleted.
    MemberVolumesDeleted {
        claims: Vec<String>,
    },
    /// These members have a fault that a restart alone doesn't fix.
    FaultOutlivesRestart {
        members: Vec<MyId>,
        fault: ServerFault,
    },
    /// Whether the members allow `reconfig` and the super-user's Secret exists.
    ReconfigPossible {
        possible: bool,
    },
    /// The result of a dry run of the writes, with Kubernetes' message if it refused them.
    DryRun {
        refused: Option<String>,
    },
    /// The StatefulSet's update strategy is not RollingUpdate; deleting pods still works.
    UpdateStrategy {
        strategy: String,
    },
    /// The object that already has the name, if any.
    NameFree {
        taken_by: Option<String>,
    },
    /// The new ensemble's data will be deleted with the ensemble or with its pods.
    #[serde(rename = "DataGoes")]
    DataNotRetained {
        volumes: VolumePolicy,
    },
    /// The image may have to be pulled.
    ImagePull {
        image: String,
    },
    /// No NetworkPolicy protects the members' internal ports, either by choice or because Menagerie lacks permission (`refused`).
    PortsOpen {
        refused: bool,
    },
    /// The requested release, or the running one that restarts, has a known issue. The `release` module lists them.
    ReleaseFlawed {
        version: String,
    },
    /// The namespace will be created too.
    #[serde(rename = "NamespaceMade")]
    NamespaceCreated {
        namespace: String,
    },
    /// No ready OpenSaola operator watches the namespace; `watched` lists those that are watched. An operator that Menagerie can't see may
    /// still watch it.
    NotWatched {
        namespace: String,
        watched: Vec<String>,
    },
    /// A member's data differs from that of the others: nothing may be automated on diverged data.
    DataDiffers {
        myid: MyId,
    },
    /// This member has different data. The other voters are proven to agree, and are a majority without it.
    #[serde(rename = "OneDiffers")]
    SingleVoterDiverged {
        myid: MyId,
    },
    /// The viewer's roles don't grant the verb.
    NotGranted {
        verb: Verb,
    },
    /// Menagerie itself lacks required Kubernetes permissions in the namespace.
    #[serde(rename = "PanelMayNot")]
    MissingPermissions {
        cluster: String,
        namespace: String,
        missing: Vec<Permission>,
    },
    /// Connected clients will lose the ensemble.
    ClientsConnected {
        clients: u32,
    },
    /// The data is deleted with the ensemble.
    VolumesDeleted {
        claims: Vec<String>,
    },
    /// Applications have chroots in the ensemble through these Stackable objects.
    ChrootsLost {
        objects: Vec<String>,
    },
    #[serde(rename = "VolumesKept")]
    VolumesRetained {
        claims: Vec<String>,
    },
    /// The data should be retained, but deleting this object deletes the volumes.
    #[serde(rename = "VolumesNotKept")]
    VolumesNotRetained {
        object: String,
    },
    /// Another manager owns a field that would be written.
    FieldOwned {
        field: String,
        manager: String,
    },
    /// Whether the configuration offers the version for the ensemble's driver.
    VersionOffered {
        version: String,
        offered: bool,
    },
    /// The running and the requested version.
    TargetVersion {
        from: Option<String>,
        to: String,
        change: VersionChange,
    },
    /// The members have SASL passwords, which this version refuses unless FIPS mode is turned off.
    FipsRefusesSasl {
        version: String,
    },
    /// With this driver the owner chooses the image, so Menagerie doesn't change it.
    #[serde(rename = "ImageElsewhere")]
    UpgradeUnsupported {
        driver: DriverKind,
    },
    /// The object that holds the settings, or `None` if Menagerie can't change them for this kind of ensemble.
    #[serde(rename = "SettingsKept")]
    SettingsSource {
        driver: DriverKind,
        object: Option<String>,
    },
    /// The number of settings that would change.
    SettingsChanged {
        count: u16,
    },
    /// The underlying operator writes its own value for this setting, whatever is declared.
    SettingOverridden {
        object: String,
        key: SettingKey,
    },
    Setting(SettingRisk),
    /// Session timeouts and all limits measured in ticks change with `tickTime`.
    TickTimeChanges,
    /// Like `TickTimeChanges`, but the operator has written fixed session timeout limits, which don't follow `tickTime`.
    SessionLimitsStay,
    /// The object that holds the pod template, or `None` if Menagerie can't change it for this kind of ensemble.
    #[serde(rename = "PodTemplateKept")]
    PodTemplateSource {
        driver: DriverKind,
        object: Option<String>,
    },
    /// The number of pod template fields that would change.
    PodTemplateChanged {
        count: u16,
    },
    /// The data would take more than a third of the lowered heap, both in MiB.
    #[serde(rename = "HeapCrowded")]
    HeapPressure {
        data_mb: u32,
        heap_mb: u32,
    },
    /// Menagerie lacks permission to read nodes, so a scheduling problem only shows at the first member.
    NodesNotSeen,
    /// The number of nodes that could run a new pod, and why the others couldn't.
    NodesFit {
        fit: NodeFit,
    },
    /// Anti-affinity requires a separate node or zone for each member. `available` counts those nodes or zones, if known.
    #[serde(rename = "PlacesApart")]
    AntiAffinityDomains {
        members: u16,
        #[serde(rename = "places")]
        available: Option<u16>,
        zones: bool,
    },
    /// No node could run this pod's replacement.
    #[serde(rename = "NoPlaceFor")]
    PodUnschedulable {
        pod: String,
        fit: NodeFit,
    },
    /// The pod template refers to these objects, which don't exist.
    ObjectsMissing {
        objects: Vec<String>,
    },
    /// Kubernetes only recreates `pod` once all pods with lower ordinals are Ready, and `lower` isn't.
    LowerPodUnready {
        pod: String,
        lower: String,
    },
    /// The image must be pulled, because no node is known to have it or because the pull policy is `Always`.
    #[serde(rename = "ImageNotThere")]
    ImagePullRequired {
        image: String,
        always: bool,
    },
    /// These pods will be recreated from a different template. `image` has the old and new server image if they differ, `volumes` says
    /// whether the data would move, and `owns_template` whether only Menagerie changes the template.
    OtherTemplate {
        pods: Vec<String>,
        image: Option<(String, String)>,
        volumes: bool,
        #[serde(rename = "ours")]
        owns_template: bool,
    },
    /// A quota is already exceeded, so a new pod would be refused.
    QuotaExceeded {
        quota: String,
        resource: String,
        used: String,
        hard: String,
    },
    /// These template fields violate the namespace's Pod Security level, so a new pod would be refused.
    PodSecurity {
        level: String,
        fields: Vec<String>,
    },
    /// The namespace enforces Pod Security `restricted`, which the pods of pravega's operator can't meet.
    NamespaceRestricted {
        namespace: String,
    },
    /// This claim was expanded, but new claims get the smaller size of the StatefulSet's template.
    VolumeExpanded {
        claim: String,
        size: String,
        template: String,
    },
    /// These pods were resized in place, and come back with the template's resources.
    PodsResized {
        pods: Vec<String>,
    },
    /// Like `AntiAffinityDomains` when nodes can't be read. `nodes` counts the nodes on which members run now.
    #[serde(rename = "MembersApart")]
    AntiAffinityNodes {
        members: u16,
        nodes: u16,
        zones: bool,
    },
    /// Members keep the old values until they restart.
    OldUntilRestart,
    /// Whether the ensemble was stopped deliberately. If so, it can only be started or deleted.
    IsStopped {
        stopped: bool,
    },
    /// The driver can't stop the ensemble and keep its data.
    #[serde(rename = "StopElsewhere")]
    StopUnsupported {
        driver: DriverKind,
    },
    /// The ensemble is unavailable until it is started again.
    #[serde(rename = "NobodyServes")]
    OutageUntilStart,
    /// Members whose data does not outlive their pods, and whether others hold it meanwhile.
    #[serde(rename = "Copies")]
    DataAtRisk(DataAtRisk),
    /// The data of these members is in their pods and would be lost. Only occurs in operations stored by an earlier release.
    DataInPods {
        pods: Vec<String>,
    },
    /// This object deletes the volumes when its members are scaled away.
    #[serde(rename = "VolumesGoWithMembers")]
    VolumesDeletedOnScale {
        object: String,
    },
    /// A required spread over zones would have to move members, whose volumes may be bound to their zones.
    ZonesUneven,
    /// Only Menagerie's own ensembles can get observers.
    ObserversUnsupported,
    /// Voters and observers together exceed the limit.
    TooManyMembers {
        limit: u16,
    },
    /// These members have no vote, so a scaling hasn't finished.
    MembersWithoutVote {
        members: Vec<MyId>,
    },
    /// The number of members to start, and whether it was recorded at the stop or inferred from the existing volumes.
    #[serde(rename = "ComeBack")]
    MembersToStart {
        members: u16,
        #[serde(rename = "noted")]
        recorded: bool,
    },
    /// These members start without their volume.
    VolumesMissing {
        members: Vec<MyId>,
    },
    /// The operator hasn't finished scaling. Holds its declared size, the StatefulSet's replicas and the number of voters.
    SizeUnsettled {
        object: String,
        declared: u16,
        #[serde(rename = "wanted")]
        replicas: u16,
        voters: u16,
    },
    /// No change has failed.
    NothingToRepair,
    /// The previous image, taken from the serving members. `None` if they don't identify one.
    #[serde(rename = "ImageBefore")]
    PreviousImage {
        image: Option<String>,
    },
    /// The last known good template revision, or `None` if it wasn't retained.
    #[serde(rename = "TemplateBefore")]
    PreviousTemplate {
        revision: Option<String>,
    },
    /// No member has served with this configuration yet, and after a stop all would start with it.
    #[serde(rename = "NeverServed")]
    Unverified {
        #[serde(rename = "what")]
        part: Unverified,
    },
    /// The template changed while the ensemble was stopped. The last known good one is restored first.
    #[serde(rename = "TemplateReturns")]
    TemplateRolledBack,
    /// Followers with the new tick would time out between two pings of a leader with the old one. `min` is the smallest safe tick.
    #[serde(rename = "TickFallsOut")]
    TickTooShort {
        from: u32,
        to: u32,
        #[serde(rename = "least")]
        min: u32,
    },
    /// A starting member has less time to sync than it needs on a slow disk.
    InitLimitShort {
        given_s: u32,
        needed_s: u32,
    },
    NoSuchMember {
        myid: MyId,
    },
    /// The member to replace is serving.
    MemberServes {
        myid: MyId,
    },
    /// The member to replace is starting and may serve soon.
    MemberStarts {
        myid: MyId,
    },
    /// The member has a vote but is beyond the StatefulSet's replicas, so no new pod would be created.
    #[serde(rename = "MemberUnwanted")]
    MemberScaledAway {
        myid: MyId,
        replicas: u16,
    },
    /// The number of other voters that serve, and the number that a quorum needs.
    OthersServe {
        serving: u16,
        needed: u16,
    },
    /// The member's remaining data is deleted.
    DataReplaced {
        myid: MyId,
        claim: Option<String>,
    },
    /// The member's node is gone or unreachable, so nothing confirms that its server has stopped.
    NodeLost {
        node: String,
    },
    /// Triggering a restart by the owner would have no effect.
    NoTrigger {
        #[serde(rename = "why")]
        reason: TriggerBlocker,
    },
    /// The trigger marks this object, but the upstream operator ignores the mark.
    #[serde(rename = "TriggerUnheard")]
    TriggerIgnored {
        object: String,
    },
    /// Members restart by ordinal regardless of the leader, which causes up to this many elections.
    LeaderNotLast {
        elections: u16,
    },
    /// The owner continues on its own once it has started.
    #[serde(rename = "NotHeldBack")]
    CannotPause,
    /// A policy refuses the change.
    Policy(Box<PolicyCheck>),
    Admission(AdmissionFact),
    Agreement(AgreementFact),
    Expansion(ExpansionFact),
    Outage(OutageFact),
    Adoption(AdoptionFact),
    Deployment(DeploymentFact),
    Security(SecurityFact),
    Restore(RestoreFact),
}

impl GuardFact {
    /// Returns whether the guard passes only because its check couldn't be made.
    pub const fn is_unchecked(&self) -> bool {
        matches!(self, Self::Admission(fact) if fact.is_unchecked())
    }

    /// Returns whether this blocker follows from how the ensemble is managed, so that waiting doesn't lift it.
    pub const fn is_permanent(&self) -> bool {
        matches!(
            self,
            Self::ManagedByOther { .. }
                | Self::ServerListFormat { understood: false }
                | Self::UpgradeUnsupported { .. }
                | Self::SettingsSource { object: None, .. }
                | Self::PodTemplateSource { object: None, .. }
                | Self::StopUnsupported { .. }
                | Self::SeveralObjects { .. }
                | Self::ListsStatic { .. }
                | Self::Deployment(DeploymentFact::NeedsOnDelete | DeploymentFact::SettingsUnreadable { .. })
                | Self::Adoption(AdoptionFact::NotAdoptable)
                | Self::Security(SecurityFact::Unsupported)
                | Self::Restore(RestoreFact::Unsupported)
                | Self::Expansion(ExpansionFact::NoClaims { .. } | ExpansionFact::ClassForbids { .. })
        )
    }
}
