//! English messages about scaling: its guards, and the steps that add or remove votes.

use menagerie_model::{
    MyId,
    plan::{GuardFact, StaticList, Step},
};

pub fn step(step: &Step) -> String {
    match step {
        Step::GiveVote { myid, also } if also.is_empty() => format!("Member {myid} gets its vote"),
        Step::GiveVote { myid, also } => format!("Members {} get their votes", ids(*myid, also)),
        Step::TakeVote { myid, leads: false, also } if also.is_empty() => format!("Member {myid} loses its vote"),
        Step::TakeVote { myid, leads: true, also } if also.is_empty() => format!("Member {myid}, the leader, loses its vote"),
        Step::TakeVote { myid, leads: false, also } => format!("Members {} lose their votes", ids(*myid, also)),
        Step::TakeVote { myid, leads: true, also } => format!("Members {} lose their votes, the leader among them", ids(*myid, also)),
        _ => String::new(),
    }
}

fn ids(first: MyId, also: &[MyId]) -> String {
    let mut all: Vec<MyId> = also.iter().copied().chain([first]).collect();
    all.sort_unstable();
    let last = all.pop().unwrap_or(first);
    format!("{} and {last}", all.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "))
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::VoterPutRight { myid, .. } => format!("Voter {myid} is down."),
        GuardFact::ListsStatic { why: StaticList::FromOne, .. } => "Menagerie can't grow this ensemble from one member.".into(),
        GuardFact::ListsStatic { .. } => "Menagerie can't scale this ensemble safely.".into(),
        GuardFact::StopsTooSoon { seconds, .. } => format!("Clients are connected, and a member has only {seconds} s to leave."),
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::VoterPutRight { stays: true, .. } => "This change brings it back.".into(),
        GuardFact::VoterPutRight { stays: false, .. } => "This change removes it.".into(),
        GuardFact::ListsStatic { object, stateful_set, why: StaticList::FromOne } => format!(
            "Two new, empty members would outvote the one that has the data. Set replicas to 2 in {object}. When the second pod runs, delete pod \
             {stateful_set}-0: it comes back with its data and reads the new server list. Continue with 3 once both members hold the same number \
             of znodes."
        ),
        GuardFact::ListsStatic { object, why: StaticList::Differing, .. } => format!(
            "The Stackable operator restarts every member to read the new server list, and until the last has done so they may not agree on a \
             leader. At a quiet hour, change replicas in {object} by one at a time, never by two: two leaders could accept writes. If a pod is not \
             Ready a minute after its restart, delete the pod with the next lower number."
        ),
        GuardFact::ListsStatic { object, why: StaticList::NotRead, .. } => format!(
            "Its StatefulSet lacks the label restarter.stackable.tech/enabled, so no member restarts to read the new server list. Upgrade the \
             Stackable operators to 26.3 or later, or change replicas in {object} by one at a time and delete the pods yourself, the highest number \
             first, each once the one before is Ready."
        ),
        GuardFact::StopsTooSoon { object, field, .. } => format!(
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
        assert_eq!(step(&Step::GiveVote { myid: 4, also: vec![] }), "Member 4 gets its vote");
        assert_eq!(step(&Step::GiveVote { myid: 2, also: vec![3] }), "Members 2 and 3 get their votes");
        let taken = Step::TakeVote { myid: 5, leads: true, also: vec![4, 3, 2] };
        assert_eq!(step(&taken), "Members 2, 3, 4 and 5 lose their votes, the leader among them");
    }
}
