//! A model checker for plans.
//!
//! It explores every state that a small ensemble can reach while Menagerie acts on it, its owner manages its pods, and survivable faults
//! occur. The real plans and guards make the decisions; only their environment is modelled. `tests` asserts the invariants in every state.

mod act;
mod deed;
mod harm;
mod ids;
mod luck;
mod moves;
mod panel;
mod paths;
mod pods;
mod seen;
mod server;
mod sight;
mod world;

mod tests;
