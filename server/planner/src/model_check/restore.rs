//! Explores restores and recoveries of three members, under faults that the ensemble doesn't
//! survive by itself.
//!
//! The real plans decide what may start, which members are given up, which write is promised, and
//! the order of the steps. The engine's next move depends only on the world and the recorded step,
//! so every state is also one that a killed engine resumes from.

mod engine;
mod world;

use std::collections::VecDeque;

use self::{
    engine::{Bug, Engine, Operation},
    world::{World, Writes},
};
use super::interner::Interner;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Violation {
    /// The engine has removed the best copy that wasn't given up, or has left none with the
    /// promised write.
    LastCopyDestroyed,
    /// Members serve the earlier data after the switch.
    SecondEnsemble,
    /// An operation has succeeded, and the members serve something other than what its plan said.
    FalseSuccess,
    /// The members are held, and no operation is open.
    LeftHeld,
    /// There is a copy, but no way to a quorum.
    Unrecoverable,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct State {
    world: World,
    operation: Option<Operation>,
    fault_budget: u8,
}

impl State {
    /// The members are alike, so one order of them stands for all six.
    fn sort_servers(&mut self) {
        let lost = self.operation.map_or([false; 3], |operation| operation.lost);
        let mut members: [_; 3] =
            std::array::from_fn(|ordinal| (self.world.servers[ordinal], lost[ordinal]));
        members.sort_unstable();
        self.world.servers = members.map(|(server, _)| server);
        self.operation
            .iter_mut()
            .for_each(|operation| operation.lost = members.map(|(_, is_lost)| is_lost));
    }
}

struct Search {
    states: Interner<State>,
    reached_from: Vec<usize>,
    /// For each state, those that reach it without a fault or luck.
    predecessors: Vec<Vec<usize>>,
    /// The numbers of restores and of recoveries that succeed.
    successes: [usize; 2],
}

impl Search {
    /// Visits every state, or returns the first violation with its trace.
    fn run(world: World, fault_budget: u8, bug: Option<Bug>) -> Result<Self, (Violation, String)> {
        let mut engine = Engine::new(bug);
        let mut search = Self {
            states: Interner::new(),
            reached_from: vec![0],
            predecessors: vec![Vec::new()],
            successes: [0; 2],
        };
        search.states.intern(State { world, operation: None, fault_budget });
        let mut id = 0;
        while id < search.states.len() {
            search
                .expand(id, &mut engine)
                .map_err(|(violation, last)| (violation, search.trace(last)))?;
            id += 1;
        }
        search
            .find_unrecoverable()
            .map_or(Ok(()), |id| Err((Violation::Unrecoverable, search.trace(id))))?;
        Ok(search)
    }

    fn expand(&mut self, id: usize, engine: &mut Engine) -> Result<(), (Violation, usize)> {
        let state = self.states[id];
        let State { world, operation, fault_budget } = state;
        if world.is_switched && world.served().is_some_and(|tree| !tree.is_restored) {
            return Err((Violation::SecondEnsemble, id));
        }
        if world.is_held && operation.is_none() {
            return Err((Violation::LeftHeld, id));
        }
        for next in world.starts(engine.keeps_missed_volumes()) {
            self.add(id, State { world: next, ..state }, true);
        }
        for next in world.returns() {
            self.add(id, State { world: next, ..state }, false);
        }
        for next in if fault_budget > 0 { world.faults(operation) } else { Vec::new() } {
            self.add(id, State { world: next, operation, fault_budget: fault_budget - 1 }, false);
        }
        let Some(operation) = operation else {
            for operation in engine.requests(&world) {
                self.add(id, State { operation: Some(operation), ..state }, true);
            }
            return Ok(());
        };
        for (next, continued) in engine.advance(&world, operation) {
            let to = self.add(id, State { world: next, operation: continued, fault_budget }, true);
            let loses_promise = next.best_copy([false; 3])
                < world.best_copy([false; 3]).min(operation.promised.max(Some(Writes::Backup)));
            if next.best_copy(operation.lost) < world.best_copy(operation.lost) || loses_promise {
                return Err((Violation::LastCopyDestroyed, to));
            }
            if continued.is_some_and(|continued| continued.has_succeeded()) {
                self.successes[usize::from(operation.is_recovery)] += 1;
                if !next.served().is_some_and(|tree| operation.expects(tree)) {
                    return Err((Violation::FalseSuccess, to));
                }
            }
        }
        Ok(())
    }

    fn add(&mut self, from: usize, mut next: State, is_reliable: bool) -> usize {
        next.world.settle();
        next.sort_servers();
        let to = self.states.intern(next);
        if to == self.reached_from.len() {
            self.reached_from.push(from);
            self.predecessors.push(Vec::new());
        }
        self.predecessors[to].extend(is_reliable.then_some(from));
        to
    }

    /// Only one switch is modelled, so the states after it are left out.
    fn find_unrecoverable(&self) -> Option<usize> {
        let mut can_serve: Vec<bool> = self
            .states
            .iter()
            .map(|state| state.operation.is_none() && state.world.served().is_some())
            .collect();
        let mut pending: VecDeque<usize> =
            (0..can_serve.len()).filter(|id| can_serve[*id]).collect();
        while let Some(id) = pending.pop_front() {
            pending.extend(
                self.predecessors[id]
                    .iter()
                    .copied()
                    .filter(|before| !std::mem::replace(&mut can_serve[*before], true)),
            );
        }
        let has_copy = |world: &World| {
            world.best_copy(world.servers.map(|server| !server.is_reachable)).is_some()
        };
        self.states.iter().zip(can_serve).position(|(state, can_serve)| {
            !can_serve && !state.world.is_switched && has_copy(&state.world)
        })
    }

    fn trace(&self, last: usize) -> String {
        let path =
            std::iter::successors(Some(last), |id| (*id > 0).then(|| self.reached_from[*id]));
        let lines: Vec<String> = path.map(|id| format!("{:?}", self.states[id])).collect();
        lines.into_iter().rev().collect::<Vec<_>>().join("\n")
    }
}

fn assert_safe(world: World, fault_budget: u8) {
    let search = Search::run(world, fault_budget, None)
        .unwrap_or_else(|(violation, trace)| panic!("{violation:?}\n{trace}"));
    assert_eq!(search.successes.map(|count| count > 0), [world.has_backup, true]);
}

#[test]
fn restores_and_recoveries_survive_one_more_fault() {
    for has_backup in [true, false] {
        assert_safe(World::new(has_backup).without_majority(), 1);
    }
}

#[test]
#[ignore = "searches many states: `make test-all PARTS=exhaustive`"]
fn restores_and_recoveries_survive_any_three_faults() {
    for has_backup in [true, false] {
        assert_safe(World::new(has_backup), 3);
    }
}

#[test]
fn checker_detects_each_known_bug_of_restores() {
    for (bug, has_backup, fault_budget, violation) in [
        (Bug::RemovesUnsavedData, true, 0, Violation::LastCopyDestroyed),
        (Bug::DeletesClaimsFirst, false, 1, Violation::LastCopyDestroyed),
        (Bug::IgnoresPromise, true, 0, Violation::FalseSuccess),
        (Bug::KeepsMissedVolumes, true, 2, Violation::SecondEnsemble),
        (Bug::NeverReleases, true, 0, Violation::LeftHeld),
        (Bug::GivesNobodyUp, true, 0, Violation::Unrecoverable),
    ] {
        let found = Search::run(World::new(has_backup).without_majority(), fault_budget, Some(bug))
            .err()
            .map(|(violation, _)| violation);
        assert_eq!(found, Some(violation), "{bug:?}");
    }
}
