//! Plans the replacement of a member whose node is dead, whose volume is gone or corrupt, or whose
//! data differs from the majority's.
//!
//! Its pod and claims are deleted. The new, empty member syncs from the others, which must form a
//! quorum without it.

mod agreement;

use menagerie_model::{
    MemberState, MyId, Quorum, Uid,
    actions::{
        intent::Intent,
        last_good::Unverified,
        repair::RepairFact,
        replace::{LostMember, PlannedClaim, ReplaceFact},
    },
    ensemble::{driver::ScalingMethod, finding::Finding, member::Member, storage::StorageLocation},
    plan::{DiffLine, Guard, GuardFact, Plan, Step},
};

use super::{
    context::PlanContext,
    guards,
    restart::{REJOIN_S, rejoin_s},
    simulation::QuorumSimulation,
};
use crate::assemble;

pub use agreement::{Safeguard, VolumeFate};

/// The phase of a claim whose volume no longer exists.
const PHASE_LOST: &str = "Lost";
/// A typical time to export a small tree.
const EXPORT_S: u16 = 5;
/// The prefixes that Helm charts use for transaction log claims.
const LOG_CLAIM_PREFIXES: [&str; 5] =
    ["datalog-", "datalogdir-", "data-log-", "txnlog-", "txn-log-"];

pub(crate) fn lost_member(member: &Member, resources: &MemberResources) -> LostMember {
    let claim = member.volume.as_ref().zip(resources.claim_uid.clone());
    LostMember {
        myid: member.myid,
        pod: member.pod.clone(),
        uid: member.facts.as_ref().map(|facts| facts.uid.clone()),
        claim: claim.map(|(volume, uid)| PlannedClaim { name: volume.claim.clone(), uid }),
        log_claim: resources.log_claim.clone(),
        node: if resources.node_is_lost {
            member.facts.as_ref().and_then(|facts| facts.node.clone())
        } else {
            None
        },
    }
}

/// Returns the member's second claim that holds snapshots or the transaction log.
///
/// Falls back to conventional names if the locations are unknown, as they may be for a member that
/// never ran.
pub fn log_claim(member: &Member) -> Option<&String> {
    let storage = &member.storage;
    let is_unknown = [&storage.data, &storage.log].contains(&&StorageLocation::Unknown);
    for claim in &storage.other_claims {
        if storage.active_claims().chain(storage.deleting_claims()).any(|used| used == claim) {
            return Some(claim);
        }
    }
    if !is_unknown {
        return None;
    }
    storage.other_claims.iter().find(|claim| {
        let template = claim.strip_suffix(member.pod.as_str());
        template.is_some_and(|template| LOG_CLAIM_PREFIXES.contains(&template))
    })
}

/// Facts about the member's claims and node that aren't cached, and are read at planning time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemberResources {
    pub claim_uid: Option<Uid>,
    /// The claim that `log_claim` names.
    pub log_claim: Option<PlannedClaim>,
    /// Whether the node is gone or unreachable.
    pub node_is_lost: bool,
    /// The PersistentVolumes of its claims. This field and the next are only read if its data
    /// differs.
    pub volumes: Vec<String>,
    /// The worst fate among them.
    pub volume_fate: VolumeFate,
    /// Whether there is backup storage for an export of its znodes.
    pub can_export: bool,
}

/// Plans the replacement of a member.
pub fn plan(cx: &PlanContext<'_>, myid: MyId, resources: &MemberResources) -> Plan {
    let mut guards = preconditions(cx, myid);
    let mut sim = QuorumSimulation::new(cx);
    if let Some(member) = find_member(cx, myid) {
        let lost = lost_member(member, resources);
        guards.extend(lost.node.clone().map(|node| Guard::warns(ReplaceFact::NodeLost { node })));
        let claims = lost
            .claims()
            .map(|claim| claim.name.clone())
            .reduce(|all, next| format!("{all}, {next}"));
        guards.push(Guard::warns(ReplaceFact::DataReplaced { myid, claim: claims }));
        let safeguard = Safeguard::choose(cx.status, member, resources);
        guards.extend(safeguard.guard(myid, resources));
        simulate(&mut sim, cx, lost, safeguard);
    }
    assemble(cx, Intent::Replace { myid }, guards, sim.finish())
}

/// Returns the reason why the member can't be replaced, if there is one.
pub fn blocker(cx: &PlanContext<'_>, myid: MyId) -> Option<GuardFact> {
    Guard::first_blocker(preconditions(cx, myid))
}

/// Returns the member to suggest for replacement: the first with a problem that won't resolve
/// itself. `None` for a healthy ensemble.
pub fn candidate(cx: &PlanContext<'_>) -> Option<MyId> {
    let diverged = cx.status.outlier();
    cx.status
        .members
        .iter()
        .filter(|member| {
            (member.votes() || member.facts.is_some()) && !cx.status.is_scaled_away(member)
        })
        .find(|member| is_lost(cx, member) || diverged == Some(member.myid))
        .map(|member| member.myid)
}

