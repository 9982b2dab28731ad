//! The facts that guards establish. Their messages are in the catalogue.

use serde::{Deserialize, Serialize};

use crate::{
    MyId, OperationId, Permission, ServerFault,
    access::Verb,
    actions::data::DataFact,
    actions::{
        adoption::AdoptionFact,
        create::fact::CreateFact,
        delete::DeleteFact,
        deployment::DeploymentFact,
        expand_volumes::ExpansionFact,
        outage::OutageFact,
        pod_template::PodTemplateFact,
        repair::RepairFact,
        replace::{AgreementFact, ReplaceFact},
        restart::RestartFact,
        restore::RestoreFact,
        scheduling::SchedulingFact,
        security::SecurityFact,
        settings::{SettingRisk, SettingsFact},
        sharing::SharingFact,
        size::ScaleFact,
        stop::StopFact,
        upgrade::UpgradeFact,
    },
    ensemble::{
        deployer::Deployer, finding::DownCause, operator_problem::OperatorProblem,
        storage::DataAtRisk,
    },
    plan::{admission::AdmissionFact, preflight::PreflightFact},
    self_service::policy::PolicyCheck,
};

/// The fact that a guard established. Those that many actions check are declared here, and the
/// others with their subject.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(remote = "Self")]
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
    /// The only non-serving voter still responds. It is restarted first, and the operation
    /// continues once it serves.
    VoterRestartsFirst {
        myid: MyId,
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
    /// The ensemble's Lease is held by another Menagerie installation, or by this one under another
    /// cluster name.
    #[serde(rename = "HeldElsewhere")]
    LeaseHeldByOther {
        holder: String,
    },
    /// The object is owned by a controller without a driver.
    ManagedByOther {
        kind: String,
        name: String,
    },
    /// Helm or a GitOps tool deploys the object, and can undo the change or create the object
    /// again.
    DeployedBy {
        deployer: Deployer,
        is_deletion: bool,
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
    /// These members have a fault that a restart alone doesn't fix.
    FaultOutlivesRestart {
        members: Vec<MyId>,
        fault: ServerFault,
    },
    /// The result of a dry run of the writes, with Kubernetes' message if it refused them.
    DryRun {
        refused: Option<String>,
    },
    /// The requested release, or the running one that restarts, has a known issue. The `release`
    /// module lists them.
    ReleaseFlawed {
        version: String,
    },
    /// A member's data differs from that of the others: nothing may be automated on diverged data.
    DataDiffers {
        myid: MyId,
    },
    /// This member has different data. The other voters are proven to agree, and are a majority
    /// without it.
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
    /// Another manager owns a field that would be written.
    FieldOwned {
        field: String,
        manager: String,
    },
    Setting(SettingRisk),
    /// Whether the ensemble was stopped deliberately. If so, it can only be started or deleted.
    IsStopped {
        stopped: bool,
    },
    /// Members whose data does not outlive their pods, and whether others hold it meanwhile.
    #[serde(rename = "Copies")]
    DataAtRisk(DataAtRisk),
    NoSuchMember {
        myid: MyId,
    },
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
    Sharing(SharingFact),
    Data(DataFact),
    // The facts below are stored under their own names, without that of their subject. `stored`
    // sees to that.
    #[serde(skip)]
    Restart(RestartFact),
    #[serde(skip)]
    Scale(ScaleFact),
    #[serde(skip)]
    Create(CreateFact),
    #[serde(skip)]
    Delete(DeleteFact),
    #[serde(skip)]
    Upgrade(UpgradeFact),
    #[serde(skip)]
    Settings(SettingsFact),
    #[serde(skip)]
    PodTemplate(PodTemplateFact),
    #[serde(skip)]
    Scheduling(SchedulingFact),
    #[serde(skip)]
    Preflight(PreflightFact),
    #[serde(skip)]
    Stop(StopFact),
    #[serde(skip)]
    Repair(RepairFact),
    #[serde(skip)]
    Replace(ReplaceFact),
}

impl GuardFact {
    /// Returns whether the guard passes only because its check couldn't be made.
    pub const fn is_unchecked(&self) -> bool {
        matches!(self, Self::Admission(fact) if fact.is_unchecked())
    }

    /// Returns whether this blocker follows from how the ensemble is managed, so that waiting
    /// doesn't lift it.
    pub const fn is_permanent(&self) -> bool {
        matches!(
            self,
            Self::ManagedByOther { .. }
                | Self::Scale(ScaleFact::ServerListFormat { understood: false })
                | Self::Upgrade(UpgradeFact::UpgradeUnsupported { .. })
                | Self::Settings(SettingsFact::SettingsSource { object: None, .. })
                | Self::PodTemplate(PodTemplateFact::PodTemplateSource { object: None, .. })
                | Self::Stop(StopFact::StopUnsupported { .. })
                | Self::Delete(DeleteFact::SeveralObjects { .. })
                | Self::Scale(ScaleFact::ListsStatic { .. })
                | Self::Deployment(
                    DeploymentFact::NeedsOnDelete | DeploymentFact::SettingsUnreadable { .. }
                )
                | Self::Adoption(AdoptionFact::NotAdoptable)
                | Self::Security(SecurityFact::Unsupported)
                | Self::Restore(RestoreFact::Unsupported)
                | Self::Expansion(
                    ExpansionFact::NoClaims { .. } | ExpansionFact::ClassForbids { .. }
                )
        )
    }
}

macro_rules! from_subjects {
    ($($variant:ident($fact:ty)),*) => {$(
        impl From<$fact> for GuardFact {
            fn from(fact: $fact) -> Self {
                Self::$variant(fact)
            }
        }
    )*};
}

from_subjects!(
    Restart(RestartFact),
    Scale(ScaleFact),
    Create(CreateFact),
    Delete(DeleteFact),
    Upgrade(UpgradeFact),
    Settings(SettingsFact),
    PodTemplate(PodTemplateFact),
    Scheduling(SchedulingFact),
    Preflight(PreflightFact),
    Stop(StopFact),
    Repair(RepairFact),
    Replace(ReplaceFact),
    Admission(AdmissionFact),
    Agreement(AgreementFact),
    Expansion(ExpansionFact),
    Outage(OutageFact),
    Adoption(AdoptionFact),
    Deployment(DeploymentFact),
    Security(SecurityFact),
    Restore(RestoreFact),
    Sharing(SharingFact),
    Data(DataFact)
);
