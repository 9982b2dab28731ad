//! Tests of one ensemble.

mod agreement;
mod canary;
mod candidates;
mod client_limits;
mod client_load;
mod endpoints;
mod live;
mod members;
mod probe;
mod status_page;
