//! Tests of znodes.

mod changes;
mod command;
mod reads;
mod sessions;
mod sizes;
mod trees;
mod usage;
mod writes;
