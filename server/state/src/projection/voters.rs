//! Who votes, and how much each counts: the committed configuration or the voting view, whichever was told last, else as many as the running
//! configuration has by a member's `mntr`, else as many as Kubernetes wants. Who is not seen is down, and never absent from the sum.

use menagerie_core::observed::{ObservedEnsemble, ProbeMemory, Told};
use menagerie_model::{Member, MemberState, MyId, Timestamp, Votes, ensemble::member::PeerType};

use super::{Sight, member};

/// Who votes.
pub struct Voters {
    ids: Vec<MyId>,
    /// How much each counts, where that is not the same.
    pub weights: Option<Votes>,
}

impl Voters {
    /// The voters of an ensemble.
    pub fn of(observed: &ObservedEnsemble, sights: &[Sight<'_>], told: &Told) -> Self {
        let equal = |ids| Self { ids, weights: None };
        let view = told.view.as_ref().filter(|(_, view)| !view.is_empty());
        match (&told.config, view) {
            // Another view than was read: somebody has changed it since, and it will be read anew.
            (Some(config), Some((at, view))) if *at > config.at && !same(view, &config.voters) => equal(view.clone()),
            (Some(config), _) => Self {
                ids: config.voters.iter().map(|(myid, _)| *myid).collect(),
                weights: Some(config.votes.clone()).filter(|votes| !votes.are_equal()),
            },
            (None, Some((_, view))) => equal(view.clone()),
            (None, None) => equal(counted(observed, sights)),
        }
    }

    /// Gives each its vote. A voter that its StatefulSets have no place for is one that they no longer want, or it runs elsewhere.
    pub fn give<'a>(&self, sights: &mut Vec<Sight<'a>>, observed: &ObservedEnsemble, told: &Told, nothing: &'a ProbeMemory) {
        for sight in sights.iter_mut() {
            sight.member.peer_type = if self.ids.contains(&sight.member.myid) { PeerType::Participant } else { PeerType::Observer };
        }
        for myid in self.ids.iter().filter(|id| **id > 0) {
            if !sights.iter().any(|sight| sight.member.myid == *myid) {
                sights.push(Sight { memory: nothing, member: absent(*myid, observed, told) });
            }
        }
    }
}

fn absent(myid: MyId, observed: &ObservedEnsemble, told: &Told) -> Member {
    let set = observed.stateful_set.as_deref().unwrap_or(&observed.name.name);
    let elsewhere = told.host(myid).and_then(|host| elsewhere(host, set));
    match elsewhere {
        Some(pod) => Member { pod: pod.to_owned(), state: MemberState::Unknown, ..member::absent(myid, set) },
        None => member::absent(myid, set),
    }
}

/// Whether the host is a pod of this StatefulSet, by its name.
pub fn is_pod_of(set: &str, host: &str) -> bool {
    let name = host.split('.').next().unwrap_or_default();
    name.strip_prefix(set).and_then(|rest| rest.strip_prefix('-')).is_some_and(is_number)
}

/// The first part of a host name that no pod of this StatefulSet has. An address says nothing.
fn elsewhere<'a>(host: &'a str, set: &str) -> Option<&'a str> {
    let name = host.split('.').next().filter(|name| !name.is_empty() && !is_number(name))?;
    (!is_pod_of(set, host)).then_some(name)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn same(view: &[MyId], voters: &[(MyId, String)]) -> bool {
    view.len() == voters.len() && voters.iter().all(|(myid, _)| view.contains(myid))
}

/// By numbers alone, where nobody tells who they are.
fn counted(observed: &ObservedEnsemble, sights: &[Sight<'_>]) -> Vec<MyId> {
    let participants = observed.members.iter().filter(|member| member.peer_type == PeerType::Participant);
    match quorum_size(sights).map(usize::from) {
        Some(size) => {
            let mut ids: Vec<MyId> = participants.take(size).map(|member| member.myid).collect();
            let unseen = (1..=MyId::MAX).filter(|myid| !observed.members.iter().any(|member| member.myid == *myid));
            ids.extend(unseen.take(size.saturating_sub(ids.len())));
            ids
        }
        // It was scaled down before anybody could be asked.
        None if is_scaled_below_list(observed) && !sights.iter().any(|sight| sight.member.state.serves()) => {
            observed.startup.listed_voters.clone()
        }
        // Of an ensemble that is stopped all are meant to come back.
        None => participants.filter(|member| member.wanted || observed.replicas == 0).map(|member| member.myid).collect(),
    }
}

/// IDs that don't follow the ordinals can't be matched with pods.
fn is_scaled_below_list(observed: &ObservedEnsemble) -> bool {
    let listed = &observed.startup.listed_voters;
    let participants = || observed.members.iter().filter(|member| member.wanted && member.peer_type == PeerType::Participant);
    observed.replicas > 0 && listed.len() > participants().count() && participants().all(|member| listed.contains(&member.myid))
}

/// `quorum_size` is the number of voters in the running configuration (3.6 on): the leader's word, else that of whoever answered last.
fn quorum_size(sights: &[Sight<'_>]) -> Option<u16> {
    let weight = |sight: &Sight<'_>| {
        let leads = matches!(sight.member.state, MemberState::Leader | MemberState::Standalone);
        (leads, sight.memory.srvr.as_ref().map_or(Timestamp::from_ms(0), |seen| seen.at))
    };
    let told = |sight: &Sight<'_>| sight.memory.mntr.as_ref()?.value.quorum_size.filter(|size| *size > 0);
    sights.iter().filter_map(|sight| Some((weight(sight), told(sight)?))).max_by_key(|(weight, _)| *weight).map(|(_, size)| size)
}
