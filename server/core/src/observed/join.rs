//! Merges workloads that form one ensemble.
//!
//! The committed configuration defines an ensemble. This module matches its servers to pods, regardless of what created them, and joins the
//! parts that were observed separately.

use std::{cmp::Reverse, sync::Arc};

use menagerie_model::{
    MyId,
    ensemble::{driver::DriverKind, member::PeerType},
};

use super::{Committed, EVENTS, ObservedEnsemble, ObservedMember};

/// Replaces the members' IDs and roles with those in the configuration. The initial ones come from a convention that not every chart
/// follows.
pub fn identify(observed: &mut Arc<ObservedEnsemble>, config: &Committed) {
    let told = ids(observed, config);
    let known = observed.members.iter().map(|member| (member.myid, member.peer_type));
    if !known.eq(told.iter().copied()) {
        let members = &mut Arc::make_mut(observed).members;
        members.iter_mut().zip(told).for_each(|(member, (myid, role))| (member.myid, member.peer_type) = (myid, role));
    }
}

/// Returns each member's ID and role. For a member that isn't in the configuration, continues the numbering of its sibling pods.
fn ids(observed: &ObservedEnsemble, config: &Committed) -> Vec<(MyId, PeerType)> {
    let found: Vec<Option<(MyId, PeerType)>> = observed.members.iter().map(|member| server(observed, member, config)).collect();
    let counted = |member: &ObservedMember| {
        let pairs = observed.members.iter().zip(&found);
        let (beside, (myid, _)) = pairs.filter_map(|(other, told)| Some((other, (*told)?))).find(|(other, _)| made_with(other, member))?;
        let id = i32::from(myid) - i32::from(beside.ordinal) + i32::from(member.ordinal);
        MyId::try_from(id).ok().filter(|id| config.servers().all(|(server, ..)| server != *id))
    };
    let of = |(member, told): (&ObservedMember, &Option<(MyId, PeerType)>)| {
        told.unwrap_or_else(|| (counted(member).unwrap_or(member.myid), member.peer_type))
    };
    observed.members.iter().zip(&found).map(of).collect()
}

fn made_with(a: &ObservedMember, b: &ObservedMember) -> bool {
    let stem = |member: &ObservedMember| member.pod.rsplit_once('-').map(|(stem, _)| stem.to_owned());
    stem(a) == stem(b)
}

fn server(observed: &ObservedEnsemble, member: &ObservedMember, config: &Committed) -> Option<(MyId, PeerType)> {
    let address = member.facts.as_ref().and_then(|facts| facts.ip.as_deref());
    let is_it = |(_, host, _): &(MyId, &str, PeerType)| member.names.fit(host, &observed.name.namespace, address);
    config.servers().find(is_it).map(|(myid, _, role)| (myid, role))
}

/// Returns whether the configuration lists any of the ensemble's members.
pub fn is_named(observed: &ObservedEnsemble, config: &Committed) -> bool {
    observed.members.iter().any(|member| server(observed, member, config).is_some())
}

/// Returns whether the configuration lists a server that isn't among the members.
pub fn names_others(observed: &ObservedEnsemble, config: &Committed) -> bool {
    let found = observed.members.iter().filter(|member| server(observed, member, config).is_some()).count();
    found < config.servers().count()
}

/// Returns whether the configuration lists no member of `observed`, and only members of `other`.
pub fn is_of_another(observed: &ObservedEnsemble, config: &Committed, other: &ObservedEnsemble) -> bool {
    place(observed) == place(other) && !is_named(observed, config) && !names_others(other, config)
}

fn place(observed: &ObservedEnsemble) -> (&str, &str) {
    (&observed.name.cluster, &observed.name.namespace)
}

/// Returns whether `other` is part of the ensemble that reported `config`.
///
/// Both must be listed in `config`, and `observed` also in `other_config` if there is one. Ensembles declared by an operator's object are
/// never joined.
pub fn kin(observed: &ObservedEnsemble, config: &Committed, other: &ObservedEnsemble, theirs: Option<&Committed>) -> bool {
    let plain = observed.size.is_none() && other.size.is_none();
    let agree = || is_named(observed, config) && is_named(other, config) && theirs.is_none_or(|theirs| is_named(observed, theirs));
    plain && place(observed) == place(other) && agree()
}

/// Sorts the part that names the ensemble first: the one with the most voters, then the one with the lowest ID.
pub fn arrange(parts: &mut [Arc<ObservedEnsemble>]) {
    parts.sort_by_cached_key(|part| {
        let voters = part.members.iter().filter(|member| member.peer_type == PeerType::Participant);
        (Reverse(voters.clone().count()), voters.map(|member| member.myid).min(), part.name.name.clone())
    });
}

/// Merges the parts into one ensemble. Fields that can't be combined come from the first part.
pub fn join(parts: &[Arc<ObservedEnsemble>]) -> Option<ObservedEnsemble> {
    let (first, others) = parts.split_first()?;
    let mut whole = ObservedEnsemble::clone(first);
    for part in others {
        whole.members.extend(part.members.iter().cloned());
        whole.chain.extend(part.chain.iter().cloned());
        whole.spare_volumes.extend(part.spare_volumes.iter().cloned());
        whole.shared_services.extend(part.shared_services.iter().cloned());
        whole.events.extend(part.events.iter().cloned());
        whole.startup = whole.startup.with(part.startup.clone());
        whole.replicas = whole.replicas.saturating_add(part.replicas);
        whole.updated_replicas = whole.updated_replicas.saturating_add(part.updated_replicas);
        whole.outdated = whole.outdated.saturating_add(part.outdated);
        whole.rolling_out |= part.rolling_out;
        whole.rollout_hold = whole.rollout_hold.take().or_else(|| part.rollout_hold.clone());
        whole.volumes_go_by = whole.volumes_go_by.take().or_else(|| part.volumes_go_by.clone());
        whole.volumes_go_with_members = whole.volumes_go_with_members.take().or_else(|| part.volumes_go_with_members.clone());
        whole.client_endpoint = whole.client_endpoint.take().or_else(|| part.client_endpoint.clone());
        // The ensemble is stopped only if all parts are. Otherwise a stopped part's members are just absent.
        whole.stopped = whole.stopped.take().filter(|_| part.stopped.is_some());
        if part.driver == DriverKind::Foreign {
            whole.driver = DriverKind::Foreign;
        }
    }
    // A Service that selects several parts of one ensemble isn't shared.
    whole.shared_services.retain(|(_, set)| !parts.iter().any(|part| part.stateful_set.as_ref() == Some(set)));
    whole.events.sort_by_key(|event| Reverse(event.at));
    whole.events.truncate(EVENTS);
    // Several StatefulSets have no newest template in common.
    whole.served.newest = None;
    Some(whole)
}
