//! Plans a rolling restart.
//!
//! Non-serving members go first, then observers, then followers and finally the leader, so there is at most one election. Alternatively,
//! the owner performs the restart (`by_owner`).

mod by_owner;
mod ways;

pub use ways::RestartWay;

use super::{
    DiffLine, Guard, GuardFact, GuardOutcome, Intent, Plan, RestartBy, Situation, Step,
    copies::{self, Ending},
    guards,
    rehearsal::Rehearsal,
};
use crate::{
    MyId,
    ensemble::{
        driver::{DriverKind, Layout},
        finding::Finding,
        member::{Member, MemberState},
        owner_trouble::OwnerTrouble,
    },
};

/// Time from deleting a pod until its server follows again, if the image is present (measured: 4.4 to 8.8 s with 200,000 znodes).
pub(super) const BACK_S: u16 = 8;
/// Time for which writes stop during a leader election (measured: 1.1 to 1.9 s).
pub(super) const ELECTION_S: u16 = 2;

/// Startup time of a member under the pravega operator with its default probes (measured: 61 to 64 s for two members).
pub(super) const PRAVEGA_START_S: u16 = 30;
/// The stop hook of pravega's image waits this long while clients are connected.
const PRAVEGA_DRAIN_S: u16 = 30;

/// Estimates the seconds from the deletion of a pod until its server follows again.
pub(super) fn back_s(s: &Situation<'_>) -> u16 {
    match s.status.driver {
        DriverKind::Pravega | DriverKind::OpenSaola if s.status.clients.is_some_and(|clients| clients > 0) => {
            PRAVEGA_DRAIN_S + PRAVEGA_START_S
        }
        DriverKind::Pravega | DriverKind::OpenSaola => PRAVEGA_START_S,
        DriverKind::StatefulSet | DriverKind::Stackable | DriverKind::Foreign => BACK_S,
    }
}

/// Plans a restart of every member.
pub fn plan(s: &Situation<'_>, by: RestartBy) -> Plan {
    match by {
        RestartBy::Panel => by_panel(s),
        RestartBy::Owner | RestartBy::Annotation => by_owner::plan(s, by),
    }
}

fn by_panel(s: &Situation<'_>) -> Plan {
    let spared = restart_heals(s);
    let mut guards = guards::common(s);
    // A restart is how members pick up a corrected server list, so differing lists only warn.
    guards.iter_mut().filter(|guard| guard.fact == GuardFact::ListsDiffer).for_each(|guard| guard.outcome = GuardOutcome::Warns);
    guards.extend(guards::owners_well(s, OwnerTrouble::blocks_restart));
    guards.extend(guards::voters_serve(s, &spared));
    guards.extend(copies::guards(s, Ending::InTurn));
    guards.extend(writes_pause(s));
    guards.extend(update_strategy(s));
    let faults = lasting_faults(s);
    let mut rehearsed = rehearse(s).end();
    if !faults.is_empty() {
        // The operation waits at the first faulty member, so no later step finds the ensemble better than it is now.
        let is_faulty = |myid: &MyId| {
            faults.iter().any(|guard| matches!(&guard.fact, GuardFact::FaultOutlivesRestart { members, .. } if members.contains(myid)))
        };
        let from_faulty =
            rehearsed.steps.iter_mut().skip_while(|planned| !matches!(&planned.step, Step::RestartMember { myid, .. } if is_faulty(myid)));
        for planned in from_faulty.skip(1) {
            planned.during = s.status.strip.clone();
        }
        rehearsed.after = s.status.strip.clone();
    }
    guards.extend(faults);
    Plan::new(s, Intent::RESTART, guards, rehearsed)
}

/// Warns of faults that a restart alone doesn't fix. They don't block, because the cause may already have been removed.
fn lasting_faults(s: &Situation<'_>) -> Vec<Guard> {
    let warning = |finding: &Finding| match finding {
        Finding::Faulty { members, fault } if !fault.may_pass() => {
            Some(Guard::warns(GuardFact::FaultOutlivesRestart { members: members.clone(), fault: fault.clone() }))
        }
        _ => None,
    };
    s.status.findings.iter().filter_map(warning).collect()
}

/// Returns the reason why Menagerie can't restart the members itself, if there is one.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    by_panel(s).obstacle().cloned()
}

/// Sorts members into restart order: non-serving members, observers, followers, the leader.
pub fn order<'a>(members: impl Iterator<Item = &'a Member>, leader: Option<MyId>) -> Vec<&'a Member> {
    let mut members: Vec<&Member> = members.collect();
    members.sort_by_key(|member| {
        let rank = match member {
            member if !member.state.serves() => 0,
            member if Some(member.myid) == leader => 3,
            member if !member.votes() => 1,
            _ => 2,
        };
        (rank, member.myid)
    });
    members
}

