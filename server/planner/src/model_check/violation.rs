//! The safety properties that Menagerie must never violate.

use menagerie_model::MyId;

use super::{
    action::Action,
    engine::Operation,
    server::{Data, Disk, Pod, Server, Template},
    world::{Owner, World, myid},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Violation {
    /// Committed data is gone.
    DataLost,
    /// The quorum was lost without a warning in the plan.
    QuorumLost,
    /// The number of voters went from odd to even.
    EvenVoters,
    /// Several servers have an unverified template.
    UnverifiedRollout,
    /// Data that the plan promised to retain is lost.
    DataNotRetained,
    /// A volume that a member may need was deleted.
    VolumeDeleted,
    /// A majority is serving, or is stopped with its data, but no sequence of actions restores full
    /// health.
    Unrecoverable,
}

/// Returns the violation that an operation caused by changing `before` to `after`.
pub fn check(before: &World, after: &World, operation: &Operation) -> Option<Violation> {
    // An owner starts replacing pods immediately.
    let rolled = if before.roll_next().is_none() { after.roll_next() } else { None };
    let next = rolled.as_ref().unwrap_or(after);
    let is_accepted = operation.accepted_outages.iter().any(|id| is_stopped(before, next, *id));
    if !is_accepted && before.has_quorum(false) && !next.has_quorum(false) {
        Some(Violation::QuorumLost)
    } else if before.owner == Owner::Menagerie
        && after.voters().is_multiple_of(2)
        && !before.voters().is_multiple_of(2)
    {
        Some(Violation::EvenVoters)
    } else if count_unverified(after) > count_unverified(before).max(1) {
        Some(Violation::UnverifiedRollout)
    } else if after.stopped.is_some() && before.stopped.is_none() && !is_durable(before) {
        Some(Violation::DataNotRetained)
    } else {
        (0..before.servers.len())
            .any(|ordinal| is_wrongly_deleted(before, after, operation, ordinal))
            .then_some(Violation::VolumeDeleted)
    }
}

fn is_stopped(before: &World, after: &World, id: MyId) -> bool {
    let ordinal = usize::from(id) - 1;
    before.servers[ordinal].pod == Pod::Running && after.servers[ordinal].pod != Pod::Running
}

/// A volume may only be deleted while there is a quorum, and if its member is being replaced or is
/// scaled away without a vote.
fn is_wrongly_deleted(
    before: &World,
    after: &World,
    operation: &Operation,
    ordinal: usize,
) -> bool {
    let old = before.servers[ordinal];
    let new = after.servers[ordinal];
    let is_deleted = old.disk == Disk::Durable && old.data != new.data && new.data == Data::Empty;
    let is_replaced = operation.action == Action::Replace(myid(ordinal));
    let is_scaled_away = ordinal >= after.replicas && !new.votes;
    is_deleted && !(after.has_quorum(false) && (is_replaced || is_scaled_away))
}

/// Counts the desired voters with data that are down and have, or will get, an unverified template.
fn count_unverified(world: &World) -> usize {
    let unverified = world.servers[..world.replicas].iter().filter(|server| match **server {
        Server { data: Data::Empty, .. } | Server { votes: false, .. } => false,
        Server { pod: Pod::Missing, .. } => world.newest != Template::Verified,
        Server { pod: Pod::Stuck, template, .. } => template != Template::Verified,
        _ => false,
    });
    unverified.count()
}

/// Returns whether the data of every voter outlives its pod.
pub fn is_durable(world: &World) -> bool {
    world
        .servers
        .iter()
        .all(|server| !server.votes || server.data == Data::Empty || server.disk == Disk::Durable)
}
