//! Merges workloads that form one ensemble.
//!
//! The committed configuration defines an ensemble. This module matches its servers to pods,
//! regardless of what created them, and joins the parts that were observed separately.
//!
//! # Invariants
//!
//! - Two workloads are joined only if each lists the other's servers.

use std::{cmp::Reverse, sync::Arc};

use menagerie_model::{
    MyId,
    ensemble::{driver::DriverKind, member::PeerType},
};

use super::{CommittedConfig, MAX_EVENTS, ObservedEnsemble, ObservedMember};

/// Replaces the members' IDs and roles with those in the configuration. The initial ones come from
/// a convention that not every chart follows.
pub fn assign_ids(observed: &mut Arc<ObservedEnsemble>, config: &CommittedConfig) {
    let configured = resolve_ids(observed, config);
    let current = observed.members.iter().map(|member| (member.myid, member.peer_type));
    if !current.eq(configured.iter().copied()) {
        let members = &mut Arc::make_mut(observed).members;
        for (member, (myid, role)) in members.iter_mut().zip(configured) {
            member.myid = myid;
            member.peer_type = role;
        }
    }
}

/// Returns each member's ID and role. For a member that isn't in the configuration, continues the
/// numbering of its sibling pods.
fn resolve_ids(observed: &ObservedEnsemble, config: &CommittedConfig) -> Vec<(MyId, PeerType)> {
    let servers: Vec<Option<(MyId, PeerType)>> =
        observed.members.iter().map(|member| find_server(observed, member, config)).collect();
    let members = observed.members.iter().zip(&servers);
    members
        .map(|(member, server)| {
            server.unwrap_or_else(|| {
                let inferred = infer_id(member, &observed.members, &servers, config);
                (inferred.unwrap_or(member.myid), member.peer_type)
            })
        })
        .collect()
}

/// Continues the numbering of the first listed sibling, unless that leads to a server's ID.
/// `servers` has the entry of each of `members`.
fn infer_id(
    member: &ObservedMember,
    members: &[ObservedMember],
    servers: &[Option<(MyId, PeerType)>],
    config: &CommittedConfig,
) -> Option<MyId> {
    let (sibling, (myid, _)) = members
        .iter()
        .zip(servers)
        .filter_map(|(other, server)| Some((other, (*server)?)))
        .find(|(other, _)| stem(other) == stem(member))?;
    let id = i32::from(myid) - i32::from(sibling.ordinal) + i32::from(member.ordinal);
    MyId::try_from(id).ok().filter(|id| config.servers().all(|(server, ..)| server != *id))
}

fn stem(member: &ObservedMember) -> Option<&str> {
    member.pod.rsplit_once('-').map(|(stem, _)| stem)
}

fn find_server(
    observed: &ObservedEnsemble,
    member: &ObservedMember,
    config: &CommittedConfig,
) -> Option<(MyId, PeerType)> {
    let address = member.facts.as_ref().and_then(|facts| facts.ip.as_deref());
    let namespace = &observed.name.namespace;
    let (myid, _, role) =
        config.servers().find(|(_, host, _)| member.names.matches(host, namespace, address))?;
    Some((myid, role))
}

/// Returns whether the configuration lists any of the ensemble's members.
pub fn is_listed(observed: &ObservedEnsemble, config: &CommittedConfig) -> bool {
    observed.members.iter().any(|member| find_server(observed, member, config).is_some())
}

/// Returns whether the configuration lists a server that isn't among the members.
pub fn lists_other_servers(observed: &ObservedEnsemble, config: &CommittedConfig) -> bool {
    let listed_members = observed
        .members
        .iter()
        .filter(|member| find_server(observed, member, config).is_some())
        .count();
    listed_members < config.servers().count()
}

/// Returns whether the configuration lists no member of `observed`, and only members of `other`.
pub fn lists_only_other(
    observed: &ObservedEnsemble,
    config: &CommittedConfig,
    other: &ObservedEnsemble,
) -> bool {
    location(observed) == location(other)
        && !is_listed(observed, config)
        && !lists_other_servers(other, config)
}

fn location(observed: &ObservedEnsemble) -> (&str, &str) {
    (&observed.name.cluster, &observed.name.namespace)
}

/// Returns whether `other` is part of the ensemble that reported `config`.
///
/// Both must be listed in `config`, and `observed` also in `other_config` if there is one.
/// Ensembles declared by an operator's object are never joined.
pub fn is_same_ensemble(
    observed: &ObservedEnsemble,
    config: &CommittedConfig,
    other: &ObservedEnsemble,
    other_config: Option<&CommittedConfig>,
) -> bool {
    let is_unmanaged = observed.size.is_none() && other.size.is_none();
    if !is_unmanaged || location(observed) != location(other) {
        return false;
    }
    is_listed(observed, config)
        && is_listed(other, config)
        && other_config.is_none_or(|other_config| is_listed(observed, other_config))
}

/// Sorts the part that names the ensemble first: the one with the most voters, then the one with
/// the lowest ID.
pub fn sort_parts(parts: &mut [Arc<ObservedEnsemble>]) {
    parts.sort_by_cached_key(|part| {
        let voters = part.members.iter().filter(|member| member.peer_type == PeerType::Participant);
        (
            Reverse(voters.clone().count()),
            voters.map(|member| member.myid).min(),
            part.name.name.clone(),
        )
    });
}

/// Merges the parts into one ensemble. Fields that can't be combined come from the first part.
pub fn join(parts: &[Arc<ObservedEnsemble>]) -> Option<ObservedEnsemble> {
    let (first, others) = parts.split_first()?;
    let mut joined = ObservedEnsemble::clone(first);
    for part in others {
        joined.members.extend(part.members.iter().cloned());
        joined.chain.extend(part.chain.iter().cloned());
        joined.spare_volumes.extend(part.spare_volumes.iter().cloned());
        joined.shared_services.extend(part.shared_services.iter().cloned());
        joined.events.extend(part.events.iter().cloned());
        joined.startup = joined.startup.merge(part.startup.clone());
        joined.replicas = joined.replicas.saturating_add(part.replicas);
        joined.updated_replicas = joined.updated_replicas.saturating_add(part.updated_replicas);
        joined.outdated = joined.outdated.saturating_add(part.outdated);
        joined.rolling_out |= part.rolling_out;
        fill(&mut joined.rollout_blocker, &part.rollout_blocker);
        fill(&mut joined.volumes_deleted_by, &part.volumes_deleted_by);
        fill(&mut joined.volumes_deleted_on_scale_by, &part.volumes_deleted_on_scale_by);
        fill(&mut joined.deployer, &part.deployer);
        fill(&mut joined.client_endpoint, &part.client_endpoint);
        // The ensemble is stopped only if all parts are. Otherwise a stopped part's members are
        // just absent.
        if part.stopped.is_none() {
            joined.stopped = None;
        }
        if part.driver == DriverKind::Foreign {
            joined.driver = DriverKind::Foreign;
        }
    }
    // A Service that selects several parts of one ensemble isn't shared.
    joined
        .shared_services
        .retain(|(_, set)| !parts.iter().any(|part| part.stateful_set.as_ref() == Some(set)));
    joined.events.sort_by_key(|event| Reverse(event.at));
    joined.events.truncate(MAX_EVENTS);
    // Several StatefulSets have no newest template in common.
    joined.last_known_good.newest = None;
    Some(joined)
}

fn fill<T: Clone>(field: &mut Option<T>, fallback: &Option<T>) {
    if field.is_none() {
        field.clone_from(fallback);
    }
}
