//! The graph of reachable states, with its violations and the states that can recover.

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
    /// For each state, the state and transition that first reached it.
    first: Vec<Option<(usize, Move)>>,
    /// For each state, the states that reach it without a fault.
    before: Vec<Vec<usize>>,
    harm: Option<(usize, Harm)>,
}

impl Paths {
    fn begin(world: World, luck: u8, panel: Panel) -> Self {
        let (mut moves, mut states) = (Moves::of(panel), Ids::new());
        states.of(State { world: moves.worlds.of(world), operation: None, luck });
        Self { moves, states, first: vec![None], before: vec![vec![]], harm: None }
    }

    /// Explores every state reachable from `world`, up to the first violation.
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

    /// Follows one random path, for ensembles with too many states to explore.
    pub fn by_chance(world: World, luck: u8, panel: Panel, mut seed: u64, moves_made: usize) -> Self {
        let mut paths = Self::begin(world, luck, panel);
        let mut at = 0;
        for _ in 0..moves_made {
            let all = paths.moves.from(paths.states[at]);
            // A linear congruential generator, whose high bits are the most random.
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

    /// Returns the first violation, including unrecoverable states, with its trace.
    pub fn harm(&self) -> Option<(Harm, String)> {
        let (at, harm) = self.harm.or_else(|| Some((self.without_a_way_out()?, Harm::NoWayOut)))?;
        Some((harm, self.story(at) + &self.obstacles(at)))
    }

    /// Returns the first violation that a transition caused, with its trace.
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

    /// Formats the blocker of each action in this state.
    fn obstacles(&self, at: usize) -> String {
        let (world, seen) = (self.world(at), seen(self.world(at)));
        Deed::all(world.servers.len()).map(|deed| format!("\n{deed:?}: {:?}", deed.plan(&seen).obstacle())).collect()
    }
}
