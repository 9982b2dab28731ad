//! A model checker for plans.
//!
//! It explores every state that a small ensemble can reach while Menagerie acts on it, its owner
//! manages its pods, and survivable faults occur. The real plans and guards make the decisions;
//! only their environment is modelled. `tests` asserts the invariants in every state.
//!
//! # Invariants
//!
//! - Every state of one and of three members is visited, including members whose pods an owner
//!   creates and whose votes have weights.
//! - With a guard disabled, the checker finds the fault that the guard prevents.
//! - A new action or guard must be added to the `action` module. Restores and recoveries replace
//!   the data itself, so `restore` has a world of its own for them. So have `divergence`, for
//!   members whose data differs, and `outage`, for changes without a quorum.

mod action;
mod divergence;
mod effect;
mod engine;
mod faults;
mod graph;
mod interner;
mod observe;
mod outage;
mod pods;
mod restore;
mod server;
mod stopped;
mod transitions;
mod view;
mod violation;
mod world;

mod tests;
