//! Converts a world into the ensemble status that plans use.

use std::sync::Arc;

use menagerie_model::{
    Health, MemberState, VoterState, Votes,
    ensemble::{finding::Finding, storage::StorageLocation},
};

use super::{
    super::example::{Example, ensemble},
    server::{Data, Disk, Pod, Server, Template},
    world::{Owner, World, myid},
};

/// Returns Menagerie's view of the world. A server is a member if it is within the replicas, votes
/// or has a pod.
pub fn observe(world: &World) -> Example {
    let last_member = world.servers.iter().enumerate().rposition(|(ordinal, server)| {
        ordinal < world.replicas || server.votes || server.pod != Pod::Missing
    });
    let members = world.stopped.unwrap_or(last_member.map_or(1, |last| last + 1));
    let leader = if world.has_quorum(true) {
        world.servers.iter().position(|server| server.votes && server.pod == Pod::Running)
    } else {
        None
    };
    let mut example = ensemble(members as u16).with_observers(&world.observers);
    for (ordinal, server) in world.servers.iter().enumerate().take(members) {
        example = apply_server(example, world, ordinal, *server);
    }
    for (ordinal, server) in world.servers.iter().enumerate().skip(world.replicas) {
        if server.data != Data::Empty
            && server.pod == Pod::Missing
            && server.disk == Disk::Durable
            && world.stopped.is_none()
        {
            example = example.spare_claim(&format!("data-orders-{ordinal}"));
        }
    }
    example = apply_owner(
        world,
        example.with_newest_revision(revision(world.newest)).with_replicas(world.replicas as u16),
    );
    if !world.weights.is_empty() {
        let weights =
            world.weights.iter().enumerate().map(|(ordinal, weight)| (myid(ordinal), *weight));
        example = example.with_weights(Votes::weighted(vec![weights.collect()]));
    }
    if world.stopped.is_some() {
        return example.stopped(true);
    }
    example = example.led_by(leader.map_or(0, myid));
    if leader.is_none() {
        example.status.health = Health::NoQuorum;
    }
    example
}

fn apply_owner(world: &World, example: Example) -> Example {
    if let Some(stage) = world.adoption {
        return example.third_party().on_delete().adopting(stage, revision(Template::Verified));
    }
    let example = match world.owner {
        Owner::Menagerie => {
            return example.on_delete().with_recorded_revision(revision(Template::Verified));
        }
        Owner::Helm => return example.deployed_by_helm().on_delete(),
        Owner::Pravega => example.run_by_pravega(),
        Owner::Stackable => example.run_by_stackable(),
        Owner::Plain => example.third_party(),
    };
    if world.newest == Template::Verified {
        example
    } else {
        example
            .with_finding(Finding::RolloutRunning { updated: 0, replicas: world.replicas as u16 })
    }
}

pub const fn revision(template: Template) -> &'static str {
    match template {
        Template::Verified => "proven",
        Template::New => "new",
        Template::Bad => "bad",
    }
}

fn apply_server(example: Example, world: &World, ordinal: usize, server: Server) -> Example {
    let id = myid(ordinal);
    let example = if server.votes { example } else { example.observer(id) };
    let example = match server.pod {
        Pod::Stuck => example.unschedulable(id),
        Pod::Missing => example.down(id),
        Pod::Terminating if world.has_quorum(true) => example.terminating(id),
        Pod::Running if world.has_quorum(true) => example,
        Pod::Starting | Pod::Running | Pod::Terminating => example.not_serving(id),
    };
    example.update_members(
        |member| member.myid == id,
        |member| {
            match &mut member.facts {
                _ if server.pod == Pod::Missing => {
                    member.facts = None;
                    member.state = MemberState::Down;
                    member.voter_state = VoterState::Down;
                }
                Some(facts) => {
                    Arc::make_mut(facts).revision = Some(revision(server.template).into())
                }
                None => {}
            }
            if server.pod == Pod::Starting {
                member.state = MemberState::Starting;
            }
            let is_spare =
                world.stopped.is_none() && server.pod == Pod::Missing && ordinal >= world.replicas;
            if is_spare || server.data == Data::Empty && server.pod == Pod::Missing {
                member.volume = None;
            }
            if let Some(volume) = &mut member.volume {
                volume.deleting = server.disk == Disk::Deleting;
            }
            let location = match server.disk {
                Disk::InPod => StorageLocation::Pod,
                disk => StorageLocation::Claim {
                    claim: format!("data-orders-{ordinal}"),
                    deleting: disk == Disk::Deleting,
                },
            };
            member.storage.data = location.clone();
            member.storage.log = location;
        },
    )
}
