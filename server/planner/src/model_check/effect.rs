//! Applies effects to the world, and detects their completion.

use menagerie_model::{MyId, actions::adoption::AdoptionStage};

use super::{
    action::Effect,
    server::{Data, Disk, Pod, Server},
    world::{Owner, World},
};

const fn to_ordinal(id: MyId) -> usize {
    id as usize - 1
}

impl Effect {
    /// Applies the effect. Returns `None` if the state that it was planned on was changed
    /// externally, which fails the operation.
    pub fn apply(&self, world: &World) -> Option<World> {
        let mut next = world.clone();
        let is_rolled_out = world
            .servers
            .iter()
            .all(|server| server.pod == Pod::Running && server.template == world.newest);
        match self {
            Self::Restart(id) => next.terminate(to_ordinal(*id)),
            Self::StartMember(id) => {
                next.replicas = write_replicas(world.replicas, to_ordinal(*id), usize::from(*id))?
            }
            Self::StopMember(id) => {
                next.replicas = write_replicas(world.replicas, usize::from(*id), to_ordinal(*id))?
            }
            Self::GiveVotes(members) => {
                members.iter().for_each(|id| next.servers[to_ordinal(*id)].votes = true)
            }
            Self::TakeVotes(members) => {
                members.iter().for_each(|id| next.servers[to_ordinal(*id)].votes = false)
            }
            Self::SetObservers(members) => next.observers.clone_from(members),
            Self::DeleteVolume(ordinal) => wipe_data(&mut next.servers[*ordinal]),
            Self::WriteTemplate(template) => next.write_template(*template),
            Self::ReplacePods(members) => {
                let stuck =
                    members.iter().filter(|ordinal| world.servers[**ordinal].pod == Pod::Stuck);
                stuck.for_each(|ordinal| next.terminate(*ordinal));
            }
            Self::SkipBackOff(members) => {
                members.iter().for_each(|ordinal| next.terminate(*ordinal))
            }
            Self::ReplaceMember(id) => {
                next.terminate(to_ordinal(*id));
                wipe_data(&mut next.servers[to_ordinal(*id)]);
            }
            // An external scale-down is tolerated, but a scale-up isn't.
            Self::StopAll(members) if world.replicas > *members => return None,
            Self::StopAll(members) => {
                next.stopped = Some(*members);
                next.replicas = 0;
            }
            Self::StartAll(members) => {
                next.stopped = None;
                next.replicas = write_replicas(world.replicas, 0, *members)?;
            }
            Self::SetOperatorSize(members) => next.replicas = *members,
            Self::EnterStage(stage, _) if world.adoption == Some(*stage) => {}
            Self::EnterStage(AdoptionStage::Committed, _) | Self::EndAdoption(_)
                if !is_rolled_out =>
            {
                return None;
            }
            Self::EnterStage(stage, template) => {
                if *stage == AdoptionStage::Committed {
                    next.write_template(*template);
                }
                next.adoption = Some(*stage);
                next.newest = *template;
            }
            Self::EndAdoption(owner) => {
                next.adoption = None;
                next.owner = *owner;
                next.empty_can_elect = *owner == Owner::Plain;
            }
            Self::AwaitServing | Self::AwaitPods | Self::AwaitRestart => {}
        }
        Some(next)
    }

    /// Returns `Some(true)` once the effect is complete, `Some(false)` if it never will be, and
    /// `None` while it is pending.
    pub fn is_done(&self, world: &World) -> Option<bool> {
        let runs = |server: &Server| server.pod == Pod::Running && world.has_quorum(true);
        let is_gone = |server: &Server| server.pod == Pod::Missing;
        let (desired, excess) = world.servers.split_at(world.replicas);
        let (is_done, has_failed) = match self {
            Self::Restart(id) | Self::StartMember(id) | Self::ReplaceMember(id) => {
                let server = &world.servers[to_ordinal(*id)];
                (runs(server), server.pod == Pod::Stuck)
            }
            Self::StopMember(id) => (is_gone(&world.servers[to_ordinal(*id)]), false),
            Self::StopAll(_) => (excess.iter().all(is_gone), false),
            Self::AwaitServing => {
                (desired.iter().all(runs), desired.iter().any(|server| server.pod == Pod::Stuck))
            }
            Self::AwaitPods | Self::AwaitRestart => {
                let is_new = |server: &Server| server.template == world.newest;
                (
                    desired.iter().all(|server| runs(server) && is_new(server)),
                    desired.iter().any(|server| server.pod == Pod::Stuck && is_new(server)),
                )
            }
            Self::SetOperatorSize(_) => {
                let are_gone = excess.iter().all(|server| is_gone(server) && !server.votes);
                (
                    are_gone && desired.iter().all(|server| runs(server) && server.votes),
                    desired.iter().any(|server| server.pod == Pod::Stuck),
                )
            }
            _ => (true, false),
        };
        (is_done || has_failed).then_some(is_done)
    }

    /// Does what the engine does while it waits: removes a vote left by a departed member, or
    /// deletes a stuck old pod that blocks a rollout.
    pub fn unblock(&self, world: &World) -> Option<World> {
        let mut next = world.clone();
        match self {
            Self::SetOperatorSize(_) if world.has_quorum(true) => {
                let mut excess = next.servers.iter_mut().skip(world.replicas);
                let orphaned = excess.find(|server| server.votes && server.pod == Pod::Missing)?;
                orphaned.votes = false;
            }
            Self::AwaitPods => {
                let mut desired = world.servers.iter().take(world.replicas);
                let blocking = desired.position(|server| {
                    server.pod == Pod::Stuck && server.template != world.newest
                })?;
                next.terminate(blocking);
            }
            _ => return None,
        }
        Some(next)
    }
}

/// Changes the replicas from `from` to `to`, unless the target is already reached. Returns `None`
/// on a conflict.
fn write_replicas(current: usize, from: usize, to: usize) -> Option<usize> {
    let is_reached = if to > from { current >= to } else { current <= to };
    if is_reached { Some(current) } else { (current == from).then_some(to) }
}

fn wipe_data(server: &mut Server) {
    server.data = Data::Empty;
    if server.disk != Disk::InPod {
        server.disk = Disk::Durable;
    }
}
