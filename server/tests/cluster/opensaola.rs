//! Tests of OpenSaola's packages and operators.

mod command;
mod operators;
mod packages;
