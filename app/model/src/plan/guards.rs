//! Guards shared by all changes to an existing ensemble. Each checks one fact and has no side effects.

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

/// Returns the guards that restart and scale share. Each plan adds its own for non-serving voters.
pub(super) fn common(s: &Situation<'_>) -> Vec<Guard> {
    let may = panel_may_not(&s.status.name, s.missing);
    let members = if s.is_stopped() {
        // The other member checks don't apply to a stopped ensemble.
        vec![Some(Guard::blocks(GuardFact::IsStopped { stopped: true }))]
    } else {
        vec![state_known(s), lists_agree(s), one_leader(s), data_agrees(s), no_rollout(s), size_settled(s)]
    };
    [managed_by_other(s), may].into_iter().chain(members).chain([no_other_operation(s)]).flatten().collect()
}

/// Blocks up front if Menagerie lacks Kubernetes permissions, because a partial change is worse than none.
pub(super) fn panel_may_not(name: &EnsembleName, missing: &[Permission]) -> Option<Guard> {
    let fact = || GuardFact::PanelMayNot { cluster: name.cluster.clone(), namespace: name.namespace.clone(), missing: missing.to_vec() };
    (!missing.is_empty()).then(|| Guard::blocks(fact()))
}

pub(super) fn managed_by_other(s: &Situation<'_>) -> Option<Guard> {
    let top = s.status.chain.first().map(|top| (top.kind.clone(), top.name.clone()));
    let (kind, name) = top.unwrap_or_else(|| ("controller".into(), String::new()));
    s.is_foreign().then(|| Guard::blocks(GuardFact::ManagedByOther { kind, name }))
}

/// Blocks if a parent object would revert the write, as a SolrCloud does for its `ZookeeperCluster`. Members can still be restarted or
/// replaced.
pub(super) fn written_back(s: &Situation<'_>, action: ActionKind) -> Option<Guard> {
    let above = s.status.above().filter(|_| !matches!(action, ActionKind::Restart | ActionKind::Replace))?;
    Some(Guard::blocks(GuardFact::ManagedByOther { kind: above.kind.clone(), name: above.name.clone() }))
}

/// Returns a blocking guard for each operator problem that `blocks` selects.
pub(super) fn owners_well(s: &Situation<'_>, blocks: fn(&OwnerTrouble) -> bool) -> Vec<Guard> {
    let in_the_way = s.troubles.iter().map(|(trouble, _)| trouble).filter(|trouble| blocks(trouble));
    in_the_way.map(|trouble| Guard::blocks(GuardFact::OwnerTroubled { trouble: trouble.clone() })).collect()
}

/// Blocks while any voter's state is unknown, because a wrong guess could cost the quorum.
fn state_known(s: &Situation<'_>) -> Option<Guard> {
    // For an external member, only the leader's report is available.
    let silent = s.voters().any(|voter| voter.state == MemberState::Unknown || voter.facts.is_none() && voter.state.serves());
    let old = s.status.findings.iter().any(|finding| matches!(finding, Finding::KubernetesSilent { .. }));
    let nobody = s.voters().next().is_none();
    (s.status.health == Health::Unknown || silent || old || nobody).then(|| Guard::blocks(GuardFact::StateUnknown))
}

/// Blocks if the server lists differ, because the membership defines the quorum.
fn lists_agree(s: &Situation<'_>) -> Option<Guard> {
    let differ = |finding: &Finding| matches!(finding, Finding::ListsDiffer { .. } | Finding::ListOfAnother { .. });
    s.status.findings.iter().any(differ).then(|| Guard::blocks(GuardFact::ListsDiffer))
}

pub(super) fn one_leader(s: &Situation<'_>) -> Option<Guard> {
    let leader = s.leader();
    let fact = GuardFact::OneLeader { leader };
    Some(if leader.is_some() { Guard::passes(fact) } else { Guard::blocks(fact) })
}

/// Blocks if the data has diverged: the same zxid with a clearly different znode count, or a different digest. A user must investigate
/// first.
pub(super) fn data_agrees(s: &Situation<'_>) -> Option<Guard> {
    s.status.findings.iter().find_map(Finding::data_differs).map(|myid| Guard::blocks(GuardFact::DataDiffers { myid }))
}

/// Warns if members restart on a release that is known to lose writes on restart. Single-member ensembles aren't affected.
pub(super) fn release_loses_writes(s: &Situation<'_>, steps: &[PlannedStep]) -> Option<Guard> {
    let version =
        s.status.version.as_ref().filter(|version| Known::against(version).is_some_and(|known| known.flaw == ReleaseFlaw::LosesWrites))?;
    (members_end(s, steps) && s.voters().count() > 1).then(|| Guard::warns(GuardFact::ReleaseFlawed { version: version.clone() }))
}

/// Warns if other programs in the pods, such as a broker, terminate with the server.
pub(super) fn pods_shared(s: &Situation<'_>, steps: &[PlannedStep]) -> Option<Guard> {
    (members_end(s, steps) && !s.beside.is_empty()).then(|| Guard::warns(GuardFact::PodsShared { programs: s.beside.to_vec() }))
}

fn members_end(s: &Situation<'_>, steps: &[PlannedStep]) -> bool {
    let serving = s.status.strip.quorum().serving;
    steps.iter().any(|planned| planned.during.quorum().serving < serving)
}

/// Blocks during a Kubernetes rollout. With `OnDelete`, differing revisions only mean that a change is waiting for pods to be deleted.
fn no_rollout(s: &Situation<'_>) -> Option<Guard> {
    let differs = s.status.findings.iter().any(|finding| matches!(finding, Finding::RolloutRunning { .. }));
    let running = differs && s.update_strategy != "OnDelete";
    let fact = GuardFact::NoRollout { running };
    Some(if running { Guard::blocks(fact) } else { Guard::passes(fact) })
}

/// Blocks while an operator is adding or removing members, because it wouldn't allow for another member being down.
///
/// Scaling has finished when the declared size, the StatefulSet's replicas, the member count and the voter count are equal.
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

/// Warns that connected clients lose the ensemble. Returns `None` if the count is unknown, which isn't the same as zero.
pub(super) fn clients(s: &Situation<'_>) -> Option<Guard> {
    let fact = |clients| GuardFact::ClientsConnected { clients };
    match s.status.clients {
        Some(0) => Some(Guard::passes(fact(0))),
        Some(clients) => Some(Guard::warns(fact(clients))),
        None => None,
    }
}

/// Returns a guard for each voter that isn't serving or is terminating, or one passing guard if there are none.
///
/// Voters in `tolerated` only cause a warning. All others block.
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
