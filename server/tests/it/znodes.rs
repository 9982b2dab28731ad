//! Tests of znodes.

mod changes;
mod command;
mod operations;
mod reads;
mod sessions;
mod sizes;
mod trees;
mod usage;
mod writes;
