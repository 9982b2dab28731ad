//! The guards that every change of an existing ensemble must pass. Each looks at one fact and says what it found; none acts on it.

use super::{Guard, GuardFact, PlannedStep, Situation};
use crate::{
    EnsembleName, Health, MyId, Permission,
    action::ActionKind,
    ensemble::{
        finding::{DownCause, Finding},
        member::{Member, MemberState},
        owner_trouble::OwnerTrouble,
        release::{Known, ReleaseFlaw},
    },
};

/// Guards that restart and scale share; those about voters that do not serve are each plan's own.
pub(super) fn common(s: &Situation<'_>) -> Vec<Guard> {
    let may = panel_may_not(&s.status.name, s.missing);
    let members = if s.is_stopped() {
        // Of members that are not wanted nothing else is to be said.
        vec![Some(Guard::blocks(GuardFact::IsStopped { stopped: true }))]
    } else {
        vec![state_known(s), lists_agree(s), one_leader(s), data_agrees(s), no_rollout(s), size_settled(s)]
    };
    [managed_by_other(s), may].into_iter().chain(members).chain([no_other_operation(s)]).flatten().collect()
}

/// What Kubernetes does not give is said before anything is begun: half of a change is worse than none.
pub(super) fn panel_may_not(name: &EnsembleName, missing: &[Permission]) -> Option<Guard> {
    let fact = || GuardFact::PanelMayNot { cluster: name.cluster.clone(), namespace: name.namespace.clone(), missing: missing.to_vec() };
    (!missing.is_empty()).then(|| Guard::blocks(fact()))
}

pub(super) fn managed_by_other(s: &Situation<'_>) -> Option<Guard> {
    let top = s.status.chain.first().map(|top| (top.kind.clone(), top.name.clone()));
    let (kind, name) = top.unwrap_or_else(|| ("controller".into(), String::new()));
    s.is_foreign().then(|| Guard::blocks(GuardFact::ManagedByOther { kind, name }))
}

/// An object above the one that would be written writes its own values back: SolrCloud over a `ZookeeperCluster`, for one. Members may be replaced all
/// the same.
pub(super) fn written_back(s: &Situation<'_>, action: ActionKind) -> Option<Guard> {
    let above = s.status.above().filter(|_| !matches!(action, ActionKind::Restart | ActionKind::Replace))?;
    Some(Guard::blocks(GuardFact::ManagedByOther { kind: above.kind.clone(), name: above.name.clone() }))
}

/// One blocking guard for each state of the operator's objects in which this must not be done.
pub(super) fn owners_well(s: &Situation<'_>, blocks: fn(&OwnerTrouble) -> bool) -> Vec<Guard> {
    let in_the_way = s.troubles.iter().map(|(trouble, _)| trouble).filter(|trouble| blocks(trouble));
    in_the_way.map(|trouble| Guard::blocks(GuardFact::OwnerTroubled { trouble: trouble.clone() })).collect()
}

/// Blocks while nobody knows how a voter is: a guess must not cost a quorum.
fn state_known(s: &Situation<'_>) -> Option<Guard> {
    // Of one that runs elsewhere only its leader's word is known.
    let silent = s.voters().any(|voter| voter.state == MemberState::Unknown || voter.facts.is_none() && voter.state.serves());
    let old = s.status.findings.iter().any(|finding| matches!(finding, Finding::KubernetesSilent { .. }));
    let nobody = s.voters().next().is_none();
    (s.status.health == Health::Unknown || silent || old || nobody).then(|| Guard::blocks(GuardFact::StateUnknown))
}

/// Who belongs to it decides what a quorum is.
fn lists_agree(s: &Situation<'_>) -> Option<Guard> {
    let differ = |finding: &Finding| matches!(finding, Finding::ListsDiffer { .. } | Finding::ListOfAnother { .. });
    s.status.findings.iter().any(differ).then(|| Guard::blocks(GuardFact::ListsDiffer))
}

pub(super) fn one_leader(s: &Situation<'_>) -> Option<Guard> {
    let leader = s.leader();
    let fact = GuardFact::OneLeader { leader };
    Some(if leader.is_some() { Guard::passes(fact) } else { Guard::blocks(fact) })
}

