//! Determines the voters and their weights.
//!
//! The source is the committed configuration or the voting view, whichever is newer. The fallbacks
//! are the voter count from a member's `mntr`, then the replica count. A voter that isn't observed
//! is counted as not serving, never omitted.

use menagerie_core::observed::{Mode, ObservedEnsemble, ProbeState, ReportedConfig, Sign};
use menagerie_model::{Member, MemberState, MyId, Timestamp, Votes, ensemble::member::PeerType};

use super::{MemberView, member};

/// The voters of an ensemble.
pub struct Voters {
    ids: Vec<MyId>,
    /// The voters' weights, unless they are all equal.
    pub weights: Option<Votes>,
}

impl Voters {
    fn unweighted(ids: Vec<MyId>) -> Self {
        Self { ids, weights: None }
    }

    pub fn new(
        observed: &ObservedEnsemble,
        members: &[MemberView<'_>],
        reported: &ReportedConfig,
    ) -> Self {
        if let Some(addresses) = &observed.addresses {
            // Without a configuration, only a server's own mode tells that it has no vote.
            let votes = |view: &&MemberView<'_>| {
                view.member.votes()
                    && (addresses.votes.is_some() || view.probe.mode != Some(Mode::Observer))
            };
            let ids = members.iter().filter(votes).map(|view| view.member.myid).collect();
            return Self {
                ids,
                weights: addresses.votes.clone().filter(|votes| !votes.is_simple_majority()),
            };
        }
        let view = reported.voting_view.as_ref().filter(|(_, view)| !view.is_empty());
        match (&reported.config, view) {
            // The configuration has changed since it was read, and will be read again.
            (Some(config), Some((at, view)))
                if *at > config.at && !has_same_ids(view, &config.voters) =>
            {
                Self::unweighted(view.clone())
            }
            (Some(config), _) => Self {
                ids: config.voters.iter().map(|(myid, _)| *myid).collect(),
                weights: (!config.votes.is_simple_majority()).then(|| config.votes.clone()),
            },
            (None, Some((_, view))) => Self::unweighted(view.clone()),
            (None, None) => Self::unweighted(infer_ids(observed, members)),
        }
    }

    /// Sets each member's peer type, and adds the voters that no StatefulSet contains. Those were
    /// removed by a scale-down or run elsewhere.
    pub fn apply<'a>(
        &self,
        members: &mut Vec<MemberView<'a>>,
        observed: &ObservedEnsemble,
        reported: &ReportedConfig,
        empty_probe: &'a ProbeState,
    ) {
        for view in members.iter_mut() {
            view.member.peer_type = if self.ids.contains(&view.member.myid) {
                PeerType::Participant
            } else {
                PeerType::Observer
            };
        }
        for myid in self.ids.iter().filter(|id| **id > 0) {
            if !members.iter().any(|view| view.member.myid == *myid) {
                members.push(MemberView {
                    probe: empty_probe,
                    member: absent(*myid, observed, reported),
                });
            }
        }
    }
}

fn absent(myid: MyId, observed: &ObservedEnsemble, reported: &ReportedConfig) -> Member {
    let stateful_set = observed.stateful_set.as_deref().unwrap_or(&observed.name.name);
    let mut member = member::absent(myid, stateful_set);
    let Some(host) = reported.host(myid) else { return member };
    if let Some(pod) = external_pod_name(host, stateful_set) {
        member.pod = pod.to_owned();
        member.state = MemberState::Unknown;
    } else if is_pod_of(stateful_set, host)
        && let Some(pod) = host.split('.').next()
    {
        member.pod = pod.to_owned();
    }
    member
}

/// Returns whether the host name belongs to a pod of this StatefulSet.
pub fn is_pod_of(stateful_set: &str, host: &str) -> bool {
    let name = host.split('.').next().unwrap_or_default();
    name.strip_prefix(stateful_set).and_then(|rest| rest.strip_prefix('-')).is_some_and(is_number)
}

