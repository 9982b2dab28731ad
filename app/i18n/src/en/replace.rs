//! English messages about replacing a lost member.

use menagerie_model::{
    Member,
    plan::{GuardFact, LostMember},
};

use super::{super::replace::ReplaceMessages, ensemble::ENSEMBLE, health::HEALTH};

pub const REPLACE: ReplaceMessages = ReplaceMessages {
    choose: "Which member",
    choose_note: "one that is down, or whose data differs",
    member,
    confirm_name_hint: "The name of the member's pod.",
    link: "Lost for good? Replace it",
};

fn member(member: &Member) -> String {
    let state = (HEALTH.member)(member.state);
    let pod = member.facts.as_deref().map_or_else(|| ENSEMBLE.no_pod.to_owned(), ENSEMBLE.phase);
    let node = member.facts.as_ref().and_then(|facts| facts.node.as_ref()).map_or(String::new(), |node| format!(", on {node}"));
    format!("{state}; pod: {pod}{node}")
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NoSuchMember { myid } => format!("There is no member {myid}."),
        GuardFact::MemberServes { myid } => format!("Member {myid} is healthy."),
        GuardFact::MemberStarts { myid } => format!("Member {myid} is starting."),
        GuardFact::MemberScaledAway { myid, replicas } => format!("Member {myid} has a vote, but replicas is {replicas}."),
        GuardFact::OthersServe { serving, needed } => format!("Without it, {serving} voters are up; {needed} needed."),
        GuardFact::DataReplaced { myid, claim: Some(claim) } => format!("Deletes the data of member {myid}: {claim}."),
        GuardFact::DataReplaced { myid, claim: None } => format!("Deletes the pod of member {myid}."),
        GuardFact::SingleVoterDiverged { myid } => format!("Member {myid} has other data. The remaining voters agree."),
        GuardFact::NodeLost { node } => format!("Node {node} is gone or unreachable."),
        _ => String::new(),
    }
}

pub const fn note(fact: &GuardFact) -> &'static str {
    match fact {
        GuardFact::NoSuchMember { .. } => "Choose one of the ensemble's members.",
        GuardFact::MemberServes { .. } => "Only members that are down can be replaced. To restart healthy members, use Restart.",
        GuardFact::MemberStarts { .. } => "Wait a minute: it may rejoin.",
        GuardFact::MemberScaledAway { .. } => {
            "It has no pod because the number of replicas was reduced. To bring it back or remove its vote, use Scale."
        }
        GuardFact::OthersServe { .. } => "The others hold all committed data and copy it to the new member.",
        GuardFact::DataReplaced { .. } => "The new member starts empty and copies everything from the others.",
        GuardFact::SingleVoterDiverged { .. } => "Compare them first: what only this member has is deleted with it.",
        GuardFact::NodeLost { .. } => {
            "The pod is removed without waiting for the node. If the node only lost its network, switch it off first: the old server may still run."
        }
        _ => "",
    }
}

pub fn step(lost: &LostMember) -> String {
    format!("Replace member {} · {}", lost.myid, lost.pod)
}

pub const STEP_NOTE: &str =
    "Its volume claim and its pod are deleted. The next step waits until the new member has copied the data and serves.";
