//! English messages of a plan's guards: the fact that was found, and a note on why it matters.

use menagerie_model::{
    actions::{create::VolumePolicy, size::SizeError},
    ensemble::{deployer::DeployerKind, driver::DriverKind},
    plan::GuardFact,
};

use super::{
    admission, adoption, configure, count, data_at_risk, deployment, exact_backups, expand_volumes,
    finding::down_cause,
    list, node, outage,
    owner::OWNER,
    permissions, pod_template,
    policy::POLICY,
    preflight,
    problem::{size_error, verb_label},
    release, repair, replace, restart, scale, security, stop,
    upgrade::UPGRADE,
};
use crate::plan::lacks_platform_actions;

pub struct GuardMessages {
    pub fact: fn(&GuardFact) -> String,
    pub note: fn(&GuardFact) -> String,
}

pub const GUARDS: GuardMessages = GuardMessages { fact, note };

fn fact(fact: &GuardFact) -> String {
    match fact {
        GuardFact::AllVotersServe { serving, voters } => format!("{serving} of {} up.", count(*voters, "voter", "voters")),
        GuardFact::VoterDown { myid, .. } => format!("Voter {myid} is down."),
        GuardFact::VoterRestartsFirst { myid } => format!("Voter {myid} is not serving."),
        GuardFact::VoterFixedByScaling { .. } | GuardFact::ListsStatic { .. } | GuardFact::GracePeriodTooShort { .. } => scale::guard(fact),
        GuardFact::StateUnknown => "Member state unknown.".into(),
        GuardFact::ListsDiffer => "Members disagree on who belongs to the ensemble.".into(),
        GuardFact::OneLeader { leader: Some(myid) } => format!("One leader: member {myid}."),
        GuardFact::OneLeader { leader: None } => "No single leader.".into(),
        GuardFact::NoRollout { running: false } => "No Kubernetes rollout in progress.".into(),
        GuardFact::NoRollout { running: true } => "Kubernetes rollout in progress.".into(),
        GuardFact::NoOtherOperation { running: None } => "No other operation is running.".into(),
        GuardFact::NoOtherOperation { running: Some(_) } => "Another operation is running.".into(),
        GuardFact::SeveralObjects { objects } => format!("Its members belong to {}.", list(objects)),
        GuardFact::PodsShared { programs } => format!("Its pods also run {}.", list(programs)),
        GuardFact::Setting(risk) => configure::risk(risk),
        GuardFact::Expansion(fact) => expand_volumes::guard(fact),
        GuardFact::Outage(fact) => outage::guard(*fact).into(),
        GuardFact::Admission(fact) => admission::guard(fact),
        GuardFact::Adoption(fact) => adoption::guard(fact),
        GuardFact::Security(fact) => security::guard(fact),
        GuardFact::Restore(fact) => exact_backups::guard(fact),
        GuardFact::Agreement(fact) => replace::agreement(fact),
        GuardFact::Deployment(fact) => deployment::guard(fact),
        GuardFact::DeployedBy { deployer, .. } => format!("Deployed from {deployer}."),
        GuardFact::ManagedByOther { kind, name } => format!("Managed by {kind} {name}."),
        GuardFact::ServerListFormat { understood: true } => "The server list can be changed.".into(),
        GuardFact::ServerListFormat { understood: false } => {
            "Menagerie can't scale this StatefulSet: it doesn't know where the server list is configured.".into()
        }
        GuardFact::WritesPause { seconds } => format!("All clients are disconnected for about {seconds} s."),
        GuardFact::SingleMemberOutage => "Clients are disconnected while the only member restarts.".into(),
        GuardFact::QuorumStops { pods } => format!("The ensemble stops while {} restarts.", join_or(pods)),
        GuardFact::RedundancyFalls { from, to: 0 } => {
            format!("It survives {} now, and none afterwards.", count(*from, "failure", "failures"))
        }
        GuardFact::RedundancyFalls { from, to } => {
            format!("It survives {} now, and only {to} afterwards.", count(*from, "failure", "failures"))
        }
        GuardFact::MemberVolumesDeleted { claims } => {
            format!("Deletes {}: {}.", count(claims.len() as u64, "volume", "volumes"), claims.join(", "))
        }
        GuardFact::FaultOutlivesRestart { members, fault } => super::server_fault::fact(members, fault),
        GuardFact::TargetSize { to: 1, error: None } => "1 voter: valid, but without redundancy.".into(),
        GuardFact::TargetSize { to, error: None } => format!("{}: recommended size.", count(*to, "voter", "voters")),
        GuardFact::TargetSize { to, error: Some(SizeError::Same) } => format!("Already at {}.", count(*to, "voter", "voters")),
        GuardFact::TargetSize { to, error: Some(_) } => format!("{}: not a valid size.", count(*to, "voter", "voters")),
        GuardFact::TemporarilyEven { voters } => format!("Temporarily {voters} voters."),
        GuardFact::StaleVolumes { claims } => match claims.as_slice() {
            [one] => format!("A volume is left from an earlier member: {one}."),
            many => format!("{} are left from earlier members: {}.", count(many.len() as u64, "volume", "volumes"), many.join(", ")),
        },
        GuardFact::ReconfigPossible { possible: true } => "Its members allow reconfig.".into(),
        GuardFact::ObserversUnsupported => "Only ensembles that Menagerie runs itself can get observers.".into(),
        GuardFact::ZonesUneven => {
            "The members' volumes aren't spread evenly over the zones, so some pods couldn't start. Choose preferred.".into()
        }
        GuardFact::TooManyMembers { limit } => format!("An ensemble can have at most {limit} voters and observers together."),
        GuardFact::ReconfigPossible { possible: false } => "Its members do not allow reconfig.".into(),
        GuardFact::DryRun { refused: None } => "Dry run passed.".into(),
        GuardFact::DryRun { refused: Some(_) } => "Kubernetes rejected the dry run.".into(),
        GuardFact::UpdateStrategy { strategy } => format!("The StatefulSet's update strategy is {strategy}."),
        GuardFact::VolumesTakenOver { claims, known: true } => format!("The ensemble reuses the data on {}.", list(claims)),
        GuardFact::VolumesTakenOver { known: false, .. } => "The kept volumes are not from an ensemble that Menagerie created.".into(),
        GuardFact::NameFree { taken_by: None } => "Name available.".into(),
        GuardFact::NameFree { taken_by: Some(by) } => format!("{by} already has this name."),
        GuardFact::ImagePull { image } => format!("{image} may have to be pulled."),
        GuardFact::PortsOpen { .. } => "No NetworkPolicy: every pod that reaches its members can reach all of their ports.".into(),
        GuardFact::DataNotRetained { volumes: VolumePolicy::Ephemeral } => "The data will be stored in the pods.".into(),
        GuardFact::DataNotRetained { .. } => "Its volumes will be deleted with the ensemble.".into(),
        GuardFact::NotWatched { namespace, watched } => {
            format!("No ready MiddlewareOperator watches {namespace}; the ready ones watch {}.", list(watched))
        }
        GuardFact::NamespaceCreated { namespace } => format!("Namespace {namespace} will be created."),
        GuardFact::DataDiffers { myid } => format!("The data of member {myid} differs from that of the others."),
        GuardFact::FipsRefusesSasl { version } => format!("The members have SASL logins, and {version} refuses DIGEST-MD5 in FIPS mode."),
        GuardFact::NotGranted { verb } => format!("You don't have permission to {} here.", verb_label(*verb)),
        GuardFact::OperatorProblem { problem } => (OWNER.fact)(problem),
        GuardFact::OperatorSizeRange { object, min, max, .. } => format!("{object} can have {min} to {max} members."),
        GuardFact::MissingPermissions { cluster, namespace, missing } => {
            format!("Menagerie lacks permission to {} in {namespace} on {cluster}.", permissions(missing))
        }
        GuardFact::ClientsConnected { clients: 0 } => "No clients connected.".into(),
        GuardFact::ClientsConnected { clients } => {
            format!("{} connected.", count(*clients, "client", "clients"))
        }
        GuardFact::VolumesDeleted { claims } => format!("{} will be deleted.", count(claims.len() as u64, "volume", "volumes")),
        GuardFact::ChrootsLost { objects } => format!("Znodes of other programs are lost: {}.", list(objects)),
        GuardFact::VolumesRetained { claims } => format!("{} will be kept.", count(claims.len() as u64, "volume", "volumes")),
        GuardFact::VolumesNotRetained { object } => format!("{object} takes its volumes with it."),
        GuardFact::SettingsSource { object: Some(object), .. } => format!("Settings are stored in {object}."),
        GuardFact::SettingsSource { object: None, .. } => "Menagerie can't change its settings.".into(),
        GuardFact::SettingsChanged { count: 0 } => "No changes.".into(),
        GuardFact::SettingsChanged { count: n } => {
            format!("{} will change.", count(*n, "setting", "settings"))
        }
        GuardFact::SettingOverridden { object, key } => format!("The operator of {object} always writes its own {}.", key.key()),
        GuardFact::TickTimeChanges => "Default session timeouts change with tickTime.".into(),
        GuardFact::SessionLimitsStay => "Session timeouts do not change with tickTime.".into(),
        GuardFact::OldUntilRestart => "Members keep the old values until they restart.".into(),
        GuardFact::FieldOwned { field, manager } => format!("{manager} owns {field}."),
        GuardFact::VersionOffered { version, offered: true } => format!("{version} is available."),
        GuardFact::VersionOffered { version, offered: false } => format!("“{version}” is not available for this ensemble."),
        GuardFact::TargetVersion { from: Some(from), to, change } => format!("From {from} to {to}: {}.", (UPGRADE.change)(*change)),
        GuardFact::TargetVersion { from: None, to, change } => format!("To {to}: {}.", (UPGRADE.change)(*change)),
        GuardFact::PodTemplateSource { .. }
        | GuardFact::PodTemplateChanged { .. }
        | GuardFact::HeapPressure { .. }
        | GuardFact::NodesNotSeen
        | GuardFact::AntiAffinityNodes { .. } => pod_template::guard(fact),
        GuardFact::NodesFit { .. } | GuardFact::AntiAffinityDomains { .. } => node::guard(fact),
        GuardFact::DataAtRisk(data) => data_at_risk::fact(data),
        GuardFact::PodUnschedulable { .. }
        | GuardFact::LeaseHeldByOther { .. }
        | GuardFact::ObjectsMissing { .. }
        | GuardFact::LowerPodUnready { .. }
        | GuardFact::ImagePullRequired { .. }
        | GuardFact::OtherTemplate { .. }
        | GuardFact::QuotaExceeded { .. }
        | GuardFact::NamespaceRestricted { .. }
        | GuardFact::VolumeExpanded { .. }
        | GuardFact::PodsResized { .. }
        | GuardFact::PodSecurity { .. } => preflight::guard(fact),
        GuardFact::ReleaseFlawed { version } => release::known_issue(version),
        GuardFact::IsStopped { .. }
        | GuardFact::StopUnsupported { .. }
        | GuardFact::OutageUntilStart
        | GuardFact::DataInPods { .. }
        | GuardFact::VolumesDeletedOnScale { .. }
        | GuardFact::MembersWithoutVote { .. }
        | GuardFact::MembersToStart { .. }
        | GuardFact::VolumesMissing { .. } => stop::guard(fact),
        GuardFact::NothingToRepair
        | GuardFact::PreviousImage { .. }
        | GuardFact::PreviousTemplate { .. }
        | GuardFact::Unverified { .. }
        | GuardFact::TemplateRolledBack
        | GuardFact::TickTooShort { .. }
        | GuardFact::InitLimitShort { .. } => repair::guard(fact),
        GuardFact::NoSuchMember { .. }
        | GuardFact::MemberServes { .. }
        | GuardFact::MemberStarts { .. }
        | GuardFact::MemberScaledAway { .. }
        | GuardFact::OthersServe { .. }
        | GuardFact::DataReplaced { .. }
        | GuardFact::SingleVoterDiverged { .. }
        | GuardFact::NodeLost { .. } => replace::guard(fact),
        GuardFact::SizeUnsettled { .. }
        | GuardFact::NoTrigger { .. }
        | GuardFact::TriggerIgnored { .. }
        | GuardFact::LeaderNotLast { .. }
        | GuardFact::CannotPause => restart::guard(fact),
        GuardFact::Policy(check) => (POLICY.check)(check),
        GuardFact::UpgradeUnsupported { .. } => "Menagerie can't change the image of this ensemble.".into(),
    }
}

fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::VoterDown { cause: Some(cause), .. } => {
            format!("{}. Losing another voter could cost the quorum.", capitalise(&down_cause(cause, "its pod")))
        }
        GuardFact::VoterDown { cause: None, .. } => "Losing another voter could cost the quorum.".into(),
        GuardFact::VoterRestartsFirst { .. } => "No other member restarts until it is healthy.".into(),
        GuardFact::VoterFixedByScaling { .. } | GuardFact::ListsStatic { .. } | GuardFact::GracePeriodTooShort { .. } => scale::note(fact),
        GuardFact::StateUnknown => "Menagerie does not change what it can't check.".into(),
        GuardFact::VolumesTakenOver { known: true, .. } => "Sessions and ephemeral znodes of the old ensemble expire; all other data is restored. Its settings, such as a raised jute.maxbuffer, are not.".into(),
        GuardFact::VolumesTakenOver { known: false, .. } => "Its servers would not find the data. Restore the ensemble the way it was created.".into(),
        GuardFact::ListsDiffer => "Without one server list the quorum is unknown. Correct the lists first.".into(),
        GuardFact::OneLeader { leader: None } => "An election is in progress, or the network is partitioned.".into(),
        GuardFact::NoRollout { running: true } => "Two changes at once could take down several members.".into(),
        GuardFact::NoOtherOperation { running: Some(_) } => "One at a time keeps the quorum safe.".into(),
        GuardFact::SeveralObjects { .. } => "Delete them with kubectl, then their volumes.".into(),
        GuardFact::PodsShared { .. } => "They stop with each member.".into(),
        GuardFact::Setting(risk) => configure::risk_note(risk).into(),
        GuardFact::Expansion(fact) => expand_volumes::guard_note(fact).into(),
        GuardFact::Outage(fact) => outage::guard_note(*fact).into(),
        GuardFact::Admission(fact) => admission::guard_note(fact),
        GuardFact::Adoption(fact) => adoption::guard_note(fact),
        GuardFact::Security(fact) => security::guard_note(fact).into(),
        GuardFact::Restore(fact) => exact_backups::guard_note(fact).into(),
        GuardFact::Agreement(fact) => replace::agreement_note(fact),
        GuardFact::Deployment(fact) => deployment::guard_note(fact),
        GuardFact::DeployedBy { deployer, is_deletion } => deployer_note(deployer.kind, *is_deletion).into(),
        GuardFact::ManagedByOther { .. } => "It would revert Menagerie's changes. Make the change there.".into(),
        GuardFact::ServerListFormat { understood: false } => "With more replicas alone, the new members would be in no server list. Adopt it first, or scale it where it is defined, such as its Helm chart.".into(),
        GuardFact::WritesPause { .. } | GuardFact::SingleMemberOutage => {
            "They reconnect and keep their sessions. Requests in progress fail, and some of their writes may have been applied.".into()
        }
        GuardFact::QuorumStops { .. } => {
            "Without it there is no quorum: reads and writes fail until it is back, and clients reconnect then.".into()
        }
        GuardFact::TargetSize { error: Some(SizeError::Same), .. } => String::new(),
        GuardFact::TargetSize { error: Some(error), .. } => size_error(*error).into(),
        GuardFact::TemporarilyEven { voters } => format!("An even number survives no more losses than {} would.", voters.saturating_sub(1)),
        GuardFact::RedundancyFalls { to: 0, .. } => "One restart then stops the ensemble, and one lost volume loses its data.".into(),
        GuardFact::RedundancyFalls { .. } => String::new(),
        GuardFact::MemberVolumesDeleted { .. } => "The remaining members keep all data.".into(),
        GuardFact::FaultOutlivesRestart { fault, .. } => {
            format!("A restart alone doesn't fix this, and the operation would wait in vain. First {}", super::server_fault::advice(fault))
        }
        GuardFact::StaleVolumes { .. } => "A new member can't start with old data. They are deleted first.".into(),
        GuardFact::ReconfigPossible { possible: false } => {
            "It requires reconfigEnabled, the super-user's Secret, and servers that are not standalone.".into()
        }
        GuardFact::DryRun { refused: Some(message) } => format!("“{message}”"),
        GuardFact::UpdateStrategy { .. } => "No effect here: Menagerie restarts the pods one at a time.".into(),
        GuardFact::PortsOpen { refused: true } => {
            "Menagerie lacks permission to create one. Apply the current role menagerie-act, or restrict ports 2888, 3888 and 8080 yourself.".into()
        }
        GuardFact::PortsOpen { refused: false } => {
            "Members don't authenticate each other, so anyone who reaches ports 2888 and 3888 could join them. Restrict these ports yourself.".into()
        }
        GuardFact::DataNotRetained { volumes: VolumePolicy::Ephemeral } => {
            "If all pods stop at once, all data is lost. Use this only for data that can be recreated.".into()
        }
        GuardFact::DataNotRetained { .. } => "You won't be able to delete the ensemble and keep its data.".into(),
        GuardFact::NotWatched { .. } => "Without an operator there, no pods will be created.".into(),
        GuardFact::ImagePull { .. } => "The first start waits until it is pulled.".into(),
        GuardFact::FipsRefusesSasl { .. } => {
            "Set fips-mode=false in zoo.cfg first; an adopted ensemble has that in its ConfigMap NAME-start. Otherwise the members stay healthy, but every login with a password fails.".into()
        }
        GuardFact::DataDiffers { .. } => "Changes are blocked: either member may hold the only correct copy.".into(),
        GuardFact::NotGranted { .. } => "Ask an administrator for a role that allows it.".into(),
        GuardFact::OperatorProblem { problem } => capitalise((OWNER.advice)(problem)),
        GuardFact::OperatorSizeRange { fits: false, .. } => "Its operator doesn't support other sizes.".into(),
        GuardFact::MissingPermissions { missing, .. } if lacks_platform_actions(missing) => {
            "Ask a cluster administrator to bind the role menagerie-platform-actions. Restarts by Menagerie don't need it.".into()
        }
        GuardFact::MissingPermissions { .. } => {
            "Ask a cluster administrator to bind the roles menagerie-act and menagerie-secrets.".into()
        }
        GuardFact::ClientsConnected { clients: 1.. } => "Their sessions end, and they cannot reconnect while no member runs.".into(),
        GuardFact::VolumesDeleted { claims } => format!("All data is lost: {}.", claims.join(", ")),
        GuardFact::VolumesRetained { claims } if claims.len() == 1 => format!("It stays in the namespace: {}.", claims.join(", ")),
        GuardFact::VolumesRetained { claims } => format!("They stay in the namespace: {}.", claims.join(", ")),
        GuardFact::VolumesNotRetained { .. } => "Its policy says Delete. Set it to Retain first, or choose to delete the data.".into(),
        GuardFact::SettingsSource { driver: DriverKind::Stackable, object: None } => {
            "The Stackable operator restarts all members when settings change. Edit configOverrides in its ZookeeperCluster.".into()
        }
        GuardFact::SettingsSource { driver: DriverKind::StatefulSet, object: None } => {
            "Menagerie didn't create this StatefulSet and doesn't know where its zoo.cfg comes from.".into()
        }
        GuardFact::SettingsSource { object: None, .. } => "Its operator would overwrite the changes.".into(),
        GuardFact::SettingOverridden { .. } => "Only the operator that comes with OpenSaola's package can change it.".into(),
        GuardFact::SessionLimitsStay => {
            "The operator set minSessionTimeout and maxSessionTimeout when the ensemble was created. initLimit and syncLimit count ticks.".into()
        }
        GuardFact::TickTimeChanges => {
            "initLimit and syncLimit count ticks, and sessions last 2 to 20 ticks where nothing else is set.".into()
        }
        GuardFact::OldUntilRestart => String::new(),
        GuardFact::FieldOwned { .. } => "It would overwrite the change.".into(),
        GuardFact::VersionOffered { offered: false, .. } => UPGRADE.none_detail.into(),
        GuardFact::TargetVersion { change, .. } => (UPGRADE.change_note)(*change).into(),
        GuardFact::UpgradeUnsupported { driver } => (UPGRADE.managed_elsewhere)(*driver).into(),
        GuardFact::DataAtRisk(data) => data_at_risk::note(data),
        GuardFact::NothingToRepair
        | GuardFact::PreviousImage { .. }
        | GuardFact::PreviousTemplate { .. }
        | GuardFact::Unverified { .. }
        | GuardFact::TemplateRolledBack
        | GuardFact::TickTooShort { .. }
        | GuardFact::InitLimitShort { .. } => repair::note(fact),
        GuardFact::NoSuchMember { .. }
        | GuardFact::MemberServes { .. }
        | GuardFact::MemberStarts { .. }
        | GuardFact::MemberScaledAway { .. }
        | GuardFact::OthersServe { .. }
        | GuardFact::DataReplaced { .. }
        | GuardFact::SingleVoterDiverged { .. }
        | GuardFact::NodeLost { .. } => replace::note(fact).into(),
        GuardFact::SizeUnsettled { .. }
        | GuardFact::NoTrigger { .. }
        | GuardFact::TriggerIgnored { .. }
        | GuardFact::LeaderNotLast { .. }
        | GuardFact::CannotPause => restart::note(fact),
        GuardFact::Policy(check) => (POLICY.check_note)(check),
        GuardFact::PodTemplateSource { .. } | GuardFact::HeapPressure { .. } | GuardFact::NodesNotSeen | GuardFact::AntiAffinityNodes { .. } => pod_template::note(fact),
        GuardFact::NodesFit { .. } | GuardFact::AntiAffinityDomains { .. } => node::note(fact),
        GuardFact::PodUnschedulable { .. }
        | GuardFact::LeaseHeldByOther { .. }
        | GuardFact::ObjectsMissing { .. }
        | GuardFact::LowerPodUnready { .. }
        | GuardFact::ImagePullRequired { .. }
        | GuardFact::OtherTemplate { .. }
        | GuardFact::QuotaExceeded { .. }
        | GuardFact::NamespaceRestricted { .. }
        | GuardFact::VolumeExpanded { .. }
        | GuardFact::PodsResized { .. }
        | GuardFact::PodSecurity { .. } => preflight::note(fact),
        GuardFact::ReleaseFlawed { .. } => String::new(),
        fact => stop::note(fact),
    }
}

