//! The transitions between states. Each world is analysed once, whichever operation runs in it.

use std::{collections::HashMap, rc::Rc};

use super::{
    action::Action,
    engine::{Bug, Engine, Operation},
    interner::Interner,
    observe::observe,
    view::View,
    world::World,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transition {
    Requested(Action),
    Advanced,
    /// The operation advanced using poll results from before the last transition.
    AdvancedStale,
    /// The operation was aborted, failed or was paused forever.
    Abandoned,
    /// Kubernetes or the operator took the next step for this pod.
    Reconciled(usize),
    /// A rollout deleted the next pod.
    Rolled,
    /// The server was killed before it gave up its vote.
    Killed(usize),
    Drained(usize),
    NodeLost(usize),
    ClaimDeleted(usize),
    ScaledExternally,
}

impl Transition {
    /// Returns whether this is a fault, which a recovery path must not rely on.
    pub const fn is_fault(self) -> bool {
        matches!(self, Self::Killed(_)) || self.uses_fault_budget()
    }

    const fn uses_fault_budget(self) -> bool {
        matches!(
            self,
            Self::Drained(_) | Self::NodeLost(_) | Self::ClaimDeleted(_) | Self::ScaledExternally
        )
    }
}

/// A world, the operation running in it, and the number of faults that may still occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub world: usize,
    pub operation: Option<usize>,
    pub fault_budget: u8,
}

pub struct Transitions {
    engine: Engine,
    pub worlds: Interner<World>,
    pub operations: Interner<Operation>,
    /// A cache, keyed by world ID.
    analyses: HashMap<usize, Rc<WorldAnalysis>>,
}

/// The facts about a world that don't depend on the running operation.
struct WorldAnalysis {
    view: View,
    external: Vec<(Transition, usize)>,
    requests: Vec<(Action, usize)>,
}

impl Transitions {
    pub fn new(engine: Engine) -> Self {
        Self {
            engine,
            worlds: Interner::new(),
            operations: Interner::new(),
            analyses: HashMap::new(),
        }
    }

    pub fn successors(&mut self, state: State) -> Vec<(Transition, State)> {
        let analysis = self.analyse(state.world);
        let possible = analysis
            .external
            .iter()
            .filter(|(transition, _)| state.fault_budget > 0 || !transition.uses_fault_budget());
        let to_successor = |(transition, world): &(Transition, usize)| {
            (
                *transition,
                State {
                    world: *world,
                    fault_budget: state.fault_budget - u8::from(transition.uses_fault_budget()),
                    ..state
                },
            )
        };
        let mut all: Vec<(Transition, State)> = possible.map(to_successor).collect();
        if state.operation.is_some() {
            all.extend(
                self.advance(state, &analysis.view).map(|next| (Transition::Advanced, next)),
            );
            all.push((Transition::Abandoned, State { operation: None, ..state }));
        } else {
            let start = |(action, operation): &(Action, usize)| {
                (Transition::Requested(*action), State { operation: Some(*operation), ..state })
            };
            all.extend(analysis.requests.iter().map(start));
        }
        all
    }

    /// Advances the operation using the poll results of state `before`. Only applies with
    /// `Bug::TrustsStalePolls`.
    pub fn advance_stale(&mut self, before: State, state: State) -> Option<State> {
        if self.engine.bug != Some(Bug::TrustsStalePolls) {
            return None;
        }
        let mut stale = self.worlds[state.world].clone();
        stale.servers.clone_from(&self.worlds[before.world].servers);
        let example = observe(&stale);
        let view = View::new(stale, &example, &self.engine);
        self.advance(state, &view)
    }

    fn advance(&mut self, state: State, view: &View) -> Option<State> {
        let (world, operation) = self.engine.advance(
            &self.worlds[state.world],
            &self.operations[state.operation?],
            view,
        )?;
        let operation = operation.map(|operation| self.operations.intern(operation));
        Some(State { world: self.worlds.intern(world.settle()), operation, ..state })
    }

    fn analyse(&mut self, index: usize) -> Rc<WorldAnalysis> {
        if let Some(cached) = self.analyses.get(&index) {
            return Rc::clone(cached);
        }
        let world = self.worlds[index].clone();
        let mut all: Vec<(Transition, World)> = Vec::new();
        for index in 0..world.servers.len() {
            all.extend(world.reconcile(index).map(|next| (Transition::Reconciled(index), next)));
            all.extend(world.kill(index).map(|next| (Transition::Killed(index), next)));
            all.extend(world.drain_node(index).map(|next| (Transition::Drained(index), next)));
            all.extend(world.lose_node(index).map(|next| (Transition::NodeLost(index), next)));
            all.extend(
                world.delete_claim(index).map(|next| (Transition::ClaimDeleted(index), next)),
            );
        }
        all.extend(world.roll_next().map(|next| (Transition::Rolled, next)));
        all.extend(world.scale_externally().map(|next| (Transition::ScaledExternally, next)));
        let external = all
            .into_iter()
            .map(|(transition, next)| (transition, self.worlds.intern(next.settle())))
            .collect();
        let world = self.engine.perceive(world);
        let example = observe(&world);
        let view = View::new(world, &example, &self.engine);
        let requests = self
            .engine
            .allowed_operations(&view, &example)
            .into_iter()
            .map(|(action, operation)| (action, self.operations.intern(operation)))
            .collect();
        let analysis = Rc::new(WorldAnalysis { view, external, requests });
        self.analyses.insert(index, Rc::clone(&analysis));
        analysis
    }
}
