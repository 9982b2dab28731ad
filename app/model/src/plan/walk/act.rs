//! Applies effects to the world, and detects their completion.

use super::{
    deed::Act,
    server::{Data, Disk, Pod, Server},
    world::World,
};
use crate::MyId;

const fn place(id: MyId) -> usize {
    id as usize - 1
}

impl Act {
    /// Applies the effect. Returns `None` if the state that it was planned on was changed externally, which fails the operation.
    pub fn begun(&self, world: &World) -> Option<World> {
        let mut next = world.clone();
        match self {
            Self::Restart(id) => next.end(place(*id)),
            Self::StartMember(id) => next.wanted = written(world.wanted, place(*id), usize::from(*id))?,
            Self::StopMember(id) => next.wanted = written(world.wanted, usize::from(*id), place(*id))?,
            Self::GiveVotes(all) => all.iter().for_each(|id| next.servers[place(*id)].votes = true),
            Self::TakeVotes(all) => all.iter().for_each(|id| next.servers[place(*id)].votes = false),
            Self::DeleteVolume(ordinal) => throw_away(&mut next.servers[*ordinal]),
            Self::WriteTemplate(template) => next.write(*template),
            Self::ReplacePods(all) => {
                let stuck = all.iter().filter(|ordinal| world.servers[**ordinal].pod == Pod::Stuck);
                stuck.for_each(|ordinal| next.end(*ordinal));
            }
            Self::ReplaceMember(id) => {
                next.end(place(*id));
                throw_away(&mut next.servers[place(*id)]);
            }
            // An external scale-down is tolerated, but a scale-up isn't.
            Self::StopAll(members) => (next.stopped, next.wanted) = (Some(*members), (world.wanted <= *members).then_some(0)?),
            Self::StartAll(members) => (next.stopped, next.wanted) = (None, written(world.wanted, 0, *members)?),
            Self::Tell(members) => next.wanted = *members,
            Self::AwaitServing | Self::AwaitPods | Self::AwaitRestart => {}
        }
        Some(next)
    }

    /// Returns `Some(true)` once the effect is complete, `Some(false)` if it never will be, and `None` while it is pending.
    pub fn is_done(&self, world: &World) -> Option<bool> {
        let runs = |server: &Server| server.pod == Pod::Runs && world.holds(true);
        let is_gone = |server: &Server| server.pod == Pod::Missing;
        let (wanted, others) = world.servers.split_at(world.wanted);
        let (is_done, fails) = match self {
            Self::Restart(id) | Self::StartMember(id) | Self::ReplaceMember(id) => {
                let server = &world.servers[place(*id)];
                (runs(server), server.pod == Pod::Stuck)
            }
            Self::StopMember(id) => (is_gone(&world.servers[place(*id)]), false),
            Self::StopAll(_) => (others.iter().all(is_gone), false),
            Self::AwaitServing => (wanted.iter().all(runs), wanted.iter().any(|server| server.pod == Pod::Stuck)),
            Self::AwaitPods | Self::AwaitRestart => {
                let is_new = |server: &Server| server.by == world.newest;
                (
                    wanted.iter().all(|server| runs(server) && is_new(server)),
                    wanted.iter().any(|server| server.pod == Pod::Stuck && is_new(server)),
                )
            }
            Self::Tell(_) => {
                let are_gone = others.iter().all(|server| is_gone(server) && !server.votes);
                (are_gone && wanted.iter().all(|server| runs(server) && server.votes), wanted.iter().any(|server| server.pod == Pod::Stuck))
            }
            _ => (true, false),
        };
        (is_done || fails).then_some(is_done)
    }

    /// Does what the engine does while it waits: removes a vote left by a departed member, or deletes a stuck old pod that blocks a
    /// rollout.
    pub fn helped(&self, world: &World) -> Option<World> {
        let mut next = world.clone();
        let has_left = |at: &usize| *at >= world.wanted && world.servers[*at].votes && world.servers[*at].pod == Pod::Missing;
        let is_in_the_way = |at: &usize| world.servers[*at].pod == Pod::Stuck && world.servers[*at].by != world.newest;
        match self {
            Self::Tell(_) if world.holds(true) => next.servers[(0..world.servers.len()).find(has_left)?].votes = false,
            Self::AwaitPods => next.end((0..world.wanted).find(is_in_the_way)?),
            _ => return None,
        }
        Some(next)
    }
}

/// Changes the replicas from `from` to `to`, unless the target is already reached. Returns `None` on a conflict.
fn written(now: usize, from: usize, to: usize) -> Option<usize> {
    let is_so = if to > from { now >= to } else { now <= to };
    if is_so { Some(now) } else { (now == from).then_some(to) }
}

fn throw_away(server: &mut Server) {
    server.data = Data::Nothing;
    if server.disk != Disk::InPod {
        server.disk = Disk::Stays;
    }
}
