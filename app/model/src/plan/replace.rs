//! The plan of replacing one member that is lost for good: its node is dead, its volume is gone or broken. What is left of it is deleted, and the new,
//! empty member is filled by the others, which have to hold a quorum without it.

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

/// What Kubernetes says of a claim whose volume is there no more.
const LOST: &str = "Lost";
/// How charts begin the names of claims for the transaction log.
const LOG_TEMPLATES: [&str; 5] = ["datalog-", "datalogdir-", "data-log-", "txnlog-", "txn-log-"];

/// A member that is to be replaced, as it was planned: nothing that comes after it is touched.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostMember {
    pub myid: MyId,
    /// Its pod's name.
    pub pod: String,
    /// Its pod, where there is one.
    pub uid: Option<String>,
    /// Its claim, where there is one.
    pub claim: Option<PlannedClaim>,
    /// The claim of its transaction log, if that is another one. A server refuses a log without its snapshots, so both go.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub log_claim: Option<PlannedClaim>,
    /// The node of its pod, where that is gone or out of reach.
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
/// A member that never ran may not tell where these lie. Then the usual names decide.
pub fn log_claim(member: &Member) -> Option<&String> {
    let storage = &member.storage;
    let is_unknown = [&storage.data, &storage.log].contains(&&Place::Unknown);
    let is_named_so = |claim: &&String| claim.strip_suffix(member.pod.as_str()).is_some_and(|template| LOG_TEMPLATES.contains(&template));
    let is_in_use = |claim: &&String| storage.staying().chain(storage.leaving()).any(|used| used == *claim);
    storage.beside.iter().find(is_in_use).or_else(|| storage.beside.iter().find(is_named_so).filter(|_| is_unknown))
}

/// A claim that is to be deleted, as it was planned.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedClaim {
    pub name: String,
    pub uid: String,
}

/// What nobody has in memory, asked when it is planned.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Remains {
    /// The uid of its claim.
    pub claim_uid: Option<String>,
    /// The claim that `log_claim` names.
    pub log_claim: Option<PlannedClaim>,
    /// Whether its node is gone or out of reach.
    pub node_is_lost: bool,
}

/// What replacing a member would do.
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

/// What stands in the way of replacing that member.
pub fn obstacle(s: &Situation<'_>, myid: MyId) -> Option<GuardFact> {
    Guard::obstacle(conditions(s, myid))
}

/// The member that a person would replace: the first that does not serve for a reason that does not pass by itself. None is offered while all is well.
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
            // Its data may be sound: what keeps it from starting would keep its successor, too. Where no repair puts the template back first, that would
            // leave no way for one that is lost.
            let tried = s.served.is_by_untried_template(&s.status.members, member) && !member.state.serves();
            let is_repairable = tried && s.status.layout == Layout::Menagerie;
            guards.extend(is_repairable.then(|| Guard::blocks(GuardFact::NeverServed { what: Untried::Template })));
            guards.push(others_hold(s, myid));
        }
    }
    guards
}

/// One whose data differs makes room for a copy of what the others agree on. While another one differs, what is sound is for a person to find out.
fn data_agrees(s: &Situation<'_>, myid: MyId) -> Option<Guard> {
    if s.status.odd_one() == Some(myid) { Some(Guard::warns(GuardFact::OneDiffers { myid })) } else { guards::data_agrees(s) }
}

fn find<'a>(s: &Situation<'a>, myid: MyId) -> Option<&'a Member> {
    s.status.members.iter().find(|member| member.myid == myid)
}

fn has_lost_volume(member: &Member) -> bool {
    member.volume.as_ref().is_some_and(|volume| volume.phase == LOST)
}

/// Data that serves is not thrown away; and of a member that nobody could ask it is not known whether it does.
fn still_there(member: &Member) -> Option<Guard> {
    let myid = member.myid;
    match member.state {
        _ if has_lost_volume(member) => None,
        state if state.serves() => Some(Guard::blocks(GuardFact::MemberServes { myid })),
        MemberState::Starting => Some(Guard::blocks(GuardFact::MemberStarts { myid })),
        _ => None,
    }
}

/// The others must hold a quorum without it: they have every write that was committed, and fill it.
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
