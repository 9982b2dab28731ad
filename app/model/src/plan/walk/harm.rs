//! The safety properties that Menagerie must never violate.

use super::{
    deed::Deed,
    panel::Operation,
    server::{Data, Disk, Pod, Server, Template},
    world::{Maker, World, myid},
};
use crate::MyId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Harm {
    /// Committed data is gone.
    Data,
    /// The quorum was lost without a warning in the plan.
    Quorum,
    /// The number of voters went from odd to even.
    EvenVoters,
    /// Several servers have an unverified template.
    Unproven,
    /// Data that the plan promised to retain is lost.
    NotKept,
    /// A volume that a member may need was deleted.
    Volume,
    /// A majority is serving, or is stopped with its data, but no sequence of actions restores full health.
    NoWayOut,
}

/// Returns the violation that an operation caused by changing `before` to `after`.
pub fn done(before: &World, after: &World, operation: &Operation) -> Option<Harm> {
    // An owner starts replacing pods immediately.
    let rolled = after.rolled().filter(|_| before.rolled().is_none());
    let then = rolled.as_ref().unwrap_or(after);
    let goes = |id: &MyId| {
        let at = usize::from(*id) - 1;
        before.servers[at].pod == Pod::Runs && then.servers[at].pod != Pod::Runs
    };
    // A volume may only be deleted while there is a quorum, and if its member is being replaced or is scaled away without a vote.
    let may_go = |at: usize| operation.deed == Deed::Replace(myid(at)) || at >= after.wanted && !after.servers[at].votes;
    let is_thrown_away = |at: usize| {
        let (was, is) = (before.servers[at], after.servers[at]);
        was.disk == Disk::Stays && was.data != is.data && is.data == Data::Nothing && !(after.holds(false) && may_go(at))
    };
    if before.holds(false) && !then.holds(false) && !operation.stops.iter().any(goes) {
        Some(Harm::Quorum)
    } else if before.maker == Maker::Panel && after.voters().is_multiple_of(2) && !before.voters().is_multiple_of(2) {
        Some(Harm::EvenVoters)
    } else if unproven(after) > unproven(before).max(1) {
        Some(Harm::Unproven)
    } else if after.stopped.is_some() && before.stopped.is_none() && !keeps_all(before) {
        Some(Harm::NotKept)
    } else {
        (0..before.servers.len()).any(is_thrown_away).then_some(Harm::Volume)
    }
}

/// Counts the desired voters with data that are down and have, or will get, an unverified template.
fn unproven(world: &World) -> usize {
    let is_unproven = |ordinal: &usize| match world.servers[*ordinal] {
        Server { data: Data::Nothing, .. } | Server { votes: false, .. } => false,
        Server { pod: Pod::Missing, .. } => world.newest != Template::Proven,
        Server { pod: Pod::Stuck, by, .. } => by != Template::Proven,
        _ => false,
    };
    (0..world.wanted).filter(is_unproven).count()
}

/// Returns whether the data of every voter outlives its pod.
pub fn keeps_all(world: &World) -> bool {
    world.servers.iter().all(|server| !server.votes || server.data == Data::Nothing || server.disk == Disk::Stays)
}
