//! English messages about replacing a lost member.

use menagerie_model::{
    Member, MyId,
    actions::replace::{AgreementFact, LostMember},
    plan::GuardFact,
};

use super::{
    super::replace::{ReplaceMessages, retain_command},
    ensemble::ENSEMBLE,
    health::HEALTH,
    list,
};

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
        GuardFact::SingleVoterDiverged { .. } => "A comparison has proven that. Clients of this member lose what only it has.",
        GuardFact::NodeLost { .. } => {
            "The pod is removed without waiting for the node. If the node only lost its network, switch it off first: the old server may still run."
        }
        _ => "",
    }
}

pub fn agreement(fact: &AgreementFact) -> String {
    match fact {
        AgreementFact::Unknown => "It is unknown whether the other members have the same data.".into(),
        AgreementFact::Unproven => "Data differs, and the members that stay aren't proven to be a majority with the same data.".into(),
        AgreementFact::Disputed { members } => dispute(members),
        AgreementFact::VolumesRetained { volumes } => format!("The data that differs stays on {}.", list(volumes)),
        AgreementFact::DataUnkept { myid, .. } => format!("The data of member {myid} differs, and no copy of it would remain."),
        AgreementFact::ReclaimPolicyUnread { myid } => {
            format!("The data of member {myid} differs, and Menagerie can't read whether its volume would remain.")
        }
        AgreementFact::SaveFailed { myid, reason } => format!("The data of member {myid} could not be saved: {reason}."),
    }
}

pub fn agreement_note(fact: &AgreementFact) -> String {
    match fact {
        AgreementFact::Unknown => {
            "No difference was seen, but they could not be compared in full. The new member copies the leader's data.".into()
        }
        AgreementFact::Unproven | AgreementFact::Disputed { .. } => {
            "Menagerie keeps comparing them. For that, the voters must serve, and a ZooKeeper credential must be able to read every znode."
                .into()
        }
        AgreementFact::VolumesRetained { .. } => "The reclaim policy is Retain. Delete the volume when you no longer need it.".into(),
        AgreementFact::DataUnkept { volumes, .. } if volumes.is_empty() => {
            "Turn on backups for this ensemble, so that Menagerie can export the member's znodes while it serves.".into()
        }
        AgreementFact::DataUnkept { volumes, .. } => {
            format!("Turn on backups to have a serving member exported, or keep its volume: {}", retain_command(volumes))
        }
        AgreementFact::ReclaimPolicyUnread { .. } => {
            "Turn on backups to have a serving member exported, or grant Menagerie get on persistentvolumes.".into()
        }
        AgreementFact::SaveFailed { .. } => "Nothing was deleted. Fix the cause, or set the reclaim policy of its volume to Retain.".into(),
    }
}

pub fn dispute(members: &[MyId]) -> String {
    match members {
        [myid] => format!("The data of member {myid} differed from another member's, and has not been compared since."),
        _ => format!("The data of members {} is not the same, and it is unknown which is right.", list(members)),
    }
}

pub fn save_step(myid: MyId, pod: &str) -> String {
    format!("Save the data of member {myid} · {pod}")
}

pub const SAVE_NOTE: &str = "Its znodes are exported to the backup storage, into the ensemble's folder “replaced”.";

pub fn step(lost: &LostMember) -> String {
    format!("Replace member {} · {}", lost.myid, lost.pod)
}

pub const STEP_NOTE: &str =
    "Its volume claim and its pod are deleted. The next step waits until the new member has copied the data and serves.";
