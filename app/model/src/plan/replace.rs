//! Plans the replacement of a permanently lost member, whose node is dead or whose volume is gone or corrupt.
//!
//! Its pod and claims are deleted. The new, empty member syncs from the others, which must form a quorum without it.

use serde::{Deserialize, Serialize};

use super::{
    DiffLine, Guard, GuardFact, Intent, Plan, Situation, Step, Untried, guards,
    rehearsal::Rehearsal,
    restart::{BACK_S, back_s},
};
use crate::{
    MemberState, MyId, Quorum,
    ensemble::{driver::Layout, finding::Finding, member::Member, storage::Place},
};

/// The phase of a claim whose volume no longer exists.
const LOST: &str = "Lost";
/// The prefixes that Helm charts use for transaction log claims.
const LOG_TEMPLATES: [&str; 5] = ["datalog-", "datalogdir-", "data-log-", "txnlog-", "txn-log-"];

/// The member to replace, as it was at planning time. Objects created later aren't touched.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostMember {
    pub myid: MyId,
    pub pod: String,
    /// The pod's UID, if the pod exists.
    pub uid: Option<String>,
    /// The data claim, if it exists.
    pub claim: Option<PlannedClaim>,
    /// The transaction log's claim, if separate. A server refuses a log without its snapshots, so both are deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub log_claim: Option<PlannedClaim>,
    /// The pod's node, if it is gone or unreachable.
    pub node: Option<String>,
}

impl LostMember {
    /// Returns the claims that are deleted.
    pub fn claims(&self) -> impl Iterator<Item = &PlannedClaim> {
        self.claim.iter().chain(&self.log_claim)
    }
}

/// Returns the member's second claim that holds snapshots or the transaction log.
///
/// Falls back to conventional names if the locations are unknown, as they may be for a member that never ran.
pub fn log_claim(member: &Member) -> Option<&String> {
    let storage = &member.storage;
    let is_unknown = [&storage.data, &storage.log].contains(&&Place::Unknown);
    let is_named_so = |claim: &&String| claim.strip_suffix(member.pod.as_str()).is_some_and(|template| LOG_TEMPLATES.contains(&template));
    let is_in_use = |claim: &&String| storage.staying().chain(storage.leaving()).any(|used| used == *claim);
    storage.beside.iter().find(is_in_use).or_else(|| storage.beside.iter().find(is_named_so).filter(|_| is_unknown))
}

/// A claim to delete, as it was at planning time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedClaim {
    pub name: String,
    pub uid: String,
}

/// Facts about the member's claims and node that aren't cached, and are read at planning time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Remains {
    pub claim_uid: Option<String>,
    /// The claim that `log_claim` names.
    pub log_claim: Option<PlannedClaim>,
    /// Whether the node is gone or unreachable.
    pub node_is_lost: bool,
}

/// Plans the replacement of a member.
pub fn plan(s: &Situation<'_>, myid: MyId, remains: &Remains) -> Plan {
    let mut guards = conditions(s, myid);
    let mut thought = Rehearsal::of(s);
    if let Some(member) = find(s, myid) {
        let claim = member.volume.as_ref().zip(remains.claim_uid.clone());
        let lost = LostMember {
            myid,
            pod: member.pod.clone(),
            uid: member.facts.as_ref().map(|facts| facts.uid.clone()),
            claim: claim.map(|(volume, uid)| PlannedClaim { name: volume.claim.clone(), uid }),
            log_claim: remains.log_claim.clone(),
            node: member.facts.as_ref().and_then(|facts| facts.node.clone()).filter(|_| remains.node_is_lost),
        };
        guards.extend(lost.node.clone().map(|node| Guard::warns(GuardFact::NodeLost { node })));
        let claims = lost.claims().map(|claim| claim.name.clone()).reduce(|all, next| format!("{all}, {next}"));
        guards.push(Guard::warns(GuardFact::DataReplaced { myid, claim: claims }));
        rehearse(&mut thought, s, lost);
    }
    Plan::new(s, Intent::Replace { myid }, guards, thought.end())
}

/// Returns the reason why the member can't be replaced, if there is one.
pub fn obstacle(s: &Situation<'_>, myid: MyId) -> Option<GuardFact> {
    Guard::obstacle(conditions(s, myid))
}

