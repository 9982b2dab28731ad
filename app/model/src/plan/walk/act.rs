//! What an act of the panel does to the world, and how one knows that it is done.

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
    /// Does it; `None` where somebody else has changed what it was planned on, so that the operation fails.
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
            // Somebody may have taken some away beside the panel; nobody may have added any.
            Self::StopAll(members) => (next.stopped, next.wanted) = (Some(*members), (world.wanted <= *members).then_some(0)?),
            Self::StartAll(members) => (next.stopped, next.wanted) = (None, written(world.wanted, 0, *members)?),
            Self::Tell(members) => next.wanted = *members,
            Self::AwaitServing | Self::AwaitPods | Self::AwaitRestart => {}
        }
        Some(next)
    }

    /// Whether what it was for has come about; `false` where it never will.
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

    /// What the panel does while it waits: it takes the votes of members that are gone for good and left them behind, and old pods that cannot start, before
    /// which no new one is made.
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

/// A number over the one that was there when it was planned, unless it is so already.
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