/// Equal zxid and clearly different numbers of znodes, or another digest: the data diverged. Nothing may be automated before a person has looked.
pub(super) fn data_agrees(s: &Situation<'_>) -> Option<Guard> {
    s.status.findings.iter().find_map(Finding::data_differs).map(|myid| Guard::blocks(GuardFact::DataDiffers { myid }))
}

/// Members that restart in a release that is known to lose writes then. Nobody's writes are lost with a single one.
pub(super) fn release_loses_writes(s: &Situation<'_>, steps: &[PlannedStep]) -> Option<Guard> {
    let version =
        s.status.version.as_ref().filter(|version| Known::against(version).is_some_and(|known| known.flaw == ReleaseFlaw::LosesWrites))?;
    (members_end(s, steps) && s.voters().count() > 1).then(|| Guard::warns(GuardFact::ReleaseFlawed { version: version.clone() }))
}

/// A broker in the same pod goes with the server.
pub(super) fn pods_shared(s: &Situation<'_>, steps: &[PlannedStep]) -> Option<Guard> {
    (members_end(s, steps) && !s.beside.is_empty()).then(|| Guard::warns(GuardFact::PodsShared { programs: s.beside.to_vec() }))
}

fn members_end(s: &Situation<'_>, steps: &[PlannedStep]) -> bool {
    let serving = s.status.strip.quorum().serving;
    steps.iter().any(|planned| planned.during.quorum().serving < serving)
}

/// With `OnDelete`, revisions that differ are a change that waits for pods to be deleted, not a rollout that deletes them.
fn no_rollout(s: &Situation<'_>) -> Option<Guard> {
    let differs = s.status.findings.iter().any(|finding| matches!(finding, Finding::RolloutRunning { .. }));
    let running = differs && s.update_strategy != "OnDelete";
    let fact = GuardFact::NoRollout { running };
    Some(if running { Guard::blocks(fact) } else { Guard::passes(fact) })
}

/// An operator that still adds or removes members takes nobody's word for it that one more is away. What it was told, what its StatefulSet wants,
/// who is there and who votes are one number once it has ended.
fn size_settled(s: &Situation<'_>) -> Option<Guard> {
    let size = s.size?;
    let (wanted, voters) = (s.status.replicas, s.voters().count() as u16);
    let declared = size.declared.unwrap_or(wanted);
    let settled = declared == wanted && s.status.members.len() == usize::from(wanted) && voters == declared;
    (!settled).then(|| Guard::blocks(GuardFact::SizeUnsettled { object: size.object.clone(), declared, wanted, voters }))
}

pub(super) fn no_other_operation(s: &Situation<'_>) -> Option<Guard> {
    let fact = GuardFact::NoOtherOperation { running: s.running.cloned() };
    Some(if s.running.is_some() { Guard::blocks(fact) } else { Guard::passes(fact) })
}

/// Who is connected loses the ensemble. Nobody known is not the same as nobody.
pub(super) fn clients(s: &Situation<'_>) -> Option<Guard> {
    let fact = |clients| GuardFact::ClientsConnected { clients };
    match s.status.clients {
        Some(0) => Some(Guard::passes(fact(0))),
        Some(clients) => Some(Guard::warns(fact(clients))),
        None => None,
    }
}

/// One blocking guard for each voter that does not serve, or is about to end, and is not among `spared`, or one that passes when all serve.
pub(super) fn voters_serve(s: &Situation<'_>, spared: &[MyId]) -> Vec<Guard> {
    if s.is_stopped() {
        return Vec::new();
    }
    let lost: Vec<&Member> = s.voters().filter(|voter| !voter.serves_on()).collect();
    if lost.is_empty() {
        let voters = s.voters().count() as u16;
        return vec![Guard::passes(GuardFact::AllVotersServe { serving: voters, voters })];
    }
    let guard = |voter: &Member| match voter.myid {
        myid if spared.contains(&myid) => Guard::warns(GuardFact::VoterRestartsFirst { myid }),
        myid => Guard::blocks(GuardFact::VoterDown { myid, cause: cause(s, myid) }),
    };
    lost.into_iter().map(guard).collect()
}

fn cause(s: &Situation<'_>, member: MyId) -> Option<DownCause> {
    let ending = s.voters().any(|voter| voter.myid == member && voter.state.serves());
    let found = s.status.findings.iter().find_map(|finding| finding.keeps_down(member));
    found.or(ending.then_some(DownCause::Terminating))
}

#[cfg(test)]
mod tests;
