//! Tests of the actions on an ensemble.

mod bundle;
mod create_checks;
mod expand_volumes;
mod helm_release;
mod losses;
mod nodes;
mod takeover;
mod writes;