/// Returns the member to suggest for replacement: the first with a problem that won't resolve itself. `None` for a healthy ensemble.
pub fn candidate(s: &Situation<'_>) -> Option<MyId> {
    let tried = |member: &Member| s.served.is_by_untried_template(&s.status.members, member);
    let odd = s.status.odd_one();
    let has_bad_volume = |member: &Member| {
        let is_cured = |finding: &Finding| matches!(finding, Finding::Faulty { members, fault } if fault.is_cured_by_replacing() && members.contains(&member.myid));
        has_lost_volume(member) || s.status.findings.iter().any(is_cured)
    };
    let is_lost =
        |member: &&Member| member.state == MemberState::Down && !tried(member) || has_bad_volume(member) || odd == Some(member.myid);
    s.status
        .members
        .iter()
        .filter(|member| (member.votes() || member.facts.is_some()) && !s.status.is_unwanted(member))
        .find(is_lost)
        .map(|member| member.myid)
}

fn conditions(s: &Situation<'_>, myid: MyId) -> Vec<Guard> {
    let may = guards::panel_may_not(&s.status.name, s.missing);
    let mut guards: Vec<Guard> = [guards::managed_by_other(s), may].into_iter().flatten().collect();
    if s.is_stopped() {
        guards.push(Guard::blocks(GuardFact::IsStopped { stopped: true }));
        return guards;
    }
    guards.extend([guards::one_leader(s), data_agrees(s, myid), guards::no_other_operation(s)].into_iter().flatten());
    match find(s, myid) {
        None => guards.push(Guard::blocks(GuardFact::NoSuchMember { myid })),
        Some(member) => {
            guards.extend(
                s.status.is_unwanted(member).then(|| Guard::blocks(GuardFact::MemberUnwanted { myid, replicas: s.status.replicas })),
            );
            guards.extend(still_there(member).filter(|_| s.status.odd_one() != Some(myid)));
            // With an unverified template the data may be intact, and a replacement would fail the same way. Only block if a repair can
            // restore the template, or a lost member could never be replaced.
            let tried = s.served.is_by_untried_template(&s.status.members, member) && !member.state.serves();
            let is_repairable = tried && s.status.layout == Layout::Menagerie;
            guards.extend(is_repairable.then(|| Guard::blocks(GuardFact::NeverServed { what: Untried::Template })));
            guards.push(others_hold(s, myid));
        }
    }
    guards
}

/// Allows replacing the one diverged member with a copy of the data that the others agree on.
///
/// Blocks if another member has diverged, because a user must then decide which data is correct.
fn data_agrees(s: &Situation<'_>, myid: MyId) -> Option<Guard> {
    if s.status.odd_one() == Some(myid) { Some(Guard::warns(GuardFact::OneDiffers { myid })) } else { guards::data_agrees(s) }
}

fn find<'a>(s: &Situation<'a>, myid: MyId) -> Option<&'a Member> {
    s.status.members.iter().find(|member| member.myid == myid)
}

fn has_lost_volume(member: &Member) -> bool {
    member.volume.as_ref().is_some_and(|volume| volume.phase == LOST)
}

/// Blocks if the member is serving or starting, so that good data isn't discarded. A member whose volume is lost is exempt.
fn still_there(member: &Member) -> Option<Guard> {
    let myid = member.myid;
    match member.state {
        _ if has_lost_volume(member) => None,
        state if state.serves() => Some(Guard::blocks(GuardFact::MemberServes { myid })),
        MemberState::Starting => Some(Guard::blocks(GuardFact::MemberStarts { myid })),
        _ => None,
    }
}

/// Checks that the other voters form a quorum, which has every committed write for the new member to sync.
fn others_hold(s: &Situation<'_>, myid: MyId) -> Guard {
    let voters = s.voters().count() as u16;
    let serving = s.voters().filter(|voter| voter.myid != myid && voter.serves_on()).count() as u16;
    let fact = GuardFact::OthersServe { serving, needed: Quorum { voters, serving }.needed() };
    if s.status.holds_without(myid) { Guard::passes(fact) } else { Guard::blocks(fact) }
}

fn rehearse(thought: &mut Rehearsal, s: &Situation<'_>, lost: LostMember) {
    let namespace = &s.status.name.namespace;
    let gone = |kind: &str, name: &str, uid: &str| (format!("{kind} {namespace}/{name}"), vec![DiffLine::Removed(format!("uid: {uid}"))]);
    let claims = lost.claims().map(|claim| gone("PersistentVolumeClaim", &claim.name, &claim.uid));
    let pod = lost.uid.as_ref().map(|uid| gone("Pod", &lost.pod, uid));
    thought.quiet(Step::CheckAgain, 1);
    let vote_s = if s.status.driver.members_take_their_vote() { BACK_S } else { 0 };
    thought.restart(Step::ReplaceMember { lost: lost.clone() }, lost.myid, back_s(s) + BACK_S + vote_s + s.pace.steady_s);
    for (object, lines) in claims.chain(pod) {
        thought.writes(object, lines);
    }
    thought.quiet(Step::Watch { seconds: s.pace.watch_s }, s.pace.watch_s);
}

#[cfg(test)]
mod tests;
