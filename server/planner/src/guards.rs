//! Guards shared by all changes to an existing ensemble. Each checks one fact and has no side
//! effects.
//!
//! # Invariants
//!
//! - A member that the quorum needs is removed only after the user has confirmed the outage.

use menagerie_model::{
    EnsembleName, Health, MyId, Permission,
    actions::{ActionKind, replace::AgreementFact, size::ScaleFact},
    ensemble::{
        finding::{DownCause, Finding},
        member::{Member, MemberState},
        operator_problem::OperatorProblem,
        release::{KnownIssue, ReleaseFlaw},
    },
    plan::{Guard, GuardFact, PlannedStep},
};

use super::{configure, context::PlanContext, upgrade};

/// Returns the guards shared by rolling changes and scaling. Each plan adds its own for non-serving
/// voters.
pub(crate) fn common(cx: &PlanContext<'_>) -> Vec<Guard> {
    let mut guards = Vec::new();
    guards.extend(managed_by_other(cx));
    guards.extend(missing_permissions(&cx.status.name, cx.missing));
    if cx.is_stopped() {
        // The other member checks don't apply to a stopped ensemble.
        guards.push(Guard::blocks(GuardFact::IsStopped { stopped: true }));
    } else {
        guards.extend(state_known(cx));
        guards.extend(lists_agree(cx));
        guards.extend(one_leader(cx));
        guards.extend(data_agrees(cx));
        guards.extend(no_rollout(cx));
        guards.extend(size_settled(cx));
    }
    guards.extend(no_other_operation(cx));
    guards
}

/// Blocks up front if Menagerie lacks Kubernetes permissions, because a partial change is worse
/// than none.
pub(crate) fn missing_permissions(name: &EnsembleName, missing: &[Permission]) -> Option<Guard> {
    if missing.is_empty() {
        return None;
    }
    Some(Guard::blocks(GuardFact::MissingPermissions {
        cluster: name.cluster.clone(),
        namespace: name.namespace.clone(),
        missing: missing.to_vec(),
    }))
}

pub(crate) fn managed_by_other(cx: &PlanContext<'_>) -> Option<Guard> {
    if !cx.is_foreign() {
        return None;
    }
    Some(Guard::blocks(match cx.status.chain.first() {
        Some(top) => GuardFact::ManagedByOther { kind: top.kind.clone(), name: top.name.clone() },
        None => GuardFact::ManagedByOther { kind: "controller".into(), name: String::new() },
    }))
}

/// Blocks if a parent object would revert the write, as a SolrCloud does for its
/// `ZookeeperCluster`.
pub(crate) fn reverted_by_parent(cx: &PlanContext<'_>, action: ActionKind) -> Option<Guard> {
    if !action.writes_declared_object() {
        return None;
    }
    let parent = cx.status.unwatched_owner()?;
    Some(Guard::blocks(GuardFact::ManagedByOther {
        kind: parent.kind.clone(),
        name: parent.name.clone(),
    }))
}

/// Warns if the object's source still has the old state. It doesn't block, because labels stay
/// behind when a tool lets go of an object.
pub(crate) fn undone_by_deployer(cx: &PlanContext<'_>, action: ActionKind) -> Option<Guard> {
    let involves_deployer = match action {
        ActionKind::Upgrade => upgrade::deployed::applies(cx),
        ActionKind::Configure => configure::deployed::applies(cx),
        _ => action.is_adoption(),
    };
    if !action.writes_declared_object() || involves_deployer {
        return None;
    }
    let deployer = cx.status.deployer.as_deref()?;
    Some(Guard::warns(GuardFact::DeployedBy {
        deployer: deployer.clone(),
        is_deletion: action == ActionKind::Delete,
    }))
}

/// Returns a blocking guard for each operator problem that `blocks` selects.
pub(crate) fn operator_problems(
    cx: &PlanContext<'_>,
    blocks: fn(&OperatorProblem) -> bool,
) -> Vec<Guard> {
    let blocking = cx.problems.iter().map(|(problem, _)| problem).filter(|problem| blocks(problem));
    blocking
        .map(|problem| Guard::blocks(GuardFact::OperatorProblem { problem: problem.clone() }))
        .collect()
}

/// Blocks while any voter's state is unknown, because a wrong guess could cost the quorum.
fn state_known(cx: &PlanContext<'_>) -> Option<Guard> {
    // For an external member, only the leader's report is available.
    let has_unknown_voter = cx.voters().any(|voter| {
        voter.state == MemberState::Unknown || voter.facts.is_none() && voter.state.is_serving()
    });
    let has_no_voters = cx.voters().next().is_none();
    let is_unknown = cx.status.health == Health::Unknown || cx.status.is_stale();
    (is_unknown || has_unknown_voter || has_no_voters)
        .then(|| Guard::blocks(GuardFact::StateUnknown))
}

/// Blocks if the server lists differ, because the membership defines the quorum.
fn lists_agree(cx: &PlanContext<'_>) -> Option<Guard> {
    let lists_differ = cx.status.findings.iter().any(|finding| {
        matches!(finding, Finding::ListsDiffer { .. } | Finding::ForeignServerList { .. })
    });
    lists_differ.then(|| Guard::blocks(GuardFact::ListsDiffer))
}

pub(crate) fn one_leader(cx: &PlanContext<'_>) -> Option<Guard> {
    let leader = cx.leader();
    let fact = GuardFact::OneLeader { leader };
    Some(if leader.is_some() { Guard::passes(fact) } else { Guard::blocks(fact) })
}

