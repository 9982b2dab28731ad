//! Tests of change requests and bulk changes.

mod bulk;
mod election;
