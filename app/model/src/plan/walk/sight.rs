//! The engine's view of a world, computed once for all operations in it.

use super::{
    super::{GuardFact, example::Example},
    deed::Deed,
    world::World,
};
use crate::{MyId, Quorum};

pub struct Sight {
    pub world: World,
    pub quorum: Quorum,
    /// The voters without which the others have no quorum.
    pub decisive: Vec<MyId>,
    pub obstacles: Vec<(Deed, Option<GuardFact>)>,
}

impl Sight {
    pub fn of(world: World, seen: &Example) -> Self {
        let obstacles = Deed::all(world.servers.len()).map(|deed| (deed, deed.obstacle(seen))).collect();
        Self { world, quorum: seen.status.quorum, decisive: seen.status.decisive(), obstacles }
    }

    pub fn obstacle(&self, to: Deed) -> Option<&GuardFact> {
        self.obstacles.iter().find(|(deed, _)| *deed == to).and_then(|(_, obstacle)| obstacle.as_ref())
    }
}
