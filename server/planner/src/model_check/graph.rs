//! The graph of reachable states, with its violations and the states that can recover.

use super::{
    action::Action,
    engine::Engine,
    interner::Interner,
    observe::observe,
    server::Data,
    transitions::{State, Transition, Transitions},
    violation::{self, Violation},
    world::World,
};

pub struct StateGraph {
    transitions: Transitions,
    states: Interner<State>,
    /// For each state, the state and transition that first reached it.
    reached_by: Vec<Option<(usize, Transition)>>,
    /// For each state, the states that reach it without a fault.
    predecessors: Vec<Vec<usize>>,
    violation: Option<(usize, Violation)>,
}

impl StateGraph {
    fn new(world: World, fault_budget: u8, engine: Engine) -> Self {
        let mut transitions = Transitions::new(engine);
        let mut states = Interner::new();
        states.intern(State {
            world: transitions.worlds.intern(world),
            operation: None,
            fault_budget,
        });
        Self {
            transitions,
            states,
            reached_by: vec![None],
            predecessors: vec![vec![]],
            violation: None,
        }
    }

    /// Explores every state reachable from `world`, up to the first violation.
    pub fn explore(world: World, fault_budget: u8, engine: Engine) -> Self {
        let mut graph = Self::new(world, fault_budget, engine);
        let mut id = 0;
        while id < graph.len() && graph.violation.is_none() {
            let state = graph.states[id];
            for (transition, next) in graph.transitions.successors(state) {
                let to = graph.add_edge(id, transition, next);
                if let Some(stale) = graph.transitions.advance_stale(state, next) {
                    graph.add_edge(to, Transition::AdvancedStale, stale);
                }
            }
            id += 1;
        }
        graph
    }

    /// Follows one random path, for ensembles with too many states to explore.
    pub fn random_walk(
        world: World,
        fault_budget: u8,
        engine: Engine,
        mut seed: u64,
        steps: usize,
    ) -> Self {
        let mut graph = Self::new(world, fault_budget, engine);
        let mut id = 0;
        for _ in 0..steps {
            let successors = graph.transitions.successors(graph.states[id]);
            // A linear congruential generator, whose high bits are the most random.
            seed = seed
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            if successors.is_empty() {
                break;
            }
            let (transition, next) = successors[(seed >> 33) as usize % successors.len()];
            id = graph.add_edge(id, transition, next);
        }
        graph
    }

    fn add_edge(&mut self, from: usize, transition: Transition, next: State) -> usize {
        let state = self.states[from];
        let to = self.states.intern(next);
        if to == self.reached_by.len() {
            self.reached_by.push(Some((from, transition)));
            self.predecessors.push(vec![]);
        }
        if !transition.is_fault() {
            self.predecessors[to].push(from);
        }
        let before = &self.transitions.worlds[state.world];
        let after = &self.transitions.worlds[next.world];
        let has_acted = matches!(transition, Transition::Advanced | Transition::AdvancedStale)
            && state.world != next.world;
        let violation = match state.operation {
            _ if after.has_lost_data => Some(Violation::DataLost),
            Some(operation) if has_acted => {
                violation::check(before, after, &self.transitions.operations[operation])
            }
            _ => None,
        };
        self.violation = self.violation.or(violation.map(|violation| (to, violation)));
        to
    }

    pub fn len(&self) -> usize {
        self.states.len()
    }

    pub fn worlds(&self) -> impl Iterator<Item = &World> + Clone {
        self.transitions.worlds.iter()
    }

    /// Returns the first violation, including unrecoverable states, with its trace.
    pub fn violation(&self) -> Option<(Violation, String)> {
        let (id, violation) = self
            .violation
            .or_else(|| Some((self.find_unrecoverable()?, Violation::Unrecoverable)))?;
        Some((violation, self.trace(id) + &self.blockers(id)))
    }

    /// Returns the first violation that a transition caused, with its trace.
    pub fn safety_violation(&self) -> Option<(Violation, String)> {
        self.violation.map(|(id, violation)| (violation, self.trace(id)))
    }

    fn world(&self, id: usize) -> &World {
        &self.transitions.worlds[self.states[id].world]
    }

    fn is_idle(&self, id: usize) -> bool {
        self.states[id].operation.is_none()
    }

    fn find_unrecoverable(&self) -> Option<usize> {
        let mut can_recover: Vec<bool> =
            (0..self.len()).map(|id| self.is_idle(id) && self.world(id).is_healthy()).collect();
        let mut pending: Vec<usize> = (0..self.len()).filter(|id| can_recover[*id]).collect();
        while let Some(id) = pending.pop() {
            for predecessor in &self.predecessors[id] {
                if !std::mem::replace(&mut can_recover[*predecessor], true) {
                    pending.push(*predecessor);
                }
            }
        }
        (0..self.len())
            .find(|&id| self.is_idle(id) && should_recover(self.world(id)) && !can_recover[id])
    }

    fn describe(&self, id: usize) -> String {
        let operation =
            self.states[id].operation.map(|operation| &self.transitions.operations[operation]);
        format!("({:?}, {operation:?})", self.world(id))
    }

    fn trace(&self, mut id: usize) -> String {
        let mut lines = vec![];
        while let Some((before, transition)) = self.reached_by[id] {
            lines.push(format!("{transition:?}: {}", self.describe(id)));
            id = before;
        }
        lines.push(self.describe(id));
        lines.reverse();
        lines.join("\n")
    }

    /// Formats the blocker of each action in this state.
    fn blockers(&self, id: usize) -> String {
        let world = self.world(id);
        let example = observe(self.world(id));
        Action::all(world.servers.len())
            .map(|action| format!("\n{action:?}: {:?}", action.plan(&example).blocker()))
            .collect()
    }
}

fn should_recover(world: &World) -> bool {
    world.has_quorum(false)
        || (world.stopped.is_some() && world.is_majority(|server| server.data != Data::Empty))
}