/// Returns the first label of a host name, unless the host is a pod of this StatefulSet or an IP
/// address.
fn external_pod_name<'a>(host: &'a str, stateful_set: &str) -> Option<&'a str> {
    let name = host.split('.').next().filter(|name| !name.is_empty() && !is_number(name))?;
    (!is_pod_of(stateful_set, host)).then_some(name)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn has_same_ids(view: &[MyId], voters: &[(MyId, String)]) -> bool {
    view.len() == voters.len() && voters.iter().all(|(myid, _)| view.contains(myid))
}

/// Infers the voters' IDs from counts, when no member reports them.
fn infer_ids(observed: &ObservedEnsemble, members: &[MemberView<'_>]) -> Vec<MyId> {
    let participants =
        observed.members.iter().filter(|member| member.peer_type == PeerType::Participant);
    match quorum_size(members).map(usize::from) {
        Some(size) => {
            let mut ids: Vec<MyId> = participants.take(size).map(|member| member.myid).collect();
            let unseen = (1..=MyId::MAX)
                .filter(|myid| !observed.members.iter().any(|member| member.myid == *myid));
            ids.extend(unseen.take(size.saturating_sub(ids.len())));
            ids
        }
        // The ensemble was scaled down before any member could be polled.
        None if !members.iter().any(|view| view.member.state.is_serving())
            && let listed = listed_voters(observed, members)
            && is_scaled_below_list(observed, &listed) =>
        {
            listed
        }
        // All members of a stopped ensemble are expected to come back.
        None => participants
            .filter(|member| member.is_desired || observed.replicas == 0)
            .map(|member| member.myid)
            .collect(),
    }
}

/// Returns the voters that the members start with, if all are pods of the StatefulSet: those in the
/// template, or else those in a member's configuration, or else those that it asks for their votes.
pub fn listed_voters(observed: &ObservedEnsemble, members: &[MemberView<'_>]) -> Vec<MyId> {
    if !observed.startup.listed_voters.is_empty() {
        return observed.startup.listed_voters.clone();
    }
    let set = observed.stateful_set.as_deref().unwrap_or(&observed.name.name);
    let mut ids = Vec::new();
    for view in members {
        for sighting in view.sightings() {
            let peers = match &sighting.sign {
                // A server that isn't in its own list never starts, so the list says nothing about
                // an ensemble.
                Sign::Voters(peers)
                    if view.member.votes()
                        && peers.iter().all(|peer| peer.myid != view.member.myid) =>
                {
                    continue;
                }
                Sign::Voters(peers) => peers.as_slice(),
                Sign::PeerUnreachable(peer, _) => std::slice::from_ref(peer),
                _ => continue,
            };
            if !peers.iter().all(|peer| is_pod_of(set, &peer.host)) {
                return Vec::new();
            }
            ids.extend(peers.iter().map(|peer| peer.myid));
            if view.member.votes() {
                ids.push(view.member.myid);
            }
        }
    }
    ids.sort_unstable();
    ids.dedup();
    ids
}

/// Returns whether the startup configuration lists more voters than there are replicas. False if
/// the IDs don't follow the ordinals, because they can't be matched with pods then.
fn is_scaled_below_list(observed: &ObservedEnsemble, listed: &[MyId]) -> bool {
    let mut participants = observed
        .members
        .iter()
        .filter(|member| member.is_desired && member.peer_type == PeerType::Participant);
    observed.replicas > 0
        && listed.len() > participants.clone().count()
        && participants.all(|member| listed.contains(&member.myid))
}

/// Returns `quorum_size`, the number of voters in the running configuration (3.6 and later).
/// Prefers the leader's value, then that of the member that responded last.
fn quorum_size(members: &[MemberView<'_>]) -> Option<u16> {
    let with_size = members.iter().filter(|view| reported_size(view).is_some());
    let preferred = with_size.max_by_key(|view| {
        let is_leader = matches!(view.member.state, MemberState::Leader | MemberState::Standalone);
        (is_leader, view.probe.srvr.as_ref().map_or(Timestamp::from_ms(0), |srvr| srvr.at))
    })?;
    reported_size(preferred)
}

fn reported_size(view: &MemberView<'_>) -> Option<u16> {
    view.probe.mntr.as_ref()?.value.quorum_size.filter(|size| *size > 0)
}
