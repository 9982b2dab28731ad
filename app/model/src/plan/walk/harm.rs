//! What must never come of anything that the panel does.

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
    /// The quorum went, and no plan had said so.
    Quorum,
    /// An even number of voters where there was an odd one.
    EvenVoters,
    /// Several servers have a template by which none has served.
    Unproven,
    /// Data goes that was said to stay.
    NotKept,
    /// A volume was deleted that a member may need.
    Volume,
    /// Most members serve, or rest with all their data, and no deed leads back to all.
    NoWayOut,
}

/// What an operation did wrong by this act.
pub fn done(before: &World, after: &World, operation: &Operation) -> Option<Harm> {
    // Whoever replaces the pods begins at once.
    let rolled = after.rolled().filter(|_| before.rolled().is_none());
    let then = rolled.as_ref().unwrap_or(after);
    let goes = |id: &MyId| {
        let at = usize::from(*id) - 1;
        before.servers[at].pod == Pod::Runs && then.servers[at].pod != Pod::Runs
    };
    // A volume may go while a leader has as much, and its member is neither wanted nor votes, or is the one to be replaced.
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

/// Wanted voters with data that are out, and have or will have a template by which none has served.
fn unproven(world: &World) -> usize {
    let is_unproven = |ordinal: &usize| match world.servers[*ordinal] {
        Server { data: Data::Nothing, .. } | Server { votes: false, .. } => false,
        Server { pod: Pod::Missing, .. } => world.newest != Template::Proven,
        Server { pod: Pod::Stuck, by, .. } => by != Template::Proven,
        _ => false,
    };
    (0..world.wanted).filter(is_unproven).count()
}

/// Whether all data of voters outlives their pods.
pub fn keeps_all(world: &World) -> bool {
    world.servers.iter().all(|server| !server.votes || server.data == Data::Nothing || server.disk == Disk::Stays)
}
