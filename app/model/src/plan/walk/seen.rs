//! Converts a world into the ensemble status that plans use.

use super::{
    super::example::{Example, ensemble},
    server::{Data, Disk, Pod, Server, Template},
    world::{Maker, World, myid},
};
use crate::{
    Cell, Health, MemberState, Votes,
    ensemble::{finding::Finding, storage::Place},
};

/// Returns Menagerie's view of the world. A server is a member if it is within the replicas, votes or has a pod.
pub fn seen(world: &World) -> Example {
    let is_member = |(ordinal, server): (usize, &Server)| ordinal < world.wanted || server.votes || server.pod != Pod::Missing;
    let is_there = world.servers.iter().enumerate().map(is_member).collect::<Vec<_>>();
    let members = world.stopped.unwrap_or_else(|| is_there.iter().rposition(|is| *is).map_or(1, |last| last + 1));
    let leader = world.servers.iter().position(|server| server.votes && server.pod == Pod::Runs).filter(|_| world.holds(true));
    let mut seen = ensemble(members as u8);
    for (ordinal, server) in world.servers.iter().enumerate().take(members) {
        seen = member(seen, world, ordinal, *server);
    }
    for (ordinal, server) in world.servers.iter().enumerate().skip(world.wanted) {
        if server.data != Data::Nothing && server.pod == Pod::Missing && server.disk == Disk::Stays && world.stopped.is_none() {
            seen = seen.spare_claim(&format!("data-orders-{ordinal}"));
        }
    }
    seen = made_by(world, seen.by_template_of_others(revision(world.newest)).wanting(world.wanted as u16));
    if !world.weights.is_empty() {
        let weight = |(ordinal, weight): (usize, &u64)| (myid(ordinal), *weight);
        seen = seen.weighing(Votes::weighed(vec![world.weights.iter().enumerate().map(weight).collect()]));
    }
    if world.stopped.is_some() {
        return seen.stopped(true);
    }
    seen = seen.led_by(leader.map_or(0, myid));
    if leader.is_none() {
        seen.status.health = Health::NoQuorum;
    }
    seen
}

fn made_by(world: &World, seen: Example) -> Example {
    let seen = match world.maker {
        Maker::Panel => return seen.on_delete().noted(revision(Template::Proven)),
        Maker::Pravega => seen.run_by_an_operator(),
        Maker::Stackable => seen.run_by_stackable(),
        Maker::Others => seen.other_layout(),
    };
    if world.newest == Template::Proven {
        seen
    } else {
        seen.finding(Finding::RolloutRunning { updated: 0, replicas: world.wanted as u16 })
    }
}

const fn revision(template: Template) -> &'static str {
    match template {
        Template::Proven => "proven",
        Template::New => "new",
        Template::Bad => "bad",
    }
}

fn member(seen: Example, world: &World, ordinal: usize, server: Server) -> Example {
    let id = myid(ordinal);
    let seen = if server.votes { seen } else { seen.without_a_vote(id) };
    let seen = match server.pod {
        Pod::Stuck => seen.unplaced(id),
        Pod::Missing => seen.down(id),
        Pod::Ending if world.holds(true) => seen.ending(id),
        Pod::Runs if world.holds(true) => seen,
        Pod::Starts | Pod::Runs | Pod::Ending => seen.not_serving(id),
    };
    seen.each(
        |member| member.myid == id,
        |member| {
            match &mut member.facts {
                _ if server.pod == Pod::Missing => (member.facts, member.state, member.cell) = (None, MemberState::Down, Cell::Down),
                Some(facts) => facts.revision = Some(revision(server.by).into()),
                None => {}
            }
            if server.pod == Pod::Starts {
                member.state = MemberState::Starting;
            }
            let is_spare = world.stopped.is_none() && server.pod == Pod::Missing && ordinal >= world.wanted;
            if is_spare || server.data == Data::Nothing && server.pod == Pod::Missing {
                member.volume = None;
            }
            if let Some(volume) = &mut member.volume {
                volume.deleting = server.disk == Disk::Goes;
            }
            let place = match server.disk {
                Disk::InPod => Place::Pod,
                disk => Place::Claim { claim: format!("data-orders-{ordinal}"), deleting: disk == Disk::Goes },
            };
            (member.storage.data, member.storage.log) = (place.clone(), place);
        },
    )
}