/// Blocks if the data of any members was seen to differ. A restart or an election could spread the
/// wrong copy.
pub(crate) fn data_agrees(cx: &PlanContext<'_>) -> Option<Guard> {
    cx.status.findings.iter().find_map(difference_blocker)
}

pub(crate) fn difference_blocker(finding: &Finding) -> Option<Guard> {
    match finding {
        Finding::MemberDiverged { myid } => {
            Some(Guard::blocks(GuardFact::DataDiffers { myid: *myid }))
        }
        Finding::DataDisputed { members } => {
            Some(Guard::blocks(AgreementFact::Disputed { members: members.clone() }))
        }
        _ => None,
    }
}

/// Warns if members restart on a release that is known to lose writes on restart. Single-member
/// ensembles aren't affected.
pub(crate) fn release_loses_writes(cx: &PlanContext<'_>, steps: &[PlannedStep]) -> Option<Guard> {
    let version = cx.status.version.as_ref().filter(|version| {
        KnownIssue::for_version(version).is_some_and(|issue| issue.flaw == ReleaseFlaw::LosesWrites)
    })?;
    (stops_members(cx, steps) && cx.voters().count() > 1)
        .then(|| Guard::warns(GuardFact::ReleaseFlawed { version: version.clone() }))
}

/// Warns if other programs in the pods, such as a broker, terminate with the server.
pub(crate) fn pods_shared(cx: &PlanContext<'_>, steps: &[PlannedStep]) -> Option<Guard> {
    (stops_members(cx, steps) && !cx.colocated.is_empty())
        .then(|| Guard::warns(GuardFact::PodsShared { programs: cx.colocated.to_vec() }))
}

fn stops_members(cx: &PlanContext<'_>, steps: &[PlannedStep]) -> bool {
    let serving = cx.status.quorum_bar.quorum().serving;
    steps.iter().any(|planned| planned.during.quorum().serving < serving)
}

/// Blocks during a Kubernetes rollout. With `OnDelete`, differing revisions only mean that a change
/// is waiting for pods to be deleted.
fn no_rollout(cx: &PlanContext<'_>) -> Option<Guard> {
    let differs = cx.status.findings.iter().any(|finding| {
        matches!(finding, Finding::RolloutRunning { .. } | Finding::RolloutLosesData { .. })
    });
    let running = differs && !cx.update_strategy.is_on_delete();
    let fact = GuardFact::NoRollout { running };
    Some(if running { Guard::blocks(fact) } else { Guard::passes(fact) })
}

/// Blocks while an operator is adding or removing members, because it wouldn't allow for another
/// member being down.
///
/// Scaling has finished when the declared size, the StatefulSet's replicas, the member count and
/// the voter count are equal.
fn size_settled(cx: &PlanContext<'_>) -> Option<Guard> {
    let size = cx.size?;
    let replicas = cx.status.replicas;
    let voters = cx.voters().count() as u16;
    let declared = size.declared.unwrap_or(replicas);
    let settled = declared == replicas
        && cx.status.members.len() == usize::from(replicas)
        && voters == declared;
    (!settled).then(|| {
        Guard::blocks(ScaleFact::SizeUnsettled {
            object: size.object.clone(),
            declared,
            replicas,
            voters,
        })
    })
}

pub(crate) fn no_other_operation(cx: &PlanContext<'_>) -> Option<Guard> {
    let fact = GuardFact::NoOtherOperation { running: cx.running.cloned() };
    Some(if cx.running.is_some() { Guard::blocks(fact) } else { Guard::passes(fact) })
}

/// Warns that connected clients lose the ensemble. Returns `None` if the count is unknown, which
/// isn't the same as zero.
pub(crate) fn clients(cx: &PlanContext<'_>) -> Option<Guard> {
    let clients = cx.status.clients?;
    let fact = GuardFact::ClientsConnected { clients };
    Some(if clients == 0 { Guard::passes(fact) } else { Guard::warns(fact) })
}

/// Returns a guard for each voter that isn't serving or is terminating, or one passing guard if
/// there are none.
///
/// Voters in `tolerated` only cause a warning. All others block.
pub(crate) fn voters_serve(cx: &PlanContext<'_>, tolerated: &[MyId]) -> Vec<Guard> {
    if cx.is_stopped() {
        return Vec::new();
    }
    let down: Vec<&Member> = cx.voters().filter(|voter| !voter.keeps_serving()).collect();
    if down.is_empty() {
        let voters = cx.voters().count() as u16;
        return vec![Guard::passes(GuardFact::AllVotersServe { serving: voters, voters })];
    }
    down.into_iter()
        .map(|voter| match voter.myid {
            myid if tolerated.contains(&myid) => {
                Guard::warns(GuardFact::VoterRestartsFirst { myid })
            }
            myid => Guard::blocks(GuardFact::VoterDown { myid, cause: down_cause(cx, myid) }),
        })
        .collect()
}

fn down_cause(cx: &PlanContext<'_>, member: MyId) -> Option<DownCause> {
    let is_terminating = cx.voters().any(|voter| voter.myid == member && voter.state.is_serving());
    let reported = cx.status.all_findings().find_map(|finding| finding.down_cause(member));
    reported.or(is_terminating.then_some(DownCause::Terminating))
}

#[cfg(test)]
mod tests;