fn is_lost(cx: &PlanContext<'_>, member: &Member) -> bool {
    let is_down = member.state == MemberState::Down
        && !cx.last_good.has_unverified_template(&cx.status.members, member);
    let has_fixable_fault = cx.status.findings.iter().any(|finding| match finding {
        Finding::Faulty { members, fault } => {
            fault.is_fixed_by_replacing() && members.contains(&member.myid)
        }
        _ => false,
    });
    is_down || has_lost_volume(member) || has_fixable_fault
}

fn preconditions(cx: &PlanContext<'_>, myid: MyId) -> Vec<Guard> {
    let permissions = guards::missing_permissions(&cx.status.name, cx.missing);
    let mut guards: Vec<Guard> =
        [guards::managed_by_other(cx), permissions].into_iter().flatten().collect();
    if cx.is_stopped() {
        guards.push(Guard::blocks(GuardFact::IsStopped { stopped: true }));
        return guards;
    }
    guards.extend(guards::one_leader(cx));
    guards.extend(agreement::check_others(cx.status, myid));
    guards.extend(guards::no_other_operation(cx));
    match find_member(cx, myid) {
        None => guards.push(Guard::blocks(GuardFact::NoSuchMember { myid })),
        Some(member) => {
            if cx.status.is_scaled_away(member) {
                let replicas = cx.status.replicas;
                guards.push(Guard::blocks(ReplaceFact::MemberScaledAway { myid, replicas }));
            }
            if !cx.status.differs(myid) {
                guards.extend(check_not_serving(member));
            }
            // With an unverified template the data may be intact, and a replacement would fail the
            // same way. Only block if a repair can restore the template, or a lost member could
            // never be replaced.
            let is_unverified = cx.last_good.has_unverified_template(&cx.status.members, member)
                && !member.state.is_serving();
            if is_unverified && cx.status.scaling == ScalingMethod::Menagerie {
                guards.push(Guard::blocks(RepairFact::Unverified { part: Unverified::Template }));
            }
            guards.push(check_remaining_quorum(cx, myid));
        }
    }
    guards
}

fn find_member<'a>(cx: &PlanContext<'a>, myid: MyId) -> Option<&'a Member> {
    cx.status.members.iter().find(|member| member.myid == myid)
}

fn has_lost_volume(member: &Member) -> bool {
    member.volume.as_ref().is_some_and(|volume| volume.phase == PHASE_LOST)
}

/// Blocks if the member is serving or starting, so that good data isn't discarded. A member whose
/// volume is lost is exempt.
fn check_not_serving(member: &Member) -> Option<Guard> {
    let myid = member.myid;
    match member.state {
        _ if has_lost_volume(member) => None,
        state if state.is_serving() => Some(Guard::blocks(ReplaceFact::MemberServes { myid })),
        MemberState::Starting => Some(Guard::blocks(ReplaceFact::MemberStarts { myid })),
        _ => None,
    }
}

/// Checks that the other voters form a quorum, which has every committed write for the new member
/// to sync.
fn check_remaining_quorum(cx: &PlanContext<'_>, myid: MyId) -> Guard {
    let voters = cx.voters().count() as u16;
    let serving =
        cx.voters().filter(|voter| voter.myid != myid && voter.keeps_serving()).count() as u16;
    let fact = GuardFact::Replace(ReplaceFact::OthersServe {
        serving,
        needed: Quorum { voters, serving }.needed(),
    });
    if cx.status.has_quorum_without(myid) { Guard::passes(fact) } else { Guard::blocks(fact) }
}

fn simulate(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    lost: LostMember,
    safeguard: Safeguard,
) {
    let namespace = &cx.status.name.namespace;
    sim.push(Step::Recheck, 1);
    if safeguard == Safeguard::Export {
        sim.push(Step::SaveMemberData { myid: lost.myid, pod: lost.pod.clone() }, EXPORT_S);
    }
    let vote_s = if cx.status.driver.members_promote_themselves() { REJOIN_S } else { 0 };
    sim.restart(
        Step::ReplaceMember { lost: lost.clone() },
        lost.myid,
        rejoin_s(cx) + REJOIN_S + vote_s + cx.pace.steady_s,
    );
    for claim in lost.claims() {
        let object = format!("PersistentVolumeClaim {namespace}/{}", claim.name);
        sim.record_write(object, DiffLine::deletion(&claim.uid));
    }
    if let Some(uid) = &lost.uid {
        sim.record_write(format!("Pod {namespace}/{}", lost.pod), DiffLine::deletion(uid));
    }
    sim.push(Step::Watch { seconds: cx.pace.watch_s }, cx.pace.watch_s);
}

#[cfg(test)]
mod tests;
