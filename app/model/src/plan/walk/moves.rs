//! The transitions between states. Each world is analysed once, whichever operation runs in it.

use std::{collections::HashMap, rc::Rc};

use super::{
    deed::Deed,
    ids::Ids,
    panel::{Fault, Operation, Panel},
    seen::seen,
    sight::Sight,
    world::World,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    Asked(Deed),
    Acted,
    /// The operation advanced using poll results from before the last transition.
    ActedLate,
    /// The operation was aborted, failed or was paused forever.
    GivenUp,
    /// Kubernetes or the operator took the next step for this pod.
    Tended(usize),
    /// A rollout deleted the next pod.
    Rolled,
    /// The server was killed before it gave up its vote.
    Killed(usize),
    Drained(usize),
    Burnt(usize),
    Unclaimed(usize),
    ScaledBeside,
}

impl Move {
    /// Returns whether this is a fault, which a recovery path must not rely on.
    pub const fn is_bad_luck(self) -> bool {
        matches!(self, Self::Killed(_)) || self.costs_luck()
    }

    const fn costs_luck(self) -> bool {
        matches!(self, Self::Drained(_) | Self::Burnt(_) | Self::Unclaimed(_) | Self::ScaledBeside)
    }
}

/// A world, the operation running in it, and the number of faults that may still occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub world: usize,
    pub operation: Option<usize>,
    pub luck: u8,
}

pub struct Moves {
    panel: Panel,
    pub worlds: Ids<World>,
    pub operations: Ids<Operation>,
    /// A cache, keyed by world ID.
    around: HashMap<usize, Rc<Around>>,
}

/// The facts about a world that don't depend on the running operation.
struct Around {
    sight: Sight,
    by_itself: Vec<(Move, usize)>,
    asked: Vec<(Deed, usize)>,
}

impl Moves {
    pub fn of(panel: Panel) -> Self {
        Self { panel, worlds: Ids::new(), operations: Ids::new(), around: HashMap::new() }
    }

    pub fn from(&mut self, here: State) -> Vec<(Move, State)> {
        let around = self.around(here.world);
        let happens = around.by_itself.iter().filter(|(by, _)| here.luck > 0 || !by.costs_luck());
        let happened = |(by, world): &(Move, usize)| (*by, State { world: *world, luck: here.luck - u8::from(by.costs_luck()), ..here });
        let mut all: Vec<(Move, State)> = happens.map(happened).collect();
        if here.operation.is_some() {
            all.extend(self.acted(here, &around.sight).map(|next| (Move::Acted, next)));
            all.push((Move::GivenUp, State { operation: None, ..here }));
        } else {
            let begun = |(deed, operation): &(Deed, usize)| (Move::Asked(*deed), State { operation: Some(*operation), ..here });
            all.extend(around.asked.iter().map(begun));
        }
        all
    }

    /// Advances the operation using the poll results of state `before`. Only applies with `Bug::TrustsStalePolls`.
    pub fn late(&mut self, before: State, here: State) -> Option<State> {
        if self.panel.fault != Some(Fault::TrustsOldAnswers) {
            return None;
        }
        let mut eyes = self.worlds[here.world].clone();
        eyes.servers.clone_from(&self.worlds[before.world].servers);
        let example = seen(&eyes);
        self.acted(here, &Sight::of(eyes, &example))
    }

    fn acted(&mut self, here: State, sight: &Sight) -> Option<State> {
        let (world, operation) = self.panel.goes_on(&self.worlds[here.world], &self.operations[here.operation?], sight)?;
        let operation = operation.map(|operation| self.operations.of(operation));
        Some(State { world: self.worlds.of(world.settled()), operation, ..here })
    }

    fn around(&mut self, at: usize) -> Rc<Around> {
        if let Some(known) = self.around.get(&at) {
            return Rc::clone(known);
        }
        let world = self.worlds[at].clone();
        let mut all: Vec<(Move, World)> = Vec::new();
        for at in 0..world.servers.len() {
            all.extend(world.tended(at).map(|next| (Move::Tended(at), next)));
            all.extend(world.killed(at).map(|next| (Move::Killed(at), next)));
            all.extend(world.drained(at).map(|next| (Move::Drained(at), next)));
            all.extend(world.burnt(at).map(|next| (Move::Burnt(at), next)));
            all.extend(world.unclaimed(at).map(|next| (Move::Unclaimed(at), next)));
        }
        all.extend(world.rolled().map(|next| (Move::Rolled, next)));
        all.extend(world.scaled_beside().map(|next| (Move::ScaledBeside, next)));
        let by_itself = all.into_iter().map(|(by, next)| (by, self.worlds.of(next.settled()))).collect();
        let world = self.panel.sees(world);
        let seen = seen(&world);
        let sight = Sight::of(world, &seen);
        let asked = self.panel.asked(&sight, &seen).into_iter().map(|(deed, operation)| (deed, self.operations.of(operation))).collect();
        let around = Rc::new(Around { sight, by_itself, asked });
        self.around.insert(at, Rc::clone(&around));
        around
    }
}