/// Joins alternatives: `a`, `a or b`, `a, b or c`.
fn join_or(pods: &[String]) -> String {
    match pods.split_last() {
        Some((last, [])) => last.clone(),
        Some((last, others)) => format!("{} or {last}", others.join(", ")),
        None => String::new(),
    }
}

fn capitalise(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or(String::new(), |first| first.to_uppercase().chain(chars).collect())
}

/// Says where the change belongs, and what undoes it otherwise.
const fn deployer_note(kind: DeployerKind, is_deletion: bool) -> &'static str {
    match (kind, is_deletion) {
        (DeployerKind::HelmRelease, false) => "The change belongs in the release's values. Otherwise the next helm upgrade can undo it.",
        (DeployerKind::HelmRelease, true) => {
            "Remove it from the release, or uninstall that. Otherwise the next helm upgrade creates it again."
        }
        (DeployerKind::HelmChart, false) => "The change belongs in the chart's values. Otherwise the next deployment can undo it.",
        (DeployerKind::HelmChart, true) => "The next deployment of the chart creates it again.",
        (DeployerKind::ArgoApplication | DeployerKind::FluxHelmRelease | DeployerKind::FluxKustomization, false) => {
            "The change belongs in its source. Otherwise the next sync can undo it, even while this operation runs."
        }
        (DeployerKind::ArgoApplication | DeployerKind::FluxHelmRelease | DeployerKind::FluxKustomization, true) => {
            "Remove it from its source. Otherwise the next sync can create it again."
        }
    }
}
