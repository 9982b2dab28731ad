//! All states that can be reached, by which moves, what harm was done on the way, and from where there is a way back.

use super::{
    deed::Deed,
    harm::{self, Harm},
    ids::Ids,
    moves::{Move, Moves, State},
    panel::Panel,
    seen::seen,
    server::{Data, Server},
    world::World,
};

pub struct Paths {
    moves: Moves,
    states: Ids<State>,
    /// By which move each was reached first.
    first: Vec<Option<(usize, Move)>>,
    /// From where each is reached without bad luck.
    before: Vec<Vec<usize>>,
    harm: Option<(usize, Harm)>,
}

impl Paths {
    fn begin(world: World, luck: u8, panel: Panel) -> Self {
        let (mut moves, mut states) = (Moves::of(panel), Ids::new());
        states.of(State { world: moves.worlds.of(world), operation: None, luck });
        Self { moves, states, first: vec![None], before: vec![vec![]], harm: None }
    }

    /// Everything that can come of this world.
    pub fn from(world: World, luck: u8, panel: Panel) -> Self {
        let mut paths = Self::begin(world, luck, panel);
        let mut at = 0;
        while at < paths.len() && paths.harm.is_none() {
            let here = paths.states[at];
            for (by, next) in paths.moves.from(here) {
                let to = paths.reach(at, by, next);
                if let Some(late) = paths.moves.late(here, next) {
                    paths.reach(to, Move::ActedLate, late);
                }
            }
            at += 1;
        }
        paths
    }

    /// One of the many ways that things may go, by this seed: for ensembles that have too many states.
    pub fn by_chance(world: World, luck: u8, panel: Panel, mut seed: u64, moves_made: usize) -> Self {
        let mut paths = Self::begin(world, luck, panel);
        let mut at = 0;
        for _ in 0..moves_made {
            let all = paths.moves.from(paths.states[at]);
            // Numerical Recipes' constants; the high bits are the random ones.
            seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            if all.is_empty() {
                break;
            }
            let (by, next) = all[(seed >> 33) as usize % all.len()];
            at = paths.reach(at, by, next);
        }
        paths
    }

    fn reach(&mut self, from: usize, by: Move, next: State) -> usize {
        let here = self.states[from];
        let to = self.states.of(next);
        if to == self.first.len() {
            self.first.push(Some((from, by)));
            self.before.push(vec![]);
        }
        if !by.is_bad_luck() {
            self.before[to].push(from);
        }
        let (before, after) = (&self.moves.worlds[here.world], &self.moves.worlds[next.world]);
        let acts = here.operation.filter(|_| matches!(by, Move::Acted | Move::ActedLate) && here.world != next.world);
        let harm = acts.and_then(|operation| harm::done(before, after, &self.moves.operations[operation]));
        let harm = after.has_lost.then_some(Harm::Data).or(harm);
        self.harm = self.harm.or(harm.map(|harm| (to, harm)));
        to
    }

    pub fn len(&self) -> usize {
        self.states.len()
    }

    pub fn worlds(&self) -> impl Iterator<Item = &World> + Clone {
        self.moves.worlds.iter()
    }

    /// The first harm that was done, and how it came to it.
    pub fn harm(&self) -> Option<(Harm, String)> {
        let (at, harm) = self.harm.or_else(|| Some((self.without_a_way_out()?, Harm::NoWayOut)))?;
        Some((harm, self.story(at) + &self.obstacles(at)))
    }

    /// Harm that was done by a move.
    pub fn done(&self) -> Option<(Harm, String)> {
        self.harm.map(|(at, harm)| (harm, self.story(at)))
    }

    fn world(&self, at: usize) -> &World {
        &self.moves.worlds[self.states[at].world]
    }

    fn without_a_way_out(&self) -> Option<usize> {
        let rests_well = |at: &usize| self.states[*at].operation.is_none();
        let mut leads_back: Vec<bool> = (0..self.len()).map(|at| rests_well(&at) && self.world(at).is_whole()).collect();
        let mut open: Vec<usize> = (0..self.len()).filter(|at| leads_back[*at]).collect();
        while let Some(at) = open.pop() {
            for before in &self.before[at] {
                if !std::mem::replace(&mut leads_back[*before], true) {
                    open.push(*before);
                }
            }
        }
        let has_data = |server: &Server| server.data != Data::Nothing;
        let matters = |world: &World| world.holds(false) || world.stopped.is_some() && world.are_enough(has_data);
        (0..self.len()).filter(rests_well).find(|at| matters(self.world(*at)) && !leads_back[*at])
    }

    fn story(&self, mut at: usize) -> String {
        let told = |at: usize| (self.world(at), self.states[at].operation.map(|operation| &self.moves.operations[operation]));
        let mut lines = vec![];
        while let Some((before, by)) = self.first[at] {
            lines.push(format!("{by:?}: {:?}", told(at)));
            at = before;
        }
        lines.push(format!("{:?}", told(at)));
        lines.reverse();
        lines.join("\n")
    }

    /// What keeps people from each deed there.
    fn obstacles(&self, at: usize) -> String {
        let (world, seen) = (self.world(at), seen(self.world(at)));
        Deed::all(world.servers.len()).map(|deed| format!("\n{deed:?}: {:?}", deed.plan(&seen).obstacle())).collect()
    }
}
