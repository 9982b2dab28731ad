//! English messages about scaling: its guards, and the steps that add or remove votes.

use menagerie_model::{
    MyId,
    actions::size::StaticListRisk,
    plan::{GuardFact, Step},
};

use super::list;
use crate::plan::sorted_ids;

pub fn step(step: &Step) -> String {
    match step {
        Step::GiveVote { myid, others } if others.is_empty() => format!("Member {myid} gets its vote"),
        Step::GiveVote { myid, others } => format!("Members {} get their votes", ids(*myid, others)),
        Step::TakeVote { myid, leads: false, others } if others.is_empty() => format!("Member {myid} loses its vote"),
        Step::TakeVote { myid, leads: true, others } if others.is_empty() => format!("Member {myid}, the leader, loses its vote"),
        Step::TakeVote { myid, leads: false, others } => format!("Members {} lose their votes", ids(*myid, others)),
        Step::TakeVote { myid, leads: true, others } => {
            format!("Members {} lose their votes, the leader among them", ids(*myid, others))
        }
        Step::SetObservers { myids } => match myids.as_slice() {
            [] => "No member is an observer any more".into(),
            [myid] => format!("Member {myid} is the only observer"),
            [myid, others @ ..] => format!("Members {} are the observers", ids(*myid, others)),
        },
        _ => String::new(),
    }
}

fn ids(first: MyId, others: &[MyId]) -> String {
    list(&sorted_ids(first, others))
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::VoterFixedByScaling { myid, .. } => format!("Voter {myid} is down."),
        GuardFact::ListsStatic { reason: StaticListRisk::FromOne, .. } => "Menagerie can't grow this ensemble from one member.".into(),
        GuardFact::ListsStatic { .. } => "Menagerie can't scale this ensemble safely.".into(),
        GuardFact::GracePeriodTooShort { seconds, .. } => format!("Clients are connected, and a member has only {seconds} s to leave."),
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::VoterFixedByScaling { stays: true, .. } => "This change brings it back.".into(),
        GuardFact::VoterFixedByScaling { stays: false, .. } => "This change removes it.".into(),
        GuardFact::ListsStatic { object, stateful_set, reason: StaticListRisk::FromOne } => format!(
            "Two new, empty members would outvote the one that has the data. Set replicas to 2 in {object}. When the second pod runs, delete pod \
             {stateful_set}-0: it comes back with its data and reads the new server list. Continue with 3 once both members hold the same number \
             of znodes."
        ),
        GuardFact::ListsStatic { object, reason: StaticListRisk::Differing, .. } => format!(
            "The Stackable operator restarts every member to read the new server list, and until the last has done so they may not agree on a \
             leader. At a quiet hour, change replicas in {object} by one at a time, never by two: two leaders could accept writes. If a pod is not \
             Ready a minute after its restart, delete the pod with the next lower number."
        ),
        GuardFact::ListsStatic { object, reason: StaticListRisk::NotRead, .. } => format!(
            "Its StatefulSet lacks the label restarter.stackable.tech/enabled, so no member restarts to read the new server list. Upgrade the \
             Stackable operators to 26.3 or later, or change replicas in {object} by one at a time and delete the pods yourself, the highest number \
             first, each once the one before is Ready."
        ),
        GuardFact::GracePeriodTooShort { object, field, .. } => format!(
            "It waits up to 30 s for its clients before it gives up its vote. If it is stopped before that, Menagerie removes the vote. To give it \
             enough time, set {field} to 90 in {object}."
        ),
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn vote_step_lists_all_members() {
        assert_eq!(step(&Step::GiveVote { myid: 4, others: vec![] }), "Member 4 gets its vote");
        assert_eq!(step(&Step::GiveVote { myid: 2, others: vec![3] }), "Members 2 and 3 get their votes");
        let removal = Step::TakeVote { myid: 5, leads: true, others: vec![4, 3, 2] };
        assert_eq!(step(&removal), "Members 2, 3, 4 and 5 lose their votes, the leader among them");
    }
}
