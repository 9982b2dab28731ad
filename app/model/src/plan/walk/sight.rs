//! What the panel makes of a world, worked out once for all that may go on in it.

use super::{
    super::{GuardFact, example::Example},
    deed::Deed,
    world::World,
};
use crate::{MyId, Quorum};

pub struct Sight {
    pub world: World,
    pub quorum: Quorum,
    /// Voters without whom the others hold no quorum.
    pub decisive: Vec<MyId>,
    /// What stands in the way of each deed.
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
