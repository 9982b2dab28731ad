//! Tests of one ensemble.

mod diagnosis;
mod logs;
