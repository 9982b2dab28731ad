//! The engine's view of a world, computed once for all operations in it.

use menagerie_model::{MyId, Quorum, plan::GuardFact};

use super::{
    super::{example::Example, expand_volumes::can_skip_back_off},
    action::Action,
    engine::Engine,
    world::World,
};

pub struct View {
    pub world: World,
    pub quorum: Quorum,
    /// The voters without which the others have no quorum.
    pub critical_voters: Vec<MyId>,
    /// The ordinals of the pods whose deletion would only end their back-off.
    pub backing_off: Vec<usize>,
    pub blockers: Vec<(Action, Option<GuardFact>)>,
}

impl View {
    pub fn new(world: World, example: &Example, engine: &Engine) -> Self {
        let offered = Action::all(world.servers.len()).filter(|action| engine.offers(*action));
        let blockers = offered.map(|action| (action, action.blocker(example))).collect();
        let cx = example.context();
        let backing_off = (0..cx.status.members.len())
            .filter(|ordinal| can_skip_back_off(&cx, &cx.status.members[*ordinal]))
            .collect();
        Self {
            world,
            backing_off,
            quorum: example.status.quorum,
            critical_voters: example.status.critical_voters(),
            blockers,
        }
    }

    pub fn blocker(&self, requested: Action) -> Option<&GuardFact> {
        self.blockers
            .iter()
            .find(|(action, _)| *action == requested)
            .and_then(|(_, blocker)| blocker.as_ref())
    }
}
