//! Tests of one ensemble.

mod agreement;
mod candidates;
mod endpoints;
mod live;
mod members;
mod probe;
mod status_page;