/// Returns the first member to be restarted or replaced. It may be down when the guards are rechecked, because its restart may fix it.
///
/// If an operator replaces the pods, this is the down voter that the plan tolerates.
pub fn first(plan: &Plan) -> Option<MyId> {
    taken(plan).or_else(|| spared(plan))
}

/// Returns the equivalent of `first_member` while the plan is running.
///
/// If an operator replaces the pods, the tolerated voter may be serving again while another is down, because a member that loses its leader
/// doesn't serve until the next is elected.
pub fn first_now(plan: &Plan, members: &[Member]) -> Option<MyId> {
    let out = || members.iter().filter(|member| member.votes() && !member.state.serves()).map(|member| member.myid);
    taken(plan).or_else(|| spared(plan).and_then(|planned| out().find(|myid| *myid == planned).or_else(|| out().next())))
}

fn taken(plan: &Plan) -> Option<MyId> {
    plan.steps.iter().find_map(|planned| match &planned.step {
        Step::RestartMember { myid, .. } => Some(*myid),
        Step::ReplaceMember { lost } => Some(lost.myid),
        _ => None,
    })
}

fn spared(plan: &Plan) -> Option<MyId> {
    plan.guards.iter().find_map(|guard| match guard.fact {
        GuardFact::VoterRestartsFirst { myid } => Some(myid),
        _ => None,
    })
}

/// Returns the only non-serving voter, if it still responds. A restart may fix it and costs nothing.
///
/// A voter that is down doesn't qualify, because Kubernetes restarts it anyway. Nor do two voters, because one would be missing while the
/// other restarts.
fn restart_heals(s: &Situation<'_>) -> Vec<MyId> {
    let heals = |voter: &&Member| matches!(voter.state, MemberState::NotServing | MemberState::ReadOnly);
    let lost: Vec<&Member> = s.voters().filter(|voter| !voter.state.serves()).collect();
    match lost[..] {
        [only] if heals(&only) => vec![only.myid],
        _ => Vec::new(),
    }
}

/// Returns one warning about the write outage of the whole restart.
pub(super) fn writes_pause(s: &Situation<'_>) -> Option<Guard> {
    match s.voters().count() {
        0 => None,
        1 => Some(Guard::warns(GuardFact::SingleMemberAway)),
        _ => quorum_stops(s).or(Some(Guard::warns(GuardFact::WritesPause { seconds: ELECTION_S }))),
    }
}

/// Warns of members without which there is no quorum: either of two voters, or one with a decisive weight.
pub(super) fn quorum_stops(s: &Situation<'_>) -> Option<Guard> {
    let (votes, all) = (s.status.votes(), s.voters().map(|voter| voter.myid).collect::<Vec<_>>());
    let pods: Vec<String> = s.voters().filter(|voter| votes.need(&all, voter.myid)).map(|voter| voter.pod.clone()).collect();
    (!pods.is_empty()).then(|| Guard::warns(GuardFact::QuorumStops { pods }))
}

/// Reports an unusual update strategy. The guard passes, because Menagerie deletes the pods itself.
///
/// `OnDelete` is expected on Menagerie's own StatefulSets and isn't reported.
fn update_strategy(s: &Situation<'_>) -> Option<Guard> {
    let own = s.status.layout == Layout::Menagerie && s.update_strategy == "OnDelete";
    let differs = s.update_strategy != "RollingUpdate" && !own;
    differs.then(|| Guard::passes(GuardFact::UpdateStrategy { strategy: s.update_strategy.to_owned() }))
}

fn rehearse(s: &Situation<'_>) -> Rehearsal {
    let mut thought = Rehearsal::of(s);
    thought.quiet(Step::CheckAgain, 1);
    each(&mut thought, s);
    thought.quiet(Step::Watch { seconds: s.pace.watch_s }, s.pace.watch_s);
    thought
}

/// Adds a restart step for every member, the leader last.
pub(super) fn each(thought: &mut Rehearsal, s: &Situation<'_>) {
    those(thought, s, |_| true);
}

/// Adds a restart step for every member that `filter` selects, the leader last.
pub(super) fn those(thought: &mut Rehearsal, s: &Situation<'_>, is_one: impl Fn(&Member) -> bool) {
    let leader = s.leader();
    // A member without a pod has nothing to delete. A guard blocks the plan if that matters.
    for member in order(s.status.members.iter().filter(|member| is_one(member)), leader) {
        let Some(facts) = &member.facts else { continue };
        let leads = Some(member.myid) == leader;
        let step = Step::RestartMember { myid: member.myid, pod: member.pod.clone(), uid: facts.uid.clone(), leads };
        let election_s = if leads { ELECTION_S } else { 0 };
        thought.restart(step, member.myid, back_s(s) + election_s + s.pace.steady_s);
        thought.writes(format!("Pod {}/{}", s.status.name.namespace, member.pod), vec![DiffLine::Removed(format!("uid: {}", facts.uid))]);
    }
}

#[cfg(test)]
mod tests;
