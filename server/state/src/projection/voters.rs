//! Determines the voters and their weights.
//!
//! The source is the committed configuration or the voting view, whichever is newer. The fallbacks are the voter count from a member's
//! `mntr`, then the replica count. A voter that isn't observed is counted as not serving, never omitted.

use menagerie_core::observed::{ObservedEnsemble, ProbeMemory, Told};
use menagerie_model::{Member, MemberState, MyId, Timestamp, Votes, ensemble::member::PeerType};

use super::{Sight, member};

/// The voters of an ensemble.
pub struct Voters {
    ids: Vec<MyId>,
    /// The voters' weights, unless they are all equal.
    pub weights: Option<Votes>,
}

impl Voters {
    pub fn of(observed: &ObservedEnsemble, sights: &[Sight<'_>], told: &Told) -> Self {
        let equal = |ids| Self { ids, weights: None };
        let view = told.view.as_ref().filter(|(_, view)| !view.is_empty());
        match (&told.config, view) {
            // The configuration has changed since it was read, and will be read again.
            (Some(config), Some((at, view))) if *at > config.at && !same(view, &config.voters) => equal(view.clone()),
            (Some(config), _) => Self {
                ids: config.voters.iter().map(|(myid, _)| *myid).collect(),
                weights: Some(config.votes.clone()).filter(|votes| !votes.are_equal()),
            },
            (None, Some((_, view))) => equal(view.clone()),
            (None, None) => equal(counted(observed, sights)),
        }
    }

    /// Sets each member's peer type, and adds the voters that no StatefulSet contains. Those were removed by a scale-down or run elsewhere.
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

/// Returns whether the host name belongs to a pod of this StatefulSet.
pub fn is_pod_of(set: &str, host: &str) -> bool {
    let name = host.split('.').next().unwrap_or_default();
    name.strip_prefix(set).and_then(|rest| rest.strip_prefix('-')).is_some_and(is_number)
}

/// Returns the first label of a host name, unless the host is a pod of this StatefulSet or an IP address.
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

/// Infers the voters' IDs from counts, when no member reports them.
fn counted(observed: &ObservedEnsemble, sights: &[Sight<'_>]) -> Vec<MyId> {
    let participants = observed.members.iter().filter(|member| member.peer_type == PeerType::Participant);
    match quorum_size(sights).map(usize::from) {
        Some(size) => {
            let mut ids: Vec<MyId> = participants.take(size).map(|member| member.myid).collect();
            let unseen = (1..=MyId::MAX).filter(|myid| !observed.members.iter().any(|member| member.myid == *myid));
            ids.extend(unseen.take(size.saturating_sub(ids.len())));
            ids
        }
        // The ensemble was scaled down before any member could be polled.
        None if is_scaled_below_list(observed) && !sights.iter().any(|sight| sight.member.state.serves()) => {
            observed.startup.listed_voters.clone()
        }
        // All members of a stopped ensemble are expected to come back.
        None => participants.filter(|member| member.wanted || observed.replicas == 0).map(|member| member.myid).collect(),
    }
}

/// Returns whether the startup configuration lists more voters than there are replicas. False if the IDs don't follow the ordinals, because
/// they can't be matched with pods then.
fn is_scaled_below_list(observed: &ObservedEnsemble) -> bool {
    let listed = &observed.startup.listed_voters;
    let participants = || observed.members.iter().filter(|member| member.wanted && member.peer_type == PeerType::Participant);
    observed.replicas > 0 && listed.len() > participants().count() && participants().all(|member| listed.contains(&member.myid))
}

/// Returns `quorum_size`, the number of voters in the running configuration (3.6 and later). Prefers the leader's value, then that of the
/// member that responded last.
fn quorum_size(sights: &[Sight<'_>]) -> Option<u16> {
    let weight = |sight: &Sight<'_>| {
        let leads = matches!(sight.member.state, MemberState::Leader | MemberState::Standalone);
        (leads, sight.memory.srvr.as_ref().map_or(Timestamp::from_ms(0), |seen| seen.at))
    };
    let told = |sight: &Sight<'_>| sight.memory.mntr.as_ref()?.value.quorum_size.filter(|size| *size > 0);
    sights.iter().filter_map(|sight| Some((weight(sight), told(sight)?))).max_by_key(|(weight, _)| *weight).map(|(_, size)| size)
}
